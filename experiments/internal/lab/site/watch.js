// The key that a stop watches: its acknowledged writes, and where their values are now.
import { element, fill } from "./dom.js";
import { label } from "./labels.js";
import { clock, say } from "./texts.js";
/** @import { Box, Frame, Scene, Write, Writes } from "./protocol.js" */

/**
 * @typedef {object} Watch
 * @property {number} key
 * @property {Writes[]} writes by pane, until the stop
 * @property {Frame | null} earlier at the previous stop, if that has watched the same
 */

/**
 * withFormerValues returns the scene of a pane, with the values that have changed since the previous stop marked.
 * @param {Frame} frame @param {number} pane @param {Watch} watch
 * @returns {Scene}
 */
export function withFormerValues({ now, scenes }, pane, { earlier }) {
  if (!earlier || earlier.now > now) return scenes[pane];
  const boxes = (scenes[pane].boxes ?? []).map((box) => {
    const old = earlier.scenes[pane].boxes?.find(({ site, name }) => site === box.site && name === box.name)?.values ?? [];
    const hasChanged = old.length === 1 && box.values !== null && !box.values.includes(old[0]);
    return hasChanged ? { ...box, former: old[0] } : box;
  });
  return { ...scenes[pane], boxes };
}

/**
 * @param {HTMLElement} parent @param {Watch | null} watch @param {number} pane @param {Scene} scene
 * @param {{now: number, end: number}} position
 */
export function showWrites(parent, watch, pane, scene, { now, end }) {
  parent.hidden = !watch;
  if (!watch) return;
  const { last, omitted } = watch.writes[pane];
  const machines = (scene.boxes ?? []).filter(({ client }) => !client);
  const writes = (last ?? []).filter(({ at }) => at <= now);
  const holders = writes.map(({ value }) => holdersOf(value, machines));
  fill(parent, [watch.key, writes, omitted, holders], () => [
    element("h3", writes.length > 0 ? say("writesTo", watch.key) : say("noWritesTo", watch.key)),
    omitted > 0 && element("p.hint", say("earlierWrites", omitted)),
    element("ol", ...writes.map((write, i) => line(write, holders[i], end))),
  ]);
}

/**
 * holdersOf returns the machines whose copy has a value, alone or in a list. It returns null if the picture
 * has none but may lack one, because a value must not be called gone while a disk or a hint may keep it.
 * @param {string} value @param {Box[]} machines
 */
function holdersOf(value, machines) {
  const has = (/** @type {Box} */ box, /** @type {string} */ item) => box.values?.some((text) => text.split(/[[\],]/).includes(item));
  const holders = machines.filter((box) => has(box, value)).map((box) => (box.count > 1 ? box.system : box.machines[0]));
  if (holders.length > 0) return holders;
  const mayHideIt = (/** @type {Box} */ box) => box.down > 0 || box.count > 1 || has(box, "…") || box.hints?.some((hint) => hint.value === value);
  const showsValues = machines.some(({ values }) => values?.some((text) => text));
  return showsValues && !machines.some(mayHideIt) ? [] : null;
}

/** @param {Write} write @param {string[] | null} holders @param {number} end */
function line({ at, load, value }, holders, end) {
  const isGone = holders?.length === 0;
  return element(
    isGone ? "li.gone" : "li",
    element("b.value", value),
    element("span", `${load ? label("load", load) : say("you")} · ${clock(at, end)}`),
    holders && element("b.holders", isGone ? say("heldByNone") : say("heldBy", holders.join(", "))),
  );
}
