// Runs is the work behind the picture: the records of the runs on screen, then all runs for the
// conclusion and the digest, and the mark of a challenge. A change of the scenario ends what is under way.
import { expectation } from "./course.js";
import { byId, fill, setText } from "./dom.js";
import { Engine } from "./engine.js";
import { say } from "./texts.js";
/** @import { Mark, Outcome, Progress, RunRecord, Source } from "./protocol.js" */

/** @typedef {Partial<Mark & Progress>} Marking A mark, or the progress towards one. */

/**
 * until returns the beginning of a record. Its charts stay, so that nothing on the page moves.
 * @param {RunRecord} record @param {number} instant
 */
const until = ({ curves, faults, events }, instant) => ({
  curves: curves?.map((curve) => ({ ...curve, points: curve.points?.filter(({ to }) => to <= instant) })),
  faults: faults?.filter(({ from }) => from < instant).map((fault) => ({ ...fault, to: Math.min(fault.to, instant) })),
  events: events?.filter(({ from }) => from < instant),
});

export class Runs {
  /** @type {RunRecord[]} */
  records = [];
  /** @type {Outcome | null} */
  outcome = null;
  /** @type {Marking | null} */
  mark = null;
  /** @type {Progress | null} */
  #progress = null;
  /** @type {Source | null} */
  #source = null;
  #serial = 0;

  /**
   * @param {WebAssembly.Module} program
   * @param {{render: () => void, concluded: (source: Source, outcome: Outcome) => void, fail: (error: unknown) => void}} page
   */
  constructor(program, { render, concluded, fail }) {
    this.render = render;
    this.concluded = concluded;
    this.fail = fail;
    this.surveyor = new Engine(program);
    this.runner = new Engine(program);
    this.judge = new Engine(program);
  }

  get busy() {
    return this.surveyor.busy || this.runner.busy || this.judge.busy;
  }

  // follow works on a scenario. Of the records that there are, the part that has not changed stays.
  follow(source = this.#source, sameUntil = 0) {
    if (!source) return;
    if (source.text !== this.#source?.text) {
      this.forget();
      this.records = this.records.map((record) => ({ ...until(record, sameUntil), serial: ++this.#serial }));
    }
    if (source.name !== this.#source?.name || String(source.shown) !== String(this.#source?.shown)) this.records = [];
    this.#source = source;
    this.#work(async () => {
      this.#note(await this.surveyor.alone("survey", source, (records) => this.#note(records)));
      if (this.outcome || this.runner.busy) return;
      const outcome = this.runner.alone("conclude", source, (progress) => {
        this.#progress = progress;
        this.render();
      });
      this.render(); // or the page would say that it has stopped
      this.outcome = await outcome;
      this.concluded(source, this.outcome);
    });
  }

  // forget drops what is known of a scenario that is not in the editor any more.
  forget() {
    this.stop();
    this.outcome = this.mark = null;
  }

  /** @param {Source} challenge @param {string} text */
  check(challenge, text) {
    /** @param {Marking} mark */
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

  /** @param {RunRecord[]} records */
  #note(records) {
    this.records = records.map((record) => ({ ...record, serial: ++this.#serial }));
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
