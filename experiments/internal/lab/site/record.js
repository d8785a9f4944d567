// A record is what a run has done over time. It is shown up to the instant on screen.
import { element, fill } from "./dom.js";
import { HistoryView } from "./history.js";
import { label } from "./labels.js";
import { clock, pick, print, say } from "./texts.js";
/** @import { Position } from "./player.js" */
/** @import { Operation, RunRecord, Scene, Verdict } from "./protocol.js" */

export class RecordView {
  constructor() {
    this.latest = element("div.latest"); // stands below the picture, and the rest below the controls
    this.latest.dataset.name = "totals";
    this.history = new HistoryView();
    this.hand = element("ol.operations.by-hand");
    this.own = element("div");
    this.own.role = "status";
    this.verdicts = element("div.verdicts");
    this.events = element("ul.messages");
  }

  /** @param {Scene} scene @param {RunRecord | undefined} record @param {Position} position */
  show(scene, record, position) {
    const { now, end, key } = position;
    this.history.show(record?.history, position);
    const operations = scene.operations ?? [];
    fill(this.hand, operations, () => operations.slice(-4).map((op) => operation(op, end)));
    fill(this.own, scene.violation, () => [scene.violation && verdict(scene.violation, end)]);
    const known = (record?.verdicts ?? []).filter((v) => v.at <= now);
    fill(this.verdicts, known, () => known.map((v) => verdict(v, end)));
    const events = (record?.events ?? []).filter((event) => event.from <= now).slice(-3);
    fill(this.events, events, () => events.map((event) => element("li", `${clock(event.from, end)} ${event.where} `, element("code", pick(event.name)))));

    const faults = (record?.faults ?? []).filter((fault) => fault.from <= now && (now < fault.to || fault.to === end));
    const inForce = [...new Set(faults.map((fault) => pick(fault.name)))].join(", ");
    const last = (record?.faults ?? []).filter(({ to }) => to <= now).sort((a, b) => b.to - a.to)[0];
    const over = !inForce && last ? say("faultOver", pick(last.name), clock(last.to, end).replace(/\.0+(?= )/, "")) : "";
    const totals = now === end ? (record?.totals ?? []).map(({ title, unit, value }) => say("total", pick(title), print[unit](value))) : [];
    const copies = scene.differ ? say("copiesDiffer", key) : scene.boxes?.some((box) => box.values?.some((value) => value)) && say("copies", key);
    const lasting = (record?.events ?? []).filter(({ from, to }) => from <= now && now < to);
    const goingOn = [...new Set(lasting.map(({ name }) => pick(name)))].slice(0, 3).join(", ");
    const broken = operations.length === 0 && totals.length === 0 && known.find(({ status, witness }) => status === "violated" && witness);
    fill(this.latest, [inForce, over, goingOn, totals, copies, operations.at(-1), broken], () => [
      element(
        "p.hint",
        inForce && element("b.in-force.trouble", say("inForce", inForce)),
        over && element("b.in-force", over),
        goingOn && element("span.going-on", say("goingOn", goingOn)),
        totals.length === 0 && copies && element("span.copies", copies),
      ),
      element("p.totals", ...totals.map((total) => element("span", total))),
      element("ol.operations", ...operations.slice(-1).map((op) => operation(op, end))),
      broken && element("div.broken", element("b.trouble", `✗ ${broken.rule}`), element("ol", ...(broken.witness ?? []).slice(-1).map((op) => operation(op, end)))),
    ]);
  }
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
  const who = op.load ? `${label("load", op.load)} ` : say("you");
  const asked = op.words ? `${who} ${op.words}` : op.verb === "write" ? say("wrote", who, op.value, op.key) : say("readKey", who, op.key);
  const outcomes = { ok: say("ok"), refused: say("operationRefused"), unknown: say("unknown"), waiting: say("waiting") };
  const answer = op.outcome === "ok" && op.verb === "read" && !op.words && !op.storeless ? op.value || say("noValue") : outcomes[op.outcome];
  return element("li", element("span.when", clock(op.from, end)), ` ${asked} `, op.machine && say("at", op.machine), " → ", element("b", answer), pick(op.reason) && element("span.hint", ` (${pick(op.reason)})`), op.stale && element("b.trouble", ` ${say("stale")}`));
}
