// A lecturer drives the tour with the keys that a presentation remote sends, and the address records the stop.
import { byId } from "./dom.js";
/** @import { Tour } from "./tour.js" */

const directions = new Map([["ArrowRight", 1], ["PageDown", 1], ["ArrowLeft", -1], ["PageUp", -1]]);

// These have their own use for the keys. The choices of the question do not, because the up and down arrows select them.
const keyUsers = "input:not([type=radio]), textarea, select, pre";

/** @param {Tour} tour */
export function listenToRemote(tour) {
  addEventListener("keydown", (event) => {
    const direction = directions.get(event.key);
    if (!direction || !isForTour(event, tour)) return;
    event.preventDefault();
    if (tour.step(direction)) byId("tour").scrollIntoView({ block: "nearest" });
  });
}

/** @param {KeyboardEvent} event @param {Tour} tour */
function isForTour({ key, altKey, ctrlKey, metaKey, shiftKey }, tour) {
  const isModified = altKey || ctrlKey || metaKey || shiftKey;
  const isTaken = document.activeElement?.matches(keyUsers) || document.querySelector("dialog[open]");
  if (isModified || isTaken || !byId("tour").checkVisibility()) return false;
  if (key.startsWith("Arrow") || tour.touring) return true;

  // Outside the tour the page keys scroll, except for the Page Down that starts it.
  const isAtOpening = scrollY === 0 || byId("question").contains(document.activeElement);
  return key === "PageDown" && !tour.started && isAtOpening;
}

/**
 * stopIn returns the stop that an address names, from 0, or else -1.
 * @param {URLSearchParams} parts
 */
export function stopIn(parts) {
  const number = Number(parts.get("stop"));
  return Number.isInteger(number) && number > 0 ? number - 1 : -1;
}
