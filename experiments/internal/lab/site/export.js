// Exports of the scenario: a link, its text, and figures and report from a second program.
import { byId, element, save, setText } from "./dom.js";
import { Engine } from "./engine.js";
import { language, say } from "./texts.js";
/** @import { Program } from "./engine.js" */
/** @import { Report, Source } from "./protocol.js" */

export class Exporter {
  /** @type {Engine | null} */
  #reporter = null;
  /** @type {{from: string, report: Report} | null} */
  #drawn = null; // the last report, with what it was made of
  #turn = 0; // of the report that is wanted
  busy = false;

  /**
   * @param {Program} program
   * @param {{source: () => Source, address: () => Promise<string>, fail: (error: unknown) => void, render: () => void}} page
   */
  constructor(program, { source, address, fail, render }) {
    this.program = program;
    this.source = source;
    this.address = address;
    this.render = render;
    /** @param {keyof TagById} id @param {() => Promise<void>} action */
    const button = (id, action) => (byId(id).onclick = () => action().catch(fail));
    button("share", () => this.#share());
    button("save", async () => save(`${source().name}.yaml`, "application/yaml", source().text));
    button("save-figures", () => this.#withReport((report) => this.#showFigures(report)));
  }

  saveReport() {
    return this.#withReport((report) => save(`${this.source().name}.html`, "text/html", report.page));
  }

  // invalidate removes what is not of the scenario and the language any more.
  invalidate() {
    this.stop();
    byId("link").hidden = true;
    for (const image of byId("figures").querySelectorAll("img")) URL.revokeObjectURL(image.src);
    byId("figures").replaceChildren();
  }

  // forget also drops the last report.
  forget() {
    this.#drawn = null;
    this.invalidate();
  }

  stop() {
    this.#turn++;
    this.#reporter?.stop();
    this.#tell("");
  }

  async #share() {
    const field = Object.assign(byId("link"), { value: await this.address() });
    field.hidden = false;
    field.select();
    const copied = await navigator.clipboard?.writeText(field.value).then(() => true, () => false); // there is none without https
    setText(byId("taken"), copied ? say("copied") : say("copyIt"));
  }

  /** @param {string} words @param {number} [share] */
  #tell(words, share) {
    setText(byId("taken"), words);
    Object.assign(byId("drawn"), { hidden: share === undefined, value: share ?? 0 });
    if (this.busy === (share !== undefined)) return;
    this.busy = !this.busy;
    this.render();
  }

  /** @param {(report: Report) => void} use */
  async #withReport(use) {
    const request = { ...this.source(), language };
    const turn = ++this.#turn;
    try {
      if (this.#drawn?.from !== JSON.stringify(request)) {
        this.#tell(say("loadingFigures"), 0);
        const compiled = await this.program.load((share, phase) => {
          if (turn === this.#turn) this.#tell(phase === "building" ? say("buildingReporter") : say("loadingFigures"), share);
        });
        if (turn !== this.#turn) return;
        const report = await (this.#reporter ??= new Engine(compiled)).alone("report", request, ({ done, total }) => this.#tell(say("made", done, total), done / total));
        this.#drawn = { from: JSON.stringify(request), report };
      }
    } finally {
      if (turn === this.#turn) this.#tell("");
    }
    use(this.#drawn.report);
  }

  /** @param {Report} report */
  #showFigures({ figures }) {
    if (!figures) return this.#tell(say("noFigures"));
    byId("figures").replaceChildren(...figures.map(({ title, files }) => {
      const image = Object.assign(element("img"), { src: URL.createObjectURL(new Blob([files[0].text], { type: files[0].type })), alt: title });
      const buttons = files.map(({ name, type, text }) => Object.assign(element("button", say("saveFigure", name)), { onclick: () => save(name, type, text) }));
      return element("figure", image, element("figcaption.bar", ...buttons));
    }));
    byId("figures").focus();
  }
}
