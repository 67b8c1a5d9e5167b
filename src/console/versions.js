// The field in which an earlier version of a deployment is chosen.
import { html } from "./vendor/preact-htm.js";
import { now } from "./api.js";
import { Choice } from "./fields.js";
import { INTENTS } from "./intents.js";
import { useReading } from "./live.js";
import { clock } from "./words.js";

/** @param {import("./fields.js").Field & { topology: Topology }} props */
export function VersionField({ label, value, put, topology: { name, version: present } }) {
  const versions = useReading(`topologies/${name}/versions`, { whole: true, every: 300_000, types: /^topology\.changed/ });
  const plans = useReading(`plans?topology=${name}&limit=200`, { every: 300_000, types: /^topology\.changed/ });
  /** @type {TopologyVersion[]} */
  const earlier = (versions.data ?? []).filter((/** @type {TopologyVersion} */ { version }) => version !== present);
  const choices = earlier.sort((a, b) => b.version - a.version).map(({ version, plan, author, created_at: made }) => {
    const kind = plans.data?.items.find((/** @type {Plan} */ { id }) => id === plan)?.intent.kind;
    return [String(version), `${version}: ${INTENTS[kind] ? `${INTENTS[kind].name}, ` : ""}${clock(made, now())} by ${author}`];
  });
  // An address may name a version that is not listed, and the form shows what it sends.
  if (value !== undefined && !earlier.some(({ version }) => version === value)) choices.unshift([String(value), String(value)]);
  return html`<div class="wide"><${Choice} label=${label} value=${value?.toString()} choices=${choices} hint=${versions.data && !earlier.length ? "there is no earlier one" : "choose"}
    put=${(/** @type {string | undefined} */ chosen) => put(chosen && Number(chosen))}/></div>`;
}
