// A pane shows one variant. The charts below the panes show both.
import { sample, showCharts } from "./charts.js";
import { byId, element, keep, offer, setText } from "./dom.js";
import { Flights } from "./flights.js";
import { GraphView } from "./graph.js";
import { label as labelOf } from "./labels.js";
import { showPanels } from "./panels.js";
import { RecordView } from "./record.js";
import { showRequest } from "./request.js";
import { SceneView } from "./scene.js";
import { pick, say } from "./texts.js";
import { showWrites, withFormerValues } from "./watch.js";
/** @import { Position } from "./player.js" */
/** @import { Action, Frame, Outline, Overview } from "./protocol.js" */
/** @import { Playback } from "./replay.js" */
/** @import { Watch } from "./watch.js" */

const sampledFrom = 0.1; // the speed from which a message takes less than a frame

export class Panes {
  /** @param {{act: (action: Action) => void, choose: (shown: string[]) => void, look: (system: string) => Promise<void>}} page */
  constructor({ act, choose, look }) {
    this.act = act;
    this.choose = choose;
    this.look = look;
  }

  /** @param {Outline} outline @param {Frame} frame @param {Overview} overview @param {Position} position @param {Watch | null} watch */
  show({ variants, shown, openable, question, changed }, frame, overview, position, watch) {
    const panes = keep(byId("panes"), frame.scenes, (_, i) => String(i), () => this.#make());
    const scenes = frame.scenes.map((scene, i) => position.playbacks[i]?.scene ?? (watch ? withFormerValues(frame, i, watch) : scene));
    const all = scenes.flatMap((scene) => scene.panels ?? []);
    panes.forEach((pane, i) => {
      const { choosers, meaning, back, scene, graph, flights, request, writes, panels, record, notes } = pane.views;
      // A single pane offers the second one.
      const places = variants.length < 2 ? [] : panes.length === 1 ? [0, 1] : [i];
      keep(choosers, places, String, (place) => element("label", sample(place), " ", element("select"))).forEach((label, j) => this.#offer(label, places[j], variants, shown));
      const words = changed ? undefined : question?.meanings[shown[i]]; // a change may have made them wrong
      setText(meaning, words?.en ? pick(words) : "");
      setText(back, say("backToGraph"));
      back.hidden = openable.length < 2 || scenes[i].graph !== null;
      const playback = position.playbacks[i] ?? null;
      pane.classList.toggle("following", playback !== null);
      showRequest(request, playback);
      pane.classList.toggle("watching", watch !== null);
      showWrites(writes, watch, i, scenes[i], position);
      const messages = scene.show(scenes[i], position);
      graph.show(scenes[i].graph);
      if (playback) flights.follow(followed(scenes[i].graph ? graph.picture : scene.sites, playback));
      else if (watch && !position.playing) flights.show(messages.filter(({ fate }) => fate === "flying"), false); // the last to end would seem to be about the key
      else flights.show(messages, position.playing && position.speed >= sampledFrom);
      showPanels(panels, scenes[i].panels ?? [], all, this.act);
      record.show(scenes[i], overview.records[i], position);
      setText(notes.children[0], labelOf("variants", shown[i]));
    });
    const notes = panes.map((pane) => pane.views.notes);
    if (notes.length !== byId("records").children.length || notes.some((each) => !each.isConnected)) byId("records").replaceChildren(...notes);
    byId("system-shown").hidden = openable.length < 2;
    offer(byId("system"), [["", say("allSystems")], ...openable.map((name) => [name, name])], position.open);
    showCharts(overview, shown, position);
  }

  #make() {
    const [choosers, meaning, back, panels] = [element("span.choosers"), element("p.meaning"), element("button.back"), element("div.panels")];
    const [scene, record] = [new SceneView(this.act), new RecordView()];
    // The button that was pressed goes away, so the keyboard's place moves to one that stays.
    const graph = new GraphView((system) => this.look(system).then(() => back.focus({ preventScroll: true })));
    back.onclick = () => this.look("").then(() => graph.picture.querySelector("button")?.focus({ preventScroll: true }));
    const [flights, request, writes] = [new Flights(element("canvas")), element("div.request"), element("div.writes")];
    flights.canvas.dataset.name = "messages";
    const head = element("div.head", choosers, back, meaning, scene.links);
    const pane = element("section.pane", head, scene.sites, graph.picture, request, writes, panels, record.history.figure, record.latest, flights.canvas);
    const notes = element("section.record", element("h2"), record.hand, record.own, record.verdicts, record.events, scene.messages);
    return Object.assign(pane, { views: { choosers, meaning, back, scene, graph, flights, request, writes, panels, record, notes } });
  }

  /** @param {Element} label @param {number} place @param {string[]} variants @param {string[]} shown */
  #offer(label, place, variants, shown) {
    const select = /** @type {HTMLSelectElement} */ (label.lastElementChild);
    select.ariaLabel = place === 0 ? say("variant") : say("beside");
    select.title = say("total", select.ariaLabel, shown[place] ?? say("nothing")); // its name in the scenario
    const pairs = [...(place === 0 ? [] : [["", say("nothing")]]), ...variants.map((name) => [name, labelOf("variants", name)])];
    // Each frame comes here, and must not take back a choice that is under way.
    const from = JSON.stringify([pairs, shown]);
    if (select.dataset.from !== from) offer(select, pairs, shown[place] ?? "");
    select.dataset.from = from;
    select.onchange = () => this.choose(Object.assign([...shown], { [place]: select.value }).filter((name) => name));
  }
}

/**
 * followed marks the client of a request, and returns the messages that have been sent so far.
 * @param {HTMLElement} picture @param {Playback} playback
 */
function followed(picture, playback) {
  const nodes = new Map([...picture.querySelectorAll("[data-party]")].map((node) => [node.getAttribute("data-party"), node]));
  for (const [id, node] of nodes) node.classList.toggle("asking", id === playback.replay.client.id);
  const all = (playback.replay.hops ?? []).map((hop) => ({ from: nodes.get(hop.from.id), to: nodes.get(hop.to.id), fate: hop.fate, way: playback.way(hop) }));
  return all.filter(({ way }) => way >= 0);
}
