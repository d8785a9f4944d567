// A link has the scenario behind its #, which browsers do not send to the server. The seed
// is a line of the scenario. The format is zlib in base64url, whose checksum shows damage.
import { LocalizedError, say } from "./texts.js";

const linkMax = 100_000; // characters
const textMax = 1 << 20; // bytes, unpacked

const tooLarge = () => new LocalizedError(() => say("largeLink"));

/** @param {Uint8Array} bytes */
const base64 = (bytes) => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));

/** @param {string} text */
export async function pack(text) {
  const plain = new Blob([text]);
  if (plain.size > textMax) throw tooLarge();
  const packed = new Uint8Array(await new Response(plain.stream().pipeThrough(new CompressionStream("deflate"))).arrayBuffer());
  const letters = base64(packed);
  if (letters.length > linkMax) throw tooLarge();
  return letters.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** @param {string} letters */
export async function unpack(letters) {
  if (letters.length > linkMax) throw tooLarge();
  try {
    const packed = Uint8Array.from(atob(letters.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
    const reader = new Blob([packed]).stream().pipeThrough(new DecompressionStream("deflate")).getReader();
    const chunks = [];
    for (let size = 0, part; !(part = await reader.read()).done; chunks.push(part.value)) {
      if ((size += part.value.length) > textMax) throw tooLarge();
    }
    return new TextDecoder("utf-8", { fatal: true }).decode(await new Blob(chunks).arrayBuffer());
  } catch (error) {
    throw error instanceof LocalizedError ? error : new LocalizedError(() => say("damagedLink"));
  }
}

const fileMax = 9 << 20; // a scenario with its recorded files

/**
 * readFile has the engine decode a file, so that it means the same as on the command line.
 * @param {File} file
 * @param {import("./engine.js").Engine} engine
 */
export async function readFile(file, engine) {
  if (file.size > fileMax) throw new LocalizedError(() => say("largeFile", plainName(file.name)));
  const bytes = new Uint8Array(await file.arrayBuffer());
  return engine.alone("read", base64(bytes));
}

/**
 * plainName makes a name from a link or a file fit to be shown, and to name a download.
 * @param {string} name
 */
export const plainName = (name) => name.replace(/\.ya?ml$/i, "").replace(/[\p{C}/\\]/gu, "_").slice(0, 60) || "scenario";
