// Charts show the lesson's measures up to the instant on screen, with a line for each variant.
import { byId, element, fill, shape } from "./dom.js";
import { label as labelOf } from "./labels.js";
import { clock, percent, pick, print, rounded, say } from "./texts.js";
/** @import { Position } from "./player.js" */
/** @import { Chart, Happening, Overview } from "./protocol.js" */

/** @param {Overview} overview @param {string[]} shown @param {Position} position */
export function showCharts({ charts, records, serial, whole, growing, done = 0 }, shown, { now, end }) {
  const remark = whole ? "" : growing ? say("catchingUp", percent(Math.floor(100 * done) / 100)) : say("stopped");
  const faults = records.flatMap((record) => record.faults ?? []).filter((fault) => fault.from <= now);
  const step = Math.floor((now / end) * 400); // a curve moves in steps that can be seen
  byId("charts").hidden = Boolean(whole) && !charts?.length;
  fill(byId("charts"), [step, end, serial, remark], () => charts?.map((each) => chart(each, shown, faults, now, end, remark)) ?? [element("p.hint", remark)]);
}

/**
 * sample shows the colour and the dashes of a variant's line.
 * @param {number} number
 */
export function sample(number) {
  const picture = shape("svg", { class: "sample", viewBox: "0 0 24 8", "aria-hidden": "true" });
  picture.append(shape("path", { class: `line line${number}`, d: "M0 4H24" }));
  return picture;
}

/**
 * range begins at 0, unless shares would not show their nines.
 * @param {Chart} chart
 */
function range({ unit, lines }) {
  const values = lines.flatMap((line) => line ?? []).map((point) => point.value);
  const least = unit === "share" && values.some((v) => v < 1) && [0.999, 0.99, 0.9].find((bound) => values.every((v) => v >= bound));
  const most = Math.max(0, ...values) || 1;
  const power = 10 ** Math.floor(Math.log10(most));
  return [least || 0, power * ([1, 1.5, 2, 3, 4, 6, 8].find((factor) => factor * power >= most) ?? 10)];
}

/** @param {Chart} chart @param {string[]} shown @param {Happening[]} faults @param {number} now @param {number} end @param {string} remark why it is not whole */
function chart(chart, shown, faults, now, end, remark) {
  const whole = remark === "";
  const [least, most] = range(chart);
  const x = (/** @type {number} */ instant) => ((1000 * instant) / end).toFixed(1);
  const y = (/** @type {number} */ value) => (95 - (90 * (value - least)) / (most - least)).toFixed(1);
  const picture = shape("svg", { viewBox: "0 0 1000 100", preserveAspectRatio: "none", "aria-hidden": "true" });
  const bands = faults.map((fault) => `M${x(fault.from)} 0H${x(Math.min(fault.to, now))}V100H${x(fault.from)}Z`);
  picture.append(shape("path", { class: "band", d: bands.join("") }), shape("path", { class: "cursor", d: `M${x(now)} 0V100` }));
  const latest = Math.max(...chart.lines.map((line) => line?.at(-1)?.to ?? 0));
  const values = chart.lines.map((line, i) => {
    const points = (line ?? []).filter((point) => point.to <= now);
    const d = points.map(({ from, to, value }, j) => {
      if (chart.summed) return `${j ? "" : `M${x(from)} ${y(0)}`}L${x(to)} ${y(value)}`; // a sum is reached at the end of its step
      return `${points[j - 1]?.to === from ? "L" : "M"}${x(from)} ${y(value)}H${x(to)}`;
    });
    picture.append(shape("path", { class: `line line${i}`, d: d.join("") }));
    const last = points.at(-1);
    const current = last && (now - last.to <= last.to - last.from || (whole && last.to === latest)); // the run goes on for the last answers
    return element("span", sample(i), " ", shown[i] && say("total", labelOf("variants", shown[i]), ""), element("b", current ? print[chart.unit](last.value) : "–"));
  });
  const title = chart.summed ? say("soFar", pick(chart.title)) : pick(chart.title);
  const caption = element("figcaption", Object.assign(element("b", title), { title: `${title}: ${chart.measure}` }), ...(whole || now <= latest ? values : []), !whole && element("span.hint", remark));
  // The numbers are those of the last whole step, which may be well behind the picture.
  const read = Math.max(0, ...chart.lines.flatMap((line) => (line ?? []).filter(({ to }) => to <= now).slice(-1).map(({ to }) => to)));
  if (whole && read > 0) caption.append(element("span.as-of", say("until", clock(read, end).replace(/\.0+(?= )/, ""))));
  const scale = element("div.scale", element("span", print[chart.unit](most)), element("span", print[chart.unit](least)));
  /** @param {string} text @param {number} instant */
  const placed = (text, instant) => {
    const label = element("span", text);
    label.style.left = `${(100 * instant) / end}%`;
    label.classList.toggle("late", instant > 0.85 * end);
    return label;
  };
  const firsts = faults.filter((fault, i) => faults.findIndex(({ name }) => name.en === fault.name.en) === i).slice(0, 4);
  const plot = element("div.plot", picture, ...firsts.map(({ name, from }) => placed(pick(name), from)));
  const figure = element("figure.chart", caption, scale, plot, element("div.axis", ...ticks(end).map(([instant, text]) => placed(text, instant))));
  figure.dataset.name = chart.measure;
  return figure;
}

/**
 * ticks returns up to five round instants before the end, with their texts.
 * @param {number} end
 * @returns {[number, string][]}
 */
function ticks(end) {
  /** @type {[number, number, (count: number) => string][]} */
  const units = [[5 * 86400, 86400, (n) => say("days", n)], [5 * 3600, 3600, (n) => say("wholeHours", n)], [1200, 60, (n) => say("wholeMinutes", n)], [0, 1, (n) => say("seconds", n)]];
  const [, seconds, words] = units.find(([least]) => end > least * 1e6) ?? units[3];
  const length = end / seconds / 1e6;
  const power = 10 ** Math.floor(Math.log10(length / 5));
  const step = power * ([1, 2, 5].find((factor) => length / (factor * power) <= 5) ?? 10);
  return Array.from({ length: Math.ceil((0.85 * length) / step) }, (_, i) => [i * step * seconds * 1e6, i ? words(rounded(i * step)) : "0"]);
}
