// A worker runs one program. The first message is the compiled program, and all others are calls.
importScripts("wasm_exec.js");

/** @type {Promise<void>} */
let started;
/** @type {File[]} */
let files = [];

/**
 * The program reads a file by this, in pieces of a megabyte. An exception would end it.
 * @param {number} file @param {number} from
 */
globalThis.piece = (file, from) => {
  try {
    return new Uint8Array(new FileReaderSync().readAsArrayBuffer(files[file].slice(from, from + (1 << 20))));
  } catch {
    return null;
  }
};

/** @param {MessageEvent<WebAssembly.Module | import("./protocol.js").Request>} event */
onmessage = async ({ data }) => {
  if (!("id" in data)) {
    const go = new Go();
    go.env = { GOGC: "200" }; // collecting takes the only thread there is
    started = WebAssembly.instantiate(data, go.importObject).then((instance) => void go.run(instance));
    return;
  }
  const { id, name, request, catalog } = data;
  files = data.files;
  try {
    await started;
    const refusal = catalog && supply(catalog);
    if (refusal) return postMessage({ id, error: { en: refusal, zh: refusal } });
    const reply = nines(name, JSON.stringify(request), (told) => postMessage({ id, told: JSON.parse(told) }));
    postMessage({ id, ...JSON.parse(reply) });
  } catch {
    postMessage({ id, crashed: true }); // Go has exited, and has said why on the console
  }
};
