// Booting fetches the engine and the lessons, and starts the workers. That takes longest, so it begins at once:
// this module waits neither for the document nor for the other modules, and touches no element.
import { Engine, hasFewCores, load, loadText, prepareWorker } from "./engine.js";
/** @import { Manifest, Unit } from "./protocol.js" */

const tellEvery = 200; // ms: painting the bar takes time from unpacking

export const progress = { share: 0, isBuilding: false, changed: () => {} };

/** @type {Promise<Manifest>} */
export const manifest = fetch("lab.json", { cache: "no-cache" }).then((response) => response.json());

async function startEngine() {
  let told = -Infinity;
  const program = await load((await manifest).engine, (share, phase) => {
    if (phase === "loading") prepareWorker();
    if (share < 1 && performance.now() - told < tellEvery) return;
    told = performance.now();
    progress.share = share;
    progress.isBuilding = phase === "building";
    progress.changed();
  });
  const [engine, runner] = [new Engine(program), new Engine(program)];
  // The first call of a worker is slow, so the runner makes it now too, unless that delays the picture.
  const starting = hasFewCores ? [engine] : [engine, runner];
  await Promise.all(starting.map((each) => each.translate([])));
  return { engine, runner };
}

/** @type {Promise<Unit[]>} */
const lessons = manifest.then((files) => loadText(files.lessons)).then(JSON.parse);

export const booted = Promise.all([startEngine(), lessons]).then(([engines, shipped]) => ({ ...engines, shipped }));
