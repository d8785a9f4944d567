// The card that takes the place of the curves when a tour points at "year": what a fault costs in a year.
import { byId, element, fill } from "./dom.js";
import { Engine, Stopped } from "./engine.js";
import { label } from "./labels.js";
import { asLocalized, percent, say, span } from "./texts.js";
/** @import { LocalizedError } from "./texts.js" */
/** @import { Harm, Outline, Source, Year, YearVariant } from "./protocol.js" */

const [second, minute, hour, day] = [1e6, 60e6, 3600e6, 86400e6];
const wholeYear = 365.25 * day;

export class YearCard {
  /** @type {Source | null} */
  #source = null; // null: its tour has no such stop
  #asked = false;
  #done = 0; // the share of the work
  /** @type {Year | null} */
  #year = null;
  /** @type {LocalizedError | null} */
  #error = null;

  /** @param {WebAssembly.Module} program @param {() => void} filled is told when the card is no longer empty */
  constructor(program, filled) {
    this.filled = filled;
    this.engine = new Engine(program);
    byId("stage").addEventListener("point", (event) => {
      const names = /** @type {CustomEvent<string[]>} */ (event).detail;
      byId("year").hidden = !names.includes("year");
    });
  }

  get isEmpty() {
    return this.#year === null && this.#error === null;
  }

  /**
   * render begins the work long before the stop, so that nobody waits there.
   * @param {Outline | null} outline @param {Source} source that is running @param {boolean} isDue the tour is under way, or is likely to come
   */
  render(outline, source, isDue) {
    const wanted = outline?.tour?.some(({ point }) => point?.includes("year")) ? source : null;
    if (JSON.stringify(wanted) !== JSON.stringify(this.#source)) {
      this.engine.stop();
      [this.#source, this.#asked, this.#done] = [wanted, false, 0];
      this.#year = this.#error = null;
    }
    if (isDue || !byId("year").hidden) this.#compute();
    this.#draw();
  }

  async #compute() {
    if (this.#asked || !this.#source) return;
    this.#asked = true;
    try {
      this.#year = await this.engine.alone("year", this.#source, ({ done, total, year }) => {
        [this.#done, this.#year] = [done / total, year];
        if (done === 0) this.filled();
        else this.#draw();
      });
      this.#done = 1;
    } catch (error) {
      if (error instanceof Stopped) return;
      this.#error = asLocalized(error);
    }
    this.filled();
  }

  #draw() {
    const [year, error] = [this.#year, this.#error?.words()];
    fill(byId("year"), [year, error, this.#done], () => {
      if (error) return [element("p.trouble", error)];
      const progress = this.#done < 1 && element("label.hint", say("catchingUp", percent(this.#done)), " ", Object.assign(element("progress"), { value: this.#done }));
      return [element("h2", say("yearTitle"), " ", progress), year && tables(year), element("p", say("yearMethod"))];
    });
  }
}

/**
 * tables draws all bars to one scale, so that failed requests can be weighed against stale reads.
 * @param {Year} year
 */
function tables(year) {
  const most = Math.max(...year.variants.flatMap(({ failed, stale }) => [...(failed?.yearly ?? []), ...(stale?.yearly ?? [])]));
  return element("div.years", ...year.variants.map((variant) => table(year, variant, most || 1)));
}

/**
 * table has only its headings while the variant is being measured.
 * @param {Year} year @param {YearVariant} variant @param {number} most the share that fills a bar
 */
function table({ fault, schedules }, { name, failed, stale }, most) {
  /** @param {"failed" | "outdated"} sort @param {number} share @param {string} words */
  const cell = (sort, share, words) => {
    if (share === 0) return element("td", say("yearNone"));
    const bar = element(`span.cost.${sort}`);
    bar.style.width = `${(100 * share) / most}%`;
    return element("td", element("b", words), bar);
  };
  const heads = [label("faults", fault), say("yearAvailability"), say("yearDowntime"), stale && say("yearStale")];
  const rows = schedules.map((schedule, i) => element("tr",
    Object.assign(element("th", say("yearSchedule", duration(schedule.for), duration(schedule.every, true))), { scope: "row" }),
    element("td", failed ? availability(failed.yearly[i]) : "…"),
    failed ? cell("failed", failed.yearly[i], duration(failed.yearly[i] * wholeYear)) : element("td", "…"),
    stale && cell("outdated", stale.yearly[i], rough(stale.yearly[i])),
  ));
  return element("div",
    element("table", element("caption", label("variants", name)), element("thead", element("tr", ...heads.map((words) => words && element("th", words)))), element("tbody", ...rows)),
    failed && isSeen(failed) && element("p", say("yearFailing", rough(failed.during), rough(failed.healthy))),
    stale && isSeen(stale) && element("p", say("yearOutdated", rough(stale.during), rough(stale.healthy))),
  );
}

/** @param {Harm} harm */
const isSeen = ({ during, healthy }) => during + healthy > 0;

/**
 * rough prints no more digits of a share than a few short runs can tell.
 * @param {number} share
 */
const rough = (share) => `${Number((100 * share).toPrecision(share < 0.01 ? 1 : 2))}%`;

/**
 * availability keeps two digits of the share that fails, so that 99.87% does not become 99.9%. Short runs cannot show 100%.
 * @param {number} failed
 */
const availability = (failed) => `${failed === 0 ? "≈ " : ""}${Number((100 - Number((100 * failed).toPrecision(2))).toFixed(8))}%`;

/**
 * duration prints microseconds. Downtime is told in hours, however long it is.
 * @param {number} length
 */
function duration(length, inDays = false) {
  const count = (/** @type {number} */ unit) => Number((length / unit).toFixed(length < 10 * unit ? 1 : 0));
  if (inDays && length >= day) return say("days", count(day));
  if (length >= hour) return say("yearHours", count(hour));
  return length >= minute ? say("yearMinutes", count(minute)) : span(length / second);
}
