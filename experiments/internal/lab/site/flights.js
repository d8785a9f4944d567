// Flights draws messages on a canvas behind the boxes. At real speed a message takes less than
// a frame, so some of those that have ended fly again, slowly. Otherwise each is where it is.
const flightTime = 700; // ms
const flightsMax = 28;
const still = matchMedia("(prefers-reduced-motion: reduce)");

/** @typedef {Pick<import("./protocol.js").Message, "fate" | "way"> & {from?: Element, to?: Element, since?: number}} Flight */
/** @typedef {{x: number, y: number}} Point */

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
    if (fast && !still.matches) {
      this.#flights = this.#flights.filter(({ since }) => since && now - since < flightTime);
      const ended = messages.filter(({ fate }) => fate !== "flying");
      const latest = this.#flights.at(-1)?.since ?? 0;
      const room = Math.min(4, Math.floor(((now - latest) * flightsMax) / flightTime));
      for (let i = 0; i < room && ended.length > 0; i++) this.#flights.push({ ...ended.splice(Math.random() * ended.length, 1)[0], since: now });
    } else {
      const ended = messages.filter(({ fate }) => fate !== "flying").slice(-1);
      this.#flights = [...messages.filter(({ fate }) => fate === "flying"), ...ended.map((last) => ({ ...last, way: last.fate === "lost" ? 0.5 : 1 }))];
    }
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
    for (const { from, to, fate, way, since } of this.#flights) {
      const done = since ? (performance.now() - since) / flightTime : way;
      if (done > 1 || !from?.isConnected || !to?.isConnected) continue;
      if (since) this.#ask();
      const [a, b] = [from.getBoundingClientRect(), to.getBoundingClientRect()];
      const dead = fate === "lost" && done >= 0.5;
      pen.strokeStyle = pen.fillStyle = style.getPropertyValue(dead ? "--bad" : "--link");
      drawMessage(pen, edge(a, b), edge(b, a), dead ? 0.5 : done, dead);
    }
  }
}

/**
 * edge returns where the line between the middles of two boxes leaves the first.
 * @param {DOMRect} box @param {DOMRect} other
 */
function edge(box, other) {
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  const [dx, dy] = [other.x + other.width / 2 - x, other.y + other.height / 2 - y];
  const part = Math.min(0.5, (box.width / 2 + 4) / Math.abs(dx), (box.height / 2 + 4) / Math.abs(dy));
  return { x: x + dx * part, y: y + dy * part };
}

/**
 * drawMessage draws an arrowhead on a faint line, or a cross if the message is lost.
 * @param {CanvasRenderingContext2D} pen @param {Point} from @param {Point} to @param {number} way @param {boolean} dead
 */
function drawMessage(pen, from, to, way, dead) {
  /** @param {[number, number][]} points */
  const path = (...points) => {
    pen.beginPath();
    for (const [x, y] of points) pen.lineTo(x, y);
  };
  const [x, y] = [from.x + (to.x - from.x) * way, from.y + (to.y - from.y) * way];
  pen.save();
  [pen.globalAlpha, pen.lineWidth] = [0.25, 1.5];
  path([from.x, from.y], [x, y]);
  pen.stroke();
  [pen.globalAlpha, pen.lineWidth] = [1, 3];
  pen.translate(x, y);
  if (dead) {
    path([-6, -6], [6, 6], [0, 0], [6, -6], [-6, 6]);
    pen.stroke();
  } else {
    pen.rotate(Math.atan2(to.y - from.y, to.x - from.x));
    path([7, 0], [-6, 6], [-6, -6]);
    pen.fill();
  }
  pen.restore();
}
