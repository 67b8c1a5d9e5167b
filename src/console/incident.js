// One failover, outage or split brain: what happened, when nobody took writes, and what is left to do.
import { html } from "./vendor/preact-htm.js";
import { now } from "./api.js";
import { concerns } from "./concerns.js";
import { useReading } from "./live.js";
import { may } from "./session.js";
import { Address, Loading, Refused, Since, useClock } from "./signs.js";
import { isGivenUp, tell, withoutWrites } from "./stories.js";
import { clock, milliseconds, number, plural, sentence, shorten, span, tidy } from "./words.js";

/** How far before and after an incident to search for related events. */
const BEFORE_MS = 10_000, AFTER_MS = 60_000;
const AROUND = "node.*,slots.*,sentinel.*,failover.*,split_brain.*,finding.opened,finding.closed";

/** @type {Record<string, [string, string]>} */
const CAUSES = {
  election: ["Election", "the primary failed, and no plan replaced it"], planned: ["Plan", "a plan handed it over"], external: ["Hand", "not by Reeve, nor by a vote"],
  automatic: ["Reeve", "by an automatic failover"], outage: ["Nobody", "no other node has taken over"], split_brain: ["Two nodes", "each took writes of its own"],
};

/** @param {number} seconds */
const roughly = (seconds) => (seconds < 1.5 || seconds > 59 ? span(seconds) : `${Math.round(seconds)} seconds`);

/** Bounds as they are: their middle was never seen. @param {{ at_least: number, at_most: number }} bounds */
function between({ at_least: least, at_most: most }) {
  const [from, to] = [roughly(least / 1000), roughly(most / 1000)];
  return from === to ? `about ${to}` : least < 1000 ? `at most ${to}` : `${from.replace(/ seconds$/, to.endsWith(" seconds") ? "" : " seconds")} to ${to}`;
}

/** @param {{ name: string, id: string }} props */
export function Incident({ name, id }) {
  const { data, problem } = useReading(`topologies/${name}/incidents?limit=200`);
  const topology = useReading(`topologies/${name}`), findings = useReading(`findings?open=true&topology=${name}`, { whole: true });
  /** @type {Incident | undefined} */
  const incident = data?.items.find((/** @type {Incident} */ other) => String(other.id) === id);
  const iso = (/** @type {number} */ time) => encodeURIComponent(new Date(time).toISOString());
  const until = incident?.ended_at ? `&until=${iso(milliseconds(incident.ended_at) + AFTER_MS)}` : "";
  const around = useReading(incident ? `events?topology=${name}&types=${AROUND}&limit=200&since=${iso(milliseconds(incident.began_at) - BEFORE_MS)}${until}` : null);
  if (problem) return html`<${Refused} is=${problem}/>`;
  if (!data || !topology.data || (incident && !around.data && !around.problem)) return html`<${Loading}/>`;
  if (!incident) return html`<div class="head"><h1>There is no such incident. <span>It may be older than what is listed.</span></h1></div><p><a class="link" href="#/t/${name}">Back to ${name}</a></p>`;
  return html`<${Story} incident=${incident} topology=${topology.data} events=${around.data?.items ?? []} findings=${findings.data}/>`;
}

/** @param {{ incident: Incident, topology: Topology, events: ReeveEvent[], findings?: FleetFinding[] }} props */
function Story({ incident, topology, events, findings }) {
  const { topology: name, cause, began_at: began, ended_at: ended, old_primary: old, new_primary: taker, lost, unavailable_ms: bounds } = incident;
  // A former primary that stops afterwards, as in a rolling restart, has not caused this.
  const silences = events.filter(({ at, data }) => data.node === old && data.since && milliseconds(at) >= milliseconds(began) - 1000 && (!ended || milliseconds(data.since) < milliseconds(ended)));
  // One look without an answer is no more than a suspicion.
  const silence = silences.find(({ type }) => type === "node.down") ?? silences[0];
  const planned = cause === "planned" && !silence && !lost && !incident.automatic, [by, how] = CAUSES[incident.automatic ? "automatic" : cause ?? "outage"] ?? ["–", cause];
  const first = milliseconds(began), silent = silence ? milliseconds(silence.data.since) : first;
  const shard = topology.layout.shards.find((other) => other.id === incident.shards[0]);
  const what = topology.spec.mode === "cluster" && shard ? `Shard ${shard.index} of ${name}` : name;
  const from = shorten(old), to = shorten(taker), loss = lost?.keys ? plural(lost.keys, "key") : lost?.bytes ? plural(lost.bytes, "byte") : null;
  const unsure = lost?.seconds ? `${lost.seconds} s` : null;
  const hasFailed = Boolean(silence) || cause === "election" || incident.automatic;
  // `failover.detected` adds nothing to `node.down`.
  const missed = silence?.type === "node.down" ? events.find(({ type }) => type === "failover.detected")?.id : undefined;
  const telling = incident.what_happened.map((happening) => happening.event);
  const moments = [
    ...(planned || !old || (taker && !hasFailed) || first > silent ? [] : [{ at: first, text: `${from} answers for the last time`, by: "the look before it fell silent", id: 0 }]),
    ...incident.what_happened.filter(({ event }) => event !== missed).map(({ at, text, event }) => ({ at: milliseconds(at), text: sentence(tidy(text)), by: `event ${event}`, id: event })),
    ...events.filter((event) => !telling.includes(event.id) && (event.data.node === old || /^(sentinel|slots)\./.test(event.type) || event.data.rule === "no_primary"))
      .map((event) => ({ at: milliseconds(event.type === "node.suspect" ? event.data.since ?? event.at : event.at), text: tidy(tell(event)), by: `event ${event.id}`, id: event.id })),
  ].sort((a, b) => a.at - b.at || a.id - b.id);
  const todo = concerns({ name, mode: topology.spec.mode }, (findings ?? []).filter((finding) => incident.left_to_do.includes(finding.id)));
  const isSplit = cause === "split_brain" && !taker, isDeletion = cause === "deletion";
  const headline = isDeletion ? `Most keys of ${incident.shards.length > 1 ? name : what} were deleted at once.`
    : incident.unwatched ? `${what} ${taker ? "failed over" : "was down"} while Reeve did not watch.`
    : planned && !ended ? `${what} is being handed over.`
    : isGivenUp(incident) ? `${what} was not handed over.`
    : planned ? `${what} was handed over${bounds ? `, with ${withoutWrites(incident)} without writes` : ""}.`
    : isSplit ? `${what} ${ended ? "had" : "has"} two primaries.`
    : !ended ? html`${what} has taken no writes for <${Since} time=${silence?.data.since ?? began}/>.`
    : bounds ? `${what} took no writes for ${between(bounds)}.` : `${what} ${taker ? "was without a primary" : "had no primary that Reeve could see"} for ${span((milliseconds(ended) - first) / 1000)}.`;
  const then = isDeletion ? `${loss} are gone. A client may have sent FLUSHALL or FLUSHDB.`
    : isGivenUp(incident) ? `A plan gave up the attempt, and ${from} goes on as primary.`
    : planned ? (ended ? `A plan had ${to} take over from ${from}. No loss was seen.` : `A plan has another node take over from ${from}.`)
    : taker ? `${silence ? `${from} fell silent; ${to} took over` : `${to} took over from ${from}`}. ${loss ? `${loss} or more may be lost${unsure ? `, all of its last ${unsure}` : ""}.` : unsure ? `No loss was seen, but what ${from} took in its last ${unsure} may be missing.` : hasFailed ? "Whether writes were lost is not known." : "Nothing was lost, as far as can be seen."}`
    : cause === "split_brain" ? "Two nodes accepted writes at the same time." : ended ? (loss ? `It serves again, without ${loss} that it had.` : "It serves again.") : `${from || "The primary"} fell silent, and nobody has taken over.`;
  return html`<nav class="way" aria-label="Where you are"><a href="#/t/${name}">${name}</a><span>${isDeletion ? "Deletion" : taker || planned ? "Failover" : isSplit ? "Two primaries" : "Outage"}</span></nav>
    <div class="head"><h1>${headline} <span>${then}</span></h1></div>
        ${!isDeletion && html`<dl class="big">
      <div><dt>${isSplit ? "With two primaries" : "Without writes"}</dt><dd class="num">${ended && isSplit ? span((milliseconds(ended) - milliseconds(began)) / 1000) : ended ? withoutWrites(incident) || "Not known" : html`<${Since} time=${began}/>`}</dd><dd>${isSplit ? "as far as Reeve saw" : planned ? "as long as the hand-over took" : ended ? (bounds ? "at least, and at most" : "Reeve did not see enough of it") : "at most, and counting"}</dd></div>
      <div><dt>Lost</dt><dd class="num">${loss ?? (!ended ? "–" : isSplit || (taker && hasFailed && !unsure) ? "Not known" : "None seen")}</dd><dd>${!ended ? "known when a node takes over" : unsure ? `writes of its last ${unsure} may be missing` : taker || cause === "split_brain" ? "that the old primary had alone" : "that the primary came back without"}</dd></div>
      ${!isSplit && !isGivenUp(incident) && html`<div><dt>Taken over by</dt><dd>${ended || taker ? by : "Nobody"}</dd><dd>${how}</dd></div>`}
      ${silence && html`<div><dt>Noticed after</dt><dd class="num">${span((milliseconds(silence.at) - silent) / 1000)}</dd><dd>of silence</dd></div>`}
    </dl>`}
    <${Lanes} incident=${incident} silent=${silent} planned=${planned}/>
    <div class="side-by-side story">
      <section><h2>What happened <span class="count">${began.slice(0, 10)}, UTC</span></h2><ol class="moments">${moments.map(({ at, text, by, id }) => html`<li key=${id} class=${text.includes("took over") ? "strong" : ""}><time class="num">${clock(at, undefined, true)}</time>
        <span class="num">${at >= silent ? "+" : "−"}${Math.abs((at - silent) / 1000).toFixed(planned ? 2 : 1)}</span><p>${text}</p><span class="more">${by}</span></li>`)}</ol></section>
      <aside><h2>What is left to do</h2>${todo.length ? html`<ul class="left">${todo.map(({ key, title, detail, advice, go, act }) => html`<li key=${key}><p>${title}</p><p class="more">${detail}.</p>${!go && advice && html`<p class="more">${advice}</p>`}${go && may("operator") && html`<a class="button" href=${go}>${act}</a>`}</li>`)}</ul>`
        : html`<p>${findings ? "No finding is open about this. One about a node that stays down takes some seconds to appear." : "The findings have not been read."}</p>`}</aside>
    </div>`;
}

/** When each node took writes. What lies between two looks is hatched, since nobody knows. @param {{ incident: Incident, silent: number, planned: boolean }} props */
function Lanes({ incident, silent, planned }) {
  useClock();
  const { began_at: began, ended_at: ended, old_primary: old, new_primary: taker, unavailable_ms: bounds } = incident;
  if (!old) return null;
  const first = Math.min(milliseconds(began), silent), end = ended ? milliseconds(ended) : now();
  const certain = ended ? Math.min(end, silent + (bounds?.at_least ?? 0)) : end;
  const pad = Math.max(20, (end - first) * (planned ? 0.6 : 0.14)), from = first - pad, to = end + (ended ? pad : 0);
  const at = (/** @type {number} */ time) => ((Math.min(time, to) - from) / (to - from)) * 100;
  const part = (/** @type {string} */ kind, /** @type {number} */ a, /** @type {number} */ b, /** @type {unknown} */ word = "") =>
    b > a && html`<i class=${kind} style="left:${at(a)}%;width:${at(b) - at(a)}%">${word && html`<b>${word}</b>`}</i>`;
  return html`<div class="lanes" role="img" aria-label="When each node took writes">
      <div><b>Writes</b><span class="lane">${part("on", from, first)}${part("maybe", first, silent)}${part("off", silent, certain, planned ? "" : ended ? html`no writes for ${span((bounds?.at_least ?? 0) / 1000)}<span class="roomy"> at least</span>` : "no writes")}
        ${part("maybe", certain, end)}${ended && part("on", end, to)}</span></div>
      <div><b><${Address} is=${old}/></b><span class="lane">${part("primary", from, first)}${planned ? part("copy", end, to) : part("quiet", first, to)}</span></div>
      ${taker && taker !== old && html`<div><b><${Address} is=${taker}/></b><span class="lane">${part("copy", from, end)}${part("primary", end, to)}</span></div>`}
      <div class="axis"><b/><span class="lane">${ticks((from - silent) / 1000, (to - silent) / 1000).map((second) => html`<i style="left:${at(silent + second * 1000)}%">${second ? `${second > 0 ? "+" : "−"}${number(Math.abs(second))} s` : clock(silent)}</i>`)}</span></div>
    </div>
    <p class="more">Hatched is what lies between two looks: whether writes were taken then is not known.</p>`;
}

/** About seven axis ticks at round values, in seconds. @param {number} from @param {number} to */
function ticks(from, to) {
  const step = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1800, 3600].find((seconds) => (to - from) / seconds < 8) ?? Math.ceil((to - from) / 7);
  const found = [];
  for (let i = Math.ceil(from / step); i * step < to - (to - from) * 0.04; i++) found.push(Math.round(i * step * 10) / 10);
  return found;
}
