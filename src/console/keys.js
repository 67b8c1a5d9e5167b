// What is in the keys of a deployment: memory by prefix as a picture, and the biggest and hottest keys.
import { html, useEffect, useState } from "./vendor/preact-htm.js";
import { now, post } from "./api.js";
import { useReading } from "./live.js";
import { may } from "./session.js";
import { Loading, Refused } from "./signs.js";
import { clock, number, plural, sentence, size } from "./words.js";

/** The picture's width, in units of its height. */
const WIDTH = 3;
const ROWS = 15;

/** @typedef {KeyReport["prefixes"][number]} Prefix */
/** @typedef {{ x: number, y: number, width: number, height: number }} Box */

const nameOf = (/** @type {Prefix} */ { prefix }) => prefix || "(others)";
const bytesOf = (/** @type {Prefix[]} */ prefixes) => prefixes.reduce((sum, { bytes }) => sum + bytes, 0);

/** Gives each prefix an area by its bytes, by halving the box across its longer side. @param {Prefix[]} prefixes @param {Box} box @returns {{ prefix: Prefix, box: Box }[]} */
function tiles(prefixes, box) {
  if (prefixes.length < 2) return prefixes.map((prefix) => ({ prefix, box }));
  const all = bytesOf(prefixes);
  let count = 1;
  while (count < prefixes.length - 1 && bytesOf(prefixes.slice(0, count + 1)) <= all / 2) count += 1;
  const part = bytesOf(prefixes.slice(0, count)) / all, { x, y, width, height } = box;
  const [first, second] = width >= height
    ? [{ ...box, width: width * part }, { ...box, x: x + width * part, width: width * (1 - part) }]
    : [{ ...box, height: height * part }, { ...box, y: y + height * part, height: height * (1 - part) }];
  return [...tiles(prefixes.slice(0, count), first), ...tiles(prefixes.slice(count), second)];
}

/** @param {{ prefixes: Prefix[] }} props */
function Picture({ prefixes }) {
  const percent = (/** @type {number} */ part) => `${part * 100}%`;
  return html`<div class="prefix-map" role="img" aria-label="Memory by prefix; the table below has the same figures">
      ${tiles(prefixes, { x: 0, y: 0, width: WIDTH, height: 1 }).map(({ prefix, box: { x, y, width, height } }) => html`
        <div key=${prefix.prefix} title="${nameOf(prefix)} ${size(prefix.bytes)}, ${plural(prefix.keys, "key")}" style=${{ left: percent(x / WIDTH), top: percent(y), width: percent(width / WIDTH), height: percent(height) }}>
          <i style=${{ height: percent(prefix.without_expiry / prefix.keys) }}/>${width > 0.15 && height > 0.16 && html`<p><code>${nameOf(prefix)}</code><br/>${size(prefix.bytes)}</p>`}</div>`)}</div>
    <p class="more">Areas are memory. The shaded part of each is its share of keys that never expire.</p>`;
}

/** A column that is empty in all rows is left out. @param {{ title: string, columns: string[], rows: (string | null)[][] }} props */
function Table({ title, columns, rows }) {
  const [more, setMore] = useState(false), isShown = (/** @type {unknown} */ _, /** @type {number} */ i) => rows.some((row) => row[i] !== null);
  return rows.length > 0 && html`<section aria-label=${title}><div class="bar-top"><h2>${title}</h2></div>
    <table><thead><tr>${columns.filter(isShown).map((column) => html`<th scope="col">${column}</th>`)}</tr></thead>
      <tbody>${rows.slice(0, more ? undefined : ROWS).map((row) => html`<tr>${row.filter(isShown).map((cell, i) => (i ? html`<td class="num">${cell}</td>` : html`<td><code>${cell}</code></td>`))}</tr>`)}</tbody></table>
    ${rows.length > ROWS && !more && html`<button type="button" class="link" onClick=${() => setMore(true)}>${number(rows.length - ROWS)} more</button>`}</section>`;
}

/** @param {{ report: KeyReport }} props */
function Report({ report: { prefixes, types, biggest, hottest, shards, blind_spots: blindSpots } }) {
  const place = (/** @type {{ shard: number, slot?: number | null }} */ { shard, slot }) => (slot == null ? [null, null] : [String(shard), String(slot)]);
  const share = (/** @type {KeyReport["shards"][number]["fullest_slot"]} */ it) => (it ? `${it.slot} (${it.percent} %)` : null);
  return html`${prefixes.length > 0 && html`<${Picture} prefixes=${prefixes}/>`}
    <div class="key-tables">
      <${Table} title="Prefixes" columns=${["Prefix", "Keys", "No expiry", "Memory"]} rows=${prefixes.map((it) => [nameOf(it), number(it.keys), number(it.without_expiry), size(it.bytes)])}/>
      <${Table} title="Biggest keys" columns=${["Key", "Type", "Elements", "Memory", "Shard", "Slot"]}
        rows=${biggest.map((it) => [it.database ? `${it.key} (db ${it.database})` : it.key, it.type, number(it.elements), size(it.bytes), ...place(it)])}/>
      <${Table} title="Types" columns=${["Type", "Keys", "Memory"]} rows=${types.map((it) => [it.type, number(it.keys), size(it.bytes)])}/>
      <${Table} title="Hottest keys" columns=${["Key", "Writes a second", "Shard", "Slot"]} rows=${hottest.map((it) => [it.key, number(Math.ceil(it.per_second)), ...place(it)])}/>
      <${Table} title="Shards" columns=${["Shard", "Keys", "Memory", "Commands a second", "Fullest slot", "Busiest slot"]}
        rows=${shards.map((it) => [String(it.index), number(it.keys), size(it.bytes), it.ops_per_second == null ? null : number(it.ops_per_second), share(it.fullest_slot), share(it.busiest_slot)])}/></div>
    ${blindSpots.map((text) => html`<p class="more">${text}</p>`)}`;
}

/** @param {{ name: string }} props */
export function Keys({ name }) {
  const [refusal, setRefusal] = useState(/** @type {unknown} */ (null)), path = `topologies/${name}/key-reports`;
  const { data, problem, again } = useReading(may("operator") ? `${path}?limit=3` : null);
  /** @type {KeyReport[]} */
  const reports = data?.items ?? [];
  const newest = reports.at(0), report = reports.find(({ state }) => state === "succeeded"), isRunning = newest?.state === "running";
  // Its end is no event.
  useEffect(() => {
    const timer = isRunning ? setInterval(again, 1000) : undefined;
    return () => clearInterval(timer);
  }, [isRunning]);
  const make = () => post(path, {}).then(() => { setRefusal(null); again(); }, setRefusal);
  const lead = !may("operator") ? "has keys whose names only operators may see." : report ? `has ${plural(report.keys, "key")} in ${size(report.bytes)}.` : data && "has no key report yet.";
  return html`<div class="head"><h1><a href="#/t/${name}">${name}</a> <span>${lead}</span></h1>
      ${data && html`<button type="button" class="button" disabled=${isRunning} onClick=${make}>${isRunning ? "Reading the keys…" : "Read the keys now"}</button>`}</div>
    ${(problem ?? refusal) && html`<${Refused} is=${problem ?? refusal}/>`}
    ${may("operator") && !data && !problem && html`<${Loading}/>`}
    ${newest?.error && html`<p class="reason" role="alert">The last report has failed. ${sentence(newest.error)}</p>`}
    ${report ? html`<p class="facts"><span>${report.backup ? "From a backup, read" : "Read"} at ${clock(report.created_at, now())} UTC</span><span>${plural(report.without_expiry, "key")} without expiry</span></p><${Report} report=${report}/>`
      : data && html`<p class="more">A report reads a snapshot of each shard, from a replica where there is one, and watches writes for five seconds.</p>`}`;
}
