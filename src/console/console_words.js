// The API words its refusals for people who send requests. Here they name the console's controls instead, or a command
// where the console has none.
import { INTENTS } from "./intents.js";
import { withoutRequests } from "./ways_out.js";

const SPEC = `“${INTENTS.replace_spec.name}”`;
/** The kinds of intents that cannot be mistaken for ordinary words. */
const KINDS = new RegExp(`(?<![\\w/"\`])(${Object.keys(INTENTS).filter((kind) => kind.includes("_")).join("|")})(?![\\w"\`])`, "g");

/** What the API says, and what takes its place. @type {[RegExp, (...parts: string[]) => string][]} */
const WORDINGS = [
  [/with POST \/v1\/credentials \{"name": "([^"]*)", "tls": \{…\}\}/g, (_, name) => `with \`reeve credentials add ${name} --certificate FILE --key FILE\``],
  [/(?:with )?POST \/v1\/credentials/g, (call) => `${call.startsWith("with") ? "under " : ""}“Store a password”`],
  [/PATCH \/v1\/credentials\/(\S+) \{"allowed": \[([^\]]*)\]\}/g, (_, name, ranges) => `\`reeve credentials allow ${name} ${ranges.replace(/[",]/g, "")}\``],
  [/, or POST \/v1\/webhooks \{[^}]*\}/g, () => ""],
  [/PUT \/v1\/automation/g, () => "`reeve automation on`"],
  [/GET \/v1\/topologies\/\S+\/versions/g, () => "the field “Version”"],
  [/`hazards` of GET \/v1\/plans\/[\w-]+/g, () => "the page of its plan"],
  [/GET \/v1\/plans\/[\w-]+/g, () => "see the journal of the deployment"],
  [/; accept them with plan\.accept: \[.*\](, or by plan\.accept_hazard)?/g, () => ""],
  [/send the same with `plan\.start: false`/g, () => "press “Only propose it”"],
  [/set reset_nodes beside the spec/g, () => "tick “Nodes that hold something may be emptied”"],
  [/\breset_nodes\b/g, () => "“Nodes that hold something may be emptied”"],
  [/\(PUT\)/g, () => `(${SPEC})`],
  [/\bPUT (the|its) spec(?: again)?/g, (_, whose) => `send ${whose} spec (${SPEC})`],
  [/`reeve forget`/g, () => "“Forget it”"],
  // As the fields for nodes take them.
  [/\{"address": "([^"]+)", "zone": [^{}]*\}/g, (_, address) => `“${address} zone-a”`],
  [KINDS, (kind) => `“${INTENTS[kind].name}”`],
];

/** @param {string} text */
export const inConsoleWords = (text) => WORDINGS.reduce((told, [said, instead]) => told.replace(said, instead), withoutRequests(text));
