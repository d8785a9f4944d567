// A scene is a run at an instant: sites with their boxes, the links, and the messages.
import { byId, element, fill, keep, offer, setText } from "./dom.js";
import { label } from "./labels.js";
import { pick, say } from "./texts.js";
/** @import { Position } from "./player.js" */
/** @import { Action, Box, Link, Part, Scene } from "./protocol.js" */

export class SceneView {
  /** @param {(action: Action) => void} act */
  constructor(act) {
    this.act = act;
    this.sites = element("div.sites");
    this.links = element("div.links.bar");
    this.messages = element("ul.messages");
  }

  /**
   * show returns the messages, with elements as their ends.
   * @param {Scene} scene @param {Position} position
   */
  show(scene, { playing }) {
    const boxes = scene.boxes ?? [];
    const machines = boxes.filter((box) => !box.client);
    this.sites.hidden = scene.graph !== null;
    // Where panels tell the state, many boxes only name the machines, and disks are not shown twice.
    this.sites.classList.toggle("dense", machines.length > (scene.panels && !this.sites.closest(".following, .watching") ? 5 : 10));
    this.sites.classList.toggle("terse", machines.length > 8 && scene.panels !== null);
    this.sites.classList.toggle("diskless", (scene.panels ?? []).some(({ columns }) => columns?.some(({ disk }) => disk)));
    const nodes = this.#showSites(scene.sites ?? [], boxes, playing);
    this.#showLinks(scene.links ?? []);
    this.#showPartitions(scene.links ?? []);
    const messages = scene.messages ?? [];
    const told = playing ? [] : [...messages.filter((m) => m.fate !== "flying").slice(-1), ...messages.filter((m) => m.fate === "flying").slice(0, 2)];
    const lines = told.map((m) => [`${nameOf(boxes[m.from])} → ${nameOf(boxes[m.to])} `, pick(m.kind), ` ${fates()[m.fate]}`]);
    fill(this.messages, lines, () => lines.map(([ends, kind, fate]) => element("li", ends, element("code", kind), fate)));
    return messages.map((m) => ({ ...m, from: nodes.get(boxes[m.from]), to: nodes.get(boxes[m.to]) }));
  }

  /**
   * showPartitions draws a wall between neighbours that are cut off from each other.
   * @param {Link[]} links
   */
  #showPartitions(links) {
    const cuts = links.filter(({ state }) => state === "cut");
    const isAlone = (/** @type {string} */ site) => links.every(({ sites, state }) => state === "cut" || !sites.includes(site));
    const severed = cuts.flatMap(({ sites }) => (sites.some(isAlone) ? sites.filter(isAlone) : sites));
    const cards = /** @type {HTMLElement[]} */ ([...this.sites.children]);
    cards.forEach((card, i) => {
      const [name, left] = [card.dataset.name ?? "", cards[i - 1]];
      const isWalled = left?.offsetTop === card.offsetTop && cuts.some(({ sites }) => sites.every((site) => site === name || site === left.dataset.name));
      card.classList.toggle("severed", severed.includes(name));
      card.classList.toggle("walled", isWalled);
      card.dataset.wall = say("partition");
    });
  }

  /**
   * showSites returns the element of each box. Clients that are at no site come first.
   * @param {string[]} names @param {Box[]} boxes @param {boolean} playing
   */
  #showSites(names, boxes, playing) {
    const sites = names.map((name, i) => ({ name, boxes: boxes.filter((box) => box.site === i) })).filter((site) => site.boxes.length > 0);
    sites.sort((a, b) => Number(b.name === "internet") - Number(a.name === "internet"));
    /** @type {Map<Box, HTMLElement>} */
    const nodes = new Map();
    const hasValues = boxes.some(({ values }) => values?.some((value) => value));
    const cards = keep(this.sites, sites, (site) => site.name, () => element("div.site", element("div.top", element("h3"), element("div.clients")), element("div.machines")));
    sites.forEach((site, i) => {
      const [heading, clients, machines] = cards[i].querySelectorAll("h3, .clients, .machines");
      setText(heading, siteName(site.name));
      cards[i].dataset.name = site.name;
      cards[i].style.setProperty("--boxes", String(site.boxes.filter((box) => !box.client).length));
      cards[i].classList.toggle("wide", site.name === "internet");
      for (const parent of [clients, machines]) {
        const client = parent === clients;
        const some = site.boxes.filter((box) => box.client === client);
        keep(parent, some, (box) => box.name, () => element(client ? "span.client" : "button.machine")).forEach((node, j) => {
          nodes.set(some[j], node);
          Object.assign(node.dataset, { name: client ? some[j].system : nameOf(some[j]), party: `${site.name}/${some[j].name}` });
          node.classList.toggle("common", boxes.filter(({ role }) => role.en === some[j].role.en).length > 2);
          if (client) setText(node, [nameOf(some[j]), pick(some[j].note)].filter((text) => text).join(": "));
          else this.#showMachine(node, some[j], site.name, hasValues);
        });
      }
    });
    // A box that shrank with each shorter note would move the others away from under the pointer.
    const sizes = [...nodes.values()].map((node) => ({ node, width: node.offsetWidth, height: node.offsetHeight }));
    for (const { node, width, height } of sizes) Object.assign(node.style, { minWidth: playing ? `${width}px` : "", minHeight: playing ? `${height}px` : "" });
    return nodes;
  }

  /** @param {HTMLElement} node @param {Box} box @param {string} site @param {boolean} hasValues whether any box has one */
  #showMachine(node, box, site, hasValues) {
    const prefix = [`${site}.`, `${box.system}.`].find((each) => nameOf(box).startsWith(each)) ?? "";
    /** @type {[number | boolean, string][]} */
    const troubles = [[box.down, say("down")], [box.paused, say("paused")], [box.slow, say("slow")], [box.isolated, say("isolated")]];
    node.classList.toggle("down", box.down === box.count);
    node.classList.toggle("troubled", troubles.some(([count]) => count));
    node.classList.toggle("leads", box.leads);
    node.ariaHasPopup = "dialog";
    node.onclick = () => openMenu(node, box, this.act);
    node.title = `${nameOf(box)} ${pick(box.role)}`;
    fill(node, [box, hasValues], () => [
      element("b", element("span.prefix", prefix), nameOf(box).slice(prefix.length), box.count > 1 && ` ×${box.count}`),
      element("span.role", box.leads && "★ ", pick(box.role)),
      ...troubles.map(([count, words]) => count && element("span.trouble", words, box.count > 1 && ` ×${count}`)),
      hasValues && box.values && element(box.stale ? "span.value.stale" : "span.value", box.values.map((value) => value || "–").join(" "), box.stale && element("small", ` ${say("stale")}`)),
      box.former && element("span.former", say("formerValue", box.former)),
      ...(box.hints ?? []).map((hint) => element("span.kept-hint", say("hintFor", hint.for), " ", element("span.value", hint.value || "–"))),
      element("span.note", pick(box.note)),
      box.parts && element("span.parts", ...box.parts.map((part) => showPart(part))),
    ]);
  }

  /** @param {Link[]} links */
  #showLinks(links) {
    keep(this.links, links, (link) => JSON.stringify(link.sites), () => element("button.link")).forEach((node, i) => {
      const { sites, state } = links[i];
      const ends = sites.join(" ⇄ ");
      node.title = `${sites[0]} ⇄ ${sites[1] ?? say("others")}`;
      const whole = sites.length === 1 ? `${say("isolate")} ${ends}` : say("whole", ends);
      setText(node, { whole, cut: say("cut", ends), partial: say("partial", ends) }[state]);
      node.classList.toggle("troubled", state !== "whole");
      node.onclick = () => this.act({ do: state === "whole" ? "cut" : "heal", sites });
    });
  }
}

const fates = () => ({ flying: say("flying"), arrived: say("arrived"), lost: say("lost") });

/** @param {Part} part */
function showPart({ name, state, says }) {
  if (state === "spare") return element("span.fine", pick(says));
  return state === "ok" ? element("span.fine", name) : element("span.trouble", `${name} ${pick(says)}`);
}

/** @param {string} name */
function siteName(name) {
  if (name === "internet") return say("internet");
  if (name === "…") return say("otherSites");
  // A name such as rack1 already says what it is.
  const [, kind, rest] = name.match(/^(rack|site|zone)(?:[-_]|(?=\d))(.+)$/) ?? ["", "site", name];
  return name && ({ rack: say("rack", rest), zone: say("zoneTitle", rest) }[kind] ?? say("site", rest));
}

/** @param {Box} box */
function nameOf(box) {
  if (box.client) return label("load", box.system) || say("you");
  return box.count > 1 ? box.system : box.machines[0];
}

/**
 * openMenu offers what can be done to a machine. Of a folded box one is chosen.
 * @param {Element} node @param {Box} box @param {(action: Action) => void} act
 */
function openMenu(node, box, act) {
  const [menu, choice] = [byId("menu"), byId("menu-machine")];
  setText(byId("menu-name"), nameOf(box));
  const troubled = box.down + box.paused + box.slow; // they come first
  offer(choice, box.machines.map((name, i) => [name, i < troubled ? `✕ ${name}` : name]), box.machines[0]);
  choice.hidden = box.count === 1;
  const disks = (box.parts ?? []).filter(({ disk, state }) => disk && state !== "dead");
  byId("menu-disks").replaceChildren(...disks.map(({ name, disk }) => Object.assign(element("button", say("failDisk", name)), { value: disk })));
  menu.returnValue = "";
  menu.onclose = () => {
    const disk = Number(menu.returnValue);
    if (menu.returnValue) act(disk ? { do: "fail", system: box.system, disk } : { do: menu.returnValue, machines: [choice.value] });
  };
  menu.onclick = ({ target }) => {
    if (target === menu) menu.close(); // a click beside it
  };
  menu.showModal();
  const beside = node.getBoundingClientRect();
  menu.style.left = `${Math.max(8, Math.min(beside.left, innerWidth - menu.offsetWidth - 8))}px`;
  menu.style.top = `${Math.max(8, Math.min(beside.bottom + 4, innerHeight - menu.offsetHeight - 8))}px`;
}
