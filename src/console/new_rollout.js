// A rollout that is being prepared: which deployments, what, how fast, and all that it may harm.
import { html, useEffect, useState } from "./vendor/preact-htm.js";
import { post } from "./api.js";
import { inAddress } from "./drafts.js";
import { Choice, GeneralField, NumberField, TextField, showWrongField } from "./fields.js";
import { INTENTS, isComplete, lines } from "./intents.js";
import { useReading } from "./live.js";
import { Planned } from "./planned.js";
import { AsRequest, Consent, Way, takesTwo, unanswered, usePreview } from "./preview.js";
import { beginWith, leaveOut, readSelection, writeSelection } from "./selection.js";
import { LOOK_ONLY, may } from "./session.js";
import { OBJECT, TEXTS, checked } from "./shapes.js";
import { Loading, Refused } from "./signs.js";
import { StartOrPropose } from "./start.js";
import { number, plural, span, tidy } from "./words.js";

/** @typedef {import("./intents.js").AnyIntent} AnyIntent */
/** A possibly incomplete rollout request. @typedef {Partial<Omit<NewRollout, "intent">> & { intent: AnyIntent }} Draft */

/** The intents that can be rolled out, since they need not name a node. */
const KINDS = ["apply_settings", "rolling_restart", "upgrade", "rotate_credential", "rotate_certificates", "drain", "undrain", "move_primaries", "rebalance", "repair"];
const OF_ONE = ["node", "nodes"];
/** The API's defaults. */
const USUAL = { waves: ["1", "10%", "rest"], at_once: 5, per_host: 1, pause_seconds: 60 };

/** @type {import("./fields.js").Form} */
const SELECTION = { read: readSelection, write: writeSelection, rows: 1 };
/** @type {import("./fields.js").Form} */
const WAVES = { read: (text) => text.split(/[\s,]+/).filter(Boolean), write: (value) => (value ?? []).join(", "), rows: 1 };
/** @type {import("./fields.js").Form} */
const WINDOWS = { read: (text) => (lines(text).length ? lines(text) : undefined), write: (value) => (value ?? []).join("\n"), rows: 2 };

/** The address of the page with a draft in it. @param {object} draft */
export const rolloutOf = (draft) => `#/rollouts/new/${inAddress(draft)}`;

/** What the form needs of a draft to show it. */
const SHAPES = { select: OBJECT, "select.topologies": TEXTS, "select.except": TEXTS, waves: { fits: Array.isArray, words: "a list" }, windows: TEXTS, limits: OBJECT, stop_on: OBJECT };

/** @param {string | undefined} text @returns {Draft} */
function readDraft(text) {
  try {
    // Drop `plan`, so that a URL cannot accept hazards. Nulls are dropped too.
    const { plan, ...draft } = checked(JSON.parse(text ?? "", (_, value) => value ?? undefined), SHAPES);
    return { ...draft, intent: KINDS.includes(draft.intent?.kind) ? draft.intent : { kind: KINDS[0] } };
  } catch {
    return { intent: { kind: KINDS[0] } };
  }
}

/** Without what is left empty. @template {object} T @param {T} value @returns {T} */
const filled = (value) => /** @type {T} */ (Object.fromEntries(Object.entries(value).filter(([, part]) => part !== undefined && part !== "")));

/** @param {{ draft?: string }} props */
export function NewRollout({ draft: asked }) {
  const [draft, setDraft] = useState(readDraft(asked));
  const { select, intent } = draft, complete = select && isComplete(intent) && Object.keys(select).some((key) => key !== "except");
  const { found, isCurrent, looked, refusal: answer, failure, unsure, fail, again } = usePreview("rollouts/preview", complete && may("operator") ? draft : null);
  const needsAnother = takesTwo(answer), refusal = needsAnother ? null : answer;
  if (!may("operator")) return html`<div class="head"><h1>${LOOK_ONLY} <span>Operators change deployments.</span></h1></div>`;
  const set = (/** @type {Draft} */ next) => {
    setDraft(filled(next));
    // Keep the URL in sync with the form, so that it can be shared.
    history.replaceState(null, "", rolloutOf(filled(next)));
  };
  /** @type {RolloutPreview | undefined} */
  const preview = complete ? found?.preview : undefined;
  const what = INTENTS[intent.kind].name, count = preview?.topologies.length ?? 0, waves = preview?.topologies[count - 1]?.wave ?? 0;
  const headline = !complete ? html`Change many deployments. <span>It stops where something goes wrong.</span>`
    : refusal ? refusal.status === 422 ? html`Not like this. <span>Nothing was sent.</span>` : html`Not now. <span>${refusal.title}.</span>` : failure ? unanswered(unsure)
      : html`${what}${preview ? ` on ${plural(count, "deployment")}, in ${plural(waves, "wave")}` : ""}. <span>Nothing has been sent yet.</span>`;
  return html`<${Way} name="Rollouts" to="#/rollouts">${what}<//>
    <div class="head"><h1>${headline}</h1></div>
    <${Questions} draft=${draft} set=${set} names=${(preview?.topologies ?? []).map(({ topology }) => topology)}/>
    ${!complete && html`<button type="button" class="button">Show what it does</button>`}
    ${complete && (refusal ? html`<div class="refused"><${Refused} is=${refusal} titled=${false}/><p><button type="button" class="button" onClick=${again}>Look again</button></p></div>`
      : failure ? html`<div class="notice" role="alert"><p>${failure}${unsure && html` Before you start it again, <a class="link" href="#/rollouts">see whether there is a new rollout</a>.`}</p><button type="button" class="button" onClick=${again}>Look again</button></div>`
        : preview ? html`<div class="change ${isCurrent ? "" : "older"}">
            <section class="steps"><${Planned} preview=${preview} intent=${intent} leave=${(/** @type {string} */ name) => set({ ...draft, select: leaveOut(/** @type {NewRollout["select"]} */ (select), name) })}/></section>
            <${Cost} draft=${draft} preview=${preview} looked=${looked} needsAnother=${needsAnother} fail=${fail}/>
          </div>` : html`<${Loading}/>`)}`;
}

/** @param {{ draft: Draft, set: (draft: Draft) => void, names: string[] }} props `names` are the deployments that are meant now */
function Questions({ draft, set, names }) {
  const topologies = useReading("topologies", { whole: true, every: 300_000, types: /^(topology|primary)\./ });
  const { select, intent, limits = {}, stop_on: stop = {} } = draft;
  const put = (/** @type {keyof Draft} */ name) => (/** @type {unknown} */ value) => set({ ...draft, [name]: value });
  const within = (/** @type {"limits" | "stop_on" | "intent"} */ part, /** @type {string} */ name) => (/** @type {unknown} */ value) => {
    const next = filled({ ...draft[part], [name]: value });
    put(part)(Object.keys(next).length ? next : undefined);
  };
  const zones = [...new Set((topologies.data ?? []).flatMap((/** @type {Topology} */ { spec }) => spec.nodes.map(({ zone }) => zone)))].sort();
  const fields = (INTENTS[intent.kind].fields ?? []).filter(({ name }) => !OF_ONE.includes(name));
  return html`<form class="ask" onSubmit=${(/** @type {Event} */ event) => event.preventDefault()}>
    <${Choice} label="What" value=${intent.kind} put=${(/** @type {string} */ kind) => put("intent")({ kind })} choices=${KINDS.map((kind) => [kind, INTENTS[kind].name])}/>
    ${fields.map((field) => (field.as === "zone" ? html`<${Choice} key=${field.name} label=${field.label} value=${intent.zone} put=${within("intent", "zone")} hint="choose" choices=${zones.map((zone) => [zone, zone])}/>`
      : html`<${GeneralField} key=${`${intent.kind} ${field.name}`} field=${field} value=${intent[field.name]} put=${within("intent", field.name)}/>`))}
    <i class="break"/>
    <div class="wide"><${TextField} label="Which deployments" value=${select} put=${put("select")} hint="all, team:shop, or names" form=${SELECTION}/></div>
    ${names.length > 1 && html`<${Choice} label="Begin with" value=${names[0]} put=${(/** @type {string} */ name) => select && put("select")(beginWith(select, name))} choices=${[...names].sort().map((name) => [name, name])}/>`}
    <i class="break"/>
    <${TextField} label="Waves: how many first, and then" value=${draft.waves} put=${(/** @type {string[]} */ waves) => put("waves")(waves.length ? waves : undefined)} hint=${USUAL.waves.join(", ")} form=${WAVES}/>
    <${NumberField} label="At once, at most" value=${limits.at_once} put=${within("limits", "at_once")} hint=${String(USUAL.at_once)} min=${1}/>
    <${TextField} label="Only within these hours, one a line" value=${draft.windows} put=${put("windows")} hint="Sat 02:00-05:00 Europe/Berlin" form=${WINDOWS}/>
    <details class="long"><summary>What stops it, and other limits</summary><div class="ask">
      <${Choice} label="Stop on a new finding that is" value=${stop.finding} put=${within("stop_on", "finding")} choices=${[["critical", "critical"], ["warning", "a warning or worse"], ["info", "anything at all"], ["none", "none: findings do not stop it"]]}/>
      <${NumberField} label="Stop after so long without writes, in ms" value=${stop.unavailable_ms} put=${within("stop_on", "unavailable_ms")} hint="any time" min=${1}/>
      <${NumberField} label="Stop when a node answers slower than, in ms" value=${stop.latency_ms} put=${within("stop_on", "latency_ms")} hint="any time" min=${1}/>
      <${NumberField} label="Rest after a wave, in s" value=${draft.pause_seconds} put=${put("pause_seconds")} hint=${String(USUAL.pause_seconds)} max=${86_400}/>
      <${NumberField} label="At once on one host" value=${limits.per_host} put=${within("limits", "per_host")} hint=${String(USUAL.per_host)} min=${1}/>
      <${NumberField} label="At once in one zone" value=${limits.per_zone} put=${within("limits", "per_zone")} hint="any number" min=${1}/></div></details></form>`;
}

/** @param {{ draft: Draft, preview: RolloutPreview, looked: import("./preview.js").Looked, needsAnother: boolean, fail: (error: unknown) => void }} props */
function Cost({ draft, preview: { topologies, consent_needed: needed }, looked, needsAnother, fail }) {
  const [accepted, setAccepted] = useState(/** @type {string[]} */ ([])), [reason, setReason] = useState(""), [busy, setBusy] = useState(false);
  useEffect(() => setAccepted([]), [needed.join()]);
  const refused = topologies.filter((one) => one.refused && !one.awaits_plan);
  const toAccept = topologies.flatMap(({ hazards }) => hazards).filter(({ id }) => needed.includes(id));
  const outline = topologies.map(({ topology, wave, steps, hazards, warnings }) => [topology, wave, steps, hazards.map(({ id }) => id), warnings.map(({ code }) => code)]);
  const harmed = topologies.filter(({ hazards }) => hazards.some(({ id }) => needed.includes(id)));
  const pauses = topologies.flatMap(({ hazards }) => hazards).filter(({ kind }) => kind === "write_pause"), longest = Math.max(0, ...pauses.map(({ expected_ms: ms }) => ms ?? 0));
  // Labels may select more deployments by the time of the start than the preview showed.
  const select = { topologies: topologies.map(({ topology }) => topology) };
  const body = (/** @type {boolean} */ starts) => ({ ...draft, select, plan: filled({ accept: accepted.length ? accepted : undefined, reason: reason.trim(), start: starts ? undefined : false }) });
  const ask = async (/** @type {boolean} */ starts) => {
    if (showWrongField()) return;
    setBusy(true);
    try {
      const { id } = await post("rollouts", body(starts));
      location.hash = `#/rollouts/${id}`;
    } catch (error) {
      fail(error);
      setBusy(false);
    }
  };
  const rests = (topologies[topologies.length - 1]?.wave ?? 1) - 1, pause = draft.pause_seconds ?? USUAL.pause_seconds;
  return html`<aside class="cost"><h2>What it costs</h2>
    <dl class="figures">
      <div><dt>Writes</dt><dd>${pauses.length ? `wait on ${plural(topologies.filter(({ hazards }) => hazards.some(({ kind }) => kind === "write_pause")).length, "deployment")}${longest ? `, for about ${number(longest)} ms at a time` : ""}` : harmed.length ? "see below" : "go on everywhere"}</dd></div>
      ${rests > 0 && pause > 0 && html`<div><dt>Rests</dt><dd>${pause < 60 ? `${pause} s` : span(pause)} after each wave</dd></div>`}
      <div><dt>Stops</dt><dd>where a plan fails or waits for somebody${draft.stop_on?.finding === "none" ? "" : ", and on new findings"}</dd></div></dl>
    ${harmed.length > 0 && html`<h2>Accept each by its name</h2>${harmed.map(({ topology, hazards }) => html`<${Consent} key=${topology} title=${topology} hazards=${hazards.filter(({ id }) => needed.includes(id))} accepted=${accepted} set=${setAccepted}/>`)}`}
    ${refused.length > 0 && html`<p class="notice">${refused.length > 1 ? `${number(refused.length)} deployments` : refused[0].topology} cannot be changed as things are. Mend that, or leave ${refused.length > 1 ? "them" : "it"} out.</p>`}
    <${Warnings} topologies=${topologies}/>
    <label class="field"><span>Why, for the journal</span><input value=${reason} maxlength="1000" onInput=${(/** @type {any} */ event) => setReason(event.target.value)} placeholder="optional"/></label>
    ${refused.length ? html`<button type="button" class="button main" disabled>Cannot start yet</button>`
      : html`<${StartOrPropose} looked=${looked} outline=${outline} toAccept=${toAccept} accepted=${accepted} busy=${busy} needsAnother=${needsAnother} ask=${ask}/>`}
    <${AsRequest} at="rollouts" sent=${body(!needsAnother)}/></aside>`;
}

/** Each kind of warning once, however many deployments have it. @param {{ topologies: RolloutPreview["topologies"] }} props */
function Warnings({ topologies }) {
  const codes = [...new Set(topologies.flatMap(({ warnings }) => warnings.map(({ code }) => code)))];
  return codes.length > 0 && html`<ul class="warnings" aria-label="To be known">${codes.map((code) => {
    const having = topologies.filter(({ warnings }) => warnings.some((one) => one.code === code)), first = having[0].warnings.find((one) => one.code === code);
    return html`<li key=${code}>${having[0].topology}: ${tidy(first?.message ?? "")}.${having.length > 1 && ` The like holds for ${plural(having.length - 1, "other")}.`}</li>`;
  })}</ul>`;
}
