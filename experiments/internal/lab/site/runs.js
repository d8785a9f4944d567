// Runs is the work behind the picture: the overview of the runs on screen, all runs for the
// numbers and the digest, and the mark of a challenge. A change of the scenario ends what is under way.
import { expectation } from "./challenge.js";
import { byId, fill, setText } from "./dom.js";
import { Engine, hasFewCores } from "./engine.js";
import { say } from "./texts.js";
/** @import { Estimate, Mark, Outcome, Overview, Progress, Source } from "./protocol.js" */

// With two cores, the first two runs are made sooner without the survey beside them.
const headStart = 1500; // ms at most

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
  #followed = false; // the picture of the source has been made
  #serial = 0;
  /** @type {(() => void) | null} */
  #held = null; // starts the survey, which waits for the first numbers

  /**
   * @param {Engine} runner which may have started
   * @param {{render: () => void, fail: (error: unknown) => void}} page
   */
  constructor(runner, { render, fail }) {
    this.render = render;
    this.fail = fail;
    this.surveyor = new Engine(runner.program);
    this.runner = runner;
    this.judge = new Engine(runner.program);
  }

  get busy() {
    return this.surveying || this.runner.busy || this.judge.busy;
  }

  get surveying() {
    return this.surveyor.busy || this.#held !== null;
  }

  /**
   * lead begins all runs of a scenario that is being opened, before its picture is made.
   * @param {Source} source
   */
  lead(source) {
    if (hasFewCores) return; // follow begins them
    [this.#source, this.#followed] = [source, false];
    this.#conclude(source).catch((error) => this.#followed && this.fail(error)).finally(this.render); // before, the editor tells what is wrong
  }

  // follow works on a scenario. Of the overview that there is, the part that has not changed stays.
  // Stops do not depend on the variants on screen, so the tour need not wait for them again while these are toured.
  follow(source = this.#source, sameUntil = 0, toured = false) {
    if (!source) return;
    const isOpening = this.overview === nothing;
    if (source.text !== this.#source?.text) {
      this.forget();
      this.overview = { ...until(this.overview, sameUntil), serial: ++this.#serial };
    }
    if (source.name !== this.#source?.name || String(source.shown) !== String(this.#source?.shown)) {
      const { stops } = this.overview;
      this.overview = toured && stops ? { ...until(this.overview, 0), stops, serial: ++this.#serial } : nothing;
    }
    [this.#source, this.#followed] = [source, true];
    if (!this.outcome && !this.runner.busy) this.#work(() => this.#conclude(source));
    /** @param {Overview} overview of runs that are repeated must not take a tour's stops or curves away */
    const noteIfAhead = (overview) => {
      if (!this.overview.whole && (overview.stops ?? []).length >= (this.overview.stops ?? []).length) this.#note(overview);
    };
    const survey = () => {
      if (this.#held !== survey) return;
      this.#held = null;
      this.#work(async () => this.#note({ ...(await this.surveyor.alone("survey", source, noteIfAhead)), whole: true }));
    };
    this.surveyor.stop();
    this.#held = survey;
    if (isOpening && this.runner.busy && hasFewCores) setTimeout(survey, headStart);
    else survey();
    this.render();
  }

  /** @param {Source} source */
  async #conclude(source) {
    this.outcome = await this.runner.alone("conclude", source, (interim) => {
      [this.#progress, this.estimates] = [interim, interim.estimates ?? []];
      if (interim.done >= 2) this.#held?.();
      this.render();
    });
    this.estimates = this.outcome.estimates ?? [];
    this.#held?.();
  }

  // discardTexts makes the next follow repeat all runs. Until they tell more, the picture keeps what it has.
  discardTexts() {
    this.runner.stop();
    this.outcome = null;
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
    for (const engine of [this.surveyor, this.runner, this.judge]) if (engine.busy) engine.stop();
    this.#progress = this.#held = null;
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
    const [outcome, progress, working] = [this.outcome, this.#progress, !this.outcome && (this.surveying || this.runner.busy)];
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
