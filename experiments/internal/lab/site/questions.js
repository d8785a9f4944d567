// The three questions. An answer belongs to a text, so it is never shown beside another one.
import { byId, element, fill, keep, setText } from "./dom.js";
import { Engine, Stopped } from "./engine.js";
import { asComplaint, pick, say } from "./texts.js";
/** @import { Program } from "./engine.js" */
/** @import { Answer, Change, Design, Play, Inquiry, Sort } from "./protocol.js" */

/** @typedef {{answer?: Answer, refusal?: () => string, share: number, whole: boolean}} Known of one variant */
/** @typedef {{name: string, text: string}} Subject */

/** @type {Sort[]} */
const sorts = ["spof", "year", "most"];
const rememberedMax = 60; // answers, which come back with their text after an undo
const workersMax = navigator.hardwareConcurrency > 4 ? 4 : 2; // of a question

export class Questions {
  /** @type {Map<string, Known>} */
  #known = new Map(); // by the question in JSON
  /** @type {Map<Sort, {engines: Engine[], loaded: number}>} */
  #running = new Map();
  /** @type {Subject} */
  #subject = { name: "", text: "" };
  /** @type {Sort | null} */
  #open = null; // whose details are shown

  /**
   * @param {Program} program
   * @param {{ask: (sort: Sort) => void, play: (play: Play) => void, show: (variant: string) => void, change: (action: Change) => void, fail: (error: unknown) => void, render: () => void}} page
   */
  constructor(program, page) {
    this.program = program;
    this.page = page;
    this.boxes = sorts.map((sort) => {
      const [ask, stop, progress] = [element("button.first.ask"), element("button.stop"), element("progress")];
      const [load, gists, details] = [element("select"), element("ul.gists"), element("div.details")];
      [ask.value, gists.ariaLive] = [sort, "polite"];
      ask.onclick = () => page.ask(sort);
      const end = () => {
        this.#stop(sort);
        page.render();
      };
      [load.onchange, stop.onclick] = [end, () => (ask.focus(), end())];
      byId("asked").append(element(`section.${sort}`, element("div.bar", ask, load, progress, stop), gists, details));
      return { sort, ask, stop, progress, load, gists, details };
    });
  }

  /**
   * follow ends the work on any other text.
   * @param {Subject} subject
   */
  follow({ name, text }) {
    if (name !== this.#subject.name || text !== this.#subject.text) sorts.forEach((sort) => this.#stop(sort));
    this.#subject = { name, text };
  }

  /** @param {Sort} sort */
  #stop(sort) {
    for (const engine of this.#running.get(sort)?.engines ?? []) engine.stop();
    this.#running.delete(sort);
  }

  /** @param {Sort} sort @param {string} variant @returns {Inquiry} */
  #question(sort, variant) {
    return { ...this.#subject, sort, variant, load: this.boxes[sorts.indexOf(sort)].load.value };
  }

  /** @param {Sort} sort @param {string} variant */
  #of(sort, variant) {
    return this.#known.get(JSON.stringify(this.#question(sort, variant)));
  }

  /**
   * ask shows what is known, and works on the variants whose answers are not whole.
   * @param {Sort} sort @param {Design} design
   */
  async ask(sort, { variant, variants }) {
    this.#open = sort;
    const waiting = [...new Set([variant, ...variants])].filter((name) => !this.#of(sort, name)?.whole).map((name) => this.#question(sort, name));
    if (waiting.length === 0 || this.#running.has(sort)) return this.page.render();
    const work = { engines: /** @type {Engine[]} */ ([]), loaded: 0 };
    const isWanted = () => this.#running.get(sort) === work;
    this.#running.set(sort, work);
    this.page.render();
    try {
      const compiled = await this.program.load((share) => (this.boxes[sorts.indexOf(sort)].progress.value = work.loaded = share));
      work.engines = waiting.slice(0, workersMax).map(() => new Engine(compiled));
      await Promise.all(work.engines.map(async (engine) => {
        for (let question; isWanted() && (question = waiting.shift()); ) await this.#answer(question, engine);
      }));
    } catch (error) {
      this.page.fail(error);
    }
    if (isWanted()) this.#stop(sort);
    this.page.render();
  }

  /** @param {Inquiry} question @param {Engine} engine */
  async #answer(question, engine) {
    const key = JSON.stringify(question);
    /** @type {Known} */
    const known = { answer: this.#known.get(key)?.answer, share: 0, whole: false };
    this.#known.delete(key);
    this.#known.set(key, known);
    if (this.#known.size > rememberedMax) this.#known.delete([...this.#known.keys()][0]);
    try {
      known.answer = await engine.alone("ask", question, ({ share, answer = known.answer }) => {
        Object.assign(known, { share, answer });
        this.page.render();
      });
      known.whole = true;
    } catch (error) {
      if (!(error instanceof Stopped)) Object.assign(known, { refusal: asComplaint(error).brief, answer: undefined });
    }
    known.share = 1;
    this.page.render();
  }

  /** @param {string} variant */
  marks(variant) {
    return sorts.flatMap((sort) => this.#of(sort, variant)?.answer?.marks ?? []);
  }

  /** @param {Design | null} design of the text that is followed */
  render(design) {
    const loads = (design?.parts ?? []).filter(({ load }) => load).map(({ name }) => name);
    for (const { sort, ask, stop, progress, load, gists, details } of this.boxes) {
      if (design) fill(load, loads, () => (sort === "most" && loads.length > 1 ? loads.map((name) => new Option(name, name)) : []));
      const [work, variants] = [this.#running.get(sort), design?.variants ?? []];
      const all = variants.map((variant) => this.#of(sort, variant));
      setText(ask, { spof: say("askSpof"), year: say("askYear"), most: say("askMost") }[sort]);
      setText(stop, say("stop"));
      [load.hidden, load.ariaLabel, progress.ariaLabel] = [load.length === 0, say("whoseLoad"), ask.textContent];
      stop.hidden = progress.hidden = !work;
      if (work) progress.value = work.engines.length ? all.reduce((sum, known) => sum + (known?.share ?? 0), 0) / (all.length || 1) : work.loaded;
      keep(gists, work || all.some((known) => known) ? variants : [], String, () => element("li", element("button"), element("span"))).forEach((row, i) => {
        const button = /** @type {HTMLElement} */ (row.children[0]);
        setText(button, variants[i]);
        [button.hidden, button.ariaPressed] = [variants.length < 2, String(variants[i] === design?.variant)];
        button.onclick = () => {
          this.#open = sort;
          this.page.show(variants[i]);
        };
        const words = gist(all[i], work ? (work.engines.length ? say("working") : say("loading")) : "");
        fill(row.children[1], words.map((each) => each && [each.className, each.textContent]), () => words);
      });
      const known = sort === this.#open && design ? this.#of(sort, design.variant) : undefined;
      fill(details, [known?.answer, known?.whole, known?.refusal?.(), design?.unfailing, gists.children.length], () => {
        if (known && design) return this.#details(sort, known, design);
        return [gists.children.length === 0 && element("p.hint", { spof: say("aboutSpof"), year: say("aboutYear"), most: say("aboutMost") }[sort])];
      });
    }
  }

  /** @param {Sort} sort @param {Known} known @param {Design} design */
  #details(sort, { answer, refusal, whole }, { unfailing, zones }) {
    const assume = Object.assign(element("button", say("assume")), { onclick: () => this.page.change({ do: "assume" }) });
    const rates = sort === "year" && unfailing?.length ? [element("p.unfailing", say("unfailing", unfailing.map((name) => (zones?.includes(name) ? say("zone", name) : name)).join(", "))), unfailing.some((name) => !zones?.includes(name)) && assume] : [];
    if (!answer) return refusal ? [element("p", refusal()), ...rates] : [];
    const findings = (answer.findings ?? []).map(({ name, says, play }) => {
      const words = [element("b", pick(name)), " ", element("span", pick(says))];
      return element("li", play ? Object.assign(element("button", "▶ ", ...words), { title: say("playIt"), onclick: () => this.page.play(play) }) : element("div", ...words));
    });
    return [
      ...pick(answer.headline).split("\n\n").map((paragraph) => element("p.headline", paragraph)), element("ul.findings", ...findings), sort === "year" && element("p.hint", say("guessed")), ...rates,
      element("details", element("summary", say("method")), ...(answer.notes ?? []).map((note) => element("p", pick(note))),
        element("p", whole ? say("sameCommand") : say("laterCommand")), element("code.command", answer.command)),
    ];
  }
}

/** @param {Known | undefined} known @param {string} doing what the question is at; empty if it is not running */
function gist(known, doing) {
  if (known?.refusal) return [element("b.open", say("noAnswerHere"))];
  const state = doing ? (known?.answer ? say("firstAnswer") : doing) : known?.answer ? say("stoppedAnswer") : say("stoppedEarly");
  return [known?.answer && element(`b.${known.answer.tone}`, pick(known.answer.gist)), !known?.whole && element("span.hint.partial", ` ${state}`), element("small", (known?.answer?.facts ?? []).map(pick).join(" · "))];
}
