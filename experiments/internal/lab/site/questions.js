// The review, and two narrower questions. An answer belongs to a text, so it is never shown beside another one.
import { byId, element, fill, keep, save, setText } from "./dom.js";
import { Engine, Stopped } from "./engine.js";
import { ReviewView } from "./review.js";
import { asLocalized, language, say } from "./texts.js";
/** @import { Program } from "./engine.js" */
/** @import { Answer, Change, Design, Edit, Play, Inquiry, Sort } from "./protocol.js" */

/** @typedef {{answer?: Answer, refusal?: () => string, share: number, reached: number, whole: boolean}} Known of one variant; reached counts the answers that have led to this one */
/** @typedef {{name: string, text: string}} Subject */

/** @type {Sort[]} */
const sorts = ["review", "spof", "most"];
const rememberedMax = 60; // answers, which come back with their text after an undo
const workersMax = navigator.hardwareConcurrency > 4 ? 4 : 2; // of a question

export class Questions {
  /** @type {Map<string, Known>} */
  #known = new Map(); // by the question in JSON
  /** @type {Map<Sort, {engines: Engine[], loaded: number, phase: string}>} */
  #running = new Map();
  /** @type {Subject} */
  #subject = { name: "", text: "" };
  /** @type {Sort | null} */
  #open = null; // whose details are shown
  #isBack = false;
  /** @type {string | undefined} */
  #played; // the finding that gets the focus back
  /** @type {string | null} */
  #awaited = null; // the variant whose report is saved when the review ends

  /**
   * @param {Program} program
   * @param {{ask: (sort: Sort) => void, play: (play: Play) => void, show: (variant: string) => void, change: (action: Change) => void,
   *   apply: (reviewed: string, edit: Edit) => void, fail: (error: unknown) => void, render: () => void}} page
   */
  constructor(program, page) {
    this.program = program;
    this.page = page;
    this.boxes = sorts.map((sort) => {
      const [ask, stop, progress] = [element("button.ask"), element("button.stop"), element("progress")];
      const [load, gists, details] = [element("select"), element("ul.gists"), makeDetails()];
      [ask.value, gists.ariaLive] = [sort, "polite"];
      ask.classList.toggle("first", sort === "review");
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
    if (name === this.#subject.name && text === this.#subject.text) return;
    this.#awaited = null;
    sorts.forEach((sort) => this.#stop(sort));
    this.#subject = { name, text };
  }

  /** @param {Sort} sort */
  #stop(sort) {
    for (const engine of this.#running.get(sort)?.engines ?? []) engine.stop();
    this.#running.delete(sort);
    if (sort !== "review" || this.#awaited === null) return;
    this.#saveReport(this.#awaited);
    this.#awaited = null;
  }

  /**
   * saveReport tells whether there is one.
   * @param {string} variant
   */
  #saveReport(variant) {
    const page = this.#of("review", variant)?.answer?.review?.pages[language];
    if (page) save(`${[this.#subject.name, variant].filter((name) => name).join("-")}.html`, "text/html", page);
    return Boolean(page);
  }

  /**
   * download saves the report with what is known. If that is nothing, it reviews the design first.
   * @param {Design} design
   */
  download(design) {
    if (this.#saveReport(design.variant)) return;
    this.#awaited = design.variant;
    this.boxes[0].ask.focus();
    this.ask("review", design);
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
    const work = { engines: /** @type {Engine[]} */ ([]), loaded: 0, phase: "loading" };
    const isWanted = () => this.#running.get(sort) === work;
    this.#running.set(sort, work);
    this.page.render();
    try {
      const compiled = await this.program.load((share, phase) => {
        this.boxes[sorts.indexOf(sort)].progress.value = work.loaded = share;
        if (phase === work.phase) return;
        work.phase = phase;
        this.page.render();
      });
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

  /**
   * askAgain drops all answers, and asks the questions that had been asked about the design on screen.
   * @param {Design | null} design
   */
  askAgain(design) {
    const asked = sorts.filter((sort) => this.#running.has(sort) || design?.variants.some((variant) => this.#of(sort, variant)));
    const [open, awaited] = [this.#open, this.#awaited];
    this.#awaited = null; // or to stop would save the report
    sorts.forEach((sort) => this.#stop(sort));
    this.#known.clear();
    if (design) for (const sort of asked) this.ask(sort, design);
    [this.#open, this.#awaited] = [open, design && awaited];
    this.page.render();
  }

  /** @param {Inquiry} question @param {Engine} engine */
  async #answer(question, engine) {
    const key = JSON.stringify(question);
    /** @type {Known} */
    const known = { reached: 0, ...this.#known.get(key), refusal: undefined, share: 0, whole: false };
    this.#known.delete(key);
    this.#known.set(key, known);
    if (this.#known.size > rememberedMax) this.#known.delete([...this.#known.keys()][0]);
    let told = 0;
    try {
      known.answer = await engine.alone("ask", question, ({ share, answer }) => {
        // Work that begins again after a stop must first come as far as it was.
        Object.assign(known, { share }, answer && ++told > known.reached && { answer, reached: told });
        this.page.render();
      });
      known.whole = true;
    } catch (error) {
      if (!(error instanceof Stopped)) Object.assign(known, { refusal: asLocalized(error).brief, answer: undefined, reached: 0 });
    }
    known.share = 1;
    this.page.render();
  }

  /** @param {string} variant */
  marks(variant) {
    const all = sorts.flatMap((sort) => this.#of(sort, variant)?.answer?.marks ?? []);
    return [...new Map(all.map((mark) => [`${mark.name} ${mark.sort}`, mark])).values()];
  }

  // back is told that the page returns from a finding.
  back() {
    this.#isBack = true;
  }

  /** @param {Design | null} design of the text that is followed */
  render(design) {
    const loads = (design?.parts ?? []).filter(({ load }) => load).map(({ name }) => name);
    for (const { sort, ask, stop, progress, load, gists, details } of this.boxes) {
      if (design) fill(load, loads, () => (sort === "most" && loads.length > 1 ? loads.map((name) => new Option(name, name)) : []));
      const [work, variants] = [this.#running.get(sort), design?.variants ?? []];
      const all = variants.map((variant) => this.#of(sort, variant));
      setText(ask, { spof: say("askSpof"), review: say("askReview"), most: say("askMost") }[sort]);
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
        const waiting = work?.phase === "building" ? say("buildingReporter") : say("loading");
        const words = gist(all[i], work ? (work.engines.length ? say("working") : waiting) : "");
        fill(row.children[1], words.map((each) => each && [each.className, each.textContent]), () => words);
      });
      const known = sort === this.#open && design ? this.#of(sort, design.variant) : undefined;
      const purpose = gists.children.length === 0 && { spof: say("aboutSpof"), review: say("aboutReview"), most: say("aboutMost") }[sort];
      const about = sort === "review" && this.#awaited !== null ? say("reportFollows") : purpose;
      this.#showDetails(details, sort, known, design, about);
      this.#showReview(details.review, known?.answer ?? null, design, ask);
    }
    if (design) this.#isBack = false;
  }

  /** @param {ReviewView} view @param {Answer | null} answer @param {Design | null} design @param {HTMLElement} ask gets the focus of a button that goes */
  #showReview(view, answer, design, ask) {
    const reviewed = this.#subject.text;
    view.show(answer, {
      download: () => design && this.download(design),
      apply: (edit) => {
        ask.focus();
        this.page.apply(reviewed, edit);
      },
      raise: (goal) => {
        ask.focus();
        this.page.change({ do: "goal", value: goal });
        this.page.ask("review");
      },
    });
  }

  /**
   * showDetails keeps the elements that can have the focus, because an answer changes while it is read.
   * @param {Details} details @param {Sort} sort @param {Known | undefined} known @param {Design | null} design @param {string | false} about
   */
  #showDetails({ headline, findings, rates, method, notes }, sort, known, design, about) {
    const answer = known?.answer;
    const words = answer?.words[language];
    const [lead, texts] = words ? [words.headline, words.texts.verdict ?? []] : ["", (known?.refusal?.() ?? "").split("\n\n")];
    fill(headline, [lead, texts, about], () => [
      about && element("p.hint", about), lead && element("p.headline", element("b", lead)), ...texts.map((text) => element("p.headline", text)),
    ]);
    const all = (words?.findings ?? []).map((finding, i) => ({ ...finding, key: answer?.words.en.findings?.[i].name, play: answer?.plays?.[i] ?? null }));
    keep(findings, all, ({ key, play }) => `${key}${Boolean(play)}`, ({ play }) => element("li", element(play ? "button" : "div"))).forEach((row, i) => {
      const [{ name, says, play }, line] = [all[i], /** @type {HTMLElement} */ (row.firstElementChild)];
      fill(line, [name, says], () => [play && "▶ ", element("b", name), " ", element("span.says", ...(says ?? []).map(({ label, text }) => element("span", element("small", label), ` ${text} `)))]);
      line.title = play ? say("playIt") : "";
      line.onclick = play && (() => ((this.#played = row.dataset.key), this.page.play(play)));
      if (row.dataset.key === this.#played && this.#isBack) line.focus();
    });
    const { unfailing = null, zones = null, parts = null } = (sort === "review" && answer && !answer.review?.assumed && design) || {};
    fill(rates, [unfailing, Boolean(answer)], () => [
      sort === "review" && answer && element("p.hint", say("guessed")),
      unfailing?.length && element("p.unfailing", say("unfailing", unfailing.map((name) => (zones?.includes(name) ? say("zone", name) : name)).join(", "))),
      parts?.some(({ name, places }) => places && unfailing?.includes(name)) && Object.assign(element("button", say("assume")), { onclick: () => this.page.change({ do: "assume" }) }),
    ]);
    method.hidden = !answer;
    setText(method.children[0], say("method"));
    fill(notes, [words?.texts.notes, answer?.command, known?.whole], () => [
      ...(words?.texts.notes ?? []).map((note) => element("p", note)), element("p", known?.whole ? say("sameCommand") : say("laterCommand")), element("code.command", answer?.command),
    ]);
  }
}

/** @typedef {ReturnType<typeof makeDetails>} Details */

function makeDetails() {
  const [headline, findings, rates, notes] = [element("div"), element("ul.findings"), element("div"), element("div")];
  const method = element("details", element("summary"), notes);
  const review = new ReviewView();
  return Object.assign(element("div.details", headline, review.box, findings, rates, method), { headline, review, findings, rates, method, notes });
}

/** @param {Known | undefined} known @param {string} doing what the question is at; empty if it is not running */
function gist(known, doing) {
  if (known?.refusal) return [element("b.open", say("noAnswerHere"))];
  const step = known?.answer?.review?.step;
  const next = step === "remedies" ? say("tryingRemedies") : step === "capacity" ? say("findingCapacity") : say("firstAnswer");
  const state = doing ? (known?.answer ? next : doing) : known?.answer ? say("stoppedAnswer") : say("stoppedEarly");
  const words = known?.answer?.words[language];
  return [words && element(`b.${known?.answer?.tone || "plain"}`, words.gist), !known?.whole && element("span.hint.partial", ` ${state}`), element("small", (words?.facts ?? []).join(" · "))];
}
