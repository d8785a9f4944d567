// The form of a part, or of the whole design. The engine says which fields there are.
import { byId, element, fill, keep, offer, setText } from "./dom.js";
import { pick, say } from "./texts.js";
/** @import { Change, Design, Field, Group, DesignPart } from "./protocol.js" */

/** @param {Change} action */
const identity = (action) => [action.do, action.to, action.key].join("/");

/**
 * showForm tells whether a refusal stands beside a field.
 * @param {Design} design @param {{action: Change, words: () => string} | null} refusal @param {(action: Change) => void} change
 */
export function showForm(design, refusal, change) {
  const part = design.parts?.find(({ path }) => path === design.part);
  const isOther = byId("form").dataset.part !== design.part;
  let isShown = false;
  byId("form").dataset.part = design.part;
  setText(byId("form-title"), part ? [part.name, !part.load && pick(part.says)].filter((text) => text).join(" · ") : say("wholeDesign"));
  keep(byId("groups"), design.form, ({ sort, to }) => `${sort}/${to}`, makeGroup).forEach((box, i) => {
    const group = design.form[i];
    const fields = group.fields ?? [];
    setText(box.heading, group.sort === "call" ? say("callsTo", group.to) : say("productSettings"));
    keep(box.fields, fields, (field) => identity(field) + Boolean(field.choices), makeField).forEach((row, j) => {
      const isRefused = refusal !== null && identity(refusal.action) === identity(fields[j]) && refusal.action.part === fields[j].part;
      isShown ||= isRefused;
      showField(row, fields[j], isRefused ? refusal.words() : "", isOther, change);
    });
    const { button } = group;
    box.button.hidden = !button;
    setText(box.button, button ? pick(button.label) : "");
    box.button.onclick = button && (() => change({ do: button.do, part: button.part, to: button.to }));
  });
  showEnd(design, part, change);
  return isShown;
}

/** @param {Group} group */
function makeGroup({ sort }) {
  const [heading, fields, button] = [element("summary"), element("div.fields"), element("button")];
  const box = sort === "call" || sort === "settings" ? element("details", heading, fields, button) : element("div", fields, button);
  box.classList.add("group", sort);
  return Object.assign(box, { heading, fields, button });
}

const placeholderMax = 14; // Latin letters that fit into a field

/** @param {string} text A Chinese character is as wide as two letters. */
const widthOf = (text) => text.length + (text.match(/\p{Script=Han}/gu)?.length ?? 0);

let serial = 0;

/** @param {Field} field */
function makeField({ choices }) {
  const input = choices ? element("select") : Object.assign(element("input"), { spellcheck: false, autocomplete: "off", autocapitalize: "off" });
  const [name, help, problem] = [element("span"), element("small.hint"), element("small.trouble")];
  [help.id, problem.role] = [`help-${++serial}`, "alert"];
  input.setAttribute("aria-describedby", help.id);
  return Object.assign(element("div.field", element("label", name, input), problem, help), { views: { input, name, help, problem } });
}

/**
 * showField leaves what is being typed alone, and what was refused.
 * @param {ReturnType<typeof makeField>} row @param {Field} field @param {string} refused @param {boolean} isOther @param {(action: Change) => void} change
 */
function showField(row, field, refused, isOther, change) {
  const { input, name, help, problem } = row.views;
  const [value, usual, label] = [field.value ?? "", pick(field.usual), pick(field.label)];
  fill(name, [label, field.key], () => [label || element("code", field.key)]);
  const isBrief = widthOf(usual) <= placeholderMax; // a longer default stands below the field
  setText(help, [pick(field.help), pick(field.unit), !isBrief && say("usually", usual)].filter((text) => text).join(" · "));
  setText(problem, refused && `✗ ${refused}`);
  // A field with the focus keeps its content while a change of it is under way.
  const isKept = document.activeElement === input && (input.dataset.typing === "yes" || (input.dataset.value === value && !isOther));
  Object.assign(input.dataset, { value, field: identity(field) });
  input.ariaInvalid = String(refused !== "");
  input.onblur = () => (input.dataset.typing = "");
  input.oninput = () => (input.dataset.typing = "yes");
  input.onchange = () => {
    input.dataset.typing = "";
    change({ do: field.do, part: field.part, to: field.to, key: field.key, value: input.value });
  };
  if (input instanceof HTMLSelectElement) {
    const choices = [...new Set([...(field.choices ?? []), value])].filter((choice) => choice);
    return offer(input, [["", usual && isBrief ? `(${usual})` : say("unset")], ...choices.map((choice) => [choice, choice])], isKept && !refused ? input.value : value);
  }
  input.placeholder = isBrief ? usual : say("unset");
  if (isKept || refused || input.value === value) return;
  const isSelected = document.activeElement === input && input.selectionStart === 0 && input.selectionEnd === input.value.length; // as after Tab
  input.value = value;
  if (isSelected) input.select();
}

/** @param {Design} design @param {DesignPart | undefined} part @param {(action: Change) => void} change */
function showEnd({ parts, variants }, part, change) {
  const others = (parts ?? []).filter(({ name, load }) => !load && name !== part?.name && !part?.edges?.some(({ to }) => to === name));
  byId("connecting").hidden = !part?.calls || others.length === 0;
  offer(byId("callee"), others.map(({ name }) => [name, name]));
  byId("connect").onclick = () => change({ do: "connect", part: part?.path, value: byId("callee").value });
  byId("remove").hidden = !part && variants.length < 2;
  setText(byId("remove"), part ? say("remove") : say("forget"));
  byId("remove").onclick = () => {
    byId("whole").focus(); // this button may go away
    change(part ? { do: "remove", part: part.path } : { do: "forget" });
  };
}
