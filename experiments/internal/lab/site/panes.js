// A pane shows one variant: its scene, and its record up to now.
import { byId, element, keep, offer, setText } from "./dom.js";
import { RecordView } from "./record.js";
import { SceneView } from "./scene.js";
import { say } from "./texts.js";
/** @import { Moment } from "./player.js" */
/** @import { Action, Frame, Outline, RunRecord } from "./protocol.js" */

export class Panes {
  /** @param {{act: (action: Action) => void, choose: (shown: string[]) => void}} page */
  constructor({ act, choose }) {
    this.act = act;
    this.choose = choose;
  }

  /** @param {Outline} outline @param {Frame} frame @param {RunRecord[]} records @param {Moment} moment */
  show({ variants, shown }, frame, records, moment) {
    const panes = keep(byId("panes"), frame.scenes, (_, i) => String(i), () => this.#make());
    panes.forEach((pane, i) => {
      const { choosers, scene, record } = pane.views;
      // A single pane offers the second one.
      const places = variants.length < 2 ? [] : panes.length === 1 ? [0, 1] : [i];
      keep(choosers, places, String, () => element("label", element("span"), " ", element("select"))).forEach((label, j) => this.#offer(label, places[j], variants, shown));
      scene.show(frame.scenes[i], moment);
      record.show(frame.scenes[i], records[i], records, moment);
    });
  }

  #make() {
    const [choosers, scene, record] = [element("div.bar.choosers"), new SceneView(this.act), new RecordView()];
    // The rows of two panes begin at the same height.
    const rows = [[choosers, scene.map], [scene.links, scene.copies, record.hand, record.own], [record.curves], [record.verdicts, record.events, scene.messages]];
    const pane = element("section.pane", ...rows.map((row) => element("div", ...row)));
    return Object.assign(pane, { views: { choosers, scene, record } });
  }

  /** @param {Element} label @param {number} place @param {string[]} variants @param {string[]} shown */
  #offer(label, place, variants, shown) {
    const [caption, select] = /** @type {[Element, HTMLSelectElement]} */ ([...label.children]);
    setText(caption, place === 0 ? say("variant") : say("beside"));
    const pairs = [...(place === 0 ? [] : [["", say("nothing")]]), ...variants.map((name) => [name, name])];
    // Each frame comes here, and must not take back a choice that is under way.
    const from = JSON.stringify([pairs, shown]);
    if (select.dataset.from !== from) offer(select, pairs, shown[place] ?? "");
    select.dataset.from = from;
    select.onchange = () => this.choose(Object.assign([...shown], { [place]: select.value }).filter((name) => name));
  }
}
