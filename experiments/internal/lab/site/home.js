// The course by unit: as the first page, and as a list beside a lesson.
import { byId, element, fill } from "./dom.js";
import { language, pick, say } from "./texts.js";
import * as vignettes from "./vignettes.js";
/** @import { Lesson, ListedUnit } from "./protocol.js" */

/** @typedef {(lesson: string, words: string) => HTMLAnchorElement} Link */

/**
 * The picture of each unit and the line about it, by its English title.
 * @type {Record<string, {draw: () => SVGElement, about: () => string}>}
 */
const topics = {
  "Redundancy": { draw: vignettes.redundancy, about: () => say("aboutRedundancy") },
  "CAP and BASE": { draw: vignettes.majority, about: () => say("aboutCap") },
  "Leaders and consensus": { draw: vignettes.replicatedLog, about: () => say("aboutConsensus") },
  "Transactions and messages": { draw: vignettes.transaction, about: () => say("aboutTransactions") },
  "Overload": { draw: vignettes.retryStorm, about: () => say("aboutOverload") },
  "Running it": { draw: vignettes.autoscaling, about: () => say("aboutOperations") },
  "Disks and storage": { draw: vignettes.stripes, about: () => say("aboutStorage") },
  "Batch jobs": { draw: vignettes.shuffle, about: () => say("aboutBatch") },
};

/**
 * The line about each lesson of the path, by its name.
 * @type {Record<string, () => string>}
 */
const steps = {
  "cap": () => say("pathCap"),
  "base": () => say("pathBase"),
  "consistency": () => say("pathConsistency"),
  "cap-year": () => say("pathYear"),
};

/**
 * showHome also offers the scenario that the lab was made for, if there is one.
 * @param {ListedUnit[]} units @param {string[]} path @param {string | undefined} own @param {boolean} languageChosen
 */
export function showHome(units, path, own, languageChosen) {
  /** @param {string} lesson */
  const address = (lesson) => `#${new URLSearchParams({ lesson, ...(languageChosen && { lang: language }) })}`;
  /** @type {Link} */
  const link = (lesson, words) => Object.assign(element("a", words), { href: address(lesson) });
  document.title = say("tool");
  byId("learn").href = address(path[0]);
  fill(byId("learn-picture"), null, () => [vignettes.staleRead()]);
  fill(byId("design-picture"), null, () => [vignettes.sketch()]);
  fill(byId("import-picture"), null, () => [vignettes.filesToGraph()]);
  fill(byId("own"), languageChosen, () => [own && link(own, say("own", own))]);
  fill(byId("path"), languageChosen, () => path.map((name) => element("li", link(name, steps[name]()))));
  fill(byId("topics"), languageChosen, () => units.map((unit, i) => card(unit, i, link)));
  fill(byId("units"), languageChosen, () => units.map((unit, i) => list(unit, i, link)));
}

/** @param {ListedUnit} unit @param {number} i */
const heading = (unit, i) => `${i + 1}. ${pick(unit.title)}`;

/** @param {ListedUnit} unit @param {number} i @param {Link} link */
function card(unit, i, link) {
  const { draw, about } = topics[unit.title.en];
  const { name } = unit.lessons[0];
  return element("section.topic", draw(), element("h3", heading(unit, i)), element("p", about()), link(name, say("startWith", name)));
}

/** @param {ListedUnit} unit @param {number} i @param {Link} link */
function list(unit, i, link) {
  const items = unit.lessons.map(({ name, title, course }) => {
    const anchor = link(name, pick(title));
    anchor.classList.toggle("toured", course);
    return element("li", anchor, course && element("span.badge", say("hasTour")), element("code", name));
  });
  return element("section.unit", element("h3", heading(unit, i)), element("ul", ...items));
}

/** @param {ListedUnit[]} units @param {Lesson[]} all @param {string} current */
export function showLessons(units, all, current) {
  const select = byId("lessons");
  fill(select, current, () => [
    !all.some(({ name }) => name === current) && new Option(current, current),
    ...all.filter(({ title }) => !title).map(({ name }) => new Option(name, name)),
    ...units.map((unit, i) => {
      const options = unit.lessons.map(({ name, title }) => new Option(`${name}: ${pick(title)}`, name));
      return Object.assign(element("optgroup", ...options), { label: heading(unit, i) });
    }),
  ]);
  if (document.activeElement !== select || select.selectedIndex <= 0) select.value = current;
}
