// The top of the page: predict, run, explain; and the challenge.
import { byId, element, fill, setText } from "./dom.js";
import { pick, say } from "./texts.js";
/** @import { Challenge, Expectation, Outcome, Outline, Question } from "./protocol.js" */
/** @import { Marking } from "./runs.js" */

export class Course {
  #predicted = 0; // the choice, from 1
  #revealed = false;

  /** @param {{render: () => void}} page */
  constructor({ render }) {
    byId("choices").onchange = ({ target }) => {
      this.#predicted = Number(/** @type {HTMLInputElement} */ (target).value);
      render();
    };
    byId("reveal").onclick = () => {
      this.#revealed = true;
      render();
      byId("explanation").querySelector("summary")?.focus();
    };
  }

  begin() {
    [this.#predicted, this.#revealed] = [0, false];
    byId("explanation").open = byId("challenge").open = false;
  }

  // ended is told that the runs on screen are over. It tells whether that reveals anything.
  ended() {
    const news = this.#predicted > 0 && !this.#revealed;
    this.#revealed ||= news;
    return news;
  }

  /**
   * @param {{name: string, outline: Outline | null, outcome: Outcome | null, metAsOpened: boolean, mark: Marking | null, original: boolean}} state
   */
  render({ name, outline, outcome, metAsOpened, mark, original }) {
    const question = outline?.question;
    const open = !question || this.#revealed;
    setText(byId("title"), (outline && pick(outline.title)) || name);
    document.title = `${byId("title").textContent} · ${say("tool")}`;
    setText(byId("conclusion"), open && outcome ? pick(outcome.conclusion) : "");
    byId("question").hidden = !question;
    if (question) this.#showQuestion(question, outcome, metAsOpened);
    const lesson = outline ? pick(outline.lesson) : "";
    byId("explanation").hidden = !lesson || !(open || this.#predicted);
    fill(byId("lesson-text"), lesson, () => paragraphs(lesson));
    byId("challenge").hidden = !outline?.challenge;
    if (outline?.challenge) showChallenge(outline.challenge, mark, original);
  }

  /**
   * showQuestion gives the author's answer only if runs have met the author's expectations.
   * @param {Question} question @param {Outcome | null} outcome @param {boolean} metAsOpened
   */
  #showQuestion({ ask, choices, answer, because }, outcome, metAsOpened) {
    const answered = this.#revealed && Boolean(outcome?.met || metAsOpened);
    setText(byId("ask"), pick(ask));
    fill(byId("choices"), [choices, answered && answer], () => choices.map((choice, i) => {
      const input = Object.assign(element("input"), { type: "radio", name: "choice", value: i + 1 });
      return element("label", input, element("span", pick(choice), answered && i + 1 === answer && element("b.answer", ` ${say("theAnswer")}`)));
    }));
    for (const input of byId("choices").querySelectorAll("input")) Object.assign(input, { checked: Number(input.value) === this.#predicted, disabled: answered });
    byId("reveal").hidden = this.#revealed;
    /** @type {(string | false | null)[]} */
    let words = [this.#predicted ? say("predicted") : say("predict")];
    if (answered) words = [this.#predicted > 0 && (this.#predicted === answer ? say("right") : say("wrong")), pick(because), outcome && !outcome.met && say("asOpened")];
    else if (this.#revealed) words = [outcome ? say("noAnswer") : say("waitForRuns")];
    setText(byId("feedback"), words.filter((each) => each).join(" "));
  }
}

/**
 * paragraphs undoes the line breaks of a lesson. A line with a gap after its first words explains a term.
 * @param {string} lesson
 */
function paragraphs(lesson) {
  const blocks = lesson.trim().split(/\n\s*\n|\n(?=\S+(?: \S+){0,2} {2,}\S)/);
  return blocks.map((block) => {
    const [, term, meaning] = block.match(/^(\S+(?: \S+){0,2}) {2,}(\S.*)$/s) ?? [];
    return term ? element("p.term", element("b", term), ` ${meaning}`) : element("p", block);
  });
}

/**
 * showChallenge is told whether the lab has the challenge as its author wrote it. A link or a file may be somebody's attempt.
 * @param {Challenge} challenge @param {Marking | null} mark @param {boolean} original
 */
function showChallenge({ task, variant, goal, may }, mark, original) {
  /** @param {string[] | null} texts */
  const codes = (texts) => (texts ?? []).map((text) => element("code", text));
  setText(byId("task"), pick(task));
  fill(byId("goal"), [goal, variant], () => [...codes(goal), variant && say("judgedVariant", variant)]);
  fill(byId("may"), may, () => codes(may));
  const statuses = { passed: say("passed"), failed: say("failed"), undecided: say("undecided"), refused: say("refused"), invalid: say("invalid") };
  fill(byId("mark"), mark, () => {
    if (!mark?.status) return [mark && Object.assign(element("progress"), mark.total ? { max: mark.total, value: mark.done } : {})];
    return [element("b", statuses[mark.status]), !original && element("p.hint", say("sinceOpened")), element("ul.marks", ...(mark.goals?.map(expectation) ?? (mark.reasons ?? []).map((reason) => element("li", pick(reason)))))];
  });
}

/** @param {Expectation} expected */
export function expectation({ variant, text, status, found }) {
  const sign = { met: "✓", failed: "✗", undecided: "?" }[status];
  return element(status === "met" ? "li" : "li.trouble", `${sign} `, variant && `${variant}: `, element("code", text), found && element("span.hint", ` → ${found}`));
}
