// The intents and their form fields. Kind and field names match the API.
import { inAddress } from "./drafts.js";

/**
 * A field of an intent, and how it is filled in:
 * - `shard`, `member`, `replica`, `sentinel`, `zone`, `version`: one of those that there are
 * - `node`, `nodes`: new nodes or spare ones, each as "address zone"
 * - `addresses`: some that belong to it already, one a line; `lines`: texts, one a line
 * - `choice`: one of `of`; `text`; `number`; `settings`: lines of "name value"; `spec`: JSON; `move`: slots between two shards
 * - `check`: yes or no; the API takes it for yes where it is left out
 * An optional choice shows its `hint` while it is left out. Without one it shows the first of `of`, which has to be what the API assumes.
 * With `when`, it is asked for only where another field has that value. `port` is that of a node that is typed without one.
 * @typedef {{ name: string, label: string, as: string, optional?: boolean, of?: [string, string][], hint?: string, when?: [string, string], port?: number }} Field
 * @typedef {{ name: string, verb: string, group: string, only?: string[], fields?: Field[] }} IntentForm
 */

/** @type {Field} */
const SHARD = { name: "shard", label: "Shard", as: "shard" };
/** @type {Field} */
const LATENCY = { name: "max_latency_ms", label: "Clients wait at most, in ms", as: "number", optional: true, hint: "5" };
/** @type {Field[]} */
const ZONE_OR_NODE = [
  { name: "zone", label: "Zone", as: "zone", optional: true },
  { name: "node", label: "or one node", as: "member", optional: true },
];
const CLUSTER = ["cluster"], SENTINEL = ["sentinel"];
const DATA_PORT = 6379;
export const SENTINEL_PORT = 26379;

/** @type {Record<string, IntentForm>} */
export const INTENTS = {
  create: { name: "Create", verb: "Create", group: "" },
  repair: { name: "Repair", verb: "Repair", group: "Put right" },
  accept_drift: { name: "Accept what is there", verb: "Accept it", group: "Put right" },
  revert: { name: "Go back to a version", verb: "Go back", group: "Put right", fields: [{ name: "version", label: "Version", as: "version" }] },
  restore: {
    name: "Restore data", verb: "Restore", group: "Put right",
    fields: [
      { name: "before", label: "The state before", as: "text", optional: true, hint: "flush" },
      { name: "at", label: "or at", as: "text", optional: true, hint: "2027-01-31T14:02:55Z" },
      { name: "backup", label: "or the backup", as: "text", optional: true, hint: "its id" },
      { name: "from", label: "Of the deployment", as: "text", optional: true, hint: "this one" },
      { name: "keys", label: "Only keys that match, one pattern a line", as: "lines", optional: true, hint: "cart:*" },
      { name: "existing", label: "Keys that are there", as: "choice", optional: true, hint: "go, or with patterns are replaced", of: [["discard", "go"], ["replace", "are replaced"], ["keep", "stay"]] },
      { name: "expiries", label: "Keys expire", as: "choice", optional: true, of: [["original", "when they would have"], ["shifted", "after the time that they had left"]] },
    ],
  },
  cut_over: {
    name: "Cut over from the source", verb: "Cut over", group: "Who takes writes",
    fields: [
      { name: "method", label: "The source", as: "choice", optional: true, of: [["graceful", "stops taking writes"], ["force", "is gone"]] },
      { name: "reverse", label: "The source becomes a copy in turn", as: "check", optional: true },
      { name: "skip_comparison", label: "Do not compare all keys first", as: "check", optional: true },
    ],
  },
  failover: {
    name: "Fail over", verb: "Fail over", group: "Who takes writes",
    fields: [
      { ...SHARD, optional: true, hint: "that of the new primary" },
      { name: "to", label: "New primary", as: "replica", optional: true, hint: "the best replica" },
      { name: "method", label: "How", as: "choice", optional: true, of: [["graceful", "with the old primary"], ["force", "without it (force)"], ["takeover", "takeover (clusters only)"]] },
    ],
  },
  drill: {
    name: "Rehearse a failover", verb: "Rehearse it", group: "Who takes writes",
    fields: [
      { name: "how", label: "What happens to the primary", as: "choice", of: [["hand_over", "it hands over"], ["freeze", "it is frozen for a while"], ["kill", "our own job kills it"]] },
      { ...SHARD, optional: true, hint: "the first one" },
      { name: "seconds", label: "Frozen for, in s", as: "number", optional: true, hint: "until replaced", when: ["how", "freeze"] },
    ],
  },
  drain: { name: "Drain", verb: "Drain", group: "Who takes writes", fields: ZONE_OR_NODE },
  undrain: { name: "Undrain", verb: "Undrain", group: "Who takes writes", fields: ZONE_OR_NODE },
  move_primaries: { name: "Move primaries back", verb: "Move them back", group: "Who takes writes" },
  add_replica: {
    name: "Add a replica", verb: "Add a replica", group: "Members",
    fields: [{ ...SHARD, optional: true, hint: "the one with the fewest replicas" }, { name: "node", label: "Node", as: "node", optional: true, hint: "a spare node" }],
  },
  remove_replica: { name: "Remove a replica", verb: "Remove it", group: "Members", fields: [{ name: "node", label: "Replica", as: "replica" }] },
  replace_node: {
    name: "Replace a node", verb: "Replace it", group: "Members",
    fields: [{ name: "node", label: "Node that leaves", as: "member" }, { name: "with", label: "Node that comes", as: "node" }],
  },
  add_sentinel: { name: "Add a Sentinel", verb: "Add a Sentinel", group: "Members", only: SENTINEL, fields: [{ name: "node", label: "Sentinel", as: "node", port: SENTINEL_PORT, hint: "10.0.0.7:26379 zone-a" }] },
  remove_sentinel: { name: "Remove a Sentinel", verb: "Remove it", group: "Members", only: SENTINEL, fields: [{ name: "node", label: "Sentinel", as: "sentinel" }] },
  rebalance: {
    name: "Rebalance", verb: "Rebalance", group: "Shards and slots", only: CLUSTER,
    fields: [
      { name: "by", label: "So that all shards have as many", as: "choice", optional: true, of: [["slots", "slots"], ["keys", "keys"], ["bytes", "bytes"]] },
      { name: "threshold_percent", label: "Leave differences up to, in %", as: "number", optional: true, hint: "2" },
      LATENCY,
    ],
  },
  reshard: { name: "Move slots", verb: "Move slots", group: "Shards and slots", only: CLUSTER, fields: [{ name: "moves", label: "Slots", as: "move" }, LATENCY] },
  add_shard: {
    name: "Add a shard", verb: "Add a shard", group: "Shards and slots", only: CLUSTER,
    fields: [{ name: "nodes", label: "Its nodes", as: "nodes" }, { name: "rebalance", label: "Give it an equal share of the slots", as: "check", optional: true }],
  },
  remove_shard: { name: "Remove a shard", verb: "Remove it", group: "Shards and slots", only: CLUSTER, fields: [SHARD] },
  replace_shard: {
    name: "Replace a lost shard", verb: "Replace it", group: "Shards and slots", only: CLUSTER,
    fields: [SHARD, { name: "with", label: "New nodes, the primary first", as: "nodes" }],
  },
  apply_settings: {
    name: "Change settings", verb: "Change settings", group: "All of it",
    fields: [
      { name: "settings", label: "Settings, one a line", as: "settings", hint: "maxmemory 2gb" },
      { name: "how", label: "Who restarts nodes, if that is needed", as: "choice", optional: true, hint: "nobody", of: [["wait_for_operator", "a person"], ["hook", "our job, by a webhook"]] },
    ],
  },
  rolling_restart: {
    name: "Restart all nodes", verb: "Restart them", group: "All of it",
    fields: [
      { name: "how", label: "Who starts them again", as: "choice", of: [["shutdown", "something does by itself"], ["wait_for_operator", "a person"], ["hook", "our job, by a webhook"]] },
      { name: "nodes", label: "Only these nodes", as: "addresses", optional: true, hint: "all of them" },
    ],
  },
  upgrade: {
    name: "Upgrade all nodes", verb: "Upgrade them", group: "All of it",
    fields: [
      { name: "to", label: "Version", as: "text", hint: "7.2.5, or valkey 8.0" },
      { name: "flavor", label: "Server", as: "choice", optional: true, hint: "the one that they run", of: [["redis", "Redis"], ["valkey", "Valkey"]] },
      { name: "how", label: "Who installs and starts it", as: "choice", of: [["wait_for_operator", "a person"], ["hook", "our job, by a webhook"]] },
    ],
  },
  rotate_credential: {
    name: "Change a password", verb: "Change it", group: "All of it",
    fields: [
      { name: "role", label: "Whose", as: "choice", of: [["admin", "Reeve's on data nodes"], ["replication", "that of replicas"], ["sentinel", "that of Sentinels"]] },
      { name: "to", label: "Stored credential that takes its place", as: "text", hint: "its name" },
      { name: "watch_seconds", label: "The old one comes back if it is missed within, in s", as: "number", optional: true, hint: "30" },
    ],
  },
  rotate_certificates: {
    name: "Renew certificates", verb: "Load them", group: "All of it",
    fields: [
      { name: "cert_file", label: "Certificate file on the nodes", as: "text", optional: true, hint: "the present one" },
      { name: "key_file", label: "Its key file", as: "text", optional: true, hint: "the present one" },
      { name: "ca_file", label: "or the file of authorities", as: "text", optional: true, hint: "the present one" },
    ],
  },
  replace_spec: { name: "Change the spec", verb: "Change the spec", group: "All of it", fields: [{ name: "spec", label: "Spec", as: "spec" }] },
  dissolve: { name: "Dissolve", verb: "Dissolve", group: "All of it" },
};

/** @typedef {{ kind: string } & Record<string, any>} AnyIntent */

/** The address of the page where an intent is previewed. It can be sent to somebody else. @param {string} topology @param {AnyIntent} intent */
export const previewOf = (topology, intent) => `#/t/${topology}/change/${inAddress(intent)}`;

/** Whether all required fields are filled in. @param {AnyIntent} intent @param {string} [mode] that of its deployment */
export function isComplete(intent, mode) {
  const fields = INTENTS[intent.kind]?.fields ?? [];
  if (["drain", "undrain"].includes(intent.kind)) return Boolean(intent.zone) !== Boolean(intent.node);
  if (intent.kind === "failover" && mode === "cluster") return Boolean(intent.shard ?? intent.to ?? intent.node);
  return fields.every(({ name, optional }) => optional || (intent[name] !== undefined && intent[name] !== ""));
}

/** The console shows addresses without the usual port, so people may type them so. @param {string} address */
export const withPort = (address, usualPort = DATA_PORT) => (/^[^:]+$|\]$/.test(address) ? `${address}:${usualPort}` : address);

/** A node as people write it: "10.0.0.7:6379 eu-1a" or "10.0.0.7:6379=eu-1a" is new, an address alone is a spare one. @param {string} line */
export function readNode(line, usualPort = DATA_PORT) {
  const [address, zone, host, ...rest] = line.trim().split(/[\s,=]+/);
  // Taking a part of such a line would rewrite the field to something that nobody typed.
  if (rest.length || /[{}"“”]/.test(line) || /:\d+$/.test(zone ?? "")) throw new Error(`Write one node a line, as its address and then its zone: 10.0.0.7:${usualPort} zone-a`);
  const full = withPort(address, usualPort);
  if (!zone) return full;
  return host ? { address: full, zone, host } : { address: full, zone };
}

/** An intent names a node by its address, or a new one by an object with its zone. @param {string | { address: string } | null | undefined} node */
export const addressOf = (node) => (typeof node === "string" ? node : node?.address);

/** @param {string | { address: string, zone: string, host?: string | null }} node */
export const writeNode = (node) => (typeof node === "string" ? node : [node.address, node.zone, node.host].filter(Boolean).join(" "));

/** @param {string} text @returns {string[]} */
export const lines = (text) => text.split("\n").map((line) => line.trim()).filter(Boolean);

/** The settings whose lines add up in redis.conf. Of any other, the last line counts. */
const ADDED_UP = ["save", "client-output-buffer-limit"];

/** "maxmemory 2gb" and so on, as redis.conf has it. @param {string} text @returns {Record<string, string>} */
export function readSettings(text) {
  const settings = new Map();
  for (const line of lines(text)) {
    const name = line.split(/\s+/)[0], value = line.replace(/^\S+\s*/, "").replace(/^"(.*)"$/, "$1");
    settings.set(name, ADDED_UP.includes(name) && value && settings.get(name) ? `${settings.get(name)} ${value}` : value);
  }
  return Object.fromEntries(settings);
}
