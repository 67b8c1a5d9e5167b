// From a few answers to a deployment that fits: its layout, its sizes with their formulas, and all its files.
import { html, useEffect, useMemo, useState } from "./vendor/preact-htm.js";
import { draftOf } from "./create.js";
import { inAddress } from "./drafts.js";
import { Drawing } from "./drawing.js";
import { NumberField, Pick, TextField, newNodesForm } from "./fields.js";
import { usePreview } from "./preview.js";
import { may } from "./session.js";
import { NODES, NUMBER, checked } from "./shapes.js";
import { Copy, Loading, Refused } from "./signs.js";
import { modeName, number, plural, sentence, size, span, tidy } from "./words.js";
import { zip } from "./zip.js";

/** The figures that people ask for, with their names; the others are steps on the way to these. @type {Record<string, string>} */
const FIGURES = {
  planned_data: "Data, grown", data_per_shard: "Data in a shard", ops_per_primary: "Operations of a primary", maxmemory: "maxmemory",
  memory_per_node: "Memory of a server", disk_per_node: "Disk of a server", full_copy: "A full sync takes",
};

const EXAMPLE = { data_size_gb: 60, ops_per_second: 40_000, growth_percent: 50, zones: 3, automatic_failover: true };
/** The fields of the form, which are all that an address may bring. @type {Record<string, import("./shapes.js").Shape>} */
const WISH = {
  data_size_gb: NUMBER, ops_per_second: NUMBER, growth_percent: NUMBER, zones: NUMBER, node_count: NUMBER, node_memory_gb: NUMBER, nodes: NODES,
  automatic_failover: { fits: (value) => typeof value === "boolean", words: "true or false" },
};

/** @param {string | undefined} text @returns {Record<string, any>} */
function readWish(text) {
  try {
    return Object.fromEntries(Object.entries(checked(JSON.parse(text ?? ""), WISH)).filter(([name]) => name in WISH));
  } catch {
    return EXAMPLE;
  }
}

/** @param {{ wish?: string }} props */
export function Advice({ wish: asked }) {
  const [wish, setWish] = useState(readWish(asked));
  // Named nodes tell how many servers and zones there are.
  const { found, isCurrent, refusal, failure, again } = usePreview("advice", wish.nodes ? { ...wish, zones: undefined, node_count: undefined } : wish);
  /** @type {Advice | undefined} */
  const advice = found?.preview;
  const field = (/** @type {string} */ name) => ({
    value: wish[name],
    put: (/** @type {unknown} */ value) => {
      const next = { ...wish, [name]: value };
      setWish(next);
      history.replaceState(null, "", `#/advice/${inAddress(next)}`);
    },
  });
  return html`${advice ? html`<${Headline} advice=${advice} isCurrent=${isCurrent}/>` : (refusal || failure) && html`<div class="head"><h1>There is no advice for these numbers${failure && " yet"}.</h1></div>`}
    <form key="form" class="ask" onSubmit=${(/** @type {Event} */ event) => event.preventDefault()}>
      <${NumberField} label="Data today, in GiB" ...${field("data_size_gb")}/>
      <${NumberField} label="It will grow by, in %" ...${field("growth_percent")}/>
      <${NumberField} label="Operations a second" ...${field("ops_per_second")}/>
      <${Pick} label="A replica takes over" ...${field("automatic_failover")} choices=${[[true, "by itself"], [false, "when asked"]]}/>
      <i class="break"/>
      <${NumberField} label="GiB of each server" ...${field("node_memory_gb")} hint="as needed"/>
      ${!wish.nodes && html`<${NumberField} label="Servers, at most" ...${field("node_count")} min=${1} hint="as needed"/><${NumberField} label="Zones" ...${field("zones")} min=${1}/>`}
      <${TextField} key="nodes" label="Your nodes, one a line: address and zone" ...${field("nodes")} hint="examples are made up" form=${{ ...newNodesForm(), rows: 2 }}/>
    </form>
    ${failure ? html`<div class="notice" role="alert"><p>${failure}</p><button type="button" class="button" onClick=${again}>Ask again</button></div>`
      : refusal ? html`<${Refused} is=${refusal}/>` : advice ? html`<div class=${isCurrent ? "" : "older"} inert=${!isCurrent}><${Answer} advice=${advice}/></div>` : html`<${Loading}/>`}`;
}

/** @param {{ advice: Advice, isCurrent: boolean }} props */
function Headline({ advice: { sizing, recommended_architecture: mode, survivability, failover_procedure: procedure, topology }, isCurrent }) {
  const what = mode === "cluster" ? `a cluster of ${plural(sizing.shards, "shard")}, each with ${plural(sizing.replicas_per_shard, "replica")}`
    : `one primary with ${plural(sizing.replicas_per_shard, "replica")}${sizing.sentinels ? `, watched by ${plural(sizing.sentinels, "Sentinel")}` : ""}`;
  const without = procedure.automatic.unavailable;
  const survives = !without ? "When its primary dies, somebody has to ask for a failover."
    : !survivability.survives.any_zone ? "The loss of a zone can stop its writes."
    : `It survives the loss of any zone, with ${Math.round(without.at_least_ms / 1000)} to ${Math.round(without.at_most_ms / 1000)} seconds without writes.`;
  return html`<div class="head ${isCurrent ? "" : "older"}"><h1>Run ${what}. <span>${survives}</span></h1>
    ${may("operator") && (isCurrent ? html`<a class="button main" href=${draftOf(topology)}>Create…</a>` : html`<span class="button off">Create…</span>`)}</div>`;
}

/** @param {{ advice: Advice }} props */
function Answer({ advice }) {
  const { layout, topology: { spec }, survivability, rationale, warnings, alternatives, sizing } = advice;
  const sentinels = "sentinels" in spec ? spec.sentinels : [];
  const place = (/** @type {{ address: string, zone: string, primary: boolean }} */ { address, zone, primary }) => ({ address, zone, state: primary ? "primary" : "online", drained: false, lag: null, behind: null });
  const picture = {
    zones: [...new Set([...spec.nodes, ...sentinels].map((node) => node.zone))].sort(), drained: [], spares: [], sentinels,
    rows: layout.map(({ id, index, slots, members }) => ({ id, index, slots, wanted: slots, writes: "all", primary: members.find((member) => member.primary)?.address ?? null, nodes: members.map(place) })),
  };
  return html`<div class="side-by-side">
      <${Drawing} name=${null} title="Layout" cluster=${spec.mode === "cluster"} picture=${picture} survivability=${survivability}/>
      <aside><h2>Why</h2><ul class="why">${rationale.map((reason) => html`<li>${sentence(tidy(reason))}.</li>`)}${warnings.map(({ message, severity }) => html`<li class=${severity === "info" ? "" : "warn"}>${sentence(tidy(message))}.</li>`)}</ul>
        ${alternatives.length > 0 && html`<h2>What else there is</h2><ul class="why">${alternatives.map((other) => html`<li><b>${modeName(other.architecture)}, ${plural(other.nodes, "node")}.</b> ${sentence(other.gains)}; gives up ${other.gives_up}.</li>`)}</ul>`}</aside>
    </div>
    <section class="sizes"><h2>Sizes</h2><table><tbody>${sizing.figures.filter(({ name }) => FIGURES[name]).map(({ name, value, unit, formula }) =>
      html`<tr><th scope="row">${FIGURES[name]}</th><td class="num">${unit === "s" ? span(value) : `${number(value)} ${unit}`}</td><td class="more">${formula}</td></tr>`)}</tbody></table></section>
    <${Files} files=${advice.config_files}/>`;
}

/** @param {{ name: string, content: Blob, children: unknown }} props */
function Download({ name, content, children }) {
  const address = useMemo(() => URL.createObjectURL(content), [content]);
  useEffect(() => () => URL.revokeObjectURL(address), [address]);
  return html`<a class="link" download=${name} href=${address}>${children}</a>`;
}

/** @param {{ files: { path: string, content: string }[] }} props */
function Files({ files }) {
  const [path, setPath] = useState("");
  const shown = files.find((file) => file.path === path) ?? files[0];
  const one = useMemo(() => new Blob([shown.content], { type: "text/plain" }), [shown]), all = useMemo(() => zip(files), [files]);
  return html`<section class="files"><div class="bar-top"><h2>Files</h2><${Copy} text=${shown.content}/>
      <${Download} name=${shown.path.replaceAll("/", "-")} content=${one}>Download<//><${Download} name="reeve-advice.zip" content=${all}>Download all ${files.length}<//></div>
    <div class="two"><ul>${files.map((file) => html`<li key=${file.path}><button type="button" aria-pressed=${file === shown} onClick=${() => setPath(file.path)}>${file.path}<span class="num">${size(file.content.length)}</span></button></li>`)}</ul>
      <pre tabindex="0">${shown.content}</pre></div></section>`;
}
