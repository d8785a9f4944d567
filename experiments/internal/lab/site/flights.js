// Flights draws messages on a canvas over a pane. At real speed a message takes less than
// a frame, so some of those that have ended fly again, slowly. Otherwise each is where it is.
import { arcBetween, pointOn, pointsUpTo, wayOfLoss } from "./arcs.js";
import { reducedMotion } from "./dom.js";
/** @import { Arc, Point } from "./arcs.js" */

const flightTime = 700; // ms
const flightsMax = 14;
const [headLength, headOfFollowed, crossArm] = [11, 17, 6]; // pixels; a followed message is larger while it moves
const headSpread = 0.45; // radians

/** @typedef {Pick<import("./protocol.js").Message, "fate" | "way"> & {from?: Element, to?: Element, since?: number, followed?: boolean}} Flight */

export class Flights {
  /** @type {Flight[]} */
  #flights = [];
  #asked = false;

  /** @param {HTMLCanvasElement} canvas */
  constructor(canvas) {
    this.canvas = canvas;
    new ResizeObserver(() => this.#ask()).observe(canvas);
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => this.#ask());
  }

  /**
   * show takes messages whose ends are elements.
   * @param {Flight[]} messages @param {boolean} fast
   */
  show(messages, fast) {
    const now = performance.now();
    if (fast && !reducedMotion.matches) {
      this.#flights = this.#flights.filter(({ since }) => since && now - since < flightTime);
      const ended = messages.filter(({ fate }) => fate !== "flying");
      const latest = this.#flights.at(-1)?.since ?? 0;
      const room = Math.min(4, Math.floor(((now - latest) * flightsMax) / flightTime));
      for (let i = 0; i < room && ended.length > 0; i++) this.#flights.push({ ...ended.splice(Math.random() * ended.length, 1)[0], since: now });
    } else {
      const ended = messages.filter(({ fate }) => fate !== "flying").slice(-1);
      this.#flights = [...messages.filter(({ fate }) => fate === "flying"), ...ended.map((last) => ({ ...last, way: 1 }))];
    }
    this.#ask();
  }

  /**
   * follow shows the messages of one request, which leave their arcs behind.
   * @param {Flight[]} messages
   */
  follow(messages) {
    this.#flights = messages.map((message) => ({ ...message, followed: true }));
    this.#ask();
  }

  #ask() {
    if (!this.#asked) requestAnimationFrame(() => this.#draw());
    this.#asked = true;
  }

  #draw() {
    this.#asked = false;
    const frame = this.canvas.getBoundingClientRect();
    Object.assign(this.canvas, { width: frame.width * devicePixelRatio, height: frame.height * devicePixelRatio });
    const pen = this.canvas.getContext("2d");
    if (!pen) return;
    pen.scale(devicePixelRatio, devicePixelRatio);
    pen.translate(-frame.x, -frame.y);
    const style = getComputedStyle(this.canvas);
    const isPointedAt = this.canvas.classList.contains("pointed");
    for (const { from, to, fate, way, since, followed } of this.#flights) {
      const done = since ? (performance.now() - since) / flightTime : way;
      if (done > 1 || !from?.isConnected || !to?.isConnected) continue;
      if (since) this.#ask();
      const arc = arcBetween(from, to);
      const reached = Math.min(done, fate === "lost" ? wayOfLoss(arc, from, to) : 1);
      const isLost = reached < done;
      const colour = from.matches(".client") || to.matches(".client") ? "--client" : "--link";
      pen.strokeStyle = pen.fillStyle = style.getPropertyValue(isLost ? "--bad" : colour);
      [pen.globalAlpha, pen.lineWidth] = followed || isPointedAt ? [1, 2] : [0.3, 1.5];
      stroke(pen, pointsUpTo(arc, reached));
      [pen.globalAlpha, pen.lineWidth] = [1, 3];
      if (isLost) drawCross(pen, pointOn(arc, reached));
      else drawHead(pen, arc, reached, followed && reached < 1 ? headOfFollowed : headLength);
    }
  }
}

/** @param {CanvasRenderingContext2D} pen @param {Point[]} points */
function stroke(pen, points) {
  pen.beginPath();
  for (const { x, y } of points) pen.lineTo(x, y);
  pen.stroke();
}

/** @param {CanvasRenderingContext2D} pen @param {Point} at */
function drawCross(pen, { x, y }) {
  for (const rise of [-crossArm, crossArm]) stroke(pen, [{ x: x - crossArm, y: y - rise }, { x: x + crossArm, y: y + rise }]);
}

/** @param {CanvasRenderingContext2D} pen @param {Arc} arc @param {number} way @param {number} length */
function drawHead(pen, arc, way, length) {
  const [tip, behind] = [pointOn(arc, way), pointOn(arc, way - 0.06)];
  const angle = Math.atan2(behind.y - tip.y, behind.x - tip.x);
  pen.beginPath();
  pen.moveTo(tip.x, tip.y);
  for (const side of [angle - headSpread, angle + headSpread]) pen.lineTo(tip.x + length * Math.cos(side), tip.y + length * Math.sin(side));
  pen.fill();
}
