// The state of the page is the text of a scenario. Typing, clicks and links change it.
import { Exporter } from "./export.js";
import { showChallenge } from "./challenge.js";
import { Controls } from "./controls.js";
import { Course } from "./course.js";
import { byId, offer } from "./dom.js";
import { Editor } from "./editor.js";
import { catalog, Program, Stopped } from "./engine.js";
import { Files } from "./files.js";
import { showLessons } from "./home.js";
import { useLabels } from "./labels.js";
import { pack, plainName, unpack } from "./link.js";
import { Panes } from "./panes.js";
import { Player } from "./player.js";
import { listenToRemote, stopIn } from "./remote.js";
import { Runs } from "./runs.js";
import { asked, attach, dismiss, fail, languageChosen, showPage, started } from "./shell.js";
import { Sketching } from "./sketching.js";
import { asLocalized, LocalizedError, language, pick, say } from "./texts.js";
import { Tour } from "./tour.js";
import { YearCard } from "./year.js";
/** @import { Action, Edit, Frame, Lesson, Move, Outline, Source } from "./protocol.js" */

/** @typedef {{href: string, turn: number}} Visit */

const state = {
  home: false, // the course is shown, and no scenario
  name: "",
  visit: /** @type {Visit | null} */ (null), // the entry of the browser's history that the scenario belongs to
  opened: "", // the text that "Start again" goes back to
  running: /** @type {string | null} */ (null), // the last text that was right
  earlier: /** @type {string[]} */ ([]), // texts to undo to
  shown: /** @type {string[]} */ ([]),
  stop: -1, // of the tour, as the address has it
  outline: /** @type {Outline | null} */ (null),
  frame: /** @type {Frame | null} */ (null),
  textError: /** @type {LocalizedError | null} */ (null), // about the text in the editor
  edit: /** @type {Edit | null} */ (null), // what the last click has written
};
/** @type {Visit} */ let lastVisit; // ahead of state.visit while another scenario is being opened

const arrive = () => (lastVisit = { href: location.href, turn: 0 });

/**
 * begin opens a scenario in the place of the one that there is.
 * @param {Source} source @param {Visit} visit
 */
function begin({ name, text, opened, shown = [], design }, visit, stop = -1) {
  player.stop();
  return player.enqueueRestart(() => {
    editor.write(text);
    opened ??= lessons.find((lesson) => lesson.name === name)?.text ?? editor.text;
    Object.assign(state, { home: false, name, visit, opened, running: null, earlier: sketching.begin(editor.text, design), shown, stop, outline: null, frame: null });
    runs.leave();
    course.begin();
    tour.begin(stop);
    byId("challenge").open = byId("settings").open = false;
    byId("source").open = !sketching.active && !sketching.origin && !lessons.some((lesson) => lesson.name === name); // whoever brings a scenario works on its text
    scrollTo(0, 0);
    return adopt({ to: 0 });
  });
}

// goHome shows the course. The runs of the scenario that is left would only take time.
function goHome() {
  player.stop();
  return player.enqueueRestart(async () => {
    editor.flush();
    Object.assign(state, { home: true, visit: null });
    runs.leave();
    exporter.invalidate();
    render();
  });
}

// invalidate removes what was found out about a text that is not in the editor any more.
function invalidate() {
  runs.forget();
  exporter.invalidate();
  render();
}

/**
 * adopt runs the text in the editor up to an instant. If it is wrong, the picture stays.
 * sameUntil is how long its runs are like those that there were.
 * @param {Move} move @param {Edit | null} edit
 */
async function adopt(move, edit = null, sameUntil = 0) {
  const source = { name: state.name, text: editor.text, shown: state.shown, opened: state.opened };
  state.edit = edit;
  if (source.text !== state.running) invalidate();
  try {
    const isNew = !state.outline;
    if (sketching.active) {
      await sketching.draw(source);
    } else {
      if (isNew) runs.lead(source);
      player.fit((state.outline = await engine.call("open", source)), isNew);
    }
  } catch (error) {
    if (error instanceof Stopped) return; // another text is waiting
    state.textError = asLocalized(error);
    byId("source").open = true;
    runs.forget();
    return render();
  } finally {
    remember();
  }
  if (state.running !== null && state.running !== source.text) state.earlier.push(state.running);
  Object.assign(state, { running: source.text, shown: state.outline?.shown ?? [], textError: null, frame: null });
  if (!state.outline) return render(); // the designer makes no runs
  const reached = player.reach(move); // the engine works on the picture while the page is laid out
  runs.follow({ ...source, shown: state.shown }, sameUntil, state.outline.toured);
  if (editor.text !== source.text) invalidate(); // typing came between
  await reached;
}

/** @param {Action} action */
function act(action) {
  editor.flush();
  dismiss();
  return player.enqueue(async () => {
    if (state.textError) throw new LocalizedError(() => say("fixErrorsFirst"));
    const edit = await engine.call("act", action);
    if (editor.text !== state.running) return; // typing came between
    editor.write(edit.text, edit.line);
    await adopt({ to: Math.max(player.now, edit.at), settle: action.do === "read" || action.do === "write" }, edit, action.do === "set" ? 0 : edit.at);
  });
}

/**
 * revise puts the text that a change of the design gives into the editor.
 * @param {(source: Source) => Promise<Edit | null>} make
 */
function revise(make) {
  editor.flush();
  dismiss();
  return player.enqueue(async () => {
    if (state.textError) throw new LocalizedError(() => say("fixErrorsFirst"));
    const edit = await make({ name: state.name, text: editor.text });
    if (editor.text !== state.running) return; // typing came between
    if (edit) editor.write(edit.text, edit.line);
    await adopt({ to: 0 }, edit);
  });
}

/**
 * turn goes from the runs to the designer, or back.
 * @param {boolean} toDesign
 */
function turn(toDesign) {
  editor.flush();
  player.stop();
  return player.enqueueRestart(async () => {
    if (toDesign === sketching.active) return;
    Object.assign(state, { shown: sketching.turn(state.shown, editor.text), outline: null, frame: null });
    runs.leave();
    await adopt({ to: 0 });
  });
}

function undo() {
  editor.flush();
  dismiss();
  player.enqueueRestart(async (to) => {
    const text = (state.textError ? state.running : state.earlier.pop()) ?? editor.text;
    if (text === editor.text) return adopt({ to }, state.edit);
    editor.write(text);
    invalidate();
    state.running = text; // so that the text that is undone is not kept
    await adopt({ to });
  });
}

/** @param {string} text */
function rewrite(text, shown = state.shown) {
  editor.flush();
  dismiss();
  player.stop();
  return player.enqueueRestart(() => {
    editor.write(text);
    state.shown = shown;
    return adopt({ to: 0 });
  });
}

/**
 * choose puts other variants on screen, at the same instant.
 * @param {string[]} shown
 */
function choose(shown) {
  player.enqueueRestart((to) => {
    state.shown = shown;
    return adopt({ to }, state.edit);
  });
}

// showGraded puts on screen only what the challenge grades, because its fields are meant for that.
function showGraded() {
  player.enqueueRestart(async (to) => {
    const variant = state.outline?.challenge?.variant;
    if (!byId("challenge").open || !variant || String(state.shown) === variant) return;
    state.shown = [variant];
    await adopt({ to }, state.edit);
  });
}

// restoreTour closes the challenge, whose variant leaves the screen.
function restoreTour() {
  byId("challenge").open = false;
  return rewrite(state.outline?.changed && isShipped() ? state.opened : editor.text, []);
}

function finishTour() {
  course.finish();
  showGraded(); // the challenge may have been open all the time
}

function check() {
  editor.flush();
  player.enqueue(() => runs.check({ name: state.name, text: state.opened }, editor.text));
}

/** @param {string} wanted */
const isLesson = (wanted) => lessons.some(({ name, text }) => name === state.name && text === wanted);

const isShipped = () => lessons.some(({ name, title }) => name === state.name && title);

// nextLesson prefers a lesson with a tour.
function nextLesson() {
  const later = isShipped() ? lessons.slice(lessons.findIndex(({ name }) => name === state.name) + 1) : [];
  return later.find((lesson) => lesson.course) ?? later[0];
}

/**
 * address returns a link to the scenario. The address bar names a lesson, if that is unchanged.
 * @param {boolean} brief
 */
async function address(brief) {
  const isNamed = brief && isLesson(editor.text);
  const parts = [[isNamed ? "lesson" : "name", state.name], ...state.shown.filter((name) => name).map((name) => ["show", name])];
  if (sketching.active) parts.push(["design", sketching.variant]);
  else if (state.stop >= 0) parts.push(["stop", String(state.stop + 1)]);
  if (language !== "en" || (brief && languageChosen)) parts.push(["lang", language]);
  if (!isNamed) parts.push(["s", await pack(editor.text)]);
  return `${location.href.split("#")[0]}#${new URLSearchParams(parts)}`;
}

// remember keeps the work over a reload. The history also has what is too large for the address
// bar, and the text as it was opened, without which a challenge would judge a solution by itself.
async function remember() {
  const { name, visit, opened, shown } = state;
  if (visit !== lastVisit) return;
  const work = isLesson(editor.text) ? null : { name, opened, shown, text: editor.text, design: sketching.active ? sketching.variant : undefined };
  const turn = ++visit.turn;
  const href = await address(true).catch(() => location.href.split("#")[0]);
  // A link or Back changes the address before the page hears of it. That entry is not ours to write.
  if (visit !== lastVisit || turn !== visit.turn || location.href !== visit.href) return;
  try {
    history.replaceState(work, "", href);
    visit.href = location.href;
  } catch {
    // Browsers limit how much is kept, and how often.
  }
}

/**
 * wanted returns the scenario that the address asks for, or else the one that the lab was made for, if any.
 * @param {URLSearchParams} parts
 */
async function wanted(parts) {
  const shown = parts.getAll("show").slice(0, 2);
  const name = plainName(parts.get("name") ?? parts.get("lesson") ?? "");
  const design = parts.get("design") ?? undefined;
  if (parts.has("s")) return { name, text: await unpack(parts.get("s") ?? ""), shown, design };
  if (parts.has("course")) return null;
  parts.delete("stop");
  if (parts.has("name") || (String(parts) !== "" && !parts.has("lesson") && !parts.has("lang"))) throw new LocalizedError(() => say("damagedLink"));
  if (!parts.has("lesson")) return usual;
  const lesson = lessons.find((lesson) => lesson.name === name);
  if (!lesson) throw new LocalizedError(() => say("unknownLesson", name));
  return { ...lesson, shown, design };
}

async function follow() {
  const visit = arrive();
  /** @type {Source | null} */
  const scenario = history.state ?? (await wanted(asked()).catch((error) => {
    if (visit === lastVisit) fail(error);
    return usual;
  }));
  if (visit === lastVisit) await (scenario ? begin(scenario, visit, stopIn(asked())) : goHome()); // else another address came while a link was unpacked
}

/**
 * leave opens another scenario. The browser's Back button returns to this one.
 * @param {Source} scenario
 */
function leave(scenario) {
  dismiss();
  history.pushState(null, "");
  return begin(scenario, arrive());
}

function render() {
  useLabels(state.outline);
  showPage(state.home);
  sketching.render({ ...state, text: editor.text });
  if (state.home) return;
  showLessons(units, lessons, state.name);
  course.render({ ...state, title: (sketching.design ?? state.outline)?.title, outcome: runs.outcome, estimates: runs.estimates });
  showChallenge(state.outline?.challenge ?? null, runs.mark, runs.judge.busy, isLesson(state.opened));
  editor.render(state);
  controls.render(state.outline);
  const isReadyForTour = Boolean(runs.overview.whole && state.outline?.toured && !state.outline.changed);
  year.render(state.outline, { name: state.name, text: state.running ?? "", shown: state.shown }, tour.touring || isReadyForTour);
  runs.show(exporter.busy || player.behind, editor.text === state.running && !state.textError);
  player.render();
  byId("stage").hidden = !state.outline;
  byId("changes").hidden = !sketching.active && state.earlier.length === 0 && editor.text === state.opened;
  byId("undo").ariaDisabled = String(state.earlier.length === 0 && !(state.textError && state.running !== null));
  if (!state.outline) return;
  const [sites, systems] = [(state.outline.sites ?? []).filter((name) => name), state.outline.systems ?? []];
  offer(byId("client-site"), sites.map((name) => [name, name]));
  offer(byId("client-system"), systems.map((name) => [name, name]));
  byId("client-at").hidden = sites.length < 2 || systems.length === 0;
  byId("client-asks").hidden = systems.length < 2;
  byId("read").hidden = byId("write").hidden = systems.length === 0;
  if (state.frame) show(state.frame);
}

/** @param {Frame} frame */
function show(frame) {
  if (!state.outline) return;
  state.frame = frame;
  useLabels(state.outline);
  const isAboutToRun = editor.text !== state.running && !state.textError;
  panes.show(state.outline, frame, { ...runs.overview, growing: runs.surveying || isAboutToRun }, player, tour.watchIn(state.outline, frame));
  tour.show(state.outline, runs.overview, isShipped());
  if (tour.destination !== state.stop) {
    state.stop = tour.destination;
    remember();
  }
  if (player.now >= player.end && course.ended()) render();
}

function translate() {
  exporter.invalidate();
  remember();
  render();
}

// useCatalog is called at most once. Until then, the Chinese of every answer was English. The runs are made
// again, at the same instant. What a click or a file has led to is translated as it is.
function useCatalog() {
  exporter.forget();
  return player.enqueueRestart(async (to) => {
    await engine.translate([state.edit, runs.mark, ...sketching.answers]);
    if (runs.judge.busy) check();
    runs.discardTexts();
    const followsRequests = player.follows;
    if (state.visit) await adopt({ to }, state.edit);
    await engine.translate([runs.overview.stops]); // their requests are played back before the survey has new ones
    if (followsRequests) tour.replay();
    sketching.questions.askAgain(sketching.design);
  });
}

const { config, own, units, engine, runner, shipped } = await started;
/** @type {Lesson[]} */
const lessons = [...(own ? [own] : []), ...shipped.flatMap((unit) => unit.lessons).filter(({ name }) => name !== own?.name)];
/** @type {Lesson | null} */
const usual = own || (lessons.find(({ name }) => name === config.scenario?.name) ?? null);

/** @type {Player} */
const player = new Player(engine, { show, fail, changed: render, nextStop: () => tour.nextStop(runs.surveying) });
const tour = new Tour(player, {
  restore: restoreTour,
  choose,
  search: () => (runs.surveying || runs.overview.whole || state.textError ? render() : runs.follow()),
  finish: finishTour,
  lacksYear: () => year.isEmpty,
  verdict: () => course.verdict,
  nextLesson,
});
listenToRemote(tour);
const panes = new Panes({ act, look: (system) => player.look(system), choose });
const typed = () => {
  dismiss();
  invalidate();
};
const editor = new Editor({ typed, edited: () => player.enqueueRestart((to) => adopt({ to })) });
const year = new YearCard(engine.program, render);
const controls = new Controls({ act });
const course = new Course({ render });
const runs = new Runs(runner, { render, fail });
const reporter = new Program(config.reporter);
const sketching = new Sketching(engine, reporter, player, { revise, turn, leave, render, fail });
const files = new Files(engine.program, reporter, {
  imported: async (made) => {
    if (catalog) await engine.translate([made]); // it may have come during the import
    await sketching.take(made);
  },
  opened: async (name, text, warning) => {
    await leave({ name, text, design: sketching.active && !state.home ? "" : undefined });
    if (warning) fail(new LocalizedError(() => pick(warning)));
  },
});
const exporter = new Exporter(reporter, { source: () => ({ name: state.name, text: editor.text }), address: () => address(false), fail, render });
byId("save-report").onclick = () => (sketching.active ? sketching.downloadReport() : exporter.saveReport().catch(fail));
byId("lessons").onchange = () => {
  const lesson = lessons.find(({ name }) => name === byId("lessons").value);
  if (lesson) leave(lesson);
};
for (const verb of /** @type {const} */ (["read", "write"])) {
  byId(verb).onclick = () => {
    if (byId("key").reportValidity()) act({ do: verb, site: byId("client-site").value, system: byId("client-system").value, key: player.keyByHand() });
  };
}
byId("undo").onclick = undo;
byId("reset").onclick = () => rewrite(state.opened);
byId("challenge").ontoggle = () => byId("challenge").open && showGraded();
byId("check").onclick = check;
byId("keep").onclick = () => {
  byId("check").focus();
  rewrite(runs.mark?.kept || editor.text).then(check);
};
byId("stop").onclick = () => {
  if (!runs.busy && !exporter.busy && !player.behind) return runs.follow();
  for (const work of [player, runs, exporter]) work.stop();
};
await attach({ follow, translate, useCatalog, offerTemplates: () => sketching.offerTemplates(), take: (found) => files.take(found) });
