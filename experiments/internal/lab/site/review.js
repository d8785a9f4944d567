// What a review adds to the answer about a year: the remedies and the capacity.
import { element, fill, keep, setText } from "./dom.js";
import { language, say } from "./texts.js";
/** @import { Answer, Edit, Language } from "./protocol.js" */

/** @typedef {{apply: (edit: Edit) => void, raise: (goal: string) => void, download: () => void}} Actions */

// A ReviewView keeps its buttons, because remedies arrive while one of them may have the focus.
export class ReviewView {
  #heading = element("h3");
  #remedies = element("ol.remedies");
  #outlook = element("div");
  #raise = element("button.raise");
  #download = element("button.download");
  #rest = element("div");
  box = element("div.reviewed", this.#heading, this.#remedies, this.#outlook, element("p.actions", this.#raise, this.#download), this.#rest);

  /** @param {Answer | null} answer @param {Actions} actions */
  show(answer, { apply, raise, download }) {
    const review = answer?.review;
    this.box.hidden = !review;
    if (!review) return this.#remedies.replaceChildren();
    const { headline, cards, texts } = answer.words[language];
    const [all, outlook, capacity] = [cards ?? [], texts.advice ?? [], texts.capacity?.[0]];
    setText(this.#heading, say("changeFirst"));
    this.#heading.hidden = !headline;
    keep(this.#remedies, all, ({ title }, i) => `${i} ${title}`, makeRemedy).forEach(({ about, button }, i) => {
      const { title, says } = all[i];
      fill(about, all[i], () => [
        element("b", `${i + 1}. ${title}`),
        ...(says ?? []).map(({ label, text, tone }) => element(tone === "bad" ? "p.trouble" : "p", element("small", label), ` ${text}`)),
      ]);
      setText(button, i === 0 ? say("apply") : say("applyUpTo", i + 1));
      button.onclick = () => apply(editUpTo(answer, i));
    });
    const sentences = review.nextGoal ? [say("nothingToChange")] : outlook; // the button stands for the terminal's flag
    fill(this.#outlook, sentences, () => sentences.map((text) => text && element("p", text)));
    setText(this.#raise, say("raiseGoal", review.nextGoal));
    Object.assign(this.#raise, { hidden: !review.nextGoal, onclick: () => raise(review.nextGoal) });
    setText(this.#download, say("saveReport"));
    this.#download.onclick = download;
    fill(this.#rest, capacity, () => [capacity && element("h3", say("capacity")), element("p", capacity), element("h3", say("failureModes"))]);
  }
}

function makeRemedy() {
  const [about, button] = [element("div"), element("button.apply")];
  return Object.assign(element("li", about, button), { about, button });
}

/**
 * editUpTo has a remedy and those before it, on top of which it was simulated.
 * @param {Answer} answer @param {number} last @returns {Edit}
 */
function editUpTo({ review, words }, last) {
  /** @param {Language} code */
  const note = (code) => (words[code].cards ?? []).slice(0, last + 1).map(({ title }) => `✓ ${title}`).join(" ");
  return { text: (review?.improved ?? [])[last], line: 0, at: 0, note: { en: note("en"), zh: note("zh") } };
}
