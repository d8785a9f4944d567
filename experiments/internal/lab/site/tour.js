// The tour stops the run at the moments that its author has named, points, and explains.
import { byId, element, fill, reducedMotion, setText } from "./dom.js";
import { label } from "./labels.js";
import { needsWholeRuns, spotlight } from "./spotlight.js";
import { language, pick, say } from "./texts.js";
/** @import { Player } from "./player.js" */
/** @import { Frame, Lesson, Moment, Outline, Overview, Stop } from "./protocol.js" */
/** @import { Watch } from "./watch.js" */

/**
 * @typedef {object} Page
 * @property {() => Promise<void>} restore goes back to the runs that the tour describes
 * @property {(shown: string[]) => void} choose puts other variants on screen
 * @property {() => void} search goes on with runs that were stopped
 * @property {() => void} finish shows the answer and the challenge
 * @property {() => boolean} lacksYear tells whether the card of the year has nothing to show yet
 * @property {() => string} verdict says whether the student's prediction was right; empty without one
 * @property {() => Lesson | undefined} nextLesson
 */

/** @typedef {Watch & {number: number, outline: Outline | null}} WatchOfStop */

export class Tour {
  /** @type {Outline | null} */
  #outline = null;
  /** @type {(Moment & Stop)[]} */
  #stops = []; // that are known to come, in the author's order
  #complete = false; // no more will become known
  #whole = false; // the runs on screen have been made to their end
  #visited = -1; // the stop that was last gone to
  #wanted = -1; // a stop that was asked for before it could be shown
  #goal = -1; // the stop that is being approached
  #shipped = false; // the scenario is a lesson, and not the viewer's own
  #shown = -1; // the stop whose caption stands
  #dismissed = -1; // the stop at which the viewer has left the tour
  /** @type {Outline | null} */
  #replaced = null; // the outline at which other variants were last asked for
  /** @type {WatchOfStop | null} */
  #watch = null; // of the last stop that has one
  #finished = false;
  started = false; // the viewer has been in the tour, and may have left it

  /** @param {Player} player @param {Page} page */
  constructor(player, page) {
    this.player = player;
    this.page = page;
    byId("next").onclick = () => this.#next();
    byId("leave-tour").onclick = () => this.#leave();
    byId("replay").onclick = () => this.replay();
    byId("previous").onclick = () => this.#go(this.#preceding());
    // Whoever moves through time by hand has left the way to a stop.
    const leave = () => (this.#goal = this.#wanted = this.#dismissed = -1);
    for (const id of /** @type {const} */ (["play", "back", "step"])) byId(id).addEventListener("click", leave);
    byId("time").addEventListener("input", leave);
  }

  /** @param {number} wanted the stop to go to as soon as it is known, or -1 */
  begin(wanted) {
    this.#stops = [];
    this.#visited = this.#goal = this.#dismissed = this.#shown = -1;
    this.#wanted = wanted;
    this.#watch = null;
    this.#finished = this.started = false;
    byId("lab").classList.remove("touring");
  }

  get touring() {
    return this.#wanted >= 0 || byId("lab").classList.contains("touring");
  }

  // destination is the stop at which the tour stands, or to which it is going; otherwise -1.
  get destination() {
    return this.touring ? this.#place() : -1;
  }

  /**
   * step goes one stop on or back, and tells whether there is one. Unlike the button, it neither removes
   * the viewer's changes nor begins again after the last stop, because a key is easily pressed once too often.
   * @param {number} direction 1 or -1
   */
  step(direction) {
    if (!this.#applies()) return this.#resume(direction);
    if (direction > 0 && this.#isAtEnd() && this.#goal < 0) {
      this.#next();
      return false;
    }
    const number = direction > 0 ? this.#following() : this.#preceding();
    const beginsAgain = direction > 0 && number === 0 && (this.#finished || this.#place() >= 0);
    if (beginsAgain || !this.#outline?.tour?.[number]) return false;
    this.#go(number);
    return true;
  }

  /**
   * resume brings the tour's variants back: at its beginning, or at its last stop if it is finished.
   * @param {number} direction
   */
  #resume(direction) {
    const count = this.#outline?.tour?.length ?? 0;
    const leadsIntoTour = this.#finished ? direction < 0 : direction > 0;
    if (!leadsIntoTour || (this.#outline?.changed && this.#shipped)) return false;
    const number = this.#finished ? count - 1 : 0;
    this.page.restore().then(() => this.#go(number));
    return true;
  }

  replay() {
    this.#go(this.#place());
  }

  // applies tells whether the runs on screen are those that the author has described, or the viewer may be the author.
  #applies() {
    return this.#outline !== null && !(this.#outline.changed && this.#shipped) && this.#outline.toured;
  }

  /** @param {string[]} variants */
  #areOnScreen(variants) {
    return String(variants) === String(this.#outline?.shown);
  }

  /**
   * liesOnTheWay tells whether time alone leads to a stop. It does not lead into the middle of a tour that begins with other variants.
   * @param {Moment} stop
   */
  #liesOnTheWay({ show }) {
    return this.#areOnScreen(show) && (this.started || this.#areOnScreen(this.#stops[0].show));
  }

  /**
   * watchIn returns the key that the tour watches in a frame, or null.
   * @param {Outline} outline @param {Frame} frame
   */
  watchIn(outline, { key }) {
    const number = this.#place();
    return this.#isWatching(number, outline) && number !== this.#dismissed && key === this.#watch?.key ? this.#watch : null;
  }

  /** @param {number} number of a stop @param {Outline} outline */
  #isWatching(number, outline) {
    return this.#watch?.number === number && this.#watch.outline === outline;
  }

  /**
   * startWatching prepares the next move of the player for the key of a stop, if it has one.
   * @param {number} number
   */
  #startWatching(number) {
    const [previous, { key, writes, show, open, at }] = [this.#stops[number - 1], this.#stops[number]];
    if (key === null || !writes) return;
    /** @type {WatchOfStop} */
    const watch = { number, outline: this.#outline, key, writes, earlier: null };
    this.#watch = watch;
    this.player.showKey(key);
    const watchedTheSame = previous?.key === key && previous.open === open && String(previous.show) === String(show);
    if (watchedTheSame && previous.at < at) this.player.peek(previous.at, (frame) => (watch.earlier = frame));
  }

  #current() {
    const isHere = (/** @type {(Moment & Stop) | undefined} */ stop) => stop?.at === this.player.now && !this.player.playing && this.#liesOnTheWay(stop);
    return isHere(this.#stops[this.#visited]) ? this.#visited : this.#stops.findIndex(isHere);
  }

  #place() {
    if (this.#wanted >= 0) return this.#wanted;
    return this.#goal >= 0 ? this.#goal : this.#current();
  }

  // preceding is the stop at which the viewer has left the tour, or else the last one that the runs on screen have passed.
  #preceding() {
    const from = this.#place();
    if (from < 0) return this.#stops.map((stop) => stop.at < this.player.now && this.#liesOnTheWay(stop)).lastIndexOf(true);
    return from === this.#dismissed ? from : from - 1;
  }

  // following begins again after the last stop.
  #following() {
    const from = this.#place();
    const next = 1 + (from >= 0 ? from : this.#preceding());
    return this.#complete && next >= this.#stops.length ? 0 : next;
  }

  /**
   * nextStop returns the instant at which playing is to pause, or null if playing must wait until that is known.
   * @param {boolean} searching
   */
  nextStop(searching) {
    if (this.#goal >= 0) return this.#stops[this.#goal]?.at ?? Infinity;
    const next = Math.min(...this.#stops.flatMap((stop) => (this.#liesOnTheWay(stop) ? stop.at : [])).filter((at) => at > this.player.now));
    return next === Infinity && searching && this.#applies() && !this.#complete ? null : next;
  }

  /** @param {number} number */
  #go(number) {
    const stop = this.#stops[number];
    this.#wanted = stop || this.#complete ? -1 : number;
    this.#dismissed = -1;
    this.started = true;
    byId("lab").classList.add("touring");
    if (stop && (this.#isSwitching() || !this.#areOnScreen(stop.show))) return this.#bringOnScreen(number);
    if (this.#isBeingComputed(number)) {
      [this.#wanted, this.#goal] = [number, -1];
      return this.page.search();
    }
    if (stop) {
      this.#visited = this.#goal = number;
      this.player.open = stop.open || (this.#outline?.open ?? "");
      this.#startWatching(number);
      if (stop.requests) this.player.follow(stop.requests, stop.at);
      else this.player.approach(stop.at);
    }
    if (number >= 0 && !stop) this.page.search();
  }

  /**
   * isBeingComputed tells whether a stop would point at an empty place. The picture before it stays meanwhile.
   * @param {number} number
   */
  #isBeingComputed(number) {
    const stop = this.#stops[number];
    if (!stop || this.#isSwitching() || !this.#areOnScreen(stop.show)) return false;
    return (needsWholeRuns(stop) && !this.#whole) || (Boolean(stop.point?.includes("year")) && this.page.lacksYear());
  }

  /**
   * bringOnScreen asks for the variants of a stop, which stays wanted until they have come. It asks for one set at a time.
   * @param {number} number
   */
  #bringOnScreen(number) {
    [this.#wanted, this.#goal] = [number, -1];
    if (this.#isSwitching()) return;
    this.#replaced = this.#outline;
    this.player.stop();
    this.page.choose(this.#stops[number].show);
  }

  #isSwitching() {
    return this.#replaced === this.#outline;
  }

  #isAtEnd() {
    return this.#complete && this.#shown >= 0 && this.#shown === this.#stops.length - 1;
  }

  #next() {
    if (!this.#applies()) return this.page.restore();
    if (!this.#isAtEnd()) return this.#go(this.#following());
    this.#leave();
    this.page.finish();
  }

  // leave gives the whole page back, at the instant where the tour stands.
  #leave() {
    this.#dismissed = this.#place();
    this.#goal = this.#wanted = -1;
    byId("lab").classList.remove("touring");
    byId("next").focus({ preventScroll: true });
    this.player.pause();
    this.player.look(this.player.open);
  }

  /** @param {Outline} outline @param {Overview} overview @param {boolean} shipped */
  show(outline, overview, shipped) {
    const [moments, stops] = [outline.tour ?? [], overview.stops ?? []];
    [this.#outline, this.#shipped, this.#whole] = [outline, shipped, Boolean(overview.whole)];
    this.#stops = this.#applies() ? stops.slice(0, moments.length).map((stop, i) => ({ ...moments[i], ...stop })).filter(({ at }) => at >= 0) : [];
    this.#complete = stops.length >= moments.length;
    const before = this.#shown;
    const current = (this.#shown = this.#arrive(outline));
    const stop = current < 0 ? undefined : this.#stops[current];
    if (!this.#applies() || moments.length === 0) byId("lab").classList.remove("touring");
    byId("tour").hidden = moments.length === 0;
    byId("tour").classList.toggle("here", Boolean(stop));

    const missing = stops.flatMap(({ at }, i) => (at < 0 ? i + 1 : []));
    const count = moments.length - missing.length;
    const unseen = spotlight(stop, outline.shown);
    const remarks = [
      this.#isAtEnd() && this.page.verdict(),
      outline.changed && say("tourEdited"),
      unseen.length > 0 && !this.player.replaying && say("tourUnseen", unseen.join(", ")),
      this.#isAtEnd() && skipped(outline, missing),
    ];
    const words = stop ? [pick(stop.say), ...remarks].filter((text) => text).join(" ") : this.#offer(outline, count, missing);
    const done = this.#wanted >= 0 ? (overview.done ?? 0) : null;
    const progress = () => done !== null && Object.assign(element("progress"), { value: done, ariaLabel: say("computing") });
    fill(byId("caption"), [words, current, count, done], () => [stop && element("b", `${current + 1}/${count} `), words, progress()]);
    this.#showButtons(outline, stop);
    if (stop && current !== before) scrollToSubject();
  }

  /**
   * arrive returns the stop whose caption is due, or -1.
   * @param {Outline} outline
   */
  #arrive(outline) {
    const goal = this.#stops[this.#goal];
    if (!goal || !this.#areOnScreen(goal.show) || this.#goal === this.#current()) this.#goal = -1;
    if (!this.#applies() || !outline.tour?.[this.#wanted]) this.#wanted = -1; // an address can name any stop
    if (this.#complete) this.#wanted = Math.min(this.#wanted, this.#stops.length - 1);
    if (this.#stops[this.#wanted] && !this.#isBeingComputed(this.#wanted)) this.#go(this.#wanted);
    const current = this.#goal < 0 && this.#wanted < 0 ? this.#current() : -1;
    if (current >= 0 && current === this.#dismissed) return -1;
    const stop = this.#stops[current];
    const cameByPlaying = stop && current !== this.#visited;
    const lacksItsWatch = stop?.writes && !this.#isWatching(current, outline); // also after the runs were made again
    if (lacksItsWatch) this.#startWatching(current);
    if (cameByPlaying || lacksItsWatch) this.player.look(stop.open || outline.open);
    if (stop) this.#visited = current;
    if (stop?.requests && current !== this.#shown && !this.player.follows) this.player.follow(stop.requests, stop.at);
    return current;
  }

  /** @param {Outline} outline @param {Stop | undefined} stop */
  #showButtons({ challenge }, stop) {
    let next = this.#following() === 0 && this.#goal < 0 ? say("startTour") : say("next");
    if (this.#isAtEnd()) next = challenge ? say("toChallenge") : say("finishTour");
    setText(byId("next"), this.#applies() ? next : say("backToTour"));
    byId("previous").hidden = !this.#applies();
    byId("previous").ariaDisabled = String(this.#preceding() < 0);
    byId("replay").hidden = !stop?.requests || reducedMotion.matches;

    // The way on stays in sight while the student works on the challenge.
    this.#finished = this.#isAtEnd() || (this.#finished && !byId("lab").classList.contains("touring"));
    const lesson = this.#finished ? this.page.nextLesson() : undefined;
    byId("next-lesson").hidden = !lesson;
    if (!lesson?.title) return;
    setText(byId("next-lesson"), say("nextLesson", pick(lesson.title)));
    byId("next-lesson").href = `#${new URLSearchParams({ lesson: lesson.name, lang: language })}`;
  }

  /** @param {Outline} outline @param {number} count @param {number[]} missing */
  #offer(outline, count, missing) {
    if (!this.#applies()) return outline.changed && this.#shipped ? say("tourChanged") : elsewhere(outline);
    if (this.#goal >= 0 || this.#isSwitching()) return "…";
    if (this.#isBeingComputed(this.#wanted)) return say("tourComputes", this.#wanted + 1);
    if (this.#finished && this.#shipped) return "";
    return this.#wanted >= 0 || (this.player.playing && !this.#complete) ? say("tourWaits") : `${say("tourOffer", count)} ${skipped(outline, missing)}`;
  }
}

/**
 * elsewhere says why the variants on screen are not those of the tour.
 * @param {Outline} outline
 */
function elsewhere({ challenge, shown, usual }) {
  if (challenge && String(shown) === challenge.variant) return say("tourAtChallenge", label("variants", challenge.variant));
  return say("tourElsewhere", usual.map((name) => label("variants", name)).join(", "));
}

/**
 * skipped says which entries of a tour have no stop, and why.
 * @param {Outline} outline @param {number[]} missing
 */
function skipped({ tourFlaw }, missing) {
  const reasons = [missing.length > 0 && say("tourMissing", missing.join(", ")), tourFlaw.en && say("tourFlaw", pick(tourFlaw))];
  return reasons.filter((text) => text).join(" ");
}

// scrollToSubject is for narrow screens, on which the variants stand above each other and the caption floats.
function scrollToSubject() {
  const first = document.querySelector(".pane.following, .pane.watching:not([data-dimmed]), .pointed");
  const subject = first?.closest(".pane") ?? first;
  if (subject && matchMedia("(max-width: 36rem)").matches) scrollBy(0, subject.getBoundingClientRect().top - byId("tour").offsetHeight);
}
