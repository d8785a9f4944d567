import { LocalizedError, notLoaded, pick, say } from "./texts.js";
/** @import { Calls, Download, Manifest, OnProgress, Pending, Reply, Text } from "./protocol.js" */

const askEvery = 250; // ms

/**
 * built waits while nines lab builds a program, and returns where that is.
 * @param {Download} download @param {OnProgress} progress
 */
async function built(download, progress) {
  while (download.building) {
    /** @type {Manifest | null} */
    const manifest = await fetch("lab.json", { cache: "no-store" }).then((response) => response.json()).catch(() => null);
    const latest = manifest?.[download.building.program];
    if (!latest || latest.building?.failed) throw new LocalizedError(() => say("buildStopped"));
    download = latest;
    if (download.building) {
      progress(download.building.share, "building");
      await new Promise((go) => setTimeout(go, askEvery));
    }
  }
  return download;
}

/**
 * load fetches a program and compiles it. It is stored packed, so that any web server delivers it small.
 * Unpacking takes the page's own thread, so it pauses after each slice of so many bytes.
 * @param {Download} download @param {OnProgress} progress
 */
export async function load(download, progress, slice = Infinity) {
  const { file, bytes } = await built(download, progress);
  const response = await fetch(file);
  if (!response.ok || !response.body) throw new Error(`${file}: ${response.status}`);
  const reader = response.body.getReader();
  let [part, count] = [await reader.read(), 0];
  const isPacked = part.value?.[0] !== 0; // the browser may have unpacked it
  // Fetching, unpacking and compiling overlap.
  const fetched = new ReadableStream({
    async pull(stream) {
      if (part.done) return stream.close();
      for (let from = 0; from < part.value.length; from += slice) {
        stream.enqueue(part.value.subarray(from, from + slice));
        if (slice < Infinity) await new Promise((go) => setTimeout(go));
      }
      progress(Math.min(1, (count += part.value.length) / bytes), "loading");
      part = await reader.read();
    },
  });
  const program = isPacked ? fetched.pipeThrough(new DecompressionStream("gzip")) : fetched;
  return WebAssembly.compileStreaming(new Response(program, { headers: { "Content-Type": "application/wasm" } }));
}

/** @param {Download} download of a packed text */
export async function loadText({ file }) {
  const response = await fetch(file);
  if (!response.ok) throw new Error(`${file}: ${response.status}`);
  const fetched = await response.blob();
  const isPacked = (await fetched.slice(0, 1).text()) === "\x1f"; // the browser may have unpacked it
  const text = await new Response(isPacked ? fetched.stream().pipeThrough(new DecompressionStream("gzip")) : fetched).text();
  // The lessons and the catalog both begin so. Some servers answer any address with a page.
  if (!text.startsWith("[")) throw new LocalizedError(() => say("otherFile", file));
  return text;
}

// The programs lack the Chinese catalog. Once it is here, each worker gets it with its next call.
export let catalog = "";

/** @param {Download} download */
export async function loadCatalog(download) {
  catalog = await loadText(download);
}

/**
 * textsIn returns the texts that lie anywhere in answers of a program.
 * @param {unknown} data
 * @returns {Text[]}
 */
function textsIn(data) {
  if (typeof data !== "object" || data === null) return [];
  return "en" in data && "zh" in data ? [/** @type {Text} */ (data)] : Object.values(data).flatMap(textsIn);
}

// A Program is loaded when it is first needed, and once.
export class Program {
  /** @type {Promise<WebAssembly.Module> | null} */
  #compiled = null;
  /** @type {Set<OnProgress>} */
  #waiting = new Set();

  /** @param {Download} download */
  constructor(download) {
    this.download = download;
  }

  /** @param {OnProgress} progress */
  load(progress) {
    this.#waiting.add(progress);
    /** @type {OnProgress} */
    const tellAll = (share, phase) => this.#waiting.forEach((tell) => tell(share, phase));
    this.#compiled ??= load(this.download, tellAll, 512 << 10).catch((error) => {
      this.#compiled = null; // the next click tries again
      throw notLoaded(error);
    });
    return this.#compiled.finally(() => this.#waiting.delete(progress));
  }
}

// TypeScript's Worker does not know trusted types yet.
const script = /** @type {string} */ (window.trustedTypes?.createPolicy("worker", { createScriptURL: (url) => (url === "worker.js" ? url : "") }).createScriptURL("worker.js") ?? "worker.js");

let spareWorker = /** @type {Worker | null} */ (null);

// prepareWorker starts the next worker ahead of its program. Go's loader must have been built.
export function prepareWorker() {
  if (spareWorker) return;
  spareWorker = new Worker(script);
  spareWorker.onerror = () => (spareWorker = null); // the worker that takes its place will tell
}

// With so few cores, one worker takes its time from another. They then begin in the order in which the reader needs them.
export const hasFewCores = navigator.hardwareConcurrency <= 2;

const patience = 4000; // ms

// Stopped is what the calls of an engine end with when it is stopped.
export class Stopped extends Error {}

// An Engine is a program in a worker, which starts with the first call.
export class Engine {
  /** @type {Worker | null} */
  #worker = null;
  /** @type {Map<number, Pending>} */
  #calls = new Map();
  #last = 0;
  #hasCatalog = false; // the worker has been sent it
  /** @type {File[]} */
  files = []; // that the program may read

  /** @param {WebAssembly.Module} program */
  constructor(program) {
    this.program = program;
  }

  get busy() {
    return this.#calls.size > 0;
  }

  /**
   * @template {keyof Calls} Name
   * @param {Name} name
   * @param {Calls[Name]["request"]} request
   * @param {(told: Calls[Name]["told"]) => void} [tell]
   * @returns {Promise<Calls[Name]["answer"]>}
   */
  call(name, request, tell) {
    if (!this.#worker) {
      this.#worker = spareWorker ?? new Worker(script);
      spareWorker = null;
      this.#worker.onmessage = (/** @type {MessageEvent<Reply>} */ { data }) => this.#hear(data);
      this.#worker.onerror = () => this.#hear({ crashed: true });
      this.#worker.postMessage(this.program);
      this.#hasCatalog = false;
    }
    const id = ++this.#last;
    this.#worker.postMessage({ id, name, request, files: this.files, catalog: this.#hasCatalog ? "" : catalog });
    this.#hasCatalog = catalog !== "";
    return new Promise((resolve, reject) => this.#calls.set(id, { resolve, reject, tell }));
  }

  /**
   * alone ends what the engine is doing, makes a call, and frees the memory.
   * @template {keyof Calls} Name
   * @param {Name} name
   * @param {Calls[Name]["request"]} request
   * @param {(told: Calls[Name]["told"]) => void} [tell]
   */
  async alone(name, request, tell) {
    if (this.busy) this.stop();
    const answer = this.call(name, request, tell);
    const worker = this.#worker;
    try {
      return await answer;
    } finally {
      if (this.#worker === worker) this.stop();
    }
  }

  /**
   * translate fills in the Chinese of answers that were given without the catalog. It knows whole sentences
   * only, so an answer with texts that the program has put together must be asked for again.
   * @param {(object | null)[]} answers
   */
  async translate(answers) {
    const texts = textsIn(answers);
    const translated = await this.call("translate", texts.map(({ en }) => en));
    texts.forEach((text, i) => (text.zh = translated[i].zh));
  }

  // stopIfStuck stops the engine unless it soon answers. A run in which no time passes takes minutes to fail.
  stopIfStuck() {
    const last = this.#last;
    setTimeout(() => this.#calls.has(last) && this.stop(), patience);
  }

  stop(why = new Stopped()) {
    this.#worker?.terminate();
    this.#worker = null;
    for (const call of this.#calls.values()) call.reject(why);
    this.#calls.clear();
  }

  /** @param {Reply} reply */
  #hear(reply) {
    if (reply.crashed) return this.stop(new LocalizedError(() => say("crashed")));
    const { id, told, answer, error, problems } = reply;
    const call = this.#calls.get(id);
    if (told) return call?.tell?.(told);
    this.#calls.delete(id);
    if (error) call?.reject(new LocalizedError(() => pick(error), problems));
    else call?.resolve(answer);
  }
}
