// The tour stops the run at the moments that its author has named, points, and explains.
import { byId, element, fill, setText } from "./dom.js";
import { pick, say } from "./texts.js";
/** @import { Player } from "./player.js" */
/** @import { Moment, Outline, Stop } from "./protocol.js" */

export class Tour {
  /** @type {Outline | null} */
  #outline = null;
  /** @type {(Moment & Stop)[]} */
  #stops = []; // that are known to come, in the author's order
  #complete = false; // no more will become known
  #visited = -1; // the stop that was last gone to
  #wanted = -1; // a stop that was asked for before it was known
  #goal = -1; // the stop that is being approached
  #shipped = false; // the scenario is a lesson, and not the viewer's own
  #shown = -1; // the stop whose caption stands

  /** @param {Player} player @param {{restore: () => Promise<void>, search: () => void}} page search goes on with runs that were stopped */
  constructor(player, { restore, search }) {
    this.player = player;
    this.search = search;
    byId("next").onclick = () => (this.#applies() ? this.#go(this.#following()) : restore());
    byId("previous").onclick = () => this.#go(this.#place() >= 0 ? this.#place() - 1 : this.#stops.map(({ at }) => at < player.now).lastIndexOf(true));
    // Whoever moves through time by hand has left the way to a stop.
    const leave = () => (this.#goal = this.#wanted = -1);
    for (const id of /** @type {const} */ (["play", "back", "step"])) byId(id).addEventListener("click", leave);
    byId("time").addEventListener("input", leave);
  }

  begin() {
    this.#stops = [];
    this.#visited = this.#wanted = this.#goal = -1;
  }

  // applies tells whether the runs on screen are those that the author has described, or the viewer may be the author.
  #applies() {
    return this.#outline !== null && !(this.#outline.changed && this.#shipped) && String(this.#outline.shown) === String(this.#outline.usual);
  }

  #current() {
    const isHere = (/** @type {Stop | undefined} */ stop) => stop?.at === this.player.now && !this.player.playing;
    return isHere(this.#stops[this.#visited]) ? this.#visited : this.#stops.findIndex(isHere);
  }

  #place() {
    return this.#goal >= 0 ? this.#goal : this.#current();
  }

  // following begins again after the last stop.
  #following() {
    const from = this.#place();
    const next = from >= 0 ? from + 1 : this.#stops.findIndex(({ at }) => at > this.player.now);
    if (next >= 0 && next < this.#stops.length) return next;
    return this.#complete ? 0 : this.#stops.length;
  }

  /**
   * nextStop returns the instant at which playing is to pause, or null if playing must wait until that is known.
   * @param {boolean} searching
   */
  nextStop(searching) {
    if (this.#goal >= 0) return this.#stops[this.#goal]?.at ?? Infinity;
    const next = Math.min(...this.#stops.map(({ at }) => at).filter((at) => at > this.player.now));
    return next === Infinity && searching && this.#applies() && !this.#complete ? null : next;
  }

  /** @param {number} number */
  #go(number) {
    const stop = this.#stops[number];
    this.#wanted = stop || this.#complete ? -1 : number;
    if (stop) {
      this.#visited = this.#goal = number;
      this.player.open = stop.open || (this.#outline?.open ?? "");
      this.player.approach(stop.at);
    }
    if (number >= 0 && !stop) this.search();
  }

  /** @param {Outline} outline @param {Stop[]} stops @param {boolean} shipped */
  show(outline, stops, shipped) {
    const moments = outline.tour ?? [];
    [this.#outline, this.#shipped] = [outline, shipped];
    this.#stops = this.#applies() ? stops.slice(0, moments.length).map((stop, i) => ({ ...moments[i], ...stop })).filter(({ at }) => at >= 0) : [];
    this.#complete = stops.length >= moments.length;
    if (!this.#stops[this.#goal] || this.#goal === this.#current()) this.#goal = -1;
    if (this.#wanted >= 0 && (this.#wanted < this.#stops.length || this.#complete)) this.#go(this.#wanted);
    const current = this.#goal < 0 ? this.#current() : -1;
    const stop = this.#stops.at(current < 0 ? Infinity : current);
    if (stop && current !== this.#visited) { // playing has come here by itself
      this.#visited = current;
      this.player.look(stop.open || outline.open);
    }
    byId("tour").hidden = moments.length === 0;
    byId("tour").classList.toggle("here", Boolean(stop));
    const missing = stops.flatMap(({ at }, i) => (at < 0 ? i + 1 : []));
    const unseen = point(stop, outline.shown);
    const remarks = [outline.changed && say("tourEdited"), unseen.length > 0 && say("tourUnseen", unseen.join(", ")), current === this.#stops.length - 1 && missing.length > 0 && say("tourMissing", missing.join(", "))];
    const words = stop ? [pick(stop.say), ...remarks].filter((text) => text).join(" ") : this.#offer(outline, moments.length - missing.length, missing);
    fill(byId("caption"), [words, current], () => [stop && element("b", `${current + 1}/${moments.length - missing.length} `), words]);
    const isFirst = this.#following() === 0 && this.#goal < 0;
    setText(byId("next"), this.#applies() ? (isFirst ? say("startTour") : say("next")) : say("backToTour"));
    byId("previous").hidden = !this.#applies();
    byId("previous").ariaDisabled = String(!this.#stops.some(({ at }) => at < this.player.now));
    if (stop && current !== this.#shown && matchMedia("(max-width: 36rem)").matches) document.querySelector(".pointed")?.scrollIntoView({ block: "center" });
    this.#shown = current;
  }

  /** @param {Outline} outline @param {number} count @param {number[]} missing */
  #offer({ changed, usual }, count, missing) {
    if (!this.#applies()) return changed && this.#shipped ? say("tourChanged") : say("tourElsewhere", usual.join(", "));
    if (this.#goal >= 0) return "…";
    return this.#wanted >= 0 || (this.player.playing && !this.#complete) ? say("tourWaits") : `${say("tourOffer", count)} ${missing.length ? say("tourMissing", missing.join(", ")) : ""}`;
  }
}

/**
 * point returns the names of the author's that are not in the picture.
 * @param {(Moment & Stop) | undefined} stop @param {string[]} shown
 */
function point(stop, shown) {
  const names = stop ? (stop.point ?? stop.machines ?? []) : [];
  for (const node of byId("stage").querySelectorAll("[data-name]")) {
    const pane = [...byId("panes").children].findIndex((each) => each.contains(node));
    const isMeant = pane < 0 || !stop?.variant || shown[pane] === stop.variant;
    node.classList.toggle("pointed", isMeant && names.includes(node.getAttribute("data-name") ?? ""));
  }
  const pointed = [...document.querySelectorAll(".pointed")].map((node) => node.getAttribute("data-name"));
  return (stop?.point ?? []).filter((name) => !pointed.includes(name));
}
