// The course by unit: as the first page, and as a list beside a lesson.
import { byId, element, fill, setText } from "./dom.js";
import { language, pick, say } from "./texts.js";
/** @import { Lesson, Unit } from "./protocol.js" */

/**
 * showHome also offers the scenario that the lab was made for, if there is one.
 * @param {Unit[]} units @param {Lesson | null} own @param {boolean} languageChosen
 */
export function showHome(units, own, languageChosen) {
  setText(byId("title"), say("home"));
  document.title = say("tool");
  /** @param {Lesson} lesson */
  const item = ({ name, title, course }) => {
    const link = element(course ? "a.toured" : "a", title ? pick(title) : name);
    link.href = `#${new URLSearchParams({ lesson: name, ...(languageChosen && { lang: language }) })}`;
    return element("li", title && element("code", `${name} `), link, course && element("span.badge", `▶ ${say("hasTour")}`));
  };
  fill(byId("units"), languageChosen, () => [
    own && element("section.unit", element("h2", say("own")), element("ul", item(own))),
    ...units.map(({ title, lessons }, i) => element("section.unit", element("h2", `${i + 1}. ${pick(title)}`), element("ul", ...lessons.map(item)))),
  ]);
}

/** @param {Unit[]} units @param {Lesson[]} all @param {string} current */
export function showLessons(units, all, current) {
  const select = byId("lessons");
  fill(select, current, () => [
    !all.some(({ name }) => name === current) && new Option(current, current),
    ...all.filter(({ title }) => !title).map(({ name }) => new Option(name, name)),
    ...units.map((unit, i) => {
      const options = unit.lessons.map(({ name, title }) => title && new Option(`${name}: ${pick(title)}`, name));
      return Object.assign(element("optgroup", ...options), { label: `${i + 1}. ${pick(unit.title)}` });
    }),
  ]);
  if (document.activeElement !== select || select.selectedIndex <= 0) select.value = current;
}
