// The diagram of a small history: a lane for each user, and a bar for each operation.
import { element, fill } from "./dom.js";
import { clock, pick } from "./texts.js";
/** @import { Position } from "./player.js" */
/** @import { HistoryBar, RunHistory } from "./protocol.js" */

const labelGap = 8; // pixels between two operations in one row
const lingering = 0.1; // the share of a run for which a history stays after its end

export class HistoryView {
  constructor() {
    this.figure = element("figure.history");
    this.figure.dataset.name = "history";
    this.figure.hidden = true;
    // A change of rows changes the size again, which an observer may not do at once.
    new ResizeObserver(() => requestAnimationFrame(() => this.#arrange())).observe(this.figure);
  }

  /**
   * show reveals each operation when it has ended, and the verdicts after the last one. All have their
   * places from the start, so nothing moves.
   * @param {RunHistory | null | undefined} history @param {Position} position
   */
  show(history, { now, end }) {
    this.figure.hidden = !history;
    if (!history) return;
    const bars = history.lanes.flatMap((lane) => lane.bars);
    const [first, last] = [Math.min(...bars.map(({ from }) => from)), Math.max(...bars.map(({ to }) => to))];
    const share = (/** @type {number} */ instant) => (instant - first) / Math.max(1, last - first);
    const isOver = now >= last;
    // Long after its end, the verdicts would be taken for those of the whole run.
    this.figure.classList.toggle("current", first <= now && now <= last + lingering * end);
    const before = this.figure.firstChild;
    fill(this.figure, [history, bars.map(({ to }) => to <= now)], () => {
      const checks = element("figcaption", ...history.checks.map(({ says, violated, marked }) => element(violated ? "b.trouble" : "b", marked && mark(), pick(says))));
      const legend = element("span", bars.some(({ marked }) => marked) && element("span", mark(), pick(history.mark)));
      for (const node of [checks, legend]) node.classList.toggle("unknown", !isOver);
      const lanes = history.lanes.map((lane) => element("div.lane", element("span", pick(lane.user)), element("ol", ...lane.bars.map((bar) => operation(bar, share, bar.to <= now, isOver)))));
      const axis = element("div.lane.hint", element("span"), element("p", element("span", clock(first, end)), element("span", clock(last, end))));
      return [checks, ...lanes, axis, element("p.hint", legend)];
    });
    if (this.figure.firstChild !== before) this.#arrange();
  }

  // arrange moves an operation to a lower row if it would touch an earlier one, and never to another time.
  #arrange() {
    for (const track of this.figure.querySelectorAll("ol")) {
      /** @type {number[]} */
      const ends = []; // of what each row holds
      for (const item of track.querySelectorAll("li")) {
        const [words, bar] = item.querySelectorAll("div");
        words.style.marginLeft = "0";
        const left = Math.max(0, Math.min(bar.offsetLeft, track.clientWidth - words.offsetWidth - 1));
        const free = ends.findIndex((end) => end <= left);
        const row = free < 0 ? ends.length : free;
        ends[row] = Math.max(left + words.offsetWidth, bar.offsetLeft + bar.offsetWidth) + labelGap;
        words.style.marginLeft = `${left}px`;
        item.style.gridRow = String(row + 1);
      }
    }
  }
}

const mark = () => element("span.mark", "◆ ");

/** @param {HistoryBar} bar @param {(instant: number) => number} share @param {boolean} hasEnded @param {boolean} isJudged */
function operation({ from, to, label, failed, marked }, share, hasEnded, isJudged) {
  const bar = element(failed ? "div.span.hollow" : "div.span");
  bar.style.setProperty("--from", String(share(from)));
  bar.style.setProperty("--to", String(share(to)));
  const item = element("li", element("div.words", marked && isJudged && mark(), pick(label)), bar);
  item.classList.toggle("marked", marked && isJudged);
  item.classList.toggle("unknown", !hasEnded);
  return item;
}
