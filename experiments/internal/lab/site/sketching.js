// Sketching is what the designer looks at in the text of the page, and the way to and from the runs.
import { Designer } from "./design.js";
import { byId, element, fill } from "./dom.js";
import { Stopped } from "./engine.js";
import { Questions } from "./questions.js";
import { asLocalized, LocalizedError, pick, say } from "./texts.js";
/** @import { Engine, Program } from "./engine.js" */
/** @import { Player } from "./player.js" */
/** @import { Change, Design, Edit, Imported, Palette, Play, Source } from "./protocol.js" */

/** @typedef {{name: string, text: string, earlier: string[]}} Work */
/** @typedef {{earlier: string[], part: string, origin: Work | null}} Left what the browser's history does not keep of a scenario */

const noticeTime = 1000; // ms
const leftMax = 20; // scenarios
const leadIn = 2; // seconds that are played before a failure

export class Sketching {
  active = false;
  variant = "";
  #watched = { shown: /** @type {string[]} */ ([]), text: "" }; // the runs from which the designer was opened
  #part = "";
  /** @type {Design | null} */
  design = null;
  #drawn = ""; // the text of the design
  /** @type {Work | null} */
  origin = null; // the design whose finding is being played
  /** @type {Work} */
  #work = { name: "", text: "", earlier: [] };
  /** @type {Map<string, Left>} */
  #left = new Map(); // by text
  /** @type {Palette | null} */
  #palette = null;
  /** @type {{action: Change, words: () => string} | null} */
  #refusal = null;
  #refusedAt = 0;
  #renamed = { from: "", to: "" }; // the paths of a part
  /** @type {Imported | null} */
  #imported = null;

  /**
   * @param {Engine} engine @param {Program} reporter @param {Player} player
   * @param {{revise: (make: (source: Source) => Promise<Edit | null>) => Promise<void>, turn: (toDesign: boolean) => void,
   *   leave: (scenario: Source) => Promise<void>, render: () => void, fail: (error: unknown) => void}} page
   */
  constructor(engine, reporter, player, page) {
    this.engine = engine;
    this.player = player;
    this.page = page;
    /** @param {Change} action */
    const change = (action) => page.revise((source) => this.#change(source, action));
    /** @param {() => void} move */
    const look = (move) => page.revise(async () => {
      this.#dismiss();
      move();
      return null;
    });
    const show = (/** @type {string} */ variant) => look(() => (this.variant = variant));
    this.designer = new Designer({ change, show, choose: (part) => look(() => (this.#part = this.#now(part))) });
    // A question waits for the change that a field makes when it loses the focus.
    const ask = (/** @type {import("./protocol.js").Sort} */ sort) => look(() => this.design && this.questions.ask(sort, this.design));
    this.downloadReport = () => look(() => this.design && this.questions.download(this.design));
    /** @param {string} reviewed @param {Edit} edit replaces the whole text, so it would undo a change that came between */
    const apply = (reviewed, edit) => page.revise(async ({ text }) => {
      if (text !== reviewed) throw new LocalizedError(() => say("staleRemedy"));
      this.#refusal = null;
      return edit;
    });
    this.questions = new Questions(reporter, { ask, show, change, apply, play: (play) => this.#play(play), fail: page.fail, render: page.render });
    byId("view-design").onclick = () => page.turn(true);
    byId("view-run").onclick = () => byId("view-run").ariaDisabled === "true" || page.turn(false);
    byId("to-origin").onclick = () => history.back();
  }

  // answers are those that draw does not ask for again.
  get answers() {
    return [this.#palette, this.#imported];
  }

  // The click that leaves a field must not wipe out what is said of its value.
  #dismiss() {
    if (performance.now() - this.#refusedAt > noticeTime) this.#refusal = null;
  }

  /**
   * now returns the path of a part that a click has named before the change of its name was made.
   * @template {string | undefined} Path
   * @param {Path} path
   */
  #now(path) {
    return path === this.#renamed.from && !this.design?.parts?.some((part) => part.path === path) ? this.#renamed.to : path;
  }

  async #loadPalette() {
    return (this.#palette ??= await this.engine.call("palette", {}));
  }

  async offerTemplates() {
    const { templates } = await this.#loadPalette();
    fill(byId("template-list"), templates, () => templates.map(({ name, title, text }, i) => Object.assign(element("button", i === 0 ? say("emptyDesign") : pick(title)), {
      value: name,
      onclick: async () => {
        byId("templates").close();
        await this.page.leave({ name: "design", text, design: "" });
        byId("palette").querySelector("button")?.focus();
      },
    })));
    byId("templates").showModal();
  }

  /** @param {Imported} made */
  take(made) {
    this.#imported = made;
    return this.page.leave({ name: "imported", text: made.text, design: "" });
  }

  /**
   * begin is told of another scenario. It returns the texts to undo to, if the page comes back to one that it has left.
   * @param {string} text @param {string | undefined} variant undefined opens the runs
   */
  begin(text, variant) {
    if (this.#work.earlier.length > 0 || this.#part) this.#left.set(this.#work.text, { earlier: this.#work.earlier, part: this.#part, origin: this.origin });
    if (this.#left.size > leftMax) this.#left.delete([...this.#left.keys()][0]);
    if (this.origin?.text === text) this.questions.back();
    const { earlier = [], part = "", origin = null } = this.#left.get(text) ?? {};
    [this.active, this.variant, this.design, this.#refusal, this.#part, this.origin] = [variant !== undefined, variant ?? "", null, null, part, origin];
    return earlier;
  }

  /**
   * turn goes to the other view, and returns the variants that the runs are to show.
   * @param {string[]} shown @param {string} text
   */
  turn(shown, text) {
    const others = this.design?.variants.filter((name) => name !== this.variant) ?? [];
    [this.active, this.design, this.#refusal] = [!this.active, null, null];
    if (this.active) [this.variant, this.#watched] = [shown[0] ?? "", { shown, text }];
    const isUntouched = text === this.#watched.text && this.variant === this.#watched.shown[0];
    if (!this.active && isUntouched) return this.#watched.shown;
    return this.active ? [] : [this.variant, ...others.slice(-1)].filter((name) => name);
  }

  /** @param {Source} source */
  async draw({ name, text }) {
    await this.#loadPalette();
    this.design = await this.engine.call("design", { name, text, variant: this.variant, part: this.#part });
    if (text !== this.#drawn) this.#dismiss();
    [this.variant, this.#part, this.#drawn] = [this.design.variant, this.design.part, text];
  }

  /** @param {Source} source @param {Change} action */
  async #change({ name, text }, action) {
    action = { ...action, part: action.do === "add" ? this.#part : this.#now(action.part) };
    try {
      const edit = await this.engine.call("change", { name, text, variant: this.variant, part: this.#part, action });
      [this.variant, this.#part] = [edit.variant, edit.part];
      if (this.#refusal?.action.do === action.do && this.#refusal.action.key === action.key) this.#refusal = null;
      if (action.do === "rename") this.#renamed = { from: action.part ?? "", to: edit.part };
      return { ...edit, at: 0 };
    } catch (error) {
      if (error instanceof Stopped) throw error;
      [this.#refusal, this.#refusedAt] = [{ action, words: asLocalized(error).brief }, performance.now()];
      return null;
    }
  }

  /** @param {Play} play */
  async #play({ text, at }) {
    const origin = this.#work;
    this.#left.set(text, { earlier: [], part: "", origin });
    await this.page.leave({ name: `${this.#work.name}-failure`, text });
    if (this.origin !== origin) return; // the user has gone on
    byId("play").focus();
    this.player.goTo(Math.round(1e6 * Math.max(0, at - leadIn)));
    this.player.play();
  }

  /** @param {Work & {home: boolean, opened: string, edit: Edit | null, textError: LocalizedError | null}} state */
  render({ home, name, text, opened, earlier, edit, textError }) {
    this.#work = { name, text, earlier };
    this.questions.follow(home ? { name: "", text: "" } : (this.origin ?? this.#work));
    byId("to-origin").hidden = home || !this.origin;
    byId("views").hidden = home || this.origin !== null;
    byId("view-run").ariaPressed = String(!this.active);
    byId("view-design").ariaPressed = String(this.active);
    byId("view-run").ariaDisabled = String(this.design?.parts === null);
    byId("lab").classList.toggle("designing", this.active);
    if (!this.active || home) return;
    const current = text === this.#drawn && !textError ? this.design : null;
    this.designer.render(this.design, this.#palette, current ? this.questions.marks(current.variant) : [], this.#refusal, edit ? pick(edit.note) : "");
    this.questions.render(current);
    const imported = opened === this.#imported?.text ? this.#imported : null;
    const headline = imported?.text === text && pick(imported.headline); // a design that has changed may not fit its traces
    fill(byId("imported"), [headline, imported?.notes, imported?.cautions, imported?.doubts], () => (imported ? [
      ...(imported.cautions ?? []).map((caution) => element("p.trouble", pick(caution))), element("p", headline),
      ...(imported.doubts ?? []).map((doubt) => element("p", pick(doubt.text), doubt.command && element("code.command", doubt.command))),
      element("details", element("summary", say("importNotes")), ...(imported.notes ?? []).map((note) => element("p", pick(note)))),
    ] : []));
  }
}
