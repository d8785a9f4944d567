// The call graph: loads and systems in layers from the top down, and how their calls have gone lately.
import { element, fill, keep, setText, shape } from "./dom.js";
import { label as labelOf } from "./labels.js";
import { percent, rounded, say } from "./texts.js";
/** @import { Edge, Graph, GraphNode, Place } from "./protocol.js" */

const labelledMax = 6; // edges, beyond which only those that fail have a label

export class GraphView {
  /** @type {Graph | null} */
  #graph = null;
  /** @type {HTMLElement[]} */
  #spots = []; // the nodes, and then the places at which edges pass a layer
  /** @type {number[][]} */
  #routes = []; // the spots of each edge

  /** @param {(system: string) => void} look */
  constructor(look) {
    this.look = look;
    this.edges = shape("svg", { "aria-hidden": "true" });
    this.layers = element("div.layers");
    this.labels = element("ul.labels");
    this.legend = element("p.hint");
    this.picture = element("div.graph", this.edges, this.layers, this.labels, this.legend);
    new ResizeObserver(() => this.#connect()).observe(this.layers);
  }

  /** @param {Graph | null} graph */
  show(graph) {
    this.picture.hidden = !(this.#graph = graph);
    if (!graph) return;
    const { layers, routes } = arrange(graph);
    this.#routes = routes;
    this.picture.classList.toggle("small", graph.nodes.length <= 7);
    /** @param {number} spot */
    const kind = (spot) => (spot >= graph.nodes.length ? "span.lane" : this.tagOf(graph.nodes[spot]));
    keep(this.layers, layers, (_, i) => String(i), () => element("div.layer")).forEach((row, i) => {
      keep(row, layers[i], (spot) => `${spot} ${kind(spot)}`, (spot) => element(kind(spot))).forEach((node, j) => {
        const spot = layers[i][j];
        this.#spots[spot] = node;
        if (spot < graph.nodes.length) this.showNode(node, graph.nodes[spot]);
      });
    });
    setText(this.legend, graph.nodes.length > 0 ? say("graphLegend") : say("nothingRuns"));
    this.#connect();
  }

  /** @param {GraphNode} node @returns {"span.client" | "button.system"} */
  tagOf({ load }) {
    return load ? "span.client" : "button.system";
  }

  /** @param {Edge} edge @param {boolean} roomy */
  traffic(edge, roomy) {
    return words(edge, roomy);
  }

  /** @param {HTMLElement} node @param {GraphNode} shown */
  showNode(node, { name, load, places }) {
    node.dataset.name = node.dataset.party = name;
    const title = load ? labelOf("load", name) : name;
    node.onclick = load ? null : () => this.look(name);
    node.classList.toggle("troubled", Boolean(places?.every(({ up, troubled }) => up + troubled === 0)));
    fill(node, [title, places], () => [element("b", title), places && element("span.places", ...places.map(place))]);
  }

  // connect draws the edges where the browser has put the nodes. Those that fail lie on top.
  #connect() {
    if (!this.#graph || !this.layers.offsetWidth) return;
    const { nodes } = this.#graph;
    const edges = this.#graph.edges ?? [];
    const origin = this.picture.getBoundingClientRect();
    const boxes = this.#spots.map((spot) => spot.getBoundingClientRect());
    /**
     * port spreads the edges along a side of a spot, in the order of their other ends.
     * @param {number} spot @param {number} other @param {1 | -1} side
     */
    const port = (spot, other, side) => {
      const others = neighboursOf(spot, side, this.#routes).sort((a, b) => boxes[a].x - boxes[b].x);
      const { x, y, width, height } = boxes[spot];
      return [x + (width * (others.indexOf(other) + 1)) / (others.length + 1) - origin.x, y + (side > 0 ? height : 0) - origin.y];
    };
    const share = (/** @type {number} */ i) => edges[i].failed / (edges[i].calls || 1);
    const drawn = [...edges.keys()].sort((a, b) => share(a) - share(b)).map((i) => {
      const [edge, route] = [edges[i], this.#routes[i]];
      const legs = route.slice(1).map((to, j) => [...port(route[j], to, 1), ...port(to, route[j], -1)]);
      const d = legs.map(([x1, y1, x2, y2], j) => {
        const bend = Math.max(10, (y2 - y1) / 2);
        return `${j ? "L" : "M"}${x1} ${y1}C${x1} ${y1 + bend} ${x2} ${y2 - bend} ${x2} ${y2 - (j === legs.length - 1 ? 5 : 0)}`;
      });
      const [, , x2, y2] = legs[legs.length - 1];
      const kind = edge.failed ? "failing" : edge.calls ? "busy" : edge.rate ? "waiting" : "idle";
      const chosen = Boolean(nodes[edge.from].chosen || nodes[edge.to].chosen);
      const line = shape("path", { class: `edge ${kind}${chosen ? " chosen" : ""}`, "stroke-width": String(1 + Math.min(2, 0.7 * Math.log10(1 + edge.rate))), d: d.join("") });
      const label = element("li", element("span.spoken", `${nodes[edge.from].name} → ${nodes[edge.to].name} `), ...this.traffic(edge, edges.length <= labelledMax));
      return { paths: [line, shape("path", { class: `tip ${kind}`, d: `M${x2} ${y2}l-4 -7h8z` })], label, legs, chosen };
    });
    this.edges.replaceChildren(...drawn.flatMap(({ paths }) => paths));
    this.labels.replaceChildren(...drawn.map(({ label }) => label));
    placeLabels(drawn, boxes.slice(0, nodes.length).map(({ x, y, width, height }) => new DOMRect(x - origin.x, y - origin.y, width, height)));
  }
}

/** @param {DOMRect} a @param {DOMRect} b */
const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

/**
 * placeLabels puts each label at a free place on its edge, or else marks it as crowded. Those of the
 * chosen part come first, and then short edges, which have the least choice.
 * @param {{label: HTMLElement, legs: number[][], chosen: boolean}[]} edges @param {DOMRect[]} nodes
 */
function placeLabels(edges, nodes) {
  const gap = 4; // pixels beside a label
  const measured = edges.map((edge) => ({ ...edge, width: edge.label.offsetWidth + gap, height: edge.label.offsetHeight }));
  const taken = [...nodes];
  measured.sort((a, b) => Number(b.chosen) - Number(a.chosen) || a.legs.length - b.legs.length);
  for (const { label, legs, width, height } of measured) {
    const middles = legs.map(([x1, y1, x2, y2]) => [(x1 + x2 - width) / 2, (y1 + y2 - height) / 2 - 2]);
    const shifts = [[0, 0], [width / 2, 0], [-width / 2, 0], [0, height], [0, -height]];
    const spots = shifts.flatMap(([right, down]) => middles.map(([x, y]) => new DOMRect(x + right, y + down, width, height)));
    const free = spots.find((spot) => !taken.some((other) => overlap(spot, other)));
    if (free && height > 0) taken.push(free);
    const { x, y } = free ?? spots[0];
    label.classList.toggle("crowded", !free);
    Object.assign(label.style, { left: `${x + width / 2}px`, top: `${y + height / 2}px` });
  }
}

/** @param {Edge} edge @param {boolean} roomy */
function words({ calls, failed, refused, rate }, roomy) {
  const share = percent((2 * refused > failed ? refused : failed) / calls).replace(/^([1-8]\d|[1-9])\.\d+/, "$1");
  const traffic = [say("rate", rounded(rate)), rate > 0 && calls === 0 && say("unanswered")].filter((text) => text).join(", ");
  return [element(roomy && rate ? "span" : "span.spoken", traffic), failed > 0 && element("b.trouble", 2 * refused > failed ? say("heldBack", share) : roomy ? say("failing", share) : `✕${share}`)];
}

/** @param {string} sign @param {number} count */
export const signs = (sign, count) => (count > 4 ? `${sign}×${count}` : sign.repeat(count));

/** @param {Place} place */
export function place({ site, up, troubled, down }) {
  const node = element("span", site && `${site} `, signs("■", up), element("b.trouble", signs("◪", troubled), signs("✕", down)));
  node.role = "img";
  node.ariaLabel = node.title = `${site} ${say("servers", up, troubled, down)}`;
  return node;
}

/** @param {number} spot @param {number} side 1 for those that it leads to, -1 for those that lead to it @param {number[][]} routes */
const neighboursOf = (spot, side, routes) => routes.flatMap((route) => (route.includes(spot) ? (route[route.indexOf(spot) + side] ?? []) : []));

/**
 * arrange returns the spots of each layer, and those that each edge passes. An edge has a lane in
 * every layer that it crosses, so that it runs between the nodes. A spot stands near the mean place of its neighbours.
 * @param {Graph} graph
 */
function arrange({ nodes, edges }) {
  const depths = [...new Set(nodes.map(({ layer }) => layer))];
  const layerOf = nodes.map(({ layer }) => depths.indexOf(layer));
  const routes = (edges ?? []).map(({ from, to }) => {
    const lanes = Array.from({ length: Math.max(0, layerOf[to] - layerOf[from] - 1) }, (_, i) => layerOf.push(layerOf[from] + 1 + i) - 1);
    return [from, ...lanes, to];
  });
  const layers = depths.map((_, layer) => [...layerOf.keys()].filter((spot) => layerOf[spot] === layer));
  const place = (/** @type {number} */ spot) => (layers[layerOf[spot]].indexOf(spot) + 0.5) / layers[layerOf[spot]].length;
  for (const side of [-1, 1, -1, 1, -1]) {
    for (const layer of side < 0 ? layers : [...layers].reverse()) {
      const pulls = new Map(layer.map((spot) => {
        const neighbours = neighboursOf(spot, side, routes);
        return [spot, neighbours.length ? neighbours.reduce((sum, other) => sum + place(other), 0) / neighbours.length : place(spot)];
      }));
      layer.sort((a, b) => (pulls.get(a) ?? 0) - (pulls.get(b) ?? 0));
    }
  }
  return { layers, routes };
}
