// Drills: rehearsed failovers, with measured and predicted results.
import { html, useState } from "./vendor/preact-htm.js";
import { now } from "./api.js";
import { previewOf } from "./intents.js";
import { useReading } from "./live.js";
import { may } from "./session.js";
import { Address, Phase, Utc } from "./signs.js";
import { clock, list, number, plural, sentence } from "./words.js";

const FEW = 4;
/** What happened to the primary. @type {Record<string, string>} */
const KINDS = { hand_over: "Handed over", freeze: "Frozen", kill: "Killed" };
/** Labels for drills that ended without measurements. @type {Record<string, string>} */
const ENDS = { interrupted: "Interrupted, so nothing was measured", cancelled: "Cancelled" };
/** Labels for client errors that are not server error codes. @type {Record<string, string>} */
const ERRORS = { unreachable: "not reachable", no_answer: "without an answer" };

/** A time that is short in milliseconds, any other in seconds. @param {number} ms */
const time = (ms) => (ms < 1000 ? `${number(ms)} ms` : `${(ms / 1000).toFixed(1)} s`);

/** @param {DrillRecord["foretold_ms"]} bounds */
const between = ({ at_least: least, at_most: most }) => (least === most ? time(most) : least < 1000 === most < 1000 ? `${time(least).split(" ")[0]}–${time(most)}` : `${time(least)}–${time(most)}`);

/** @param {{ drill: DrillRecord }} props */
export function Measured({ drill: { measured, foretold_ms: foretold, outcome } }) {
  if (!measured) return html`<p class="more">${outcome ? ENDS[outcome] ?? sentence(outcome.replaceAll("_", " ")) : "Is being measured"}</p>`;
  const { unavailable_ms: without, errors, lost_writes: lost, writes } = measured, failed = Object.entries(errors);
  return html`<dl class="measured">
    <div><dt>Without writes</dt><dd><b>${time(without)}</b>${without > foretold.at_most && html` <${Phase} is="degraded" name="Longer than foretold"/>`}<span>foretold ${between(foretold)}</span></dd></div>
    <div><dt>Errors</dt><dd>${failed.length ? list(failed.map(([word, count]) => `${number(count)} ${ERRORS[word] ?? word}`)) : "None"}</dd></div>
    <div><dt>Lost</dt><dd class=${lost ? "bad" : ""}>${lost == null ? "Not known" : lost ? plural(lost, "write") : "Nothing"}<span>of ${plural(writes, "write")}</span></dd></div></dl>`;
}

/** What a plan that is a drill has measured. @param {{ name: string, plan: string }} props */
export function DrillOf({ name, plan }) {
  const { data } = useReading(`topologies/${name}/drills`);
  const drill = data?.items.find((/** @type {DrillRecord} */ one) => one.plan === plan);
  return drill && html`<section class="drill" aria-label="What was measured"><${Measured} drill=${drill}/></section>`;
}

/** @param {{ name: string, topology: Topology }} props */
export function Drills({ name, topology: { layout, spec } }) {
  const [more, setMore] = useState(false);
  const { data } = useReading(`topologies/${name}/drills`);
  /** @type {DrillRecord[]} */
  const all = data?.items ?? [];
  const shardOf = (/** @type {DrillRecord} */ { shard }) => {
    const found = spec.mode === "cluster" && layout.shards.find(({ id }) => id === shard);
    return found ? `, shard ${found.index}` : "";
  };
  return html`<section class="drills" aria-label="Drills"><div class="bar-top"><h2>Rehearsed failovers ${all.length > 0 && html`<${Utc}/>`}</h2>
      ${may("operator") && html`<a class="button" href=${previewOf(name, { kind: "drill", how: "hand_over" })}>Rehearse one…</a>`}</div>
    ${data && !all.length && html`<p class="none">None yet. A rehearsal shows for how long writes would fail, and whether any would be lost.</p>`}
    <ol>${all.slice(0, more ? undefined : FEW).map((drill) => html`<li key=${drill.plan}><time class="num" datetime=${drill.began_at}>${clock(drill.began_at, now())}</time>
      <div><a href="#/t/${name}/plan/${drill.plan}">${KINDS[drill.kind] ?? sentence(drill.kind)}${shardOf(drill)}</a>
        <p class="more"><${Address} is=${drill.old_primary}/> ${drill.new_primary ? html`→ <${Address} is=${drill.new_primary}/>` : drill.outcome === "not_taken_over" && "leads on: nobody took over"}</p></div>
      <${Measured} drill=${drill}/></li>`)}</ol>
    ${all.length > FEW && !more && html`<button type="button" class="link" onClick=${() => setMore(true)}>${number(all.length - FEW)} earlier</button>`}</section>`;
}
