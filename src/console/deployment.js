// One deployment: how it is doing, what needs a hand, where everything is, and what happened.
import { html, useState } from "./vendor/preact-htm.js";
import { now } from "./api.js";
import { Backups } from "./backups.js";
import { Source } from "./source.js";
import { concerns } from "./concerns.js";
import { Drawing } from "./drawing.js";
import { Drills } from "./drills.js";
import { History, useHistory, useThen } from "./history.js";
import { INTENTS, previewOf } from "./intents.js";
import { useReading } from "./live.js";
import { Mute, Muted } from "./mutes.js";
import { isCopied, picture, slotsToMove } from "./picture.js";
import { LOOK_ONLY, may } from "./session.js";
import { Address, Bar, Loading, Phase, Refused, SIGN_OF_SEVERITY, Since, Utc } from "./signs.js";
import { isGivenUp, lossOf, stories, withoutWrites } from "./stories.js";
import { clock, kindOf, list, milliseconds, number, plural, sentence, span, tidy } from "./words.js";

/** An older look is stale. In a large fleet, an unchanged look is stored every 15 seconds. */
const OLD_MS = 30_000;
const FIRST_STORIES = 8;
/** The event types shown in the journal. Plan steps are too numerous to include. */
const TOLD = "topology.*,data.*,backup.failed,plan.proposed,plan.queued,plan.paused,plan.resumed,plan.succeeded,plan.failed,plan.cancelled,plan.superseded,node.*,failover.*,slots.*,finding.*,sentinel.*,primary.*,split_brain.*";

/** @param {{ name: string }} props */
export function Deployment({ name }) {
  const { data, problem } = useReading(`topologies/${name}`);
  /** @type {Topology | undefined} */
  const topology = data;
  const cluster = topology?.spec.mode === "cluster";
  const findings = useReading(`findings?open=true&topology=${name}`, { whole: true });
  const observation = useReading(`topologies/${name}/observation`);
  const survivability = useReading(`topologies/${name}/survivability`);
  const slots = useReading(cluster ? `topologies/${name}/slots` : null);
  const past = useHistory(name), then = useThen(topology, past);
  if (problem?.status === 404) return html`<div class="head"><h1>There is no deployment “${name}”.</h1></div><p><a class="link" href="#/">All deployments</a></p>`;
  if (problem) return html`<${Refused} is=${problem}/>`;
  if (!topology) return html`<${Loading}/>`;
  const seen = picture(topology), { spec, status, labels, version } = topology;
  const todo = concerns({ name, mode: spec.mode, since: status.since, drained: seen.drained }, findings.data ?? []);
  // A fault is found only when it has lasted for a while. Until then, the reason of the phase is all that is known.
  const unexplained = status.reason && (status.phase === "unknown" || (["down", "degraded"].includes(status.phase)
    && !todo.some(({ severity }) => severity === "critical" || (severity === "warning" && status.phase === "degraded"))));
  const age = status.observed_at ? now() - milliseconds(status.observed_at) : 0;
  const nodes = spec.nodes.length + seen.sentinels.length;
  const needsFullCoverage = spec.settings?.["cluster-require-full-coverage"] !== "no";
  return html`
    <div class="head topo"><h1>${name} <span class=${status.writes === "none" && status.phase === "down" ? "bad" : ""}><${Lead} topology=${topology} seen=${seen} observation=${observation.data}/></span></h1><${Changes} name=${name} mode=${spec.mode}/></div>
    <p class="facts"><${Phase} is=${status.phase} word/><span>${kindOf({ mode: spec.mode, shards: seen.rows.length, nodes })}</span>
      ${Object.entries(labels).map(([key, value]) => html`<span>${key}:${value}</span>`)}<span>Version ${version}</span>
      ${may("operator") && html`<a class="link" href="#/t/${name}/keys">What is in the keys</a>`}
      ${age > OLD_MS && html`<span class="old">Last looked at ${span(age / 1000)} ago</span>`}</p>
    ${unexplained && html`<p class="reason">${sentence(tidy(status.reason ?? "").replace(cluster ? "" : /^Shard 0: /, ""))}</p>`}
    ${status.active_plan && html`<${ActivePlan} name=${name} id=${status.active_plan} seen=${seen}/>`}
    <${Concerns} all=${todo}/>
    <${Muted} findings=${findings.data ?? []}/>
    <div class="side-by-side">
      <div>${then ? html`<${Then} cluster=${cluster} then=${then} past=${past}/>`
        : html`<${Drawing} name=${name} cluster=${cluster} needsFullCoverage=${needsFullCoverage} picture=${seen} survivability=${survivability.data} observation=${observation.data} keys=${cluster ? slots.data?.shards : undefined} onNear=${past.setNear}/>`}
        <${Source} name=${name} topology=${topology}/>
        <${Backups} name=${name} topology=${topology}/>
        <${Drills} name=${name} topology=${topology}/></div>
      <div><${History} past=${past}/><${Journal} name=${name} topology=${topology}/></div>
    </div>`;
}

/** The nodes as they were. @param {{ cluster: boolean, then: NonNullable<ReturnType<typeof useThen>>, past: import("./history.js").Past }} props */
function Then({ cluster, then: { at, picture: seen, observation, keys }, past: { setAt, setNear } }) {
  const back = () => setAt(null), title = `Nodes at ${clock(at, now())}`;
  if (seen) return html`<${Drawing} name=${null} cluster=${cluster} picture=${seen} observation=${observation} keys=${cluster ? keys : undefined} title=${title} onNear=${setNear} onBack=${back}/>`;
  return html`<section class="drawing"><div class="bar-top"><h2>${title}</h2></div>
    <p class="nothing">How the nodes were then is not known. Reeve keeps that for a week. <button type="button" class="link" onClick=${back}>Back to now</button></p></section>`;
}

/** The headline: whether writes are accepted, and which shards have no replica to promote. @param {{ topology: Topology, seen: import("./picture.js").Picture, observation?: Observation }} props */
function Lead({ topology: { status, spec }, seen: { rows, drained }, observation }) {
  const shards = (/** @type {typeof rows} */ of) => (spec.mode !== "cluster" ? "" : of.length > 3 ? plural(of.length, "shard") : `${of.length > 1 ? "shards" : "shard"} ${list(of.map((row) => String(row.index)))}`);
  const dead = rows.filter((row) => row.writes === "none"), alone = rows.filter((row) => row.primary && !isCopied(row, observation));
  if (status.phase === "creating") return status.active_plan ? "is being created." : "is not created yet. Its plan, in the journal, is only proposed or has stopped.";
  if (status.phase === "unknown") return status.reason ? "cannot be judged now." : "has not been seen lately.";
  if (status.writes == null) return `needs a look. ${tidy(status.reason ?? "Nobody can tell who takes its writes.")}`;
  // `since` is the beginning of the phase, in which writes may have stopped later.
  if (status.writes === "none" && status.phase === "down") return html`takes no writes, and has been down for <${Since} time=${status.since ?? status.observed_at}/>.`;
  if (status.writes === "none") return `takes no writes. ${tidy(status.reason ?? "")}`;
  if (dead.length) return `takes no writes for ${shards(dead)}.`;
  if (status.writes === "some") return `takes some writes alone. ${tidy(status.reason ?? "")}`;
  if (alone.length) return `takes all writes, but ${[shards(alone), alone.length > 1 ? "have" : "has"].filter(Boolean).join(" ")} nobody to take over.`;
  if (drained.length) return `takes all writes while ${list(drained)} is drained.`;
  if (status.findings.critical) return "takes all writes, but needs a hand.";
  return status.phase === "steady" ? "takes all writes, and all of its nodes answer." : "takes all writes.";
}

/** The menu of changes; each opens a preview. @param {{ name: string, mode: string }} props */
function Changes({ name, mode }) {
  if (!may("operator")) return null;
  const possible = Object.entries(INTENTS).filter(([, { group, only }]) => group && (!only || only.includes(mode)));
  const groups = [...new Set(possible.map(([, { group }]) => group))];
  return html`<details class="menu"><summary class="button">Change…</summary><div>
    ${groups.map((group) => html`<h2>${group}</h2><ul>${possible.filter(([, form]) => form.group === group).map(([kind, form]) => html`<li><a href=${previewOf(name, { kind })}>${form.name}…</a></li>`)}</ul>`)}
    <h2>Reeve alone</h2><ul><li><a href="#/t/${name}/forget">Forget it, and leave the nodes…</a></li></ul>
    <p class="note">Each opens a preview. Nothing is changed by looking.</p></div></details>`;
}

/** @param {{ name: string, id: string, seen: import("./picture.js").Picture }} props */
function ActivePlan({ name, id, seen }) {
  const { data } = useReading(`plans/${id}`, { every: 2_000 });
  /** @type {Plan | undefined} */
  const plan = data;
  if (!plan) return null;
  const slots = plan.estimate.slots ?? 0, { steps_done: done, steps_total: steps } = plan.progress;
  const moved = slots - slotsToMove(seen.rows);
  return html`<section class="running" aria-label="Running plan"><div><b>${INTENTS[plan.intent.kind]?.name}</b> <span>${plan.state}</span></div>
    <${Bar} part=${slots ? moved / slots : steps ? done / steps : 0} label="How far it is"/>
    <span class="num">${slots ? `${number(moved)} of ${number(slots)} slots` : `${number(done)} of ${plural(steps, "step")}`}</span>
    <a class="button" href="#/t/${name}/plan/${id}">Watch</a></section>`;
}

/** @param {{ all: import("./concerns.js").Concern[] }} props */
export function Concerns({ all }) {
  const [more, setMore] = useState(false);
  const risks = all.filter((concern) => concern.severity === "info"), faults = all.filter((concern) => concern.severity !== "info");
  const row = (/** @type {import("./concerns.js").Concern} */ { finding, key, severity, title, detail, since, go, act, doc, actions = [] }) => html`<li key=${key} class=${severity}><${Phase} is=${SIGN_OF_SEVERITY[severity]}/>
    <div><p>${title}</p><p class="more">${detail}</p>${actions.length > 0 && html`<details class="advice" open=${severity === "critical"}><summary>What to do</summary>
      <ol>${actions.map(({ text, command, way }) => html`<li>${text}${way && way.go !== go && may("operator") && html` <a class="link" href=${way.go}>${way.act}</a>`}${command && html`<pre>${command}</pre>`}</li>`)}</ol>
      ${doc && html`<p class="more"><a class="link" href=${doc.slice(1)} target="_blank" rel="noreferrer">More in the manual</a></p>`}</details>`}
      ${finding && html`<${Mute} finding=${finding}/>`}</div>
    ${since ? html`<${Since} time=${since}/>` : html`<span/>`}
    ${go ? may("operator") ? html`<a class="button ${severity === "critical" ? "main" : ""}" href=${go}>${act}</a>` : html`<span class="button off" title=${LOOK_ONLY}>${act}</span>` : html`<span/>`}</li>`;
  if (!all.length) return null;
  return html`<section class="todo" aria-label="Needs a hand">${(faults.length > 0 || more) && html`<ul class="needs">${faults.map(row)}${more && risks.map(row)}</ul>`}
    ${risks.length > 0 && html`<p class="more risks"><button type="button" class="link" aria-expanded=${more} onClick=${() => setMore(!more)}>${more ? "Hide" : "Show"} ${plural(risks.length, "note")} that can wait</button></p>`}
    ${!may("operator") && (more || faults.length > 0) && html`<p class="more">${LOOK_ONLY} Operators see what each of these would send.</p>`}</section>`;
}

/** @param {{ name: string, topology: Topology }} props */
function Journal({ name, topology }) {
  const [more, setMore] = useState(false);
  const events = useReading(`events?topology=${name}&order=desc&limit=200&types=${TOLD}`), incidents = useReading(`topologies/${name}/incidents?limit=50`);
  if (!events.data || !incidents.data) return html`<aside class="journal"><h2>Journal <${Utc}/></h2><${Loading}/></aside>`;
  const told = stories(events.data.items, incidents.data.items);
  const shardOf = (/** @type {Incident} */ incident) => {
    const shard = topology.layout.shards.find((other) => other.id === incident.shards[0]);
    return topology.spec.mode === "cluster" && shard ? ` of shard ${shard.index}` : "";
  };
  const text = (/** @type {ReturnType<typeof stories>[number]} */ story) => {
    if (story.kind === "event") return html`<div>${story.text}</div>`;
    if (story.kind === "plan") return html`<a href="#/t/${name}/plan/${story.id}"><b>${story.what}</b> <span>by ${story.by}${story.state !== "succeeded" && `, ${story.state}`}${story.steps > 0 && `, ${plural(story.steps, "step")}`}${story.took && ` in ${story.took}`}</span>${story.reason && html`<q>${story.reason}</q>`}</a>`;
    const { incident } = story;
    return html`<a href="#/t/${name}/incident/${incident.id}"><b>${incident.new_primary ? `Failover${shardOf(incident)}` : isGivenUp(incident) ? `Failover${shardOf(incident)} given up` : incident.cause === "split_brain" ? "Two primaries" : incident.cause === "deletion" ? "Keys deleted at once" : `Outage${shardOf(incident)}`}</b>
      <span>${incident.new_primary ? html`<${Address} is=${incident.old_primary}/> → <${Address} is=${incident.new_primary}/><br/>${[withoutWrites(incident) && `${withoutWrites(incident)} without writes`, lossOf(incident)].filter(Boolean).join(", ")}`
        : incident.cause === "deletion" ? lossOf(incident) : incident.ended_at ? `over after ${span((milliseconds(incident.ended_at) - milliseconds(incident.began_at)) / 1000)}` : incident.cause === "split_brain" ? "both take writes" : "nobody has taken over"}</span></a>`;
  };
  return html`<aside class="journal"><h2>Journal <${Utc}/></h2><ol>${!told.length && html`<li><span class="none">No event was recorded</span></li>`}
    ${told.slice(0, more ? undefined : FIRST_STORIES).map((story) => html`<li class=${story.kind}><time class="num" datetime=${story.at}>${clock(story.at, now())}</time>${text(story)}</li>`)}</ol>
    ${told.length > FIRST_STORIES && !more && html`<button type="button" class="link" onClick=${() => setMore(true)}>${told.length - FIRST_STORIES} earlier</button>`}</aside>`;
}
