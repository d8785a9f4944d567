// The question of a lesson, its answer with the numbers of the runs, and the lesson's text.
import { byId, element, fill, setText } from "./dom.js";
import { label } from "./labels.js";
import { pick, say } from "./texts.js";
/** @import { Estimate, Outcome, Outline, Question, Text } from "./protocol.js" */

export class Course {
  #predicted = 0; // the choice, from 1
  #revealed = false;
  verdict = ""; // whether the prediction is right, for the last stop of the tour

  /** @param {{render: () => void}} page */
  constructor(page) {
    const { render } = (this.page = page);
    byId("predict").onclick = () => byId("question").scrollIntoView();
    byId("to-explanation").onclick = () => {
      byId("explanation").open = true;
      byId("explanation").querySelector("summary")?.focus();
      byId("explanation").scrollIntoView();
    };
    byId("choices").onchange = ({ target }) => {
      this.#predicted = Number(/** @type {HTMLInputElement} */ (target).value);
      render();
    };
    byId("reveal").onclick = () => {
      this.#revealed = true;
      render();
      byId("feedback").focus();
    };
  }

  begin() {
    [this.#predicted, this.#revealed] = [0, false];
    byId("explanation").open = true;
  }

  // finish follows a tour, which has given the answer away.
  finish() {
    this.#revealed = byId("challenge").open = true;
    this.page.render();
    if (byId("challenge").hidden) return;
    byId("challenge").querySelector("summary")?.focus({ preventScroll: true });
    for (const id of /** @type {const} */ (["challenge", "feedback"])) byId(id).scrollIntoView({ block: "nearest" });
  }

  // ended is told that the runs on screen are over. It tells whether that reveals anything.
  ended() {
    const news = this.#predicted > 0 && !this.#revealed;
    this.#revealed ||= news;
    return news;
  }

  /** @param {{name: string, title?: Text, outline: Outline | null, outcome: Outcome | null, estimates: Estimate[]}} state */
  render({ name, title, outline, outcome, estimates }) {
    const question = outline?.question;
    const open = !question || this.#revealed;
    setText(byId("title"), (title && pick(title)) || name);
    document.title = `${byId("title").textContent} · ${say("tool")}`;
    setText(byId("conclusion"), open && outcome ? pick(outcome.conclusion) : "");
    fill(byId("estimates"), open && estimates, () => (open ? numbers(estimates) : []));
    byId("question").hidden = !question;
    this.verdict = "";
    if (question) this.#showQuestion(question, outline.changed, outcome);
    const lesson = outline ? pick(outline.lesson) : "";
    fill(byId("setting"), !question && lesson, () => (question ? [] : paragraphs(lesson).slice(0, 1))); // a question describes the setting itself
    byId("explanation").hidden = byId("to-explanation").hidden = !lesson || !(open || this.#predicted);
    fill(byId("lesson-text"), lesson, () => paragraphs(lesson));
  }

  /**
   * showQuestion gives the author's answer at once. It takes it back if the author's own runs do not meet the expectations.
   * @param {Question} question @param {boolean} changed @param {Outcome | null} outcome
   */
  #showQuestion({ ask, choices, answer, because }, changed, outcome) {
    const holds = changed || outcome?.met !== false;
    const answered = this.#revealed && holds;
    if (holds && this.#predicted > 0) this.verdict = this.#predicted === answer ? say("right") : say("wrong");
    setText(byId("ask"), pick(ask));
    fill(byId("choices"), [choices, answered && answer], () => choices.map((choice, i) => {
      const input = Object.assign(element("input"), { type: "radio", name: "choice", value: i + 1 });
      return element("label", input, element("span", pick(choice), answered && i + 1 === answer && element("b.answer", ` ${say("theAnswer")}`)));
    }));
    for (const input of byId("choices").querySelectorAll("input")) Object.assign(input, { checked: Number(input.value) === this.#predicted, disabled: answered });
    byId("reveal").hidden = this.#revealed;
    /** @type {(string | false | null)[]} */
    let words = [this.#predicted ? say("predicted") : say("predict")];
    if (answered) words = [this.verdict, pick(because), changed && say("asOpened")];
    else if (this.#revealed) words = [say("noAnswer")];
    setText(byId("feedback"), words.filter((each) => each).join(" "));
  }
}

/** @param {Estimate[]} estimates */
function numbers(estimates) {
  return [...new Set(estimates.map(({ title }) => pick(title)))].flatMap((title) => [
    element("dt", title),
    ...estimates.filter((each) => pick(each.title) === title).map(({ variant, value, low, high, runs }) => {
      const counted = runs === 1 ? say("oneRun") : say("runs", runs);
      const basis = [low && say("interval", low, high), runs === 0 ? say("computed") : counted].filter((words) => words).join(", ");
      return element("dd", variant && `${label("variants", variant)}: `, element("b", pick(value)), element("span.hint", ` (${basis})`));
    }),
  ]);
}

/**
 * paragraphs undoes the line breaks of a lesson, except in tables and diagrams: these are indented,
 * or have several gaps in a line. A line with a gap after its first words explains a term.
 * @param {string} lesson
 */
function paragraphs(lesson) {
  return lesson.trimEnd().split(/\n\s*\n/).flatMap((block) => {
    if (/^\n*[ \u3000]|\S {2,}\S.* {2,}\S/.test(block)) return Object.assign(element("pre", block), { tabIndex: 0 });
    return block.split(/\n(?=\S+(?: \S+){0,2} {2,}\S)/).map((part) => {
      const text = part.replace(/(?<=[^ -~])\n\s*(?=[^ -~])/g, ""); // Chinese has no blank where a line was broken
      const [, term, meaning] = text.match(/^(\S+(?: \S+){0,2}) {2,}(\S.*)$/s) ?? [];
      return /** @type {HTMLElement} */ (term ? element("p.term", element("b", label("variants", term)), label("variants", term) !== term && element("code", ` (${term})`), ` ${meaning}`) : element("p", text));
    });
  });
}
