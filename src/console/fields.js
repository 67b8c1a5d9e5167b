// Form fields. Each takes a `value` and calls `put` with the new one, or with undefined if it is empty.
import { html, useEffect, useState } from "./vendor/preact-htm.js";
import { lines, readNode, readSettings, withPort, writeNode } from "./intents.js";
import { checked } from "./shapes.js";

/** @typedef {{ label: string, value: any, put: (value: any) => void, hint?: string }} Field */

/** @param {Field & { choices: [string, string][] }} props `hint` is the choice of none */
export const Choice = ({ label, value, put, choices, hint }) => html`<label class="field"><span>${label}</span>
  <select value=${value ?? (hint === undefined ? choices[0][0] : "")} onChange=${(/** @type {any} */ event) => put(event.target.value || undefined)}>
    ${hint !== undefined && html`<option value="">${hint}</option>`}${choices.map(([key, words]) => html`<option key=${key} value=${key} selected=${key === (value ?? (hint === undefined ? choices[0][0] : ""))}>${words}</option>`)}</select></label>`;

/** @param {Field & { min?: number, max?: number }} props */
export const NumberField = ({ label, value, put, hint, min = 0, max }) => html`<label class="field short"><span>${label}</span>
  <input type="number" min=${min} max=${max} step="any" value=${value ?? ""} placeholder=${hint ?? ""} onInput=${(/** @type {any} */ event) => put(event.target.value === "" ? undefined : Number(event.target.value))}/></label>`;

/** @param {Field} props */
export const Check = ({ label, value, put }) => html`<label class="check"><input type="checkbox" checked=${value === true} onChange=${(/** @type {any} */ event) => put(event.target.checked || undefined)}/><span>${label}</span></label>`;

/** @param {Field & { choices: [any, string][] }} props */
export const Pick = ({ label, value, put, choices }) => html`<fieldset class="pick"><legend>${label}</legend><div>${choices.map(([key, words]) =>
  html`<label><input type="radio" name=${label} checked=${value === key} onChange=${() => put(key)}/><span>${words}</span></label>`)}</div></fieldset>`;

/** How text becomes a value, and the other way round. @typedef {{ read: (text: string) => unknown, write: (value: any) => string, rows: number }} Form */

/** One node, and a list of nodes. @param {number} [port] that of a node that is typed without one @returns {Record<"node" | "nodes", Form>} */
export const nodeForms = (port) => ({
  node: { read: (text) => (text.trim() ? readNode(text, port) : undefined), write: (value) => (value ? writeNode(value) : ""), rows: 1 },
  nodes: { read: (text) => (lines(text).length ? lines(text).map((line) => readNode(line, port)) : undefined), write: (value) => (value ?? []).map(writeNode).join("\n"), rows: 4 },
});

/** What a field says of a node that needs a zone and has none. @param {string} address */
export const missingZone = (address) => new Error(`Write its zone after the address: ${address} zone-a`);

/** A list of nodes that are all new, so that each needs its zone. @param {number} [port] @returns {Form} */
export function newNodesForm(port) {
  const form = nodeForms(port).nodes;
  const read = (/** @type {string} */ text) => {
    const nodes = /** @type {unknown[] | undefined} */ (form.read(text)), bare = nodes?.find((node) => typeof node === "string");
    if (typeof bare === "string") throw missingZone(bare);
    return nodes;
  };
  return { ...form, read };
}

/** @type {Record<"text" | "longText" | "lines" | "addresses" | "settings" | "labels", Form>} */
export const FORMS = {
  text: { read: (text) => text.trim() || undefined, write: (value) => value ?? "", rows: 1 },
  longText: { read: (text) => text.trim() || undefined, write: (value) => value ?? "", rows: 4 },
  lines: { read: (text) => (lines(text).length ? lines(text) : undefined), write: (value) => (value ?? []).join("\n"), rows: 4 },
  addresses: { read: (text) => (lines(text).length ? lines(text).map((line) => withPort(line.split(/\s+/)[0])) : undefined), write: (value) => (value ?? []).join("\n"), rows: 4 },
  settings: { read: (text) => (lines(text).length ? readSettings(text) : undefined), write: (value) => Object.entries(value ?? {}).map((pair) => pair.join(" ")).join("\n"), rows: 4 },
  // Pages show a label as `team:shop`, and the command line takes `team=shop`.
  labels: { read: (text) => FORMS.settings.read(text.replace(/^ *([^\s:=]+) *[:=] *(\S+) *$/gm, "$1 $2")), write: (value) => FORMS.settings.write(value), rows: 4 },
};

/** An object as JSON, which is taken over only if its fields have these shapes. @param {Record<string, import("./shapes.js").Shape>} [shapes] @returns {Form} */
export const jsonForm = (shapes = {}) => ({ read: (text) => checked(JSON.parse(text), shapes), write: (value) => JSON.stringify(value, null, 2), rows: 18 });

/** Text that is committed on blur or Enter, since partial input is meaningless. @param {Field & { form: Form }} props */
export function TextField({ label, value, put, hint, form: { read, write, rows } }) {
  const [text, setText] = useState(write(value)), [wrong, setWrong] = useState("");
  const given = write(value);
  // Show changes made by other fields, but keep input that failed to parse.
  useEffect(() => { if (!wrong) setText(given); }, [given]);
  const take = () => {
    try {
      put(read(text));
      setWrong("");
    } catch (error) {
      setWrong(/** @type {Error} */ (error).message);
    }
  };
  const shared = { value: text, placeholder: hint ?? "", spellcheck: false, "aria-invalid": wrong !== "", onInput: (/** @type {any} */ event) => setText(event.target.value), onChange: take };
  return html`<label class="field ${rows > 1 ? "long" : ""}"><span>${label}</span>${rows > 1 ? html`<textarea rows=${Math.max(rows, Math.min(text.split("\n").length, 18))} ...${shared}/>` : html`<input ...${shared}/>`}
    ${wrong && html`<span class="bad" role="alert">${wrong}</span>`}</label>`;
}

/**
 * Focuses the first invalid field and returns whether there is one. If so, nothing may be started,
 * since the request would omit that input.
 */
export function showWrongField() {
  const field = /** @type {HTMLElement | null} */ (document.querySelector("main [aria-invalid=true]"));
  field?.closest("details")?.setAttribute("open", "");
  field?.focus();
  return field !== null;
}

/** An intent field whose input does not depend on the deployment. @param {{ field: import("./intents.js").Field, value: any, put: (value: unknown) => void }} props */
export function GeneralField({ field: { label, as, of = [], optional, hint }, value, put }) {
  const shared = { label, value, put, hint };
  if (as === "choice") return html`<${Choice} ...${shared} hint=${optional ? hint : "choose"} choices=${of}/>`;
  if (as === "check") return html`<${Check} label=${label} value=${value ?? true} put=${(/** @type {true | undefined} */ on) => put(on ?? false)}/>`;
  if (as === "number") return html`<${NumberField} ...${shared}/>`;
  return html`<${TextField} ...${shared} form=${as === "settings" || as === "addresses" || as === "lines" ? FORMS[as] : FORMS.text}/>`;
}
