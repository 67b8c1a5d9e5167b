// Groups the events of one incident or plan into a single journal entry.
import { INTENTS } from "./intents.js";
import { rolloutOfPlan } from "./rollouts.js";
import { milliseconds, plural, sentence, shorten, span, tidy } from "./words.js";

/**
 * @typedef {{ at: string, kind: "incident", incident: Incident }} IncidentStory
 * @typedef {{ at: string, kind: "plan", id: string, what: string, by: string, reason: string, state: string, steps: number, took: string }} PlanStory
 * @typedef {{ at: string, kind: "event", id: number, text: string }} EventStory
 */

/** How long nobody took writes, as exactly as it is known. @param {Incident} incident */
export function withoutWrites({ unavailable_ms: bounds }) {
  if (!bounds) return "";
  if (bounds.at_most < 1000) return `at most ${bounds.at_most} ms`;
  const seconds = (/** @type {number} */ ms) => (ms / 1000).toFixed(1);
  if (bounds.at_most < 60_000) return `${seconds(bounds.at_least)}–${seconds(bounds.at_most)} s`;
    return span(bounds.at_least / 1000) === span(bounds.at_most / 1000) ? span(bounds.at_most / 1000) : `${span(bounds.at_least / 1000)}–${span(bounds.at_most / 1000)}`;
}

/** Whether a graceful failover was given up, so that the old primary goes on. @param {Incident} incident */
export const isGivenUp = ({ cause, ended_at: ended, new_primary: taker }) => cause === "planned" && Boolean(ended) && !taker;

/** What was lost, as far as it is known. @param {Incident} incident */
export function lossOf(incident) {
  const { lost, cause, new_primary: taker } = incident;
  if (isGivenUp(incident)) return "hand-over given up";
  if (lost?.commands) return `${plural(lost.commands, "write")} lost, and kept in a backup`;
  if (lost?.keys) return `${plural(lost.keys, "key")} lost`;
  if (lost?.bytes) return `${plural(lost.bytes, "byte")} or more may be lost`;
  if (cause === "split_brain") return "loss not known";
  if (lost?.seconds) return `no loss seen, writes of its last ${lost.seconds} s may be missing`;
  return taker && cause !== "election" ? "no loss seen" : "loss not known";
}

/** Whether another entry covers this event: the plan for new nodes and deployments, node events for unreachable nodes. @param {ReeveEvent} event */
const isToldElsewhere = ({ type, data }) => data.rule === "unreachable_node" || type === "node.registered" || (type === "node.up" && !data.since) || (type === "topology.created" && !data.adopted);

/** Node events of one type within this interval are merged. */
const TOGETHER_MS = 15_000;
/** @type {Record<string, string>} */
const TO_MANY = { "node.down": "nodes are down", "node.up": "nodes answer", "node.recovered": "nodes are back" };

/** @param {ReeveEvent[]} events @param {ReeveEvent[]} all with those that are told elsewhere @returns {EventStory[]} */
function together(events, all) {
  const isOver = (/** @type {ReeveEvent} */ { type, at, data }) => type === "node.suspect" && all.some((later) =>
    later.data.node === data.node && /^node\.(down|up|recovered)$/.test(later.type) && milliseconds(later.at) >= milliseconds(at));
  /** @type {ReeveEvent[][]} */
  const groups = [];
  for (const event of events.filter((event) => !isOver(event))) {
    const group = groups.find(([first]) => TO_MANY[event.type] && first.type === event.type && Math.abs(milliseconds(first.at) - milliseconds(event.at)) < TOGETHER_MS);
    if (group) group.push(event);
    else groups.push([event]);
  }
  return groups.map(([first, ...more]) => ({
    at: first.at, kind: "event", id: first.id,
    text: more.length ? `${more.length + 1} ${TO_MANY[first.type]}: ${[first, ...more].map(({ data }) => shorten(data.node)).sort().join(", ")}` : tell(first),
  }));
}

/** What happened around an incident is part of it: the silence of its old primary, Sentinels that switched. @param {ReeveEvent} event @param {Incident} incident */
function belongs(event, incident) {
  if (incident.what_happened.some((happening) => happening.event === event.id)) return true;
  const at = milliseconds(event.at);
  if (at < milliseconds(incident.began_at) - 1000) return false;
  if (incident.ended_at && at > milliseconds(incident.ended_at) + 5000) return false;
  return event.data.node === incident.old_primary || ["primary.changed", "sentinel.switched"].includes(event.type) ||
    event.type.startsWith("slots.") || event.data.rule === "no_primary";
}

/**
 * @param {ReeveEvent[]} events @param {Incident[]} incidents
 * @returns {(IncidentStory | PlanStory | EventStory)[]} the newest first
 */
export function stories(events, incidents) {
  const oldest = Math.min(...events.map((event) => milliseconds(event.at)));
  /** @type {(IncidentStory | PlanStory | EventStory)[]} */
  const told = incidents.filter((incident) => milliseconds(incident.began_at) >= oldest)
    .map((incident) => ({ at: incident.began_at, kind: "incident", incident }));
  /** @type {Map<string, ReeveEvent[]>} */
  const plans = new Map(), others = [];
  for (const event of events) {
    if (event.plan) plans.set(event.plan, [...(plans.get(event.plan) ?? []), event]);
    else if (!isToldElsewhere(event) && !incidents.some((incident) => belongs(event, incident))) others.push(event);
  }
  told.push(...together(others, events));
  for (const [id, all] of plans) told.push(planStory(id, all.sort((a, b) => a.id - b.id)));
  return told.sort((a, b) => milliseconds(b.at) - milliseconds(a.at));
}

/** @param {string} id @param {ReeveEvent[]} events @returns {PlanStory} */
function planStory(id, events) {
  const first = events[0];
  const end = events.find((event) => /^plan\.(succeeded|failed|cancelled|superseded)$/.test(event.type));
  const paused = events.filter((event) => /^plan\.(paused|resumed)$/.test(event.type)).pop()?.type === "plan.paused";
  const proposed = events.every((event) => event.type === "plan.proposed");
  return {
    at: first.at, kind: "plan", id,
    what: INTENTS[first.data.intent]?.name ?? "Plan",
    by: first.actor ?? "reeve",
    reason: rolloutOfPlan(first.data.reason) ? "a rollout" : first.data.reason ?? "",
    state: end ? end.type.slice("plan.".length) : paused ? "paused" : proposed ? "proposed" : "running",
    steps: first.data.steps_total ?? 0,
    took: end ? span((milliseconds(end.at) - milliseconds(first.at)) / 1000) : "",
  };
}

/** One event in words. @param {ReeveEvent} event */
export function tell({ type, data, actor }) {
  const node = shorten(data.node);
  const title = tidy(data.title ?? "");
  /** @type {Record<string, string>} */
  const known = {
    "node.suspect": `${node} stopped answering`,
    "node.down": `${node} is down: ${data.message}`,
    "node.up": `${node} answers`,
    "node.recovered": `${node} is back`,
    "node.moved": `${shorten(data.from)} has the address ${shorten(data.to)} now`,
    "finding.opened": `Found: ${title}`,
    "finding.closed": `Over: ${title}`,
    "finding.muted": `Muted by ${actor}: ${data.reason}`,
    "topology.created": `${data.adopted ? "Taken over" : "Created"} by ${actor}`,
    "topology.deleted": `Deleted by ${actor}`,
    "topology.changed": `Version ${data.version}`,
    "slots.uncovered": `${plural(data.shards?.length ?? 1, "shard")} without a primary`,
    "slots.covered": "All slots are served again", "data.deleted": "Most keys of a primary were deleted at once",
    "data.salvaged": `${plural(data.commands ?? 0, "write")} of ${shorten(data.node)} saved`, "backup.failed": `A backup failed: ${data.error}`,
    "sentinel.switched": `The Sentinel ${data.sentinel} names ${shorten(data.new_primary)}`,
    "primary.changed": `${shorten(data.new_primary)} takes writes`,
  };
  return known[type] ?? sentence(type.replace(/[._]/g, " "));
}
