// A new deployment on empty nodes, and one that already runs and is taken over.
import { html, useState } from "./vendor/preact-htm.js";
import { Refusal, post, request } from "./api.js";
import { Credentials } from "./credentials.js";
import { inAddress } from "./drafts.js";
import { Check, Choice, FORMS, NumberField, Pick, TextField, jsonForm, newNodesForm, showWrongField } from "./fields.js";
import { SENTINEL_PORT, lines, withPort } from "./intents.js";
import { Preview } from "./preview.js";
import { LOOK_ONLY, may } from "./session.js";
import { NODES, NUMBER, OBJECT, TEXT, TEXTS, checked } from "./shapes.js";
import { Phase, Refused } from "./signs.js";
import { plural, sentence, shorten, tidy } from "./words.js";

/** @typedef {{ name?: string, labels?: Record<string, string>, reset_nodes?: boolean, spec: Record<string, any> }} Draft */

/** @type {Draft} */
const EMPTY = { spec: { mode: "cluster", shards: 3, replicas_per_shard: 1 } };

/** The address of the form with a draft in it. @param {object} draft */
export const draftOf = (draft) => `#/create/${inAddress(draft)}`;

const MODES = ["cluster", "replication", "sentinel"];

/** What the form needs of a draft to show it. @type {Record<string, import("./shapes.js").Shape>} */
const DRAFT = {
  name: TEXT, labels: OBJECT, spec: { ...OBJECT, required: true },
  "spec.mode": { fits: (mode) => MODES.includes(mode), words: '"cluster", "replication" or "sentinel"', required: true },
  "spec.shards": NUMBER, "spec.replicas_per_shard": NUMBER, "spec.replicas": NUMBER, "spec.master_name": TEXT,
  "spec.nodes": NODES, "spec.sentinels": NODES, "spec.settings": OBJECT, "spec.failover": OBJECT, "spec.credentials": OBJECT,
  "spec.tls": OBJECT, "spec.tls.ca": TEXT, "spec.tls.credential": TEXT,
  plan: { fits: () => false, words: "left out, since the preview asks what is accepted and whether it starts" },
};

/** @param {string | undefined} text @returns {Draft} */
function readDraft(text) {
  try {
    return checked(JSON.parse(text ?? ""), DRAFT);
  } catch {
    return EMPTY;
  }
}

/** Mode-specific fields. Sentinel mode has no `failover`, since the Sentinels handle that. @type {Record<string, string[]>} */
const OWN = {
  cluster: ["shards", "replicas_per_shard", "failover"],
  replication: ["replicas", "master_name", "failover"],
  sentinel: ["replicas", "master_name", "sentinels", "quorum", "down_after_ms", "failover_timeout_ms", "parallel_syncs"],
};

/** The same spec in another mode, without what that mode does not have. @param {Draft["spec"]} spec @param {string} mode */
function inMode(spec, mode) {
  const own = Object.values(OWN).flat(), kept = Object.entries(spec).filter(([name]) => OWN[mode].includes(name) || !own.includes(name));
  return { ...(mode === "cluster" ? EMPTY.spec : { replicas: 2 }), ...Object.fromEntries(kept), mode };
}

/** In sentinel mode, `master_name` defaults to the deployment's name. @param {Draft} draft */
const requestOf = (draft) => (draft.spec.mode === "sentinel" ? { ...draft, spec: { ...draft.spec, master_name: draft.spec.master_name ?? draft.name } } : draft);

/** What Reeve may do when a primary is gone; the first is what the API assumes. @type {[string, string][]} */
const FAILOVER_MODES = [["shadow", "only records it"], ["auto", "promotes a replica"], ["off", "does nothing"]];

/** The TLS checkbox and the common TLS options. @param {{ value?: Record<string, unknown> | null, put: (value: unknown) => void }} props */
function Tls({ value: tls, put }) {
  const within = (/** @type {string} */ name) => (/** @type {unknown} */ value) => put({ ...tls, [name]: value });
  return html`<i class="break"/>
    <${Check} label="The nodes speak TLS" value=${Boolean(tls)} put=${(/** @type {boolean} */ on) => put(on ? {} : undefined)}/>
    ${tls && html`<${TextField} label="Authorities that sign their certificates, in PEM" value=${tls.ca} put=${within("ca")} hint="those of the credential, or the system's" form=${FORMS.longText}/>
      <${TextField} label="Reeve's own certificate, if needed" value=${tls.credential} put=${within("credential")} hint="a stored credential" form=${FORMS.text}/>
      <${Choice} label="Their certificates have to" value=${tls.verify} put=${within("verify")} choices=${[["full", "name the node"], ["ca", "only be signed"]]}/>
      <i class="break"/>`}`;
}

/** @param {{ draft?: string }} props */
export function Create({ draft: asked }) {
  const [draft, setDraft] = useState(readDraft(asked));
  if (!may("operator")) return html`<div class="head"><h1>${LOOK_ONLY} <span>Operators create deployments.</span></h1></div>`;
  const { spec } = draft;
  const change = (/** @type {Draft} */ next) => {
    setDraft(next);
    history.replaceState(null, "", draftOf(next));
  };
  const put = (/** @type {string} */ name) => (/** @type {unknown} */ value) => change({ ...draft, [name]: value });
  const putSpec = (/** @type {string} */ name) => (/** @type {unknown} */ value) => change({ ...draft, spec: { ...spec, [name]: value } });
  const turn = (/** @type {string} */ mode) => put("spec")(inMode(spec, mode));
  // Advice sets `master_name` to the deployment's name; keep them equal on a rename.
  const rename = (/** @type {string | undefined} */ name) => change({ ...draft, name, spec: spec.master_name === draft.name ? { ...spec, master_name: undefined } : spec });
  const complete = draft.name && spec.nodes && (spec.mode !== "sentinel" || spec.sentinels);
  return html`<${Preview} name=${draft.name ?? ""} previewAt="topologies/preview" startAt="topologies" body=${complete ? requestOf(draft) : null}
      title="Create a deployment" hint="Name its nodes, and see what would be sent to them.">
    <form class="ask" onSubmit=${(/** @type {Event} */ event) => event.preventDefault()}>
      <${Pick} label="Mode" value=${spec.mode} put=${turn} choices=${[["cluster", "Cluster"], ["replication", "Replication"], ["sentinel", "Sentinel"]]}/>
      <${TextField} label="Name" value=${draft.name} put=${rename} hint="orders" form=${FORMS.text}/>
      ${spec.mode === "cluster" && html`<${NumberField} label="Shards" value=${spec.shards} put=${putSpec("shards")} min=${3}/>`}
      ${spec.mode === "cluster" ? html`<${NumberField} label="Replicas of each" value=${spec.replicas_per_shard} put=${putSpec("replicas_per_shard")}/>`
        : html`<${NumberField} label="Replicas" value=${spec.replicas} put=${putSpec("replicas")}/>`}
      ${spec.mode !== "cluster" && html`<${TextField} label="Name that clients ask for" value=${spec.master_name} put=${putSpec("master_name")} hint=${draft.name ?? "the same name"} form=${FORMS.text}/>`}
      ${spec.mode !== "sentinel" && html`<${Choice} label=${spec.mode === "cluster" ? "If no primary is elected, Reeve" : "If the primary dies, Reeve"} value=${spec.failover?.mode}
        put=${(/** @type {string} */ mode) => putSpec("failover")({ ...spec.failover, mode })} choices=${FAILOVER_MODES}/>`}
      <i class="break"/>
      <${TextField} label="Nodes, one a line: address and zone" value=${spec.nodes} put=${putSpec("nodes")} hint=${"10.0.1.11:6379 zone-a\n10.0.2.11:6379 zone-b"} form=${newNodesForm()}/>
      ${spec.mode === "sentinel" && html`<${TextField} label="Sentinels, one a line" value=${spec.sentinels} put=${putSpec("sentinels")} hint="10.0.1.11:26379 zone-a" form=${newNodesForm(SENTINEL_PORT)}/>`}
      <${TextField} label="Settings, one a line" value=${spec.settings} put=${putSpec("settings")} hint="maxmemory 2gb" form=${FORMS.settings}/>
      <${TextField} label="Labels, one a line" value=${draft.labels} put=${put("labels")} hint="team shop" form=${FORMS.labels}/>
      <${Credentials} of=${draft.name} value=${spec.credentials} put=${putSpec("credentials")}/>
      <${Tls} value=${spec.tls} put=${putSpec("tls")}/>
      <${Check} label="Nodes that hold something may be emptied" value=${draft.reset_nodes} put=${put("reset_nodes")}/>
      <details class="long"><summary>All of it, as JSON</summary><${TextField} label="Name, labels and spec" value=${draft} put=${change} form=${jsonForm(DRAFT)}/></details>
      ${!complete && html`<button class="button">Show the steps</button>`}
    </form><//>`;
}

/** The phase icon for each checklist verdict. @type {Record<string, string>} */
const VERDICTS = { pass: "steady", unknown: "unknown", fail: "degraded" };

/** What an adoption has found, by mode. @type {Record<string, string>} */
const FOUND = { cluster: "It is a cluster.", sentinel: "Sentinels watch it.", replication: "No Sentinel was found: if there are any, name one among the nodes." };

/** What the form needs of an adoption to show it. */
const ADOPTION = { name: TEXT, seeds: TEXTS, zones: OBJECT, labels: OBJECT, credentials: OBJECT, tls: OBJECT, "tls.ca": TEXT, "tls.credential": TEXT };

/** Lines of an address and its zone. @type {import("./fields.js").Form} */
const ZONES = { ...FORMS.settings, read: (text) => FORMS.settings.read(lines(text).map((line) => line.replace(/^\S+/, (address) => withPort(address))).join("\n")) };

export function Adopt() {
  const [wish, setWish] = useState(/** @type {Record<string, any>} */ ({}));
  const [looked, setLooked] = useState(/** @type {{ at: object, found: any } | null} */ (null)), [problem, setProblem] = useState(/** @type {Problem | null} */ (null));
  const [busy, setBusy] = useState(false), [failure, setFailure] = useState("");
  if (!may("operator")) return html`<div class="head"><h1>${LOOK_ONLY} <span>Operators take deployments over.</span></h1></div>`;
  // An answer counts only for the form as it was sent, which may have been edited while Reeve looked.
  const found = looked && JSON.stringify(looked.at) === JSON.stringify(wish) ? looked.found : null;
  const put = (/** @type {string} */ name) => (/** @type {unknown} */ value) => setWish({ ...wish, [name]: value });
  const ask = async (/** @type {() => Promise<any>} */ what, /** @type {(answer: any) => void} */ then) => {
    if (showWrongField()) return;
    setBusy(true);
    setFailure("");
    try {
      then(await what());
      setProblem(null);
    } catch (error) {
      if (error instanceof Refusal) setProblem(error.problem);
      else setFailure(/** @type {Error} */ (error).message);
    }
    setBusy(false);
  };
  const look = () => {
    setLooked(null);
    return ask(() => request("POST", "adoptions/preview", { body: wish }), (found) => setLooked({ at: wish, found }));
  };
  const adopt = () => ask(() => post("adoptions", wish), (topology) => { location.hash = `#/t/${topology.name}`; });
  const notes = (found?.checklist ?? []).map(withFaultsOnly).filter((/** @type {any} */ item) => item.evidence.length);
  // Nothing above the button depends on `found`. Leaving a field clears that, and the button would move away from the click.
  return html`<div class="head"><h1>Take over a deployment that runs. <span>One of its nodes leads to all others. Reeve only reads from them.</span></h1></div>
    <form class="ask" onSubmit=${(/** @type {Event} */ event) => event.preventDefault()}>
      <${TextField} label="Name" value=${wish.name} put=${put("name")} hint="orders" form=${FORMS.text}/>
      <i class="break"/>
      <${TextField} label="One or more of its nodes" value=${wish.seeds} put=${put("seeds")} hint="10.0.1.11:6379" form=${FORMS.addresses}/>
      <${TextField} label="Zones, one a line: address and zone" value=${wish.zones} put=${put("zones")} hint="10.0.1.11:6379 zone-a" form=${ZONES}/>
      <${TextField} label="Labels, one a line" value=${wish.labels} put=${put("labels")} hint="team shop" form=${FORMS.labels}/>
      <${Credentials} of=${wish.name} value=${wish.credentials} put=${put("credentials")}/>
      <${Tls} value=${wish.tls} put=${put("tls")}/>
      <details class="long"><summary>All of it, as JSON</summary><${TextField} label="The whole request" value=${wish} put=${setWish} form=${jsonForm(ADOPTION)}/></details>
    </form>
    <p class="row"><button type="button" class="button ${found ? "" : "main"}" disabled=${busy} onClick=${look}>Look at it</button></p>
    ${problem && html`<${Refused} is=${problem}/>`}${failure && html`<p class="bad" role="alert">${failure}</p>`}
    ${found && html`<p class="row" role="status"><b>${found.name} has ${plural(found.layout.shards.length, "shard")} on ${plural(found.spec.nodes.length, "node")}.</b> ${FOUND[found.spec.mode]} Nothing is changed on its nodes.</p>`}
    ${found && html`<ul class="needs">${found.layout.shards.map((/** @type {any} */ shard) => html`<li><${Phase} is="note"/><div><p>Shard ${shard.index}${shard.slots && `, slots ${shard.slots}`}</p><p class="more">${shard.members.map(shorten).join(", ")}</p></div></li>`)}
      ${found.warnings.map((/** @type {{ message: string }} */ { message }) => html`<li><${Phase} is="degraded"/><div><p>${sentence(tidy(message))}</p></div></li>`)}
      ${notes.map((/** @type {any} */ item) => html`<li><${Phase} is=${VERDICTS[item.verdict]}/><div><p>${item.verdict === "fail" ? "Fails the check" : "Could not check"} “${item.title}”</p>${item.evidence.map((/** @type {any} */ { node, saw }) => html`<p class="more">${shorten(node)}: ${tidy(saw)}</p>`)}</div></li>`)}</ul>`}
    ${found && html`<p class="row"><button type="button" class="button main" disabled=${busy} onClick=${adopt}>Take it over</button></p>`}`;
}

/** A check with only the nodes that do not pass it. An unreachable node is reported once, not under every check. @param {any} item */
const withFaultsOnly = (item) => ({ ...item, evidence: item.evidence.filter((/** @type {any} */ seen) => seen.verdict !== "pass" && seen.saw !== "cannot be asked") });
