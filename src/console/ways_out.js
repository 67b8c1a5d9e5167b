// The ways out that remedies have as actions, and that refusals name in their texts. Here these become links and words.
import { INTENTS, previewOf } from "./intents.js";

/** @typedef {import("./intents.js").AnyIntent} AnyIntent */
/** An address of the console, and what the link to it is called. @typedef {{ go: string, act: string }} WayOut */

/** An intent within a text, alone or as the body of a request. */
const INTENT = /(?:a plan with )?\{"(?:kind|intent)"(?:[^{}]|\{[^{}]*\})*\}/g;
/** The request that goes on with a plan. */
const RETRY = /POST \/v1\/plans\/([0-9a-f-]{36})\/retry/;

/** The first intent in a text, unless it has gaps to fill in. @param {string} text @returns {AnyIntent | null} */
function intentIn(text) {
  try {
    return JSON.parse(/\{"kind":[^{}]*\}/.exec(text)?.[0] ?? "null");
  } catch {
    return null;
  }
}

/** What the button of a change is called. @param {AnyIntent | null} intent */
const verbOf = (intent) => (intent?.method === "force" ? "Promote a replica" : INTENTS[intent?.kind ?? ""]?.verb ?? "Change");

/** @param {string} topology @param {AnyIntent} intent @returns {WayOut} */
export const wayTo = (topology, intent) => ({ go: previewOf(topology, intent), act: `${verbOf(intent)}…` });

/** All that a text names. @param {string} topology @param {string} text @returns {WayOut[]} */
export function waysIn(topology, text) {
  const plan = RETRY.exec(text)?.[1], intents = (text.match(INTENT) ?? []).flatMap((part) => intentIn(part) ?? []);
  return [...(plan ? [{ go: `#/t/${topology}/plan/${plan}`, act: "See the last plan" }] : []), ...intents.map((intent) => wayTo(topology, intent))];
}

/** Where an action of a remedy leads. @param {string} topology @param {RemedyAction} action @returns {WayOut | null} */
export function wayOf(topology, action) {
  const [intent, template] = /** @type {(AnyIntent | undefined)[]} */ ([action.intent, action.template]);
  const plan = /^reeve retry (\S+)$/.exec(action.command ?? "")?.[1];
  if (plan) return { go: `#/t/${topology}/plan/${plan}`, act: "See the last plan" };
  if (template && INTENTS[template.kind]) return { go: previewOf(topology, template), act: `${INTENTS[template.kind].name}…` };
  return intent ? wayTo(topology, intent) : null;
}

/** An intent with gaps to fill in still has its kind. @param {string} request @returns {AnyIntent} */
const kindIn = (request) => ({ kind: /"kind": *"(\w+)"/.exec(request)?.[1] ?? "" });

/** The text with the names of buttons in the place of requests. @param {string} text */
export const withoutRequests = (text) => text.replace(INTENT, (part) => `“${verbOf(intentIn(part) ?? kindIn(part))}”`).replace(RETRY, "“Try again” or “Do the rest” on the page of the last plan");
