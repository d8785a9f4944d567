// The challenge of a lesson, and the mark of an attempt.
import { byId, element, fill, setText } from "./dom.js";
import { label } from "./labels.js";
import { pick, say } from "./texts.js";
/** @import { Challenge, Expectation, Goal, Mark } from "./protocol.js" */

/**
 * showChallenge is told whether the lab has the challenge as its author wrote it. A link or a file may be somebody's attempt.
 * @param {Challenge | null} challenge @param {Partial<Mark> | null} mark @param {boolean} judging @param {boolean} original
 */
export function showChallenge(challenge, mark, judging, original) {
  byId("challenge").hidden = !challenge;
  if (!challenge) return;
  const { task, variant } = challenge;
  const goals = challenge.goals ?? [];
  setText(byId("task"), pick(task));
  const graded = variant && say("judgedVariant", label("variants", variant));
  fill(byId("goal"), [goals, graded], () => [...byTrial(goals, (goal) => element("li", inWords(goal))), graded && element("p.hint", graded)]);
  byId("keep").hidden = !mark?.kept;
  fill(byId("mark"), [mark, judging, goals], () => {
    const progress = judging && Object.assign(element("progress"), mark?.total ? { max: mark.total, value: mark.done } : {});
    if (!mark?.status) return [progress];
    return [element("p", element("b", verdict(mark.status, mark, judging))), progress, !original && element("p.hint", say("sinceOpened")), ...findings(mark, goals)];
  });
  const status = mark ? mark.status || "judging" : "";
  if (status && status !== byId("mark").dataset.status) byId("mark").scrollIntoView({ block: "nearest" }); // its button may be the last thing in sight
  byId("mark").dataset.status = status;
}

/**
 * findings lists the warnings of a mark, and what became of each goal, or else why no run was made.
 * @param {Partial<Mark>} mark @param {Goal[]} goals
 */
function findings(mark, goals) {
  const warnings = (mark.warnings ?? []).map((warning) => element("li.trouble", pick(warning)));
  if (!mark.goals) return [element("ul.marks", ...warnings, ...(mark.reasons ?? []).map((reason) => element("li", pick(reason))))];
  const results = mark.goals.map((result) => ({ ...result, trial: result.variant }));
  /** @param {Expectation} result */
  const describe = ({ variant, text }) => {
    const goal = goals.find((each) => each.trial === variant && each.text === text);
    return goal ? inWords(goal) : element("code", text); // the text in the editor may have other goals
  };
  return [warnings.length > 0 && element("ul.marks", ...warnings), ...byTrial(results, (result) => marked(result, describe(result)), "ul.marks")];
}

/**
 * byTrial makes a list for each trial. If there are several, they are numbered, as a task counts them.
 * @template {{trial: string}} Item
 * @param {Item[]} items @param {(item: Item) => HTMLElement} make @param {"ul" | "ul.marks"} list
 */
function byTrial(items, make, list = "ul") {
  const trials = [...new Set(items.flatMap(({ trial }) => trial || []))];
  if (trials.length < 2) return [element(list, ...items.map(make))];
  const listOf = (/** @type {string} */ name) => element(list, ...items.filter(({ trial }) => trial === name).map(make));
  const common = items.some(({ trial }) => !trial) && listOf("");
  return [common, ...trials.flatMap((name, i) => [element("p.trial", say("trial", i + 1, name)), listOf(name)])];
}

/**
 * inWords keeps the goal as nines grade prints it in a tooltip.
 * @param {Goal} goal
 */
const inWords = ({ text, words }) => Object.assign(element("span", pick(words)), { title: text });

/**
 * verdict says "hand it in" only of a pass that other seeds have confirmed.
 * @param {Exclude<Mark["status"], "">} status @param {Partial<Mark>} mark @param {boolean} judging
 */
function verdict(status, { confirming, warnings }, judging) {
  if (confirming) return judging ? say("confirming") : say("unconfirmed");
  if (status === "passed" && warnings?.length) return say("narrow");
  return { passed: say("passed"), failed: say("failed"), undecided: say("undecided"), refused: say("refused"), invalid: say("invalid") }[status];
}

/** @param {Expectation} expected */
export const expectation = (expected) => marked(expected, expected.variant && `${expected.variant}: `, element("code", expected.text));

/** @param {Expectation} expected @param {(Node | string)[]} description */
function marked({ status, found }, ...description) {
  const sign = { met: "✓", failed: "✗", undecided: "?" }[status];
  return element(status === "met" ? "li" : "li.trouble", `${sign} `, ...description, found && element("span.hint", ` → ${pick(found)}`));
}
