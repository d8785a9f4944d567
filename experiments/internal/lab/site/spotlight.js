// The spotlight keeps bright what a stop of a tour discusses, and dims the rest.
import { byId } from "./dom.js";
/** @import { Moment, Stop } from "./protocol.js" */

// A discussed pane keeps these bright too. Without its name and its faults, nobody could tell why it looks as it does.
const context = ".choosers, .meaning, .in-force, .machine.troubled, .system.troubled, .severed h3";
const followed = ".request, .asking, .machine, .system, .site:not(.wide) h3, canvas";
const watched = ".writes, .sites";
const edges = ".graph:has(.pointed) > :is(svg, .labels), .pane:has(canvas.pointed) > .sites"; // edges need their ends, and the reverse

// What a stop can point at that only finished runs have: curves, also by their measures, totals, and a history.
const ofWholeRuns = /^(curves|totals|history|[\w-]+\(.*\))$/;

/** @param {Moment} stop */
export const needsWholeRuns = ({ point }) => Boolean(point?.some((name) => ofWholeRuns.test(name)));

let announced = "";

/**
 * spotlight returns the names of the author's that are not in the picture.
 * @param {(Moment & Stop) | undefined} stop @param {string[]} shown
 */
export function spotlight(stop, shown) {
  const names = stop?.point ?? stop?.machines ?? [];
  if (String(names) !== announced) byId("stage").dispatchEvent(new CustomEvent("point", { detail: names }));
  announced = String(names);

  const panes = [...byId("panes").children];
  const discussed = panes.filter((_, i) => !stop?.variant || shown[i] === stop.variant);
  for (const node of byId("stage").querySelectorAll("[data-name]")) {
    const pane = node.closest(".pane");
    node.classList.toggle("pointed", (!pane || discussed.includes(pane)) && names.some((name) => isCalled(node, name)));
  }
  const pointed = [...byId("stage").querySelectorAll(".pointed")];
  for (const node of byId("stage").querySelectorAll("[data-dimmed]")) node.removeAttribute("data-dimmed");
  if (stop) {
    const subject = (stop.requests && followed) || (stop.writes && watched);
    const kept = discussed.flatMap((pane) => [...pane.querySelectorAll(`${context}, ${subject ?? edges}`)]);
    const hasSubject = pointed.length > 0 || subject;
    const bright = hasSubject ? [...pointed, ...kept] : [...discussed, byId("charts")];
    for (const part of [...panes, byId("charts"), byId("records")]) dimAround(bright, part);
  }
  return (stop?.point ?? []).filter((name) => !pointed.some((node) => isCalled(node, name)));
}

/**
 * dimAround dims the largest parts of an element that hold nothing bright.
 * @param {Element[]} bright @param {Element} node
 */
function dimAround(bright, node) {
  if (bright.includes(node)) return;
  if (!bright.some((each) => node.contains(each))) return node.setAttribute("data-dimmed", "");
  for (const child of node.children) dimAround(bright, child);
}

// A tour points at a panel by its English title, so the titles of release 1.0.0 must still find their panels.
const retitled = new Map([
  ["election time-out", "election timeout"],
  ["heartbeat time-out", "heartbeat timeout"],
  ["blocks lost for good", "blocks permanently lost"],
]);

/** @param {Element} node @param {string} name as a tour writes it */
function isCalled(node, name) {
  const own = node.getAttribute("data-name");
  return own === name || own === retitled.get(name);
}
