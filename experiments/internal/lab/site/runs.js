// Runs is the work behind the picture: the overview of the runs on screen, all runs for the
// numbers and the digest, and the mark of a challenge. A change of the scenario ends what is under way.
import { expectation } from "./challenge.js";
import { byId, fill, setText } from "./dom.js";
import { Engine } from "./engine.js";
import { say } from "./texts.js";
/** @import { Estimate, Mark, Outcome, Overview, Progress, Source } from "./protocol.js" */

/** @type {Overview} */
const nothing = { records: [], charts: null, stops: null };

/**
 * until returns the beginning of an overview. Its charts stay, so that nothing on the page moves.
 * @param {Overview} overview @param {number} instant
 * @returns {Overview}
 */
const until = ({ records, charts }, instant) => ({
  charts: charts && charts.map((chart) => ({ ...chart, lines: chart.lines.map((line) => line && line.filter(({ to }) => to <= instant)) })),
  records: records.map(({ faults, events }) => ({
    faults: faults?.filter(({ from }) => from < instant).map((fault) => ({ ...fault, to: Math.min(fault.to, instant) })),
    events: events?.filter(({ from }) => from < instant),
  })),
  stops: null,
});

export class Runs {
  overview = nothing;
  /** @type {Estimate[]} */
  estimates = [];
  /** @type {Outcome | null} */
  outcome = null;
  /** @type {Partial<Mark> | null} */
  mark = null;
  /** @type {Progress | null} */
  #progress = null;
  /** @type {Source | null} */
  #source = null;
  #serial = 0;

  /**
   * @param {WebAssembly.Module} program
   * @param {{render: () => void, fail: (error: unknown) => void}} page
   */
  constructor(program, { render, fail }) {
    this.render = render;
    this.fail = fail;
    this.surveyor = new Engine(program);
    this.runner = new Engine(program);
    this.judge = new Engine(program);
  }

  get busy() {
    return this.surveyor.busy || this.runner.busy || this.judge.busy;
  }

  // follow works on a scenario. Of the overview that there is, the part that has not changed stays.
  follow(source = this.#source, sameUntil = 0) {
    if (!source) return;
    if (source.text !== this.#source?.text) {
      this.forget();
      this.overview = { ...until(this.overview, sameUntil), serial: ++this.#serial };
    }
    if (source.name !== this.#source?.name || String(source.shown) !== String(this.#source?.shown)) this.overview = nothing;
    this.#source = source;
    if (!this.outcome && !this.runner.busy) this.#work(() => this.#conclude(source));
    this.#work(async () => this.#note({ ...(await this.surveyor.alone("survey", source, (overview) => this.#note(overview))), whole: true }));
  }

  /** @param {Source} source */
  async #conclude(source) {
    this.outcome = await this.runner.alone("conclude", source, (interim) => {
      [this.#progress, this.estimates] = [interim, interim.estimates ?? []];
      this.render();
    });
    this.estimates = this.outcome.estimates ?? [];
  }

  // leave drops all that is known.
  leave() {
    this.forget();
    [this.overview, this.#source] = [nothing, null];
  }

  // forget drops what is known of a scenario that is not in the editor any more.
  forget() {
    this.stop();
    this.outcome = this.mark = null;
    this.estimates = [];
  }

  /** @param {Source} challenge @param {string} text */
  check(challenge, text) {
    /** @param {Mark} mark */
    const note = (mark) => {
      this.mark = mark;
      this.render();
    };
    this.mark = {};
    this.#work(() => this.judge.alone("judge", { challenge, text }, note).then(note).finally(() => this.judge.busy || this.mark?.status || (this.mark = null)));
  }

  stop() {
    for (const engine of [this.surveyor, this.runner, this.judge]) engine.stop();
    this.#progress = null;
  }

  /** @param {() => Promise<void>} task */
  #work(task) {
    task().catch(this.fail).finally(this.render);
    this.render();
  }

  /** @param {Overview} overview */
  #note(overview) {
    this.overview = { ...overview, serial: ++this.#serial };
    this.render();
  }

  /** @param {boolean} otherWork @param {boolean} runnable */
  show(otherWork, runnable) {
    const [outcome, progress, working] = [this.outcome, this.#progress, !this.outcome && (this.surveyor.busy || this.runner.busy)];
    byId("progress").hidden = !working;
    if (progress) Object.assign(byId("progress"), { max: progress.total, value: progress.done });
    else byId("progress").removeAttribute("value");
    let words = runnable && !working ? say("stopped") : "";
    if (outcome) words = say("digest", outcome.runs);
    else if (working && progress) words = say("made", progress.done, progress.total);
    setText(byId("runs"), words);
    setText(byId("digest"), outcome?.digest ?? "");
    setText(byId("stop"), this.busy || otherWork ? say("stop") : say("again"));
    byId("stop").hidden = !this.busy && !otherWork && Boolean(outcome || !runnable);
    const all = outcome?.expectations ?? [];
    byId("expected").hidden = all.length === 0;
    setText(byId("tally"), say("tally", all.filter(({ status }) => status === "met").length, all.length));
    fill(byId("expectations"), all, () => all.map(expectation));
  }
}
