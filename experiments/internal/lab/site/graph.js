// The call graph: loads and systems in layers from left to right, and the calls that have ended lately.
import { element, fill, keep, setText, shape } from "./dom.js";
import { percent, rounded, say } from "./texts.js";
/** @import { Edge, Graph, GraphNode, Place } from "./protocol.js" */

const labelledMax = 5; // edges, beyond which only those that fail have a label

export class GraphView {
  /** @type {Graph | null} */
  #graph = null;
  /** @type {HTMLElement[]} */
  #nodes = [];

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
    const layers = arrange(graph);
    this.picture.classList.toggle("small", graph.nodes.length <= 5);
    keep(this.layers, layers, (_, i) => String(i), () => element("div.layer")).forEach((column, i) => {
      const some = layers[i].map((number) => graph.nodes[number]);
      keep(column, some, ({ name, load }) => name + load, ({ load }) => element(load ? "span.client" : "button.system")).forEach((node, j) => {
        this.#nodes[layers[i][j]] = node;
        this.#showNode(node, some[j]);
      });
    });
    setText(this.legend, say("graphLegend"));
    this.#connect();
  }

  /** @param {HTMLElement} node @param {GraphNode} shown */
  #showNode(node, { name, load, places }) {
    node.dataset.name = name;
    node.onclick = load ? null : () => this.look(name);
    node.classList.toggle("troubled", Boolean(places?.every(({ up, troubled }) => up + troubled === 0)));
    fill(node, places, () => [element("b", name), places && element("span.places", ...places.map(place))]);
  }

  // connect draws the edges where the browser has put the nodes. Those that fail lie on top.
  #connect() {
    if (!this.#graph || !this.layers.offsetWidth) return;
    const { nodes } = this.#graph;
    const edges = this.#graph.edges ?? [];
    const origin = this.picture.getBoundingClientRect();
    const boxes = nodes.map((_, i) => this.#nodes[i].getBoundingClientRect());
    const drawn = [...edges].sort((a, b) => a.failed / (a.calls || 1) - b.failed / (b.calls || 1)).map((edge) => {
      const [from, to] = [boxes[edge.from], boxes[edge.to]];
      const rivals = edges.filter((other) => other.to === edge.to).sort((a, b) => boxes[a.from].y - boxes[b.from].y);
      const [x1, y1] = [from.right - origin.x, from.y + from.height / 2 - origin.y];
      const [x2, y2] = [to.x - origin.x, to.y + (to.height * (rivals.indexOf(edge) + 1)) / (rivals.length + 1) - origin.y];
      const bend = Math.max(14, Math.min(40, (x2 - x1) / 2));
      const kind = edge.failed ? "failing" : edge.calls ? "busy" : "idle";
      const line = shape("path", { class: `edge ${kind}`, "stroke-width": String(1.2 + Math.min(2.5, Math.log10(1 + edge.rate))), d: `M${x1} ${y1}C${x1 + bend} ${y1} ${x2 - bend} ${y2} ${x2 - 6} ${y2}` });
      const label = element("li", element("span.spoken", `${nodes[edge.from].name} → ${nodes[edge.to].name} `), ...words(edge, edges.length <= labelledMax));
      Object.assign(label.style, { left: `${(x1 + x2) / 2}px`, top: `${(y1 + y2) / 2}px` });
      return { paths: [line, shape("path", { class: `head ${kind}`, d: `M${x2} ${y2}l-8 -4.5v9z` })], label };
    });
    this.edges.replaceChildren(...drawn.flatMap(({ paths }) => paths));
    this.labels.replaceChildren(...drawn.map(({ label }) => label));
  }
}

/** @param {Edge} edge @param {boolean} roomy */
function words({ calls, failed, rate }, roomy) {
  const share = percent(failed / calls).replace(/^([1-8]\d|[1-9])\.\d+/, "$1");
  return [element(roomy && calls ? "span" : "span.spoken", say("rate", rounded(rate))), failed > 0 && element("b.trouble", roomy ? say("failing", share) : `✕${share}`)];
}

/** @param {Place} place */
function place({ site, up, troubled, down }) {
  const marks = (/** @type {string} */ sign, /** @type {number} */ count) => (count > 4 ? `${sign}×${count}` : sign.repeat(count));
  const node = element("span", site && `${site} `, marks("■", up), element("b.trouble", marks("◪", troubled), marks("✕", down)));
  node.role = "img";
  node.ariaLabel = node.title = `${site} ${say("servers", up, troubled, down)}`;
  return node;
}

/**
 * arrange returns the numbers of the nodes in each layer. A node stands near the mean place of its callers.
 * @param {Graph} graph
 */
function arrange({ nodes, edges }) {
  /** @type {number[]} */
  const heights = [];
  return [...new Set(nodes.map(({ layer }) => layer))].map((layer) => {
    /** @param {number} node */
    const pull = (node) => {
      const callers = (edges ?? []).filter(({ from, to }) => to === node && from in heights);
      return callers.length ? callers.reduce((sum, { from }) => sum + heights[from], 0) / callers.length : 1;
    };
    const members = [...nodes.keys()].filter((i) => nodes[i].layer === layer).sort((a, b) => pull(a) - pull(b));
    members.forEach((node, i) => (heights[node] = (i + 0.5) / members.length));
    return members;
  });
}
