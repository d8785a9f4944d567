// A pane shows one variant. The charts below the panes show both.
import { sample, showCharts } from "./charts.js";
import { byId, element, fill, keep, offer, setText } from "./dom.js";
import { GraphView } from "./graph.js";
import { showPanels } from "./panels.js";
import { RecordView } from "./record.js";
import { SceneView } from "./scene.js";
import { pick, say } from "./texts.js";
/** @import { Position } from "./player.js" */
/** @import { Action, Frame, Outline, Overview } from "./protocol.js" */

export class Panes {
  /** @param {{act: (action: Action) => void, choose: (shown: string[]) => void, look: (system: string) => Promise<void>}} page */
  constructor({ act, choose, look }) {
    this.act = act;
    this.choose = choose;
    this.look = look;
  }

  /** @param {Outline} outline @param {Frame} frame @param {Overview} overview @param {Position} position */
  show({ variants, shown, openable, question, changed }, frame, overview, position) {
    const panes = keep(byId("panes"), frame.scenes, (_, i) => String(i), () => this.#make());
    const all = frame.scenes.flatMap((scene) => scene.panels ?? []);
    panes.forEach((pane, i) => {
      const { choosers, meaning, back, scene, graph, panels, record, notes } = pane.views;
      // A single pane offers the second one.
      const places = variants.length < 2 ? [] : panes.length === 1 ? [0, 1] : [i];
      keep(choosers, places, String, (place) => element("label", sample(place), " ", element("select"))).forEach((label, j) => this.#offer(label, places[j], variants, shown));
      const words = changed ? undefined : question?.meanings[shown[i]]; // a change may have made them wrong
      setText(meaning, words?.en ? pick(words) : "");
      setText(back, say("backToGraph"));
      back.hidden = openable.length < 2 || frame.scenes[i].graph !== null;
      scene.show(frame.scenes[i], position);
      graph.show(frame.scenes[i].graph);
      showPanels(panels, frame.scenes[i].panels ?? [], all, this.act);
      record.show(frame.scenes[i], overview.records[i], position);
      fill(notes.children[0], shown[i], () => [shown[i]]);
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
    const pane = element("section.pane", element("div.head", choosers, back, scene.links, meaning), scene.map, graph.picture, panels, record.latest);
    const notes = element("section.record", element("h2"), record.hand, record.own, record.verdicts, record.events, scene.messages);
    return Object.assign(pane, { views: { choosers, meaning, back, scene, graph, panels, record, notes } });
  }

  /** @param {Element} label @param {number} place @param {string[]} variants @param {string[]} shown */
  #offer(label, place, variants, shown) {
    const select = /** @type {HTMLSelectElement} */ (label.lastElementChild);
    select.ariaLabel = select.title = place === 0 ? say("variant") : say("beside");
    const pairs = [...(place === 0 ? [] : [["", say("nothing")]]), ...variants.map((name) => [name, name])];
    // Each frame comes here, and must not take back a choice that is under way.
    const from = JSON.stringify([pairs, shown]);
    if (select.dataset.from !== from) offer(select, pairs, shown[place] ?? "");
    select.dataset.from = from;
    select.onchange = () => this.choose(Object.assign([...shown], { [place]: select.value }).filter((name) => name));
  }
}
