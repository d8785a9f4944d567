// Labels are the words that the author of the open scenario has given to its names.
import { pick } from "./texts.js";
/** @import { Outline } from "./protocol.js" */

/** @type {Outline["labels"] | undefined} */
let labels;

/** @param {Outline | null} outline */
export function useLabels(outline) {
  labels = outline?.labels;
}

/**
 * label returns the name itself if it has no label.
 * @param {keyof Outline["labels"]} part @param {string} name
 */
export function label(part, name) {
  const words = labels && Object.hasOwn(labels[part], name) && labels[part][name];
  return words ? pick(words) : name;
}
