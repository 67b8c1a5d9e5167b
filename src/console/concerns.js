// What needs attention in a deployment: open findings with their remedies, and drained zones.
import { previewOf } from "./intents.js";
import { wayOf, wayTo } from "./ways_out.js";
import { milliseconds, sentence, tidy } from "./words.js";

/**
 * @typedef {{
 *   finding?: FleetFinding,
 *   key: string, severity: string, title: string, detail: string, advice: string, since: string | null, go: string | null, act: string,
 *   node?: string, doc?: string, actions?: { text: string, command?: string | null, way: import("./ways_out.js").WayOut | null }[],
 * }} Concern `node` is the one that it is about, `advice` says what to do first, and `actions` all of it
 */

const RANK = ["critical", "warning", "info"];

/** Merges the clauses about replicas that wait for the same primary. @param {string} detail */
function shortly(detail) {
  const waiting = [...detail.matchAll(/(?<=^|; )\S+ waits for ([^\s;]+); /g)];
  if (!waiting.length || waiting.some((match) => match[1] !== waiting[0][1])) return detail;
  const who = ["", "its replica waits", "both replicas wait"][waiting.length] ?? `${waiting.length} replicas wait`;
  return `${waiting.reduce((text, match) => text.replace(match[0], ""), detail).replace("; nobody takes its writes", "")}; ${who} for it`;
}

/** A fault is expected to produce a finding within this time. */
const FOUND_AFTER_MS = 30_000;

/** When the fault began, which is before its finding opened. @param {FleetFinding} finding @param {string | null | undefined} since when the phase began */
function beginOf({ rule, evidence, opened_at: found }, since) {
  if (rule === "unreachable_node") return /** @type {{ since?: string }} */ (evidence).since ?? found;
  return rule === "no_primary" && since && milliseconds(found) - milliseconds(since) < FOUND_AFTER_MS ? since : found;
}

/** @param {FleetFinding} finding @param {{ mode?: string, since?: string | null }} deployment @returns {Concern} */
function concernOf(finding, { mode, since }) {
  const { topology, remedy: { text, doc, actions = [] } } = finding;
  const intents = /** @type {(import("./intents.js").AnyIntent | undefined)[]} */ ([finding.remedy.intent, actions[0]?.intent, ...actions.map((action) => action.intent)]);
  // The button only opens a preview, so it may lead to a failover that the remedy leaves to a person.
  const remedy = intents[0] ?? intents[1] ?? intents.find((one) => one?.kind === "failover");
  const node = /** @type {{ node?: string }} */ (finding.subject).node;
  // Without a spare node, the API can only take the dead one out. Most people have another to put in its place.
  const intent = remedy?.kind === "remove_replica" ? { kind: "replace_node", node: remedy.node } : remedy;
  // The detail of a silent node says in one sentence why and what to do; the latter has its own place here.
  const silent = /^(\S+ does not answer) \(([^)]*)\): [^.]*(?:\. (.*))?$/.exec(finding.detail);
  const first = intent && wayTo(topology, intent);
  const takesNoWrites = finding.rule === "no_primary" && /** @type {{ writes?: string }} */ (finding.evidence).writes === "none";
  return {
    finding,
    key: finding.id,
    severity: finding.severity,
    // Outside cluster mode, avoid the word "shard".
    title: takesNoWrites && mode !== "cluster" ? "Nobody takes writes" : sentence(tidy(silent?.[1] ?? finding.title)),
    detail: sentence(tidy(silent ? silent[3] ?? silent[2] : shortly(finding.detail))),
    advice: sentence(tidy(text)),
    since: beginOf(finding, since),
    go: first?.go ?? null,
    act: first?.act ?? "",
    node,
    doc,
    actions: actions.map((action) => ({ text: tidy(action.text), command: action.command, way: wayOf(topology, action) })),
  };
}

/**
 * The concern that explains why a deployment is not steady. A mere risk does not count, however severe.
 * @param {Glance} glance @param {FleetFinding[]} findings
 */
export function causeOf(glance, findings) {
  const reason = glance.reason ?? "", began = milliseconds(glance.since);
  const isAbout = (/** @type {Concern} */ { node }) => node !== undefined && reason.includes(node);
  const faults = concerns(glance, findings).filter((concern) => concern.severity !== "info");
  return faults.find(({ severity }) => severity === "critical") ?? faults.find(isAbout) ?? (glance.phase === "down" ? undefined
    : faults.find(({ since }) => !(milliseconds(since) < began)));
}

/**
 * A deployment's concerns, worst first.
 * @param {{ name: string, mode?: string, since?: string | null, drained?: string[] }} deployment with the beginning of its phase, and the zones that are drained
 * @param {FleetFinding[]} findings
 */
export function concerns({ name, mode, since, drained = [] }, findings) {
  const open = findings.filter((finding) => finding.topology === name && !finding.closed_at && !finding.muted_until);
  const zones = drained.map((zone) => ({
    key: zone, severity: "info", title: `${zone} is drained`, detail: "Its nodes copy, and are given no shard", advice: "", since: null,
    go: previewOf(name, { kind: "undrain", zone }), act: "Undrain…",
  }));
  // What stops writes comes before whatever keeps it from being mended, such as a lost quorum.
  open.sort((a, b) => Number(b.rule === "no_primary") - Number(a.rule === "no_primary"));
  return [...open.map((finding) => concernOf(finding, { mode, since })), ...zones].sort((a, b) => RANK.indexOf(a.severity) - RANK.indexOf(b.severity));
}
