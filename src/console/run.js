// A plan that was made: how far it is, what it waits for, and the buttons that control it.
import { html, useRef, useState } from "./vendor/preact-htm.js";
import { Refusal, now, post } from "./api.js";
import { concerns } from "./concerns.js";
import { Concerns } from "./deployment.js";
import { inConsoleWords } from "./console_words.js";
import { DrillOf } from "./drills.js";
import { INTENTS, previewOf } from "./intents.js";
import { readAgain, useReading } from "./live.js";
import { Consent, Harms, Offers, SlotBars, Warnings, Way, titleOf } from "./preview.js";
import { rolloutOfPlan } from "./rollouts.js";
import { LOOK_ONLY, may } from "./session.js";
import { Bar, Loading, Phase, Refused, Since } from "./signs.js";
import { count, ranges, without } from "./slots.js";
import { StartButton, hazardsToConfirm } from "./start.js";
import { clock, list, number, plural, sentence, span, tidy } from "./words.js";

/** How often a plan that runs is read, beside what its events cause. */
const OFTEN_MS = 1_000;
/** Finished steps are collapsed once there are at least this many. */
const FOLD = 4;
/** How a plan has ended. @type {Record<string, string>} */
const ENDS = { succeeded: "done", failed: "failed", cancelled: "cancelled", superseded: "ended for another plan" };

/** What is under way, in words. @param {Plan} plan */
function stateOf({ state, requested, waiting }) {
  if (ENDS[state]) return ENDS[state];
  if (requested === "pause") return "pausing at the next safe point";
  if (requested) return "ending at the next safe point";
  if (state === "proposed") return "not started";
  if (state === "queued") return "waiting to begin";
  if (state === "paused") return "paused";
  return waiting ? "waiting" : "running";
}

/** What a plan's steps have recorded as moved, such as "4,200 keys". A step counts slots only if they are empty. @param {Step[]} steps */
function movedBy(steps) {
  const sum = (/** @type {string} */ unit) => steps.reduce((total, { kind, progress }) => total + (kind === "move_slots" && progress?.unit === unit ? progress.done : 0), 0);
  return list([sum("keys") > 0 && plural(sum("keys"), "key"), sum("slots") > 0 && plural(sum("slots"), "empty slot")].filter((part) => part !== false));
}

/** @param {{ name: string, id: string }} props */
export function Run({ name, id }) {
  const { data, problem } = useReading(`plans/${id}`, { every: OFTEN_MS });
  /** @type {Plan | undefined} */
  const plan = data;
  // The slots of today say nothing of a plan that is over.
  const isMoving = Boolean(plan?.estimate.slots && plan.started_at && !(plan.state in ENDS));
  const slots = useReading(isMoving ? `topologies/${name}/slots` : null, { every: OFTEN_MS });
  const reached = useRef(0);
  const version = useReading(isMoving ? `topologies/${name}/versions/${plan?.to_version}` : null, { every: 600_000, types: /^topology\.changed/ });
  const deployment = useReading(`topologies/${name}`);
  if (problem) return html`<${Refused} is=${problem}/>`;
  if (!plan || plan.topology !== name) return html`<${Loading}/>`;
  const { intent, estimate, progress, state, steps, waiting, error } = plan, ended = state in ENDS, proposed = state === "proposed", rollout = rolloutOfPlan(plan.reason);
  /** @type {{ index: number, seen: string, wanted: string, keys?: number | null }[]} */
  const rows = (version.data?.layout.shards ?? []).map((/** @type {LayoutShard} */ shard) => {
    const seen = (slots.data?.shards ?? []).find((/** @type {ShardSlots} */ other) => other.id === shard.id);
    return { index: shard.index, seen: seen?.slots ?? "", wanted: shard.slots, keys: seen?.keys };
  });
  // Key counts reset after a pause, so progress is measured in migrated slots.
  const total = Number(estimate.slots), measured = total > 0 && (state === "succeeded" || (slots.data && rows.length > 0));
  const left = rows.reduce((sum, row) => sum + count(without(ranges(row.wanted), ranges(row.seen))), 0);
  // A node that a look missed shows no slots; do not let progress go backwards.
  const moved = reached.current = state === "succeeded" ? total : Math.max(reached.current, measured ? total - left : 0);
  // The API does not count steps that turned out not to be needed.
  const stepsDone = state === "succeeded" ? progress.steps_total : progress.steps_done;
  const part = measured ? moved / total : progress.steps_total ? stepsDone / progress.steps_total : Number(ended);
  const brokeOff = ended && state !== "succeeded";
  const isGone = ended && deployment.problem?.status === 404;
  const word = stateOf(plan), form = INTENTS[intent.kind]?.name ?? intent.kind;
  const running = (steps ?? []).filter((step) => step.state === "running");
  // Steps that run together may count different things.
  const unit = running.find((step) => step.progress?.rate_per_second)?.progress?.unit;
  const rate = running.filter((step) => step.progress?.unit === unit).reduce((sum, step) => sum + (step.progress?.rate_per_second ?? 0), 0), eta = Math.max(0, ...running.map((step) => step.progress?.eta_seconds ?? 0));
  // A plan shows only its first steps, and a sum of these would be too small.
  const recorded = brokeOff && steps && steps.length >= progress.steps_total ? movedBy(steps) : "";
  const done = proposed ? `${form}, as ${plan.requested_by} proposes.`
    : ended && !steps?.length ? `${form}: no command was ${brokeOff ? "sent" : "needed"}.`
      : measured ? `${number(moved)} of ${number(total)} slots have moved.`
        : recorded ? `${form}: it moved ${recorded}.` : `${form}: ${number(stepsDone)} of ${plural(progress.steps_total, "step")}.`;
  const toConfirm = proposed ? hazardsToConfirm(plan.hazards, plan.accepted.ids) : [];
  return html`<${Way} name=${name}>${form}<//>
    <div class="head"><h1>${done} ${toConfirm.some(({ kind }) => kind === "data_loss") && html`<span class="bad">It can lose data. </span>`}<span>${state === "running" && eta > 0 && !plan.requested ? `About ${span(eta)} to go.` : `${sentence(word)}.`}</span></h1></div>
    ${!proposed && !brokeOff && html`<${Bar} part=${part} label=${measured ? "Slots that have moved" : "Steps done"}/>`}
    ${deployment.data && html`<${Emergencies} topology=${deployment.data}/>`}
    <div class="change live">
      <section class="steps">
        ${error && html`<div class="notice" role="alert"><p><b>${sentence(tidy(inConsoleWords(error.message)))}</b></p><p class="more">${tidy(inConsoleWords(error.recovery))} <a class="link" href="errors/${error.code}" target="_blank" rel="noreferrer">${error.code}</a></p></div>`}
        ${waiting && !ended && html`<div class="notice"><p><b>${state === "paused" ? "It is paused." : "It waits."}</b> ${sentence(tidy(inConsoleWords(waiting.why)))}.</p>${waiting.until && html`<p class="more">It stops waiting at ${clock(waiting.until)}.</p>`}</div>`}
        ${intent.kind === "drill" && html`<${DrillOf} name=${name} plan=${id}/>`}
        ${measured && !ended && html`<${SlotBars} rows=${rows}/>`}
        ${progress.steps_total > 0 && html`<h2>${number(stepsDone)} of ${plural(progress.steps_total, "step")}</h2>`}
        <${Steps} all=${steps ?? []} fold=${!ended} brokeOff=${brokeOff}/>
        ${!steps?.length && html`<p class="more">${ended ? (state === "succeeded" ? "The nodes were already as they should be." : "It changed no node.") : proposed ? "Only what is wanted changes. The nodes stay as they are." : "Its steps are being worked out."}</p>`}
        ${proposed && html`<details class="request" open=${!steps?.length}><summary>What is asked for</summary><pre tabindex="0">${JSON.stringify(intent, null, 2)}</pre></details>`}
      </section>
      <aside class="cost"><h2>${sentence(word)}</h2>
        <dl class="figures">
          ${rate > 0 && html`<div><dt>Rate</dt><dd class="num">${number(Math.round(rate))} ${unit} a second</dd></div>`}
          <div><dt>Asked for</dt><dd class="num">${clock(plan.created_at, now())} by ${plan.requested_by}</dd></div>
          ${plan.started_at && html`<div><dt>Took</dt><dd>${plan.finished_at ? span((Date.parse(plan.finished_at) - Date.parse(plan.started_at)) / 1000) : html`<${Since} time=${plan.started_at}/> so far`}</dd></div>`}
          ${plan.reason && html`<div><dt>Why</dt><dd>${rollout ? html`<a class="link" href="#/rollouts/${rollout}">A rollout</a>` : plan.reason}</dd></div>`}
          ${proposed && html`<${Harms} of=${plan.hazards.filter((hazard) => !toConfirm.includes(hazard))}/>`}
          ${!proposed && plan.accepted.ids.length > 0 && html`<div><dt>Accepted</dt><dd>${plan.accepted.ids.map((hazard) => html`<code>${hazard}</code> `)}</dd></div>`}
        </dl>
        ${proposed && html`<${Warnings} of=${plan.warnings}/>`}
        ${!isGone && html`<${Controls} key=${plan.id + state} plan=${plan} toConfirm=${toConfirm}/>`}
        ${ended && html`<p class="back">${isGone ? html`<a class="button" href="#/">All deployments</a>` : html`<a class="button" href="#/t/${name}">Back to ${name}</a>`}</p>`}
        ${!proposed && html`<${Warnings} of=${plan.warnings}/>`}
      </aside>
    </div>`;
}

/** What is critical about the deployment. People watch a plan rather than its deployment. @param {{ topology: Topology }} props */
function Emergencies({ topology: { name, spec: { mode }, status: { phase, reason, since } } }) {
  const findings = useReading(`findings?open=true&topology=${name}`, { whole: true });
  const critical = concerns({ name, mode, since }, findings.data ?? []).filter(({ severity }) => severity === "critical");
  return html`${phase === "down" && html`<p class="bad" role="alert"><${Phase} is="down"/> <a class="link" href="#/t/${name}">${name}</a> is down. ${!critical.length && sentence(tidy(reason ?? ""))}</p>`}
    <${Concerns} all=${critical}/>`;
}

/** While a plan runs, what is done already is folded away, so that what happens now is seen. @param {{ all: Step[], fold: boolean, brokeOff: boolean }} props */
function Steps({ all, fold, brokeOff }) {
  const open = all.findIndex((step) => !["done", "skipped"].includes(step.state)), done = fold && open >= FOLD ? open : 0;
  const rows = (/** @type {Step[]} */ steps) => steps.map((step) => html`<${StepRow} key=${step.key} step=${step} brokeOff=${brokeOff}/>`);
  return html`${done > 0 && html`<details class="past"><summary>${plural(done, "step")} done</summary><ol>${rows(all.slice(0, done))}</ol></details>`}
    <ol style=${`counter-reset: step ${done}`}>${rows(all.slice(done))}</ol>`;
}

/** @param {{ step: Step, brokeOff: boolean }} props A plan that breaks off skips all steps that it has not reached. */
function StepRow({ step, brokeOff }) {
  const { state, progress, attempts, error } = step;
  const wasInterrupted = brokeOff && state === "skipped" && attempts > 0;
  const kind = { done: "done", skipped: brokeOff ? "" : "done", running: "now", failed: "failed", pending: "" }[state];
  return html`<li class=${kind}><h3>${titleOf(step)}${state === "skipped" && html` <span class="more">${wasInterrupted ? "was not finished" : brokeOff ? "was not done" : "was not needed"}</span>`}<span class="sr">, ${state}</span></h3>
    ${(wasInterrupted || ["running", "failed"].includes(state)) && progress && progress.total > 0 && html`<p class="more num">${number(progress.done)} of ${number(progress.total)} ${progress.unit}</p>`}
    ${attempts > 1 && html`<p class="more">Begun ${attempts} times</p>`}
    ${error && html`<p class="bad">${tidy(inConsoleWords(error.message))}</p>`}</li>`;
}

/** What can be done with a plan in its state. @param {{ plan: Plan, toConfirm: Hazard[] }} props */
function Controls({ plan, toConfirm }) {
  const [problem, setProblem] = useState(/** @type {Problem | null} */ (null));
  const [accepted, setAccepted] = useState(/** @type {string[]} */ ([]));
  const [asked, setAsked] = useState(""), [failure, setFailure] = useState("");
  const { id, state, topology, requested } = plan;
  if (!may("operator")) return !(state in ENDS) && html`${toConfirm.length > 0 && html`<dl class="figures"><${Harms} of=${toConfirm}/></dl>`}<p class="more">${LOOK_ONLY}</p>`;
  const ask = async (/** @type {string} */ what) => {
    setAsked(what);
    setFailure("");
    try {
      const takesConsent = ["start", "resume"].includes(what);
      await post(`plans/${id}/${what}`, takesConsent ? { accept: accepted } : undefined);
      setProblem(null);
      setAccepted([]);
    } catch (error) {
      if (error instanceof Refusal) setProblem(error.problem);
      else setFailure(/** @type {Error} */ (error).message);
    }
    setAsked("");
    readAgain(`plans/${id}`);
  };
  const button = (/** @type {string} */ what, /** @type {string} */ label) =>
    html`<button type="button" class="button" disabled=${asked !== "" || Boolean(requested)} onClick=${() => ask(what)}>${label}</button>`;
  // The API retries no drill, since half a measurement is worth nothing.
  const retry = (/** @type {string} */ label, main = false) => (plan.intent.kind === "drill" ? html`<a class="button" href=${previewOf(topology, plan.intent)}>Rehearse anew…</a>`
    : html`<a class="button ${main ? "main" : ""}" href="#/t/${topology}/retry/${id}">${label}…</a>`);
  const lacking = problem?.code === "consent_required" ? problem.hazards ?? [] : [];
  const toAccept = [...toConfirm, ...lacking.filter((hazard) => !toConfirm.some((other) => other.id === hazard.id))];
  const start = (/** @type {string} */ what, /** @type {string} */ verb) =>
    html`<${StartButton} toAccept=${toAccept} accepted=${accepted} verb=${verb} busy=${asked === what} disabled=${asked !== "" || Boolean(requested)} onClick=${() => ask(what)}/>`;
  /** @type {Record<string, unknown>} */
  const buttons = {
    proposed: html`${start("start", "Start")}${button("cancel", "Cancel")}`,
    queued: button("cancel", "Cancel"),
    running: html`${button("pause", "Pause")}${button("cancel", "Cancel")}`,
    paused: html`${start("resume", "Go on")}${button("cancel", "Cancel")}`,
    failed: retry("Try again", true),
    // A proposal that was turned down has no rest to do.
    cancelled: plan.started_at && retry("Do the rest", true),
    superseded: retry("Do the rest"),
  };
  return html`${toAccept.length > 0 && html`<${Consent} hazards=${toAccept} accepted=${accepted} set=${setAccepted}/>`}
    <div class="controls">${buttons[state]}</div>
    ${state === "proposed" && html`<p class="more">Nothing has been sent yet. If somebody else is to start it, send them the address of this page.</p>`}
    ${["running", "paused"].includes(state) && html`<p class="more">Pause and Cancel wait for the next safe point. Nothing is left half-way, and what was done stays.</p>`}
    ${failure && html`<p class="bad" role="alert"><${Phase} is="down"/> ${failure}</p>`}
    ${problem && !lacking.length && html`<${Refused} is=${problem}/><${Offers} name=${topology} problem=${problem}/>`}`;
}
