// One rollout: how far each deployment is, what stopped it, and the buttons that control it.
import { html, useState } from "./vendor/preact-htm.js";
import { Refusal, now, post } from "./api.js";
import { readAgain, useStream } from "./live.js";
import { Planned } from "./planned.js";
import { Consent, Way, usePreview } from "./preview.js";
import { RolloutSign, detailOf, doneOf, nameOf, succeeded, whyOf } from "./rollouts.js";
import { LOOK_ONLY, may } from "./session.js";
import { Bar, Loading, Phase, Refused, Since } from "./signs.js";
import { StartButton, hazardsToConfirm } from "./start.js";
import { Undo } from "./undo.js";
import { clock, number, plural, sentence, span, tidy } from "./words.js";

const ENDED = ["succeeded", "cancelled"];
/** The maximum number of deployments named in a row's heading. */
const FEW = 6;
/** States whose deployments share a row: the CSS class, and the singular and plural text. @type {Record<string, [string, string, string]>} */
const TOGETHER = { succeeded: ["done", "is done", "are done"], waiting: ["", "waits for its turn", "wait for their turn"], skipped: ["skipped", "was skipped", "were skipped"] };

/** The deployments that block a paused rollout: failed ones, and those named in its `why`. @param {Rollout} rollout */
const stuckIn = ({ state, topologies, why }) => (state !== "paused" ? [] : topologies.filter((one) => one.state === "failed" || why?.split(/[\s:]+/).includes(one.topology)));

/**
 * What is about to be sent: to all while it is only proposed, and to those that are tried again, since what that may harm
 * has to be accepted.
 * @param {Rollout | undefined} rollout @returns {{ preview?: RolloutPreview, trouble?: unknown }} `trouble` says why there is none
 */
function useForecast(rollout) {
  const next = rollout && may("operator") ? rollout.state === "proposed" ? rollout.topologies : stuckIn(rollout).filter(({ state }) => state === "failed") : [];
  const { found, refusal, failure, again } = usePreview(`rollouts/${rollout?.id}/preview`, next.length ? {} : null, next.map(({ topology }) => topology).join());
  if (!next.length) return {};
  const why = refusal?.detail ?? failure;
  return { preview: found?.preview, trouble: why && html`<div class="notice" role="alert"><p>${sentence(tidy(why))}</p><button type="button" class="button" onClick=${again}>Look again</button></div>` };
}

/** @param {{ id: string }} props */
export function RolloutPage({ id }) {
  const { data, problem } = useStream(`rollouts/${id}`);
  /** @type {Rollout | undefined} */
  const rollout = data;
  const { preview, trouble } = useForecast(rollout);
  if (problem?.status === 404) return html`<div class="head"><h1>There is no such rollout. <span>Or your token does not cover all of its deployments.</span></h1></div><p><a class="link" href="#/rollouts">All rollouts</a></p>`;
  if (problem) return html`<${Refused} is=${problem}/>`;
  if (!rollout) return html`<${Loading}/>`;
  const { state, requested, topologies, reverts, limits, windows, started_at: began, finished_at: ended } = rollout;
  const ending = requested === "cancel", stuck = stuckIn(rollout), waves = [...new Set(topologies.map(({ wave }) => wave))];
  return html`<${Way} name="Rollouts" to="#/rollouts">${nameOf(rollout)}<//>
    <div class="head"><h1><${Headline} rollout=${rollout}/></h1></div>
    ${state !== "proposed" && html`<${Bar} part=${rollout.progress.percent / 100} label="How far it is"/>`}
    ${state === "paused" && !ending && html`<${Stopped} why=${whyOf(rollout)} stuck=${stuck}/>`}
    <div class="change live rollout">
      <section class="steps">
        ${state === "proposed" && preview ? html`<${Planned} preview=${preview} intent=${rollout.intent}/>` : waves.map((wave) => html`<${Wave} key=${wave} number=${wave} rollout=${rollout} stuck=${stuck}/>`)}
      </section>
      <aside class="cost"><h2><${RolloutSign} of=${rollout} word/></h2>
        <dl class="figures">
          ${detailOf(rollout) && html`<div><dt>To</dt><dd><code>${detailOf(rollout)}</code></dd></div>`}
          ${reverts && html`<div><dt>Undoes</dt><dd><a class="link" href="#/rollouts/${reverts}">an earlier rollout</a></dd></div>`}
          <div><dt>Asked for</dt><dd class="num">${clock(rollout.created_at, now())} by ${rollout.requested_by}</dd></div>
          ${began && html`<div><dt>Took</dt><dd>${ended ? span((Date.parse(ended) - Date.parse(began)) / 1000) : html`<${Since} time=${began}/> so far`}</dd></div>`}
          ${rollout.reason && html`<div><dt>Why</dt><dd>${rollout.reason}</dd></div>`}
          ${windows.length > 0 && html`<div><dt>Only</dt><dd>${windows.map((window) => html`<p>${window}</p>`)}</dd></div>`}
          <div><dt>At once</dt><dd>${number(limits.at_once)} at most, ${number(limits.per_host)} on a host${limits.per_zone ? `, ${number(limits.per_zone)} in a zone` : ""}</dd></div>
          ${rollout.accepted.ids.length > 0 && html`<div><dt>Accepted</dt><dd>${rollout.accepted.ids.map((hazard) => html`<code>${hazard}</code> `)}</dd></div>`}
        </dl>
        ${trouble}
        ${ENDED.includes(state) ? may("operator") && html`<${Undo} rollout=${rollout}/>` : html`<${Controls} rollout=${rollout} stuck=${stuck} preview=${preview}/>`}
      </aside>
    </div>`;
}

/** @param {{ rollout: Rollout }} props */
function Headline({ rollout }) {
  const { state, requested, why, topologies } = rollout, name = nameOf(rollout), left = topologies.filter((one) => one.state === "skipped").length;
  if (state === "proposed") return html`${name} on ${plural(topologies.length, "deployment")}. <span>Nothing has been sent yet.</span>`;
  if (state === "succeeded") return html`${name}: done on ${plural(topologies.length - left, "deployment")}. ${left > 0 && html`<span>${number(left)} skipped.</span>`}`;
  if (state === "cancelled") return html`${name}: cancelled after ${doneOf(rollout)}.`;
  return html`${name}: ${doneOf(rollout)} ${succeeded(rollout) === 1 ? "is" : "are"} done. <span>${requested === "cancel" ? "Ending at the next safe points." : state === "paused" ? "It has stopped." : why ? `${whyOf(rollout)}.` : "Under way."}</span>`;
}

const linkTo = (/** @type {RolloutTopology} */ { topology, plan }) => `#/t/${topology}${plan ? `/plan/${plan}` : ""}`;

/** What stopped it, and what to do next. @param {{ why: string, stuck: RolloutTopology[] }} props */
function Stopped({ why, stuck }) {
  const it = stuck.length > 1 ? "them" : "it", isOver = stuck.every(({ state }) => state === "succeeded");
  const next = isOver ? "See what came up. “Go on” takes it as seen." : `See what is missing, and mend that: “Go on” tries ${it} again. Or go on without ${it}.`;
  return html`<div class="notice" role="alert"><p><b>Why it has stopped:</b> ${why}.</p>
    <p class="more">Nothing else begins until it goes on. ${stuck.length > 0 && may("operator") && next}</p>
    ${stuck.map((one) => html`<a key=${one.topology} class="button" href=${isOver ? `#/t/${one.topology}` : linkTo(one)}>${one.plan && !isOver ? "See the plan on" : "See"} ${one.topology}</a> `)}</div>`;
}

/** Active and failed deployments get a row each; the rest are grouped by state. @param {{ number: number, rollout: Rollout, stuck: RolloutTopology[] }} props */
function Wave({ number: wave, rollout, stuck }) {
  const members = rollout.topologies.filter((one) => one.wave === wave), alone = members.filter(({ state }) => !TOGETHER[state]);
  const row = (/** @type {RolloutTopology} */ one) => {
    const { topology, state, percent, why } = one, waits = stuck.includes(one);
    return html`<li key=${topology} class=${waits ? "failed" : "now"}><h3><a href=${linkTo(one)}>${topology}</a> <span class="more">${state === "failed" ? "failed" : waits ? "needs a look" : "is being changed"}</span></h3>
      ${!waits && html`<${Bar} part=${percent / 100} label="How far ${topology} is"/>`}
      ${why && !rollout.why?.includes(why) && html`<p class="more">${sentence(tidy(why))}</p>`}</li>`;
  };
  const group = (/** @type {string} */ state) => {
    const alike = members.filter((one) => one.state === state), [kind, one, more] = state === "waiting" && ENDED.includes(rollout.state) ? ["", "was not changed", "were not changed"] : TOGETHER[state];
    const names = alike.map((member, i) => html`${i > 0 && ", "}<a href=${linkTo(member)}>${member.topology}</a>`);
    return alike.length > 0 && html`<li key=${state} class=${kind}>${alike.length > FEW ? html`<h3>${number(alike.length)} ${more}</h3><p class="more">${names}</p>` : html`<h3>${names} <span class="more">${alike.length > 1 ? more : one}</span></h3>`}</li>`;
  };
  return html`<h2>Wave ${wave} <span class="count">${plural(members.length, "deployment")}</span></h2><ol class="wave">${group("succeeded")}${alone.map(row)}${group("waiting")}${group("skipped")}</ol>`;
}

/** What can be asked of a rollout that has not ended. @param {{ rollout: Rollout, stuck: RolloutTopology[], preview?: RolloutPreview }} props */
function Controls({ rollout, stuck, preview }) {
  const { id, state, requested } = rollout;
  const [problem, setProblem] = useState(/** @type {Problem | null} */ (null)), [failure, setFailure] = useState(""), [busy, setBusy] = useState(false);
  const [accepted, setAccepted] = useState(/** @type {string[]} */ ([]));
  if (!may("operator")) return html`<p class="more">${LOOK_ONLY}</p>`;
  const ask = async (/** @type {string} */ what, /** @type {object} */ body = {}) => {
    setBusy(true);
    setFailure("");
    try {
      await post(`rollouts/${id}/${what}`, ["pause", "cancel"].includes(what) ? undefined : body);
      setProblem(null);
      setAccepted([]);
    } catch (error) {
      if (error instanceof Refusal) setProblem(error.problem);
      else setFailure(/** @type {Error} */ (error).message);
    }
    setBusy(false);
    readAgain(`rollouts/${id}`);
  };
  const foreseen = (preview?.topologies ?? []).flatMap((one) => one.hazards), needed = preview?.consent_needed ?? [];
  const toConfirm = state === "proposed" ? hazardsToConfirm(foreseen, [...needed, ...rollout.accepted.ids]) : foreseen.filter((hazard) => needed.includes(hazard.id));
  const lacking = problem?.code === "consent_required" ? problem.hazards ?? [] : [];
  const toAccept = [...toConfirm, ...lacking.filter((hazard) => !toConfirm.some((other) => other.id === hazard.id))];
  const rests = busy || Boolean(requested);
  const button = (/** @type {string} */ what, /** @type {string} */ label) => html`<button type="button" class="button" disabled=${rests} onClick=${() => ask(what)}>${label}</button>`;
  // A proposal does not start before its hazards are known.
  const start = (/** @type {string} */ what, /** @type {string} */ verb) =>
    html`<${StartButton} toAccept=${toAccept} accepted=${accepted} verb=${verb} busy=${false} disabled=${rests || (state === "proposed" && !preview)} onClick=${() => ask(what, { accept: accepted })}/>`;
  return html`${toAccept.length > 0 && html`<${Consent} hazards=${toAccept} accepted=${accepted} set=${setAccepted}/>`}
    <div class="controls">
      ${state === "proposed" && start("start", "Start")}${state === "running" && button("pause", "Pause")}${state === "paused" && start("resume", "Go on")}
      ${button("cancel", "Cancel")}
    </div>
    ${!requested && stuck.filter((one) => one.state !== "succeeded").map(({ topology }) => html`<p key=${topology} class="without"><button type="button" class="button" disabled=${rests} onClick=${() => ask("resume", { skip: [topology], accept: accepted })}>Go on without ${topology}</button></p>`)}
    ${["running", "paused"].includes(state) && html`<p class="more">Plans at work pause and end at their next safe points. What was changed stays so.</p>`}
    ${failure && html`<p class="bad" role="alert"><${Phase} is="down"/> ${failure}</p>`}
    ${problem && problem.code !== "consent_required" && html`<${Refused} is=${problem}/>`}`;
}
