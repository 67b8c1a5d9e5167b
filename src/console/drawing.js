// The nodes of a deployment as a table: zones across, shards down. It also answers what the loss of a part would do.
import { html, useEffect, useState } from "./vendor/preact-htm.js";
import { request } from "./api.js";
import { previewOf } from "./intents.js";
import { useReading } from "./live.js";
import { NO_ZONE } from "./picture.js";
import { Address, Mark, Phase, STATES, Since, SlotBar } from "./signs.js";
import { may } from "./session.js";
import { ranges } from "./slots.js";
import { list, number, plural, sentence, shorten, size, tidy } from "./words.js";

/** @typedef {import("./picture.js").Picture} Picture @typedef {import("./picture.js").Row} Row @typedef {import("./picture.js").Place} Place */

/** The phase icon and label for each what-if outcome. @type {Record<string, [string, string]>} */
const OUTCOMES = {
  intact: ["steady", "Writes go on"], failover: ["steady", "Replicas take over"], writes_refused: ["degraded", "Writes are refused"],
  no_quorum: ["down", "Writes stop"], data_unavailable: ["down", "Data is unavailable"],
};

/** The API reports only a loss's additional impact. If writes already fail, "no impact" is not good news. */
const ALREADY = ["down", "Writes fail already"];

const BEHIND_BYTES = 1_000_000, BEHIND_SECONDS = 5;
/** With more shards than this, rows are compact. */
const MANY = 8;

/** The zones and nodes whose loss is simulated. @typedef {{ zones: string[], nodes: string[] }} Gone */
const NOTHING = { zones: [], nodes: [] };

/** @param {string[]} all @param {string} one */
const flip = (all, one) => (all.includes(one) ? all.filter((other) => other !== one) : [...all, one]);

/** Arrow keys go from node to node as they lie in the table. @param {KeyboardEvent} event */
function walk(event) {
  /** @type {Record<string, [number, number]>} */
  const steps = { ArrowLeft: [0, -1], ArrowRight: [0, 1], ArrowUp: [-1, 0], ArrowDown: [1, 0] };
  const step = steps[event.key], target = /** @type {HTMLElement} */ (event.target);
  const cell = /** @type {HTMLTableCellElement | null} */ (target.closest("td, th"));
  if (!step || !cell) return;
  event.preventDefault();
  const rows = [.../** @type {HTMLTableElement} */ (event.currentTarget).rows];
  let row = /** @type {HTMLTableRowElement} */ (cell.parentNode).rowIndex + step[0], column = cell.cellIndex + step[1];
  for (; rows[row]?.cells[column]; row += step[0], column += step[1]) {
    const next = /** @type {HTMLElement | null} */ (rows[row].cells[column].querySelector("button:not(:disabled)"));
    if (next) {
      next.focus();
      return;
    }
  }
}

/**
 * @param {{
 *   name: string | null, cluster: boolean, needsFullCoverage?: boolean, picture: Picture, survivability?: Survivability,
 *   observation?: Observation, keys?: ShardSlots[], title?: string, onNear?: (address: string) => void, onBack?: () => void,
 * }} props `name` is null where nothing of it exists yet, or not any more. `onNear` is told the node that the pointer or the
 * focus is at. `onBack` ends a look at the past, in which nothing can be lost in thought.
 */
export function Drawing({ name, cluster, needsFullCoverage = true, picture, survivability, observation, keys, title = "Nodes", onNear, onBack }) {
  const [gone, setGone] = useState(/** @type {Gone} */ (NOTHING));
  const [answer, setAnswer] = useState(/** @type {WhatIfOutcome | null} */ (null));
  const [key, setKey] = useState("");
  const asking = gone.zones.length + gone.nodes.length > 0;
  // The answer is outdated as soon as a node changes its state.
  const nodeStates = picture.rows.flatMap((row) => row.nodes.map(({ address, state }) => `${address} ${state}`)).join();
  useEffect(() => {
    setAnswer(null);
    if (!asking) return undefined;
    const alone = (survivability?.losses ?? []).find(({ lost }) =>
      String([...(lost.zones ?? []), ...(lost.nodes ?? [])]) === String([...gone.zones, ...gone.nodes]));
    if (name === null) {
      setAnswer(alone ? { ...alone, promoted: [], survivors: [], memory: { used_bytes: 0, short: [] } } : null);
      return undefined;
    }
    let late = false;
    request("POST", `topologies/${name}/what-if`, { body: { fail: gone } })
      .then((found) => { if (!late) setAnswer(found); }, () => { if (!late) setGone(NOTHING); });
    return () => { late = true; };
  }, [gone, name, nodeStates]);

  const { zones, rows } = picture;
  const failing = name !== null && rows.some((row) => row.writes === "none");
  const endOf = (/** @type {string} */ outcome) => (failing && OUTCOMES[outcome]?.[0] === "steady" ? ALREADY : OUTCOMES[outcome] ?? []);
  const isGone = (/** @type {Place} */ node) => gone.zones.includes(node.zone) || gone.nodes.includes(node.address);
  const takers = new Set((answer?.promoted ?? []).map((promoted) => promoted.candidates[0]));
  const lostShards = new Set(answer?.shards_lost);
  // Without a majority of voters, or with a slot that nobody serves, the rest of a cluster stops as well.
  const allStop = Boolean(answer) && cluster && (Number(answer?.voters_left) < Number(answer?.voters_needed) || (Number(answer?.slots_lost) > 0 && needsFullCoverage));
  const isDead = (/** @type {Row} */ row) => allStop || lostShards.has(row.id) || (!asking && cluster && !row.primary && row.wanted !== "");
  const loseZone = (/** @type {string} */ zone) => setGone((before) => ({
    zones: flip(before.zones, zone),
    nodes: before.nodes.filter((address) => !rows.some((row) => row.nodes.some((node) => node.address === address && node.zone === zone))),
  }));
  const loseNode = (/** @type {string} */ address) => setGone((before) => ({ ...before, nodes: flip(before.nodes, address) }));

  const { data: found } = useReading(key && name ? `keyslot?key=${encodeURIComponent(key)}` : null, { every: 60_000, types: /^topology\./ });
  /** @type {number | null} */
  const slot = key ? found?.keys?.[0]?.slot ?? found?.slot ?? null : null;
  const home = slot === null ? null : rows.find((row) => ranges(row.slots).some(([first, last]) => first <= slot && slot <= last));

  const first = rows[0]?.nodes[0]?.address;
  const node = (/** @type {Place} */ place) => {
    const takes = takers.has(place.address), lost = isGone(place);
    const refusing = refuses(place, picture), does = refusing ? "is primary" : STATES[place.state] ?? place.state;
    const note = takes ? "takes over" : lost ? null : noteOf(place, picture, observation, Boolean(onBack));
    return html`<button type="button" key=${place.address} data-node=${place.address} class="node s-${place.state} ${refusing ? "refuses" : ""} ${lost ? "lost" : ""} ${takes ? "takes" : ""}" tabindex=${place.address === first ? 0 : -1}
      aria-pressed=${lost} disabled=${Boolean(onBack) || gone.zones.includes(place.zone)} title="${place.address}: ${does}" onClick=${() => loseNode(place.address)}>
      <${Mark} is=${takes ? "primary" : place.state}/><${Address} is=${place.address}/><span class="sr">${does}</span>${note && html`<em>${note}</em>`}</button>`;
  };
  const zone = (/** @type {string} */ of) => {
    const drained = picture.drained.includes(of), lost = gone.zones.includes(of);
    if (onBack || of === NO_ZONE) return html`<th scope="col">${of === NO_ZONE ? "Zone not known" : of}</th>`;
    return html`<th scope="col"><button type="button" class="zone" tabindex="-1" aria-pressed=${lost} title="What if ${of} is lost?" onClick=${() => loseZone(of)}>${of}<span class=${drained ? "said" : ""}>${lost ? "lost" : drained ? "drained" : "lose it"}</span></button></th>`;
  };
  const withKeys = keys !== undefined;
  const row = (/** @type {Row} */ of) => {
    const counted = keys?.find((shard) => shard.id === of.id);
    return html`<tr key=${of.id} class="${isDead(of) ? "unserved" : ""} ${home === of ? "home" : ""}">
      <th scope="row" class="shard">${cluster ? of.index : "Data"}</th>
      ${cluster && html`<td class="slotcol"><${SlotBar} seen=${of.slots} wanted=${of.wanted} dead=${isDead(of)} at=${home === of ? slot : null}/><span class="sr">Slots ${of.slots || (of.wanted ? `${of.wanted}, not served` : "none")}</span></td>`}
      ${zones.map((name) => html`<td>${of.nodes.filter((place) => place.zone === name).map(node)}</td>`)}
      ${withKeys && html`<td class="n num">${number(counted?.keys)}</td><td class="n mem num">${size(counted?.bytes)}</td>`}</tr>`;
  };
  const other = (/** @type {string} */ usual) => (/** @type {{ address: string, zone: string }} */ { address }) => {
    const seen = observation?.nodes[address], sign = seen?.sight === "silent" ? "silent" : usual;
    return html`<span class="node s-${sign}"><${Mark} is=${sign}/><${Address} is=${address}/>${seen?.sight === "silent" && html`<em>silent ${!onBack && html`<${Since} time=${seen.since}/>`}</em>`}</span>`;
  };
  const others = (/** @type {string} */ label, /** @type {string} */ sign, /** @type {{ address: string, zone: string }[]} */ of) => of.length > 0 && html`<tr class="sentinels">
    <th scope="row" class="shard">${label}</th>${cluster && html`<td class="slotcol"/>`}
    ${zones.map((name) => html`<td>${of.filter((place) => place.zone === name).map(other(sign))}</td>`)}
    ${withKeys && html`<td class="n" colspan="2"/>`}</tr>`;
  const end = (/** @type {string} */ of) => {
    const loss = of === NO_ZONE ? undefined : (survivability?.losses ?? []).find(({ lost }) => lost.zones?.length === 1 && lost.zones[0] === of);
    const [sign, words] = endOf(loss?.outcome ?? "");
    return html`<td>${loss && html`<button type="button" class="end" tabindex="-1" onClick=${() => loseZone(of)}><${Phase} is=${sign}/><span>${words}</span></button>`}</td>`;
  };
  const [only] = gone.zones.length || gone.nodes.length > 1 ? [] : gone.nodes;
  const isSilent = rows.some((of) => of.nodes.some((place) => place.address === only && place.state === "silent"));
  const tell = (/** @type {any} */ { type, target }) => onNear?.((/^(mouseover|focus)$/.test(type) && target.closest("[data-node]")?.dataset.node) || "");
  const thought = html`<span class="thought">If ${list([...gone.zones, ...gone.nodes.map(shorten)])} were lost:</span>`;
  const states = [...new Set(rows.flatMap((of) => of.nodes.map((place) => place.state)))];
  return html`<section class="drawing">
    <div class="bar-top"><h2>${title}</h2>${cluster && name && html`<label class="key"><span>${home ? html`<output>slot ${number(slot)}, shard ${home.index}</output>` : "Find a key"}</span>
      <input value=${key} placeholder="user:123" spellcheck=${false} autocomplete="off" onInput=${(/** @type {any} */ event) => setKey(event.target.value)}/></label>`}</div>
    <div class="scroll"><table onKeyDown=${walk} onMouseOver=${tell} onMouseLeave=${tell} onFocusCapture=${tell} onBlurCapture=${tell} class="map ${rows.length > MANY ? "many" : ""} ${asking ? "asking" : ""} ${cluster ? "" : "no-slots"} ${zones.length > 5 ? "wide" : ""}">
      <thead><tr><th class="shard" scope="col">${cluster ? "Shard" : html`<span class="sr">Part</span>`}</th>
        ${cluster && html`<th class="slotcol" scope="col"><span>0</span><span>Slots</span><span>16,383</span></th>`}${zones.map(zone)}
        ${withKeys && html`<th class="n" scope="col">Keys</th><th class="n mem" scope="col">Memory</th>`}</tr></thead>
      <tbody>${rows.map(row)}${others("Spare", "spare", picture.spares)}${others("Sentinels", "sentinel", picture.sentinels)}</tbody>
      ${survivability && zones.some((of) => of !== NO_ZONE) && html`<tfoot><tr><th class="shard" scope="row"><span>If the zone is lost</span></th>${cluster && html`<td class="slotcol"/>`}${zones.map(end)}${withKeys && html`<td class="n" colspan="2"/>`}</tr></tfoot>`}
    </table></div>
    <div class="answer" aria-live="polite">${isSilent ? html`<p>${shorten(only)} does not answer, so it is lost already.</p>` : answer ? html`<p>${thought}<${Phase} is=${endOf(answer.outcome)[0]}/><b>${endOf(answer.outcome)[1]}.</b> ${endOf(answer.outcome) !== ALREADY && `${sentence(tidy(answer.why))}.`}${(answer.memory.short ?? []).length > 0 &&
        ` ${plural(answer.memory.short.length, "node")} would have too little memory for it.`}</p>` : !asking && html`<p class="hint">${failing ? "Writes fail already. What it survives is told when they go on." : survivability && verdict(survivability)}</p>`}
      ${only && name && may("operator") && html`<a class="link" href=${previewOf(name, { kind: "replace_node", node: only })}>Replace it…</a>`}
      ${asking && html`<button type="button" class="link" onClick=${() => setGone(NOTHING)}>Back to now</button>`}
      ${onBack && html`<button type="button" class="link" onClick=${onBack}>Back to now</button>`}</div>
    <ul class="legend">${states.map((state) => html`<li class="s-${state}"><${Mark} is=${state}/>${failing && state === "primary" ? "is primary" : STATES[state] ?? state}</li>`)}</ul>
  </section>`;
}

/** Whether the node is a reachable primary that refuses writes. @param {Place} node @param {Picture} picture */
const refuses = (node, { rows }) => rows.some((row) => row.primary === node.address && row.writes === "none");

/** Whether a shard without a primary still follows this node. @param {Place} node @param {Picture} picture @param {Observation | undefined} observation */
const isAwaited = ({ address }, { rows }, observation) => rows.some((row) => !row.primary && row.nodes.some((other) => {
  const seen = observation?.nodes[other.address];
  return seen?.sight === "seen" && seen.replication.primary === address;
}));

/** The short note beside a node's address, if any. @param {Place} node @param {Picture} picture @param {Observation | undefined} observation @param {boolean} past */
function noteOf(node, picture, observation, past) {
  const seen = observation?.nodes[node.address];
  if (node.state === "silent") {
    const word = isAwaited(node, picture, observation) ? "primary, silent" : "silent";
    return seen?.sight === "silent" && !past ? html`${word} <${Since} time=${seen.since}/>` : word;
  }
  if (node.state === "detached") {
    const isRival = picture.rows.some((row) => !row.primary && row.nodes.some(({ address }) => address === node.address));
    if (isRival && seen?.sight === "seen" && seen.role === "primary" && !past) return "is a primary";
    const followed = seen?.sight === "seen" ? seen.replication.primary : null;
    const shard = picture.rows.find((row) => row.nodes.some((other) => other.address === followed));
    return shard ? `follows shard ${shard.index}` : followed ? `follows ${shorten(followed)}` : "follows nobody";
  }
  if (refuses(node, picture)) return "takes no writes";
  if (node.state === "link_down") return "waits";
  if (node.state === "syncing") return "full sync";
  if (node.state === "loading") return "loads";
  if (node.drained && !picture.drained.includes(node.zone)) return "drained";
  if (Number(node.lag) > BEHIND_BYTES) return `${past ? "up to " : ""}${size(node.lag)} behind`;
  return Number(node.lag) > 0 && Number(node.behind) > BEHIND_SECONDS ? `${node.behind} s behind` : null;
}

/** What it survives, in a sentence. @param {Survivability} survivability */
function verdict({ losses, survives, node_pairs: pairs }) {
  const ends = (/** @type {"nodes" | "zones"} */ kind) => {
    const all = losses.filter(({ lost }) => (lost[kind] ?? []).length === 1);
    const bad = all.filter(({ outcome }) => outcome !== "intact" && outcome !== "failover");
    return { all: all.length, bad: bad.flatMap(({ lost }) => lost[kind] ?? []) };
  };
  const part = (/** @type {"nodes" | "zones"} */ kind, /** @type {string} */ one, /** @type {boolean} */ any) => {
    const { all, bad } = ends(kind);
    if (any) return [`any ${one}`];
    if (!all || bad.length === all) return [];
    return [`any ${one} but ${bad.length > 3 ? number(bad.length) : bad.map((name) => shorten(name)).join(", ")}`];
  };
  const some = [...part("nodes", "node", survives.any_node), ...part("zones", "zone", survives.any_zone)];
  const two = pairs.total > 1 && pairs.survived < pairs.total ? ` Two nodes at once: it survives ${number(pairs.survived)} of the ${number(pairs.total)} possible pairs.` : "";
  return `${some.length ? `It survives the loss of ${some.join(", and of ")}.` : "It survives no loss now."}${two}`;
}
