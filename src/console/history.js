// How the nodes of a deployment did over time, as small charts. A time that is chosen there has the drawing show them as
// they were.
import { html, useEffect, useMemo, useRef, useState } from "./vendor/preact-htm.js";
import { now } from "./api.js";
import { useReading } from "./live.js";
import { picture } from "./picture.js";
import { clock, milliseconds, number, size, span as duration } from "./words.js";

/** The selectable time ranges, in the API's notation. */
const SPANS = [["1h", "1 hour"], ["1d", "1 day"], ["7d", "1 week"], ["30d", "1 month"], ["365d", "1 year"]];
const POINTS = 150;
/** Each measure with its name and how its numbers are written. @type {[keyof Omit<NodeHistory, "address">, string, (value: number) => string][]} */
const MEASURES = [["memory_bytes", "Memory", size], ["keys", "Keys", number], ["operations_per_second", "Operations a second", number], ["lag_bytes", "Lag", size], ["clients", "Clients", number]];
const HIGH = 30;
/** No event changes the past. */
const NEVER = /(?!)/;
/** The debounce delay for fetching observations while the slider is dragged. */
const RESTS_MS = 120;

/** @typedef {ReturnType<typeof useHistory>} Past what was recorded, and which time of it is looked at */

/** @param {string} name */
export function useHistory(name) {
  const [span, setSpan] = useState("1d"), [at, setAt] = useState(/** @type {number | null} */ (null)), [near, setNear] = useState("");
  const { data } = useReading(`topologies/${name}/history?since=-${span}&points=${POINTS}`, { every: 60_000, types: NEVER });
  /** @type {NodesOverTime | undefined} */
  const history = useMemo(() => data && fromFirst(data), [data]);
  const since = milliseconds(history?.since), step = (history?.step_seconds ?? 1) * 1000;
  const steps = history?.nodes[0]?.keys.length ?? 0;
  const place = at === null ? steps - 1 : Math.min(steps - 1, Math.max(0, Math.floor((at - since) / step)));
  // The end of a step, since the first one may have begun before anything was recorded.
  const choose = (/** @type {number} */ to) => setAt(to >= steps - 1 ? null : since + (to + 1) * step - 1);
  return { history, span, setSpan, at, setAt, choose, near, setNear, since, steps, place };
}

/** Without the time before anything was recorded. @param {NodesOverTime} history @returns {NodesOverTime} */
function fromFirst({ since, step_seconds, nodes }) {
  const known = nodes.map(({ keys }) => keys.findIndex((value) => value !== null)).filter((place) => place >= 0), first = known.length ? Math.min(...known) : 0;
  const rest = (/** @type {(number | null)[]} */ values) => values.slice(first);
  return {
    since: new Date(milliseconds(since) + first * step_seconds * 1000).toISOString(), step_seconds,
    nodes: nodes.map(({ address, memory_bytes, keys, operations_per_second, lag_bytes, clients }) => ({
      address, memory_bytes: rest(memory_bytes), keys: rest(keys), operations_per_second: rest(operations_per_second), lag_bytes: rest(lag_bytes), clients: rest(clients),
    })),
  };
}

/** Debounces the selected time. @param {number | null} at */
function useRest(at) {
  const [rested, rest] = useState(at);
  useEffect(() => {
    const timer = setTimeout(() => rest(at), RESTS_MS);
    return () => clearTimeout(timer);
  }, [at]);
  return at === null ? null : rested;
}

/**
 * The deployment at the selected time: null for now, and without a picture if no observation is retained.
 * @param {Topology | undefined} topology @param {Past} past
 * @returns {{ at: number, picture: import("./picture.js").Picture | null, observation?: Observation, keys: ShardSlots[] } | null}
 */
export function useThen(topology, { at, history, place }) {
  const rested = useRest(at), base = `topologies/${topology?.name}`, never = { every: 3_600_000, types: NEVER };
  const then = useReading(topology && rested !== null ? `${base}/observation?at=${new Date(rested).toISOString()}` : null, never);
  const version = useReading(then.data && then.data.version !== topology?.version ? `${base}/versions/${then.data.version}` : null, never);
  /** @type {{ current: { picture: import("./picture.js").Picture, observation: Observation } | null }} */
  const last = useRef(null);
  const wanted = then.data?.version === topology?.version ? topology : version.data;
  if (then.data && wanted) last.current = { picture: picture({ spec: wanted.spec, layout: wanted.layout, status: { shards: then.data.shards } }), observation: then.data };
  if (at === null) return null;
  if (then.problem) return { at, picture: null, keys: [] };
  // Keep showing the previous observation until the new one has loaded.
  if (!last.current) return null;
  const { picture: seen, observation } = last.current;
  const known = (/** @type {string | null} */ address) => history?.nodes.find((node) => node.address === address);
  // The history has the highest lag of a whole step, in which a primary may have been a replica.
  const lagOf = (/** @type {import("./picture.js").Place} */ { address, state }) => (state === "online" ? known(address)?.lag_bytes[place] ?? null : null);
  const rows = seen.rows.map((row) => ({ ...row, nodes: row.nodes.map((node) => ({ ...node, lag: lagOf(node), behind: null })) }));
  const keys = rows.map(({ id, primary, slots }) => ({ id, primary, slots, count: 0, keys: known(primary)?.keys[place] ?? null, bytes: known(primary)?.memory_bytes[place] ?? null }));
  return { at, picture: { ...seen, rows }, observation, keys };
}

/** An SVG path of the values, with gaps for missing ones. @param {(number | null)[]} values @param {number} highest */
function line(values, highest) {
  let path = "", drawn = false;
  values.forEach((value, i) => {
    // A number between two gaps is a dot.
    if (value !== null) path += `${drawn ? "L" : "M"}${i + 0.5} ${(HIGH - (value / (highest || 1)) * (HIGH - 2)).toFixed(1)}${drawn ? "" : "h.01"}`;
    drawn = value !== null;
  });
  return path;
}

/** @param {{ past: Past }} props */
export function History({ past: { history, span, setSpan, at, setAt, choose, near, since, steps, place } }) {
  const charts = useMemo(() => MEASURES.map(([measure]) => {
    const nodes = history?.nodes ?? [], highest = nodes.reduce((most, node) => node[measure].reduce((/** @type {number} */ a, b) => Math.max(a, b ?? 0), most), 0);
    return { highest, lines: nodes.map((node) => ({ address: node.address, path: line(node[measure], highest) })) };
  }), [history]);
  const told = history?.nodes.some((node) => node.address === near) ? history.nodes.filter((node) => node.address === near) : history?.nodes ?? [];
  const value = (/** @type {typeof MEASURES[number]} */ [measure, , words]) => {
    const values = told.map((node) => node[measure][place]).filter((one) => one !== null && one !== undefined);
    return values.length ? words(Math.max(...values)) : "–";
  };
  const moment = at === null ? "Now" : clock(at, now());
  return html`<section class="history" aria-label="History">
    <div class="bar-top"><h2>History</h2><select aria-label="How far back" value=${span} onChange=${(/** @type {any} */ event) => { setAt(null); setSpan(event.target.value); }}>
      ${SPANS.map(([value, name]) => html`<option value=${value}>${name}</option>`)}</select></div>
    ${history && !steps && html`<p class="none">Nothing was recorded in this time</p>`}
    ${steps > 0 && html`<div class="charts">
      ${MEASURES.map((measure, i) => html`<figure key=${measure[0]}><figcaption>${measure[1]}<span class="scale num">${charts[i].highest > 0 && `0–${measure[2](charts[i].highest)}`}</span><b class="num">${value(measure)}</b></figcaption>
        <svg viewBox="0 0 ${steps} ${HIGH}" preserveAspectRatio="none" aria-hidden="true">${charts[i].lines.map(({ address, path }) => html`<path key=${address} class=${address === near ? "near" : ""} d=${path}/>`)}</svg></figure>`)}
      ${at !== null && html`<i style="left:${((place + 0.5) / steps) * 100}%"/>`}
      <input type="range" aria-label="Time" aria-valuetext=${moment} min="0" max=${steps - 1} value=${place} onInput=${(/** @type {any} */ event) => choose(Number(event.target.value))}
        onKeyDown=${(/** @type {KeyboardEvent} */ event) => { if (event.key === "Escape") setAt(null); }}/>
    </div>
    <p class="ends"><time class="num">${clock(since, now())}</time><span class="num">${moment}, highest ${told.length > 1 && "of any node "}within ${duration(history?.step_seconds ?? 0)}</span></p>
    <p class="ends">Click or drag in the charts to see the nodes at that time.</p>`}
  </section>`;
}
