// The shell is what works without the engine: the opening page, the language, notices, and choosing files.
// What needs the engine waits here, with the progress in view, until lab.js attaches itself.
import { booted, manifest, progress } from "./boot.js";
import { byId, setText } from "./dom.js";
import { catalog, loadCatalog, Stopped } from "./engine.js";
import { showHome } from "./home.js";
import { plainName } from "./link.js";
import { listenForFiles } from "./picker.js";
import { asLocalized, isLanguage, language, noCatalog, notLoaded, pick, say, setLanguage } from "./texts.js";
/** @import { Found } from "./picker.js" */
/** @import { ListedUnit, Manifest, Source } from "./protocol.js" */

/**
 * @typedef {object} Lab
 * @property {() => Promise<void>} follow shows what the address asks for
 * @property {() => void} translate
 * @property {() => void} useCatalog replaces the texts that the programs gave without it
 * @property {() => Promise<void>} offerTemplates
 * @property {(found: Found[]) => Promise<void>} take
 */
/** @typedef {(lab: Lab) => Promise<void>} Task */

/** @type {Manifest} */
let config;
let own = /** @type {Source | null} */ (null); // the scenario that the lab was made for, in the place of a lesson of its name
let units = /** @type {ListedUnit[]} */ ([]);
let lab = /** @type {Lab | null} */ (null);
let pending = /** @type {Task | null} */ (null); // the last that was asked for before there was a lab
let notice = /** @type {(() => string) | null} */ (null);
let bootError = /** @type {Error | null} */ (null);
let catalogNotice = notice; // says that the last fetch has failed
let fetchingCatalog = /** @type {Promise<void> | null} */ (null);
export let languageChosen = false; // by the reader, so links keep it

export const asked = () => new URLSearchParams(location.hash.slice(1));

/** @param {unknown} error */
export function fail(error) {
  if (error instanceof Stopped) return;
  notice = asLocalized(error).words;
  showNotice();
}

export function dismiss() {
  notice = null;
  showNotice();
}

function showNotice() {
  byId("notice").hidden = !notice;
  setText(byId("notice-text"), notice?.() ?? "");
}

/**
 * halt says why there will be no lab. Whoever awaits it goes no further.
 * @param {unknown} error
 * @returns {Promise<never>}
 */
function halt(error) {
  bootError = notLoaded(error);
  showProgress();
  return new Promise(() => {});
}

/** @param {string} fallback for an address that names none */
function chooseLanguage(fallback) {
  const code = asked().get("lang");
  languageChosen = isLanguage(code);
  setLanguage([code, fallback, navigator.language.slice(0, 2)].find(isLanguage) ?? "en");
}

// demandCatalog fetches the catalog if the language needs it. After a failure, the next demand tries again.
function demandCatalog() {
  if (language !== "zh" || catalog || fetchingCatalog) return;
  byId("language").ariaBusy = "true";
  if (notice === catalogNotice) dismiss();
  /** @param {unknown} error */
  const refuse = (error) => {
    fail(noCatalog(error));
    catalogNotice = notice;
  };
  fetchingCatalog = loadCatalog(config.catalog).then(() => void lab?.useCatalog(), refuse).finally(() => {
    fetchingCatalog = null;
    byId("language").ariaBusy = "false";
  });
}

/**
 * showPage shows the opening page, or makes room for a scenario.
 * @param {boolean} isHome
 */
export function showPage(isHome) {
  byId("home").hidden = !isHome;
  byId("title").hidden = byId("to-home").hidden = isHome;
  byId("lab").hidden = byId("lessons").hidden = isHome || !lab;
  if (isHome) showHome(units, config.path, own?.name, languageChosen);
}

function showProgress() {
  byId("loading").hidden = bootError !== null;
  if (bootError) return fail(bootError);
  setText(byId("phase"), progress.isBuilding ? say("building") : say("loading"));
  byId("first-build").hidden = !progress.isBuilding;
  byId("loaded").value = progress.share;
}

function asksForScenario() {
  const parts = asked();
  if (history.state || parts.has("s")) return true;
  return !parts.has("course") && (parts.has("lesson") || Boolean(config.scenario));
}

// showWaiting draws the page while there is no lab.
function showWaiting() {
  const isHome = !asksForScenario();
  const lesson = units.flatMap((unit) => unit.lessons).find(({ name }) => name === asked().get("lesson"));
  showPage(isHome);
  setText(byId("title"), lesson ? pick(lesson.title) : "");
  byId("loading").classList.toggle("awaited", !isHome || pending !== null);
  byId("cancel").hidden = !pending;
  showProgress();
}

/** @param {Task | null} task takes the place of the one that waits */
function postpone(task) {
  pending = task;
  showWaiting();
}

/** @param {Task} task */
const perform = (task) => (lab ? task(lab).catch(fail) : postpone(task));

/** @param {Lab} ready */
export async function attach(ready) {
  await fetchingCatalog; // or the scenario would be opened twice
  lab = ready;
  byId("loading").hidden = true;
  await lab.follow();
  if (pending) await perform(pending);
}

function listen() {
  byId("new").onclick = byId("begin").onclick = () => perform((lab) => lab.offerTemplates());
  listenForFiles((found) => perform((lab) => lab.take(found)), fail);
  byId("cancel").onclick = () => postpone(null);
  byId("to-home").onclick = () => (location.hash = `course${languageChosen ? `&lang=${language}` : ""}`);
  byId("language").onclick = () => {
    setLanguage(language === "en" ? "zh" : "en");
    languageChosen = true;
    demandCatalog();
    showNotice();
    if (lab) lab.translate();
    else showWaiting();
  };
  addEventListener("hashchange", () => {
    pending = null;
    dismiss();
    chooseLanguage(language);
    demandCatalog();
    if (lab) lab.follow();
    else showWaiting();
  });
  progress.changed = showProgress;
  for (const id of /** @type {const} */ (["new", "open", "language"])) byId(id).hidden = false;
}

async function start() {
  byId("unserved").remove();
  byId("notice-close").onclick = dismiss;
  chooseLanguage("");
  config = await manifest;
  const { scenario } = config;
  if (scenario?.text) own = { name: plainName(scenario.name), text: scenario.text.replace(/\r\n?/g, "\n") }; // as the editor has it
  units = config.units.map((unit) => ({ ...unit, lessons: unit.lessons.filter(({ name }) => name !== own?.name) }));
  chooseLanguage(config.language);
  demandCatalog();
  listen();
  showWaiting();
  return { config, own, units, ...(await booted) };
}

export const started = start().catch(halt);
