// The editor has the text of the scenario, with its errors.
import { byId, element, fill } from "./dom.js";
import { pick, say } from "./texts.js";
/** @import { Edit, Outline, Problem } from "./protocol.js" */
/** @import { LocalizedError } from "./texts.js" */

const pauseInTyping = 500; // ms
const numberedMax = 2000; // lines; recorded values may have a hundred thousand

export class Editor {
  #area = byId("text");
  /** @type {Map<number | undefined, "written" | "wrong">} */
  #marks = new Map(); // by line
  #typing = 0;
  #line = { number: 0, above: 0 }; // to which it is scrolled when it is unfolded

  /** @param {{typed: () => void, edited: () => void}} page */
  constructor({ typed, edited }) {
    this.edited = edited;
    this.#area.oninput = () => {
      clearTimeout(this.#typing);
      this.#typing = setTimeout(() => this.flush(), pauseInTyping);
      typed();
    };
    byId("source").ontoggle = () => this.#scrollTo(this.#line.number, this.#line.above);
  }

  get text() {
    return this.#area.value;
  }

  // flush reports what was typed, without waiting for a pause.
  flush() {
    if (!this.#typing) return;
    clearTimeout(this.#typing);
    this.#typing = 0;
    this.edited();
  }

  /**
   * write replaces the text, and shows a line: by default the first that is no prose.
   * @param {string} text @param {number} [line]
   */
  write(text, line) {
    this.#area.value = text;
    this.#number();
    if (line) this.#scrollTo(line, 0.4);
    else this.#scrollTo(this.text.split("\n").findIndex((each) => /^(sites|links|systems):/.test(each)) + 1, 0);
  }

  /** @param {{textError: LocalizedError | null, edit: Edit | null, outline: Outline | null}} state */
  render({ textError, edit, outline }) {
    if (this.#typing) edit = null; // its line may have moved
    const line = edit?.line;
    const problems = textError ? (textError.problems ?? [{ message: { en: textError.words(), zh: textError.words() } }]) : [];
    const warnings = textError ? [] : (outline?.warnings ?? []);
    byId("earlier").hidden = !textError || !outline;
    this.#area.ariaInvalid = String(problems.length > 0);
    fill(byId("problems"), [problems, warnings], () => [...problems.map((p) => this.#problem(p)), ...warnings.map((w) => element("li.warning", say("warning", pick(w))))]);
    const written = line && this.text.split("\n", line).at(-1)?.trim();
    fill(byId("written"), edit, () => (edit?.line ? [say("written", edit.line), " ", element("code", written), ` ${pick(edit.note)}`] : []));
    this.#marks = new Map([[line, "written"]]);
    for (const problem of problems) this.#marks.set(problem.line, "wrong");
    this.#number();
  }

  /** @param {Problem} problem */
  #problem({ line, column = 1, message, hint, source, in: scopes }) {
    const place = line && element("button", say("position", line, column));
    if (place) place.onclick = () => this.#select(line, column);
    const letters = [...(source ?? "")];
    const [, word, after] = letters.slice(column - 1, column + 30).join("").match(/^(.?[^\s,:}\]]*)(.*)/su) ?? [];
    const quote = source && element("code", letters.slice(Math.max(0, column - 30), column - 1).join(""), element("mark", word || " "), after);
    return element("li", place, ` ✗ ${pick(message)}`, scopes && ` (${scopes.map(pick).join(", ")})`, quote, hint && element("p.hint", pick(hint)));
  }

  /**
   * select puts the caret at a position, whose column counts characters.
   * @param {number} line @param {number} column
   */
  #select(line, column) {
    const lines = this.text.split("\n", line);
    const before = [...(lines.pop() ?? "")].slice(0, column - 1).join("");
    const offset = [...lines, before].join("\n").length;
    byId("source").open = true;
    this.#area.focus({ preventScroll: true });
    this.#area.setSelectionRange(offset, offset + 1);
    this.#scrollTo(line, 0.4);
  }

  /**
   * scrollTo shows a line with a share of the editor above it.
   * @param {number} line @param {number} above
   */
  #scrollTo(line, above) {
    this.#line = { number: line, above };
    byId("editor").scrollTop = (byId("lines").querySelectorAll("div")[line - 1]?.offsetTop ?? 0) - above * byId("editor").clientHeight;
  }

  // number lays an invisible copy of each line behind the text. It wraps alike, so it can carry the number and a mark.
  #number() {
    fill(byId("lines"), [this.text, [...this.#marks]], () => {
      const lines = this.text.split("\n");
      const numbered = lines.splice(0, numberedMax).map((line, i) => element(`div.${this.#marks.get(i + 1) ?? "plain"}`, line || " "));
      return [...numbered, lines.length && element("div", `${lines.join("\n")} `)];
    });
  }
}
