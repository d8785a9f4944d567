// A record is what a run has done over time. It is shown up to the instant on screen.
import { element, fill, shape } from "./dom.js";
import { clock, percent, pick, say, span } from "./texts.js";
/** @import { Moment } from "./player.js" */
/** @import { Curve, Happening, Operation, RunRecord, Scene, Verdict } from "./protocol.js" */

/** @typedef {{measure: Curve["measure"], title: () => string, print: (value: number) => string, range: (values: number[]) => [number, number]}} Chart */

/** @type {Chart[]} */
const charts = [
  { measure: "yield", title: () => say("yield"), print: percent, range: (values) => [[0.999, 0.99, 0.9].find((least) => values.every((v) => v >= least) && values.some((v) => v < 1)) ?? 0, 1] },
  { measure: "latency", title: () => say("latency"), print: span, range: (values) => [0, roundUp(Math.max(1e-6, ...values))] },
  { measure: "stale", title: () => say("staleReads"), print: percent, range: (values) => [0, roundUp(Math.max(0.01, ...values))] },
];

/** @param {number} value */
function roundUp(value) {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * ([1, 2, 5].find((factor) => factor * power >= value) ?? 10);
}

export class RecordView {
  constructor() {
    this.hand = element("ol.operations.by-hand");
    this.own = element("div");
    this.own.role = "status";
    this.curves = element("div.curves");
    this.verdicts = element("div.verdicts");
    this.events = element("ul.messages");
  }

  /**
   * show takes the records of all panes too, so that their curves have one scale.
   * @param {Scene} scene @param {RunRecord | undefined} record @param {RunRecord[]} records @param {Moment} moment
   */
  show(scene, record, records, { now, end }) {
    const operations = scene.operations ?? [];
    fill(this.hand, operations, () => operations.slice(-4).map((op) => operation(op, end)));
    fill(this.own, scene.violation, () => [scene.violation && verdict(scene.violation, end)]);
    const known = (record?.verdicts ?? []).filter((v) => v.at <= now);
    fill(this.verdicts, known, () => known.map((v) => verdict(v, end)));
    const faults = (record?.faults ?? []).filter((fault) => fault.from <= now);
    const inForce = [...new Set(faults.filter((fault) => now < fault.to || fault.to === end).map((fault) => fault.name))];
    const events = (record?.events ?? []).filter((event) => event.from <= now).slice(-3);
    fill(this.events, [inForce, events], () => [
      inForce.length && element("li", say("inForce", inForce.join(", "))),
      ...events.map((event) => element("li", `${clock(event.from, end)} ${event.where} `, element("code", event.name))),
    ]);
    const step = Math.floor((now / end) * 200); // a curve moves in steps that can be seen
    fill(this.curves, [step, end, records.map((r) => r?.serial)], () => [
      element("div.bar", ...loadsOf(record).map((load, i) => element("span", sample(i), ` ${load || say("allLoads")}`))),
      ...charts.map((c) => chart(c, record, records, faults, now, end)),
    ]);
  }
}

/** @param {RunRecord | undefined} record */
const loadsOf = (record) => [...new Set((record?.curves ?? []).map((curve) => curve.load))];

/**
 * sample shows the colour and the dashes of a line.
 * @param {number} number
 */
function sample(number) {
  const picture = shape("svg", { class: "sample", viewBox: "0 0 28 8", "aria-hidden": "true" });
  picture.append(shape("path", { class: `line line${number}`, d: "M0 4H28" }));
  return picture;
}

/**
 * @param {Chart} chart
 * @param {RunRecord | undefined} record
 * @param {RunRecord[]} records
 * @param {Happening[]} faults
 * @param {number} now
 * @param {number} end
 */
function chart({ measure, title, print, range }, record, records, faults, now, end) {
  /** @param {RunRecord | undefined} r */
  const curvesOf = (r) => (r?.curves ?? []).filter((curve) => curve.measure === measure && curve.points);
  const curves = curvesOf(record);
  if (curves.length === 0) return null;
  const [least, most] = range(records.flatMap(curvesOf).flatMap((curve) => curve.points ?? []).map((point) => point.value));
  /** @param {number} instant */
  const x = (instant) => ((1000 * instant) / end).toFixed(1);
  /** @param {number} value */
  const y = (value) => (95 - (90 * (value - least)) / (most - least)).toFixed(1);
  const picture = shape("svg", { viewBox: "0 0 1000 100", preserveAspectRatio: "none", "aria-hidden": "true" });
  const bands = faults.map((fault) => `M${x(fault.from)} 0H${x(Math.min(fault.to, now))}V100H${x(fault.from)}Z`);
  picture.append(shape("path", { class: "band", d: bands.join("") }), shape("path", { class: "cursor", d: `M${x(now)} 0V100` }));
  const latest = Math.max(...(record?.curves ?? []).map((curve) => curve.points?.at(-1)?.to ?? 0)); // the run goes on for the last answers
  const values = curves.map((curve) => {
    const i = loadsOf(record).indexOf(curve.load);
    const points = (curve.points ?? []).filter((point) => point.to <= now);
    const d = points.map((point, j) => `${points[j - 1]?.to === point.from ? "L" : "M"}${x(point.from)} ${y(point.value)}H${x(point.to)}`);
    picture.append(shape("path", { class: `line line${i}`, d: d.join("") }));
    const last = points.at(-1);
    const current = last && (now - last.to <= last.to - last.from || (now === end && last.to === latest));
    return element("span", sample(i), element("span.spoken", curve.load), ` ${current ? print(last.value) : "–"}`);
  });
  return element("figure.chart", element("figcaption", element("b", title()), ...values), element("div.scale", element("span", print(most)), element("span", print(least))), picture);
}

/** @param {Verdict} verdict @param {number} end */
function verdict({ rule, status, reason, witness, omitted }, end) {
  if (status !== "violated") return element("p", status === "holds" ? say("holds", rule) : say("notJudged", rule));
  return element(
    "div.violation",
    element("b", say("violation", rule)),
    omitted && element("p.hint", say("omitted", omitted)),
    witness && element("ol.operations", ...witness.map((op) => operation(op, end))),
    element("p", pick(reason)),
  );
}

/** @param {Operation} op @param {number} end */
function operation(op, end) {
  const who = op.load ? `${op.load} ` : say("you");
  const asked = op.words ? `${who} ${op.words}` : op.verb === "write" ? say("wrote", who, op.value, op.key) : say("readKey", who, op.key);
  const outcomes = { ok: say("ok"), refused: say("operationRefused"), unknown: say("unknown"), waiting: say("waiting") };
  const answer = op.outcome === "ok" && op.verb === "read" && !op.words && !op.storeless ? op.value || say("noValue") : outcomes[op.outcome];
  return element("li", element("span.when", clock(op.from, end)), ` ${asked} `, op.machine && say("at", op.machine), " → ", element("b", answer), pick(op.reason) && element("span.hint", ` (${pick(op.reason)})`), op.stale && element("b.trouble", ` ${say("stale")}`));
}
