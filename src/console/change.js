// A change that is being prepared: what it is about, and its preview.
import { html, useState } from "./vendor/preact-htm.js";
import { etagOf } from "./api.js";
import { NewCredential } from "./credentials.js";
import { Choice, GeneralField, NumberField, TextField, jsonForm, missingZone, nodeForms } from "./fields.js";
import { INTENTS, isComplete, previewOf } from "./intents.js";
import { useReading } from "./live.js";
import { NO_ZONE, picture } from "./picture.js";
import { Preview, Way } from "./preview.js";
import { LOOK_ONLY, may } from "./session.js";
import { NODES, TEXTS, checked } from "./shapes.js";
import { Loading, Refused } from "./signs.js";
import { VersionField } from "./versions.js";
import { shorten } from "./words.js";

/** @typedef {import("./intents.js").AnyIntent} AnyIntent @typedef {import("./intents.js").Field} Field */

/** @param {string} text @returns {AnyIntent | null} */
function readIntent(text) {
  try {
    const intent = JSON.parse(text);
    const lists = (INTENTS[intent.kind]?.fields ?? []).filter(({ as }) => as === "nodes" || as === "addresses" || as === "lines");
    return INTENTS[intent.kind] ? checked(intent, Object.fromEntries(lists.map(({ name, as }) => [name, as === "nodes" ? NODES : TEXTS]))) : null;
  } catch {
    return null;
  }
}

/** @param {{ name: string, asked: string }} props `asked` is the intent as JSON */
export function Change({ name, asked }) {
  const [intent, setIntent] = useState(readIntent(asked));
  const { data: topology, problem } = useReading(`topologies/${name}`);
  // The spec as it was when somebody began to edit it, and how often they have begun again.
  const [edited, setEdited] = useState(/** @type {{ spec: Topology["spec"], etag: string } | null} */ (null)), [attempt, setAttempt] = useState(0);
  if (!intent) return html`<div class="head"><h1>This address names no change. <span>Choose one from the menu “Change…”.</span></h1></div><p><a class="link" href="#/t/${name}">Back to ${name}</a></p>`;
  const form = INTENTS[intent.kind];
  if (!may("operator")) {
    return html`<${Way} name=${name}>${form.name}<//><div class="head"><h1>${LOOK_ONLY} <span>What a change would send is shown to operators.</span></h1></div>
      <p class="more">Send them the address of this page. <a class="link" href="#/t/${name}">Back to ${name}</a></p>`;
  }
  // The preview stays through an outage, since it knows whether a start is unconfirmed.
  if (problem && (!topology || problem.status < 500)) return html`<${Refused} is=${problem}/>`;
  if (!topology) return html`<${Loading}/>`;
  // An edited spec keeps the ETag of the one that it was made from, so that it undoes nobody's later change.
  const present = etagOf(topology), { etag = edited?.etag ?? present, ...wanted } = intent;
  const replaces = intent.kind === "replace_spec" ? { body: { spec: intent.spec }, etag } : undefined;
  const change = (/** @type {AnyIntent} */ answers) => {
    const next = answers.spec ? { ...answers, etag } : answers;
    setIntent(next);
    // Keep the URL in sync with the form, so that it can be shared.
    history.replaceState(null, "", previewOf(name, next));
  };
  const noteTyping = () => { if (replaces && !edited) setEdited({ spec: topology.spec, etag: present }); };
  const beginAgain = () => {
    setEdited(null);
    setAttempt(attempt + 1);
    change({ kind: intent.kind });
  };
  return html`<${Way} name=${name}>${form.name}<//>
    <${Preview} name=${name} previewAt="topologies/${name}/plans/preview" startAt=${replaces ? `topologies/${name}` : `topologies/${name}/plans`} body=${isComplete(intent, topology.spec.mode) ? { intent: wanted } : null} replaces=${replaces}
      title=${form.name} hint="Fill in the form to preview the steps.">
      ${form.fields && html`<${Questions} key=${attempt} fields=${form.fields} intent=${intent} set=${change} onTyping=${noteTyping} topology=${{ ...topology, spec: edited?.spec ?? topology.spec }}/>`}
      ${etag !== present && html`<div class="notice" role="alert"><p>${name} was changed after this spec was written, so Reeve will refuse it.</p>
        <button type="button" class="button" onClick=${beginAgain}>Begin again with the present spec</button></div>`}
    <//>`;
}

/** @param {Topology} topology @param {unknown} node */
const isNew = ({ spec }, node) => typeof node === "string" && !spec.nodes.some(({ address }) => address === node);

/** In a topology without zones, as after an adoption, a new node needs none either. @param {Topology} topology @param {unknown} node */
const withoutZones = (topology, node) => (isNew(topology, node) && topology.spec.nodes.every(({ zone }) => zone === NO_ZONE) ? { address: node, zone: NO_ZONE } : node);

/** A new replacement node defaults to the zone of the node that it replaces. @param {AnyIntent} intent @param {Topology} topology */
function inItsZone(intent, topology) {
  const zone = topology.spec.nodes.find(({ address }) => address === intent.node)?.zone;
  return intent.kind === "replace_node" && zone && isNew(topology, intent.with) ? { ...intent, with: { address: intent.with, zone } } : intent;
}

/** Whether a field's `when` condition holds. @param {Field | undefined} field @param {Record<string, any>} intent */
const fits = (field, intent) => !field?.when || intent[field.when[0]] === field.when[1];

/** @param {{ fields: Field[], intent: AnyIntent, set: (intent: AnyIntent) => void, onTyping: () => void, topology: Topology }} props */
function Questions({ fields, intent, set, onTyping, topology }) {
  const put = (/** @type {string} */ name, /** @type {unknown} */ value) => {
    const { [name]: _, ...rest } = intent, next = value === undefined || value === "" ? rest : { ...rest, [name]: value };
    // Drop the values of fields that no longer apply.
    const kept = Object.entries(next).filter(([other]) => fits(fields.find((field) => field.name === other), next));
    set(inItsZone(/** @type {AnyIntent} */ (Object.fromEntries(kept)), topology));
  };
  const asked = fields.filter((field) => (field.as !== "shard" || topology.spec.mode === "cluster") && fits(field, intent));
  return html`<form class="ask" onInput=${onTyping} onSubmit=${(/** @type {Event} */ event) => event.preventDefault()}>
    ${asked.map((field) => html`<${Answer} key=${field.name} field=${field} value=${intent[field.name]} put=${(/** @type {unknown} */ value) => put(field.name, value)} topology=${topology}/>`)}
    ${may("admin") && html`<${Password} intent=${intent} set=${set} topology=${topology}/>`}
    ${!isComplete(intent, topology.spec.mode) && html`<button class="button">Show the steps</button>`}</form>`;
}

/** Lets an admin store the password that a change is to name. @param {{ intent: AnyIntent, set: (intent: AnyIntent) => void, topology: Topology }} props */
function Password({ intent, set, topology }) {
  const spec = intent.spec ?? topology.spec, rotates = intent.kind === "rotate_credential";
  if (!rotates && intent.kind !== "replace_spec") return null;
  const use = (/** @type {string} */ role, /** @type {string} */ name) =>
    set(rotates ? { ...intent, role, to: name } : { ...intent, spec: { ...spec, credentials: { ...spec.credentials, [role]: name } } });
  return html`<i class="break"/><${NewCredential} of=${topology.name} role=${rotates ? intent.role : undefined} use=${use}/>`;
}

/** The options of a field; null for free text. @param {string} as @param {Topology} topology @returns {[string, string][] | null} */
function choices(as, topology) {
  const { rows, zones, sentinels, spares } = picture(topology);
  const name = (/** @type {{ address: string, zone: string, state?: string }} */ node) => /** @type {[string, string]} */ ([node.address, [shorten(node.address), node.zone !== NO_ZONE && node.zone, node.state === "silent" && "silent"].filter(Boolean).join(", ")]);
  const nodes = rows.flatMap((row) => row.nodes);
  switch (as) {
    case "shard": return rows.map((row) => [String(row.index), `${row.index}${row.primary ? `, ${shorten(row.primary)}` : ""}`]);
    case "member": return [...nodes, ...spares].map(name);
    case "replica": return nodes.filter((node) => node.state !== "primary").map(name);
    case "sentinel": return sentinels.map(name);
    case "zone": return zones.map((zone) => [zone, zone]);
    default: return null;
  }
}

/** @param {{ field: Field, value: any, put: (value: unknown) => void, topology: Topology }} props */
function Answer({ field, value, put, topology }) {
  const { name, label, as, optional, hint } = field, found = choices(as, topology), shared = { label, value, put, hint };
  if (found) return html`<${Choice} ...${shared} hint=${optional ? hint ?? "any" : "choose"} choices=${found}/>`;
  if (as === "move") return html`<${Move} value=${value} put=${put} shards=${choices("shard", topology)}/>`;
  if (as === "version") return html`<${VersionField} ...${shared} topology=${topology}/>`;
  if (as === "spec") return html`<${TextField} ...${shared} value=${value ?? topology.spec} form=${jsonForm()}/>`;
  if (as !== "node" && as !== "nodes") return html`<${GeneralField} field=${field} value=${value} put=${put}/>`;
  const spare = picture(topology).spares[0]?.address, example = hint ?? (spare ? `${shorten(spare)}, or address and zone` : "10.0.0.7:6379 zone-a");
  const form = nodeForms(field.port)[as];
  const read = (/** @type {string} */ text) => {
    const typed = form.read(text), given = Array.isArray(typed) ? typed.map((node) => withoutZones(topology, node)) : withoutZones(topology, typed);
    const lost = name === "with" && as === "node" ? undefined : [given].flat().find((node) => isNew(topology, node));
    if (lost) throw missingZone(String(lost));
    return given;
  };
  return html`<${TextField} ...${shared} hint=${example} form=${{ ...form, read }}/>`;
}

/** Some slots from one shard to another. @param {{ value?: { from?: string, to?: string, count?: number }[], put: (value: unknown) => void, shards: [string, string][] }} props */
function Move({ value = [], put, shards }) {
  const [move, setMove] = useState(value[0] ?? {});
  const change = (/** @type {object} */ part) => {
    const next = { ...move, ...part };
    setMove(next);
    put(next.from && next.to && next.count ? [next, ...value.slice(1)] : undefined);
  };
  return html`<${Choice} label="From shard" value=${move.from} put=${(/** @type {string} */ from) => change({ from })} choices=${shards} hint="choose"/>
    <${Choice} label="To shard" value=${move.to} put=${(/** @type {string} */ to) => change({ to })} choices=${shards} hint="choose"/>
    <${NumberField} label="How many slots" value=${move.count} put=${(/** @type {number} */ count) => change({ count })} min=${1} max=${16_384}/>`;
}
