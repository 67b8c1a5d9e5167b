// Rollouts: one change on many deployments, in waves. Those that are under way come first.
import { html, useState } from "./vendor/preact-htm.js";
import { now } from "./api.js";
import { inConsoleWords } from "./console_words.js";
import { INTENTS } from "./intents.js";
import { useReading } from "./live.js";
import { may } from "./session.js";
import { Bar, Loading, Phase, Refused, Since, Utc } from "./signs.js";
import { clock, number, plural, sentence, tidy } from "./words.js";

/** The phase icon and label for each rollout state. @type {Record<string, [string, string]>} */
const STATES = {
  running: ["changing", "Running"], paused: ["degraded", "Stopped"], proposed: ["creating", "Proposed"],
  succeeded: ["steady", "Done"], cancelled: ["note", "Cancelled"],
};
const OPEN = ["running", "paused", "proposed"];
/** How many finished rollouts are loaded at first, and after a click. */
const FEW = 20, MANY = 200;
const UNDER_WAY = `rollouts?open=true&limit=${MANY}`;

/** @param {{ of: Rollout, word?: boolean }} props */
export function RolloutSign({ of, word }) {
  const [sign, name] = STATES[of.state] ?? ["unknown", of.state];
  return html`<${Phase} is=${sign} name=${name} word=${word}/>`;
}

/** What it does, in a few words. @param {Rollout} rollout */
export const nameOf = ({ intent, reverts }) => {
  const name = INTENTS[intent.kind]?.name ?? intent.kind;
  return reverts ? `Undo “${name}”` : name;
};

/** The rollout that made a plan, as the reason of the plan names it. @param {string | null | undefined} reason */
export const rolloutOfPlan = (reason) => /^rollout ([0-9a-f-]{36})$/.exec(reason ?? "")?.[1];

/** The intent's parameters. Empty for a revert, where they differ by deployment. @param {Pick<Rollout, "intent" | "reverts">} rollout */
export function detailOf({ intent, reverts }) {
  const { settings, flavor, to, role, zone } = /** @type {import("./intents.js").AnyIntent} */ (intent);
  if (reverts) return "";
  if (settings) return Object.entries(settings).map((pair) => pair.join(" ")).join(", ");
  return [flavor, role && `${role}:`, to, zone].filter(Boolean).join(" ");
}

/** Why the rollout is waiting. A pause reason is not capitalized, since it may start with a deployment name. @param {Rollout} rollout */
export function whyOf({ state, why }) {
  const text = tidy(inConsoleWords(why ?? ""));
  return state === "paused" ? text : sentence(text);
}

/** How many deployments have the change. Unlike `progress`, this leaves out skipped ones. @param {Rollout} rollout */
export const succeeded = ({ topologies }) => topologies.filter((one) => one.state === "succeeded").length;

/** @param {Rollout} rollout */
export const doneOf = (rollout) => `${number(succeeded(rollout))} of ${plural(rollout.topologies.length, "deployment")}`;

/** The rollouts that are not over, for the page of the fleet. */
export function RolloutsUnderWay() {
  const { data } = useReading(UNDER_WAY, { types: /^rollout\./ });
  return (data?.items ?? []).map((/** @type {Rollout} */ rollout) => html`<section key=${rollout.id} class="running" aria-label="Rollout"><div><${RolloutSign} of=${rollout}/> <b>${nameOf(rollout)}</b> <span>${STATES[rollout.state][1].toLowerCase()}</span></div>
    <${Bar} part=${rollout.progress.percent / 100} label="How far it is"/><span class="num">${doneOf(rollout)}</span><a class="button" href="#/rollouts/${rollout.id}">Watch</a></section>`);
}

export function Rollouts() {
  const [more, setMore] = useState(false);
  const { data, problem } = useReading(`rollouts?open=false&limit=${more ? MANY : FEW}`, { types: /^rollout\./ }), { data: underWay } = useReading(UNDER_WAY, { types: /^rollout\./ });
  const begin = may("operator") && html`<a class="button" href="#/rollouts/new">Change many…</a>`;
  if (problem) return html`<${Refused} is=${problem}/>`;
  if (!data || !underWay) return html`<${Loading}/>`;
  /** @type {Rollout[]} */
  const open = [...underWay.items].sort((a, b) => OPEN.indexOf(a.state) - OPEN.indexOf(b.state));
  /** @type {Rollout[]} */
  const over = data.items;
  const stopped = open.filter(({ state }) => state === "paused").length, running = open.filter(({ state }) => state === "running").length;
  const headline = stopped ? `${stopped > 1 ? `${number(stopped)} rollouts have` : "A rollout has"} stopped, and ${stopped > 1 ? "wait" : "waits"} for a decision.`
    : running ? `${running > 1 ? `${number(running)} rollouts are` : "One rollout is"} under way.` : over.length ? "No rollout is under way." : "No rollout yet.";
  return html`<div class="head"><h1>${headline}${!open.length && html` <span>One change goes from deployment to deployment, and stops where something goes wrong.</span>`}</h1>${begin}</div>
    ${open.length > 0 && html`<section aria-label="Under way"><ul class="rollouts">${open.map((rollout) => html`<${Row} key=${rollout.id} of=${rollout}/>`)}</ul></section>`}
    ${over.length > 0 && html`<section><h2>Over <${Utc}/></h2><ul class="rollouts">${over.map((rollout) => html`<${Row} key=${rollout.id} of=${rollout}/>`)}</ul></section>`}
    ${data.next_cursor && !more && html`<p><button type="button" class="link" onClick=${() => setMore(true)}>Show earlier ones</button></p>`}`;
}

/** @param {{ of: Rollout }} props */
function Row({ of: rollout }) {
  const { id, state, progress, why, requested_by: by, reason, started_at: began, finished_at: ended, created_at: asked } = rollout, open = OPEN.includes(state);
  return html`<li><${RolloutSign} of=${rollout}/>
    <div><a href="#/rollouts/${id}">${nameOf(rollout)}</a><p class="more">${detailOf(rollout)}</p></div>
    <div>${open ? html`<p>${doneOf(rollout)}</p>${state !== "proposed" && html`<${Bar} part=${progress.percent / 100} label="How far it is"/>`}${why && html`<p class="more">${whyOf(rollout)}</p>`}`
      : html`<p>${state === "succeeded" ? plural(succeeded(rollout), "deployment") : `Cancelled after ${doneOf(rollout)}`}</p>${reason && html`<p class="more">${reason}</p>`}`}</div>
    <p class="more num">${open && began ? html`For <${Since} time=${began}/>` : clock(ended ?? asked, now())} <span>by ${by}</span></p></li>`;
}
