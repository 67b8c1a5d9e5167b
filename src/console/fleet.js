// All deployments: what is broken first, and since when.
import { html, useEffect, useMemo, useState } from "./vendor/preact-htm.js";
import { now } from "./api.js";
import { causeOf } from "./concerns.js";
import { useReading } from "./live.js";
import { slotsToMove, picture } from "./picture.js";
import { rolloutOf } from "./new_rollout.js";
import { RolloutsUnderWay } from "./rollouts.js";
import { selectionOf } from "./selection.js";
import { LOOK_ONLY, may } from "./session.js";
import { Address, Bar, Loading, Phase, Refused, Shape, Since, Utc, phaseWord } from "./signs.js";
import { lossOf, withoutWrites } from "./stories.js";
import { INTENTS } from "./intents.js";
import { clock, kindOf, milliseconds, number, plural, tidy } from "./words.js";

const ORDER = ["down", "unknown", "degraded", "deleting", "creating", "changing", "steady"];
const WEEK_MS = 7 * 86_400_000;
/** With more steady deployments than this, the list is compact. */
const MANY = 40;
/** Only this many non-steady deployments are polled individually. A zone loss can affect hundreds. */
const CLOSELY = 12;

/** Whether a deployment is what somebody looks for: each word is in its name, its mode, a label or an address. */
const matches = (/** @type {string[]} */ words, /** @type {string} */ text) => words.every((word) => text.includes(word));

/** Whether a deployment needs no look. One that has lost its keys is steady, and has a critical finding. */
const isCalm = (/** @type {Glance} */ glance) => glance.phase === "steady" && !glance.findings.critical;

export function Fleet() {
  const [sought, setSought] = useState(""), [phase, setPhase] = useState("");
  const fleet = useReading("fleet", { whole: true, types: /^(topology|plan|node|failover|finding|slots|primary|split_brain)\.(?!step)/ });
  // Layouts rarely change, and this list is long.
  const full = useReading("topologies", { whole: true, every: 300_000, types: /^(topology|primary)\./ });
  const findings = useReading("findings?open=true", { whole: true, types: /^finding\./ });
  /** @type {Glance[] | undefined} */
  const all = fleet.data;
  /** @type {Map<string, Topology>} */
  const known = useMemo(() => new Map((full.data ?? []).map((/** @type {Topology} */ topology) => [topology.name, topology])), [full.data]);
  const texts = useMemo(() => new Map((all ?? []).map((glance) => [glance.name, textOf(glance, known.get(glance.name))])), [all, known]);
  // Hide non-matching rows: removing and re-adding hundreds on each keystroke would be too slow.
  const steady = useMemo(() => (all ?? []).filter(isCalm).sort((a, b) => a.name.localeCompare(b.name)), [all]);
  const down = (all ?? []).filter((glance) => glance.phase === "down").length;
  useEffect(() => { document.title = down ? `${number(down)} down · Reeve` : "Reeve"; }, [down]);
  if (fleet.problem) return html`<${Refused} is=${fleet.problem}/>`;
  if (!all) return html`<${Loading}/>`;
  if (!all.length) return html`<${NothingYet}/>`;

  const words = sought.toLowerCase().split(/\s+/).filter(Boolean);
  const found = all.filter((glance) => (!phase || glance.phase === phase) && matches(words, texts.get(glance.name) ?? glance.name));
  const loud = found.filter((glance) => !isCalm(glance)).sort((a, b) =>
    ORDER.indexOf(a.phase) - ORDER.indexOf(b.phase) || b.findings.critical - a.findings.critical || a.name.localeCompare(b.name));
  const wanted = new Set(found), calm = steady.filter((glance) => wanted.has(glance));
  const open = (/** @type {KeyboardEvent} */ event) => {
    const first = loud[0] ?? calm[0];
    if (event.key === "Enter" && first) location.hash = `#/t/${first.name}`;
  };
  // The URL may list hundreds of names, so build it on click rather than on each keystroke.
  const change = () => { location.hash = rolloutOf({ select: selectionOf(found.map(({ name }) => name), words, [...known.values()]) }); };
  const filter = (/** @type {string} */ of, /** @type {unknown} */ name, /** @type {number} */ count) =>
    html`<button type="button" aria-pressed=${phase === of} onClick=${() => setPhase(phase === of ? "" : of)}>${name} <b>${number(count)}</b></button>`;
  return html`
    <div class="head"><h1><${Headline} all=${all}/></h1></div>
    <div class="seek" role="search">
      <label class="search"><svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><circle cx="7" cy="7" r="4.6" class="line"/><path d="M10.5 10.5L14 14" class="line"/></svg>
        <input type="search" placeholder="Name, team:shop, or an address" aria-label="Search deployments" value=${sought} onInput=${(/** @type {any} */ event) => setSought(event.target.value)} onKeyDown=${open}/><kbd aria-hidden="true">/</kbd></label>
      <div class="filters" role="group" aria-label="Phase">${filter("", "All", all.length)}
        ${ORDER.map((of) => [of, all.filter((glance) => glance.phase === of).length]).filter(([, count]) => count)
          .map(([of, count]) => filter(String(of), html`<${Phase} is=${of}/>${phaseWord(String(of))}`, Number(count)))}</div>
      ${may("operator") && found.length > 0 && known.size > 0 && html`<button type="button" class="button many" onClick=${change}>Change ${found.length === 1 ? "this one" : `${found.length === all.length ? "all" : "these"} ${number(found.length)}`}…</button>`}
    </div>
    <${RolloutsUnderWay}/>
    <div class="fleet">
      <div>
        ${loud.length > 0 && html`<section aria-label="Needs a look"><ul class="loud ${loud.length > 7 ? "tight" : ""}">
          ${loud.map((glance, i) => html`<${Loud} key=${glance.name} closely=${i < CLOSELY} glance=${glance} topology=${known.get(glance.name)} findings=${findings.data ?? []}/>`)}</ul></section>`}
        <section hidden=${!calm.length}><h2>Steady <span class="count">${number(calm.length)}</span></h2>
          <ul class="steady-list ${calm.length > MANY ? "dense" : ""}">${steady.map((glance) => html`<li key=${glance.name} hidden=${!wanted.has(glance)}><${Calm} glance=${glance} topology=${known.get(glance.name)} dense=${calm.length > MANY || !wanted.has(glance)}/></li>`)}</ul></section>
        ${!found.length && html`<p class="nothing">No deployment matches ${sought ? `“${sought}”` : "this"}${phase && ` among those that are ${phaseWord(phase).toLowerCase()}`}.${" "}
          <button type="button" class="link" onClick=${() => { setSought(""); setPhase(""); }}>Show all ${number(all.length)}</button></p>`}
      </div>
      <${Failovers} known=${known}/>
    </div>`;
}

/** @param {Glance} glance @param {Topology | undefined} topology */
function textOf({ name, mode }, topology) {
  const labels = Object.entries(topology?.labels ?? {}).map(([key, value]) => `${key}:${value}`);
  return [name, mode, ...labels, ...(topology?.spec.nodes ?? []).map((node) => node.address)].join(" ").toLowerCase();
}

const To = (/** @type {{ name: string }} */ { name }) => html`<a href="#/t/${name}">${name}</a>`;

/** The answer to "is anything broken, where, since when?". @param {{ all: Glance[] }} props */
function Headline({ all }) {
  const by = (/** @type {string} */ phase) => all.filter((glance) => glance.phase === phase);
  const down = by("down"), degraded = by("degraded"), unknown = by("unknown");
  const who = (/** @type {Glance[]} */ of, /** @type {string} */ one, /** @type {string} */ many) => {
    if (of.length > 2) return `${number(of.length)} deployments ${many}. `;
    return of.length > 0 && html`${of.map((glance, i) => html`${i > 0 && " and "}<${To} name=${glance.name}/>`)} ${of.length > 1 ? many : one}. `;
  };
  const critical = all.filter(({ phase, findings }) => findings.critical > 0 && !["down", "degraded", "unknown"].includes(phase));
  const alarm = who(critical, "has a critical finding", "have critical findings");
  if (!down.length && !degraded.length && !unknown.length) {
    if (alarm) return html`<span class="bad">${alarm}</span>`;
    if (all.every(({ phase }) => phase === "steady")) return "Everything takes writes, and all nodes answer.";
    const changing = by("changing"), isServing = (/** @type {Glance} */ { writes }) => writes === "all";
    return html`${who(by("creating"), "is being created", "are being created")}${who(by("deleting"), "is being deleted", "are being deleted")}
      ${changing.every(isServing) ? who(changing, "is changing, and takes all writes", "are changing, and take all writes") : who(changing, "is changing", "are changing")}${by("steady").length > 0 && "Everything else takes writes."}`;
  }
  const [first] = down;
  return html`<span class="bad">${down.length === 1 && first.since && first.writes && first.writes !== "all"
    ? html`<${To} name=${first.name}/> takes ${first.writes === "none" ? "no" : "only some"} writes, and has been down for <${Since} time=${first.since}/>. ` : who(down, "is down", "are down")}${alarm}</span>
    ${degraded.every(({ writes }) => writes === "all") ? who(degraded, "is degraded, but takes all writes", "are degraded, but take all writes") : who(degraded, "is degraded", "are degraded")}${who(unknown, "has not been seen lately", "have not been seen lately")}`;
}

/** The reason for the phase, without the shard prefix outside cluster mode. @param {Glance} glance */
const reasonOf = ({ mode, reason }) => tidy(reason ?? "").replace(mode === "cluster" ? "" : /^Shard 0: /, "").replace(/\.$/, "");

/** The row of a deployment that needs a look, with its problem and remedy. @param {{ glance: Glance, closely: boolean, topology?: Topology, findings: FleetFinding[] }} props */
function Loud({ glance, closely, topology: listed, findings }) {
  const { data } = useReading(closely ? `topologies/${glance.name}` : null);
  /** @type {Topology | undefined} */
  const topology = data ?? listed;
  const first = causeOf(glance, findings);
  // A fault can be older than the phase, as a dead node is after its failover.
  const since = first?.since && milliseconds(first.since) < milliseconds(glance.since) ? first.since : glance.since;
  // A click on the row opens the deployment, unless it hits a link or text is selected.
  const open = (/** @type {any} */ { target }) => {
    if (!target.closest("a") && getSelection()?.isCollapsed) location.hash = `#/t/${glance.name}`;
  };
  const plan = topology?.status.active_plan;
  return html`<li class="t-${glance.phase}" onClick=${open}><${Phase} is=${glance.phase}/>
    <div class="name"><a href="#/t/${glance.name}">${glance.name}</a><span>${kindOf(glance)}</span></div>
    <div class="what">${(!plan || glance.phase === "down" || first?.severity === "critical")
      && html`<p>${first?.title ?? reasonOf(glance)}${since && html` <span class="since"><${Since} time=${since}/></span>`}</p>${first && html`<p class="more">${first.detail}</p>`}${first?.go && html`<p class="more">${first.advice}</p>`}`}
      ${plan && html`<${Running} id=${plan} topology=${topology}/>`}</div>
    ${topology ? html`<${Shape} of=${topology} zoom=${1.6}/>` : html`<span/>`}
    <div class="do">${plan ? html`<a class="button" href="#/t/${glance.name}/plan/${plan}">Watch</a>`
      : first?.go && (may("operator") ? html`<a class="button ${first.severity === "critical" ? "main" : ""}" href=${first.go}>${first.act}</a>`
        : html`<span class="button off" title=${LOOK_ONLY}>${first.act}</span>`)}</div></li>`;
}

/** @param {{ id: string, topology?: Topology }} props */
function Running({ id, topology }) {
  const { data } = useReading(`plans/${id}`, { every: 2_000 });
  /** @type {Plan | undefined} */
  const plan = data;
  if (!plan) return html`<p>A plan is under way</p>`;
  const { steps_done: done, steps_total: steps } = plan.progress;
  const slots = plan.estimate.slots ?? 0, left = topology && slots ? slotsToMove(picture(topology).rows) : 0;
  const name = INTENTS[plan.intent.kind]?.name ?? plan.intent.kind;
  return slots ? html`<p>${name}: ${number(slots - left)} of ${number(slots)} slots have moved</p><${Bar} part=${1 - left / slots} label="Slots that have moved"/>`
    : html`<p>${name}: ${number(done)} of ${plural(steps, "step")}${plan.waiting && html` <span class="since">${plan.state === "paused" ? "paused" : "waits"}</span>`}</p><${Bar} part=${steps ? done / steps : 0} label="Steps done"/>`;
}

/** @param {{ glance: Glance, topology?: Topology, dense: boolean }} props */
const Calm = ({ glance, topology, dense }) => useMemo(() => html`<a href="#/t/${glance.name}"><b>${glance.name}</b>${glance.findings.warning > 0 && html`<${Phase} is="risk"/>`}
  ${dense ? glance.shards > 8 && html`<span class="end-of">${plural(glance.shards, "shard")}</span>` : html`<span>${kindOf(glance).replace(/^Cluster, /, "")}</span>`}
  ${topology && !(dense && glance.shards > 8) && html`<${Shape} of=${topology}/>`}</a>`, [glance, topology, dense]);

/** The failovers of the past week, the newest first. @param {{ known: Map<string, Topology> }} props */
function Failovers({ known }) {
  const { data } = useReading("incidents?limit=50", { types: /^(failover|slots|split_brain|data)\./ });
  /** @type {Incident[]} */
  const recent = (data?.items ?? []).filter((/** @type {Incident} */ incident) => now() - milliseconds(incident.began_at) < WEEK_MS).slice(0, 12);
  return html`<aside><h2>Failovers <${Utc}/></h2><ol class="recent">${data && !recent.length && html`<li class="none">None in the past week</li>`}
    ${recent.map((incident) => {
      const topology = known.get(incident.topology), shard = topology?.layout.shards.find((other) => other.id === incident.shards[0]);
      // An incident never ends if its deployment was removed while down. The name may have been reused.
      const isLeft = !incident.ended_at && known.size > 0 && !(milliseconds(topology?.created_at) <= milliseconds(incident.began_at));
      const which = topology?.spec.mode === "cluster" && shard ? ` shard ${shard.index}` : "";
      return html`<li key=${incident.id}><a href="#/t/${incident.topology}/incident/${incident.id}"><time class="num" datetime=${incident.began_at}>${clock(incident.began_at, now())}</time>
        <div><b>${incident.topology}</b>${which}
          ${incident.old_primary && html`<p><${Address} is=${incident.old_primary}/> → ${incident.new_primary ? html`<${Address} is=${incident.new_primary}/>` : incident.ended_at ? "itself" : isLeft ? "nobody" : "nobody yet"}</p>`}
          <p class=${incident.ended_at || isLeft ? "" : "bad"}>${isLeft ? "given up while it was down" : incident.ended_at ? [incident.cause === "split_brain" && "two primaries", withoutWrites(incident) && `${withoutWrites(incident)} without writes`, lossOf(incident)].filter(Boolean).join(", ")
            : html`${incident.cause === "split_brain" ? "two primaries" : "no writes"} for <${Since} time=${incident.began_at}/>`}</p></div></a></li>`;
    })}</ol></aside>`;
}

const NothingYet = () => html`<div class="head"><h1>No deployment yet. <span>Reeve makes one from empty nodes, or takes over one that runs.</span></h1></div>
  <p class="row"><a class="button main" href="#/advice">Plan a new one</a> <a class="button" href="#/create">Create one</a> <a class="button" href="#/adopt">Take one over</a></p>`;
