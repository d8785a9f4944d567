// The geometry of messages. An arc is a cubic Bézier curve, in pixels of the window.

/** @typedef {{x: number, y: number}} Point */
/** @typedef {[Point, Point, Point, Point]} Arc */

const clearance = 2; // between an arc and its box
const depthMin = 12; // of an arc below a row, even if its site has no room
const depthPerPixel = 0.22; // of distance, so that longer arcs pass below shorter ones
const laneWidth = 7; // between the middle and each of the two directions
const farApart = 450; // arcs of this length begin in the middle of their boxes
const beforeWall = 14; // so that the cross of a lost message can be seen
const samples = 64; // straight segments that approximate an arc
const inwardMax = 0.45; // of a box's width, from its middle: the shortest arcs begin just inside its edge
const controlDepth = 1.2; // of an arc's depth; a curve goes 3/4 of the way to its control points, so a tenth stays free
const fanOutMax = 1 / 3; // of a box's width, from its middle: how far arcs between rows spread out

// How far a lost message gets, as a share of its arc.
const halfway = 0.5;
const beforeDownMachine = 0.85;

/** @param {DOMRect} box */
const middle = (box) => box.x + box.width / 2;

/**
 * arcBetween keeps clear of the boxes between its ends: within a row it passes below them.
 * @param {Element} from @param {Element} to @returns {Arc}
 */
export function arcBetween(from, to) {
  const [a, b] = [from.getBoundingClientRect(), to.getBoundingClientRect()];
  const shareRow = a.top < b.bottom && b.top < a.bottom;
  const floor = from.closest(".site, .graph")?.getBoundingClientRect().bottom ?? a.bottom;
  return shareRow ? below(a, b, floor) : across(a, b);
}

/**
 * below is the same curve in both directions. Shorter arcs begin nearer to each other, so the arcs of one box do not cross.
 * @param {DOMRect} a @param {DOMRect} b @param {number} floor @returns {Arc}
 */
function below(a, b, floor) {
  const distance = middle(b) - middle(a);
  const inward = inwardMax * Math.sign(distance) * Math.max(0, 1 - Math.abs(distance) / farApart);
  const [x1, x2] = [middle(a) + inward * a.width, middle(b) - inward * b.width];
  const bottom = Math.max(a.bottom, b.bottom);
  const room = Math.max(1, floor - bottom - depthMin);
  const depth = depthMin + room * Math.tanh((depthPerPixel * Math.abs(distance)) / room);
  const y = bottom + controlDepth * depth;
  return [{ x: x1, y: a.bottom + clearance }, { x: x1, y }, { x: x2, y }, { x: x2, y: b.bottom + clearance }];
}

/**
 * across joins two rows. A request and its reply each have a lane.
 * @param {DOMRect} a @param {DOMRect} b @returns {Arc}
 */
function across(a, b) {
  const isDown = a.top < b.top;
  const lane = isDown ? -laneWidth : laneWidth;
  const [y1, y2] = isDown ? [a.bottom + clearance, b.top - clearance] : [a.top - clearance, b.bottom + clearance];
  const lean = Math.tanh((middle(b) - middle(a)) / (a.width + b.width)); // so that the arcs of one box fan out
  const [x1, x2] = [middle(a) + fanOutMax * lean * a.width + lane, middle(b) - fanOutMax * lean * b.width + lane];
  const y = (y1 + y2) / 2 + laneWidth * lean;
  return [{ x: x1, y: y1 }, { x: x1 + lane, y }, { x: x2 + lane, y }, { x: x2, y: y2 }];
}

/** @param {Arc} arc @param {number} way from 0 to 1 @returns {Point} */
export function pointOn(arc, way) {
  const rest = 1 - way;
  const weights = [rest ** 3, 3 * rest ** 2 * way, 3 * rest * way ** 2, way ** 3];
  const sum = (/** @type {keyof Point} */ axis) => arc.reduce((total, point, i) => total + weights[i] * point[axis], 0);
  return { x: sum("x"), y: sum("y") };
}

/** @param {Arc} arc @param {number} way */
export const pointsUpTo = (arc, way) => Array.from({ length: samples + 1 }, (_, i) => pointOn(arc, (way * i) / samples));

/**
 * wayOfLoss returns how far a lost message gets: to a partition, to a machine that is down, or else halfway.
 * @param {Arc} arc @param {Element} from @param {Element} to
 */
export function wayOfLoss(arc, from, to) {
  const site = from.closest(".site.severed");
  if (!site || site.contains(to)) return to.matches(".down") ? beforeDownMachine : halfway;
  const { left, right, top, bottom } = site.getBoundingClientRect();
  const outside = pointsUpTo(arc, 1).findIndex(({ x, y }) => x < left + beforeWall || x > right - beforeWall || y < top || y > bottom + depthMin);
  return outside <= 0 ? halfway : outside / samples;
}
