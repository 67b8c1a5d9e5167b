// The pools with their nodes by zone, and ordering a deployment from one.
import { html, useState } from "./vendor/preact-htm.js";
import { FORMS, Pick, TextField } from "./fields.js";
import { useReading } from "./live.js";
import { Preview } from "./preview.js";
import { LOOK_ONLY, may } from "./session.js";
import { Address, Loading, Phase, Refused } from "./signs.js";
import { number, plural, sentence, size, tidy } from "./words.js";

/** @type {["free" | "used" | "returning" | "held" | "unfit", string][]} */
const COUNTS = [["free", "Free"], ["used", "Used"], ["returning", "Being cleaned"], ["held", "Held"], ["unfit", "Unfit"]];

/** @param {{ of: Pool }} props */
function PoolByZone({ of: { name, zones, low, largest_free_bytes: largest, unavailable } }) {
  const free = zones.reduce((sum, zone) => sum + zone.free, 0);
  return html`<section class="pool" aria-label="Pool ${name}">
    <h2><${Phase} is=${low ? "degraded" : "steady"} name=${low ? "Running low" : "In stock"}/> ${name}</h2>
    <p>${plural(free, "free node")}${free > 0 && `; the largest holds ${size(largest)}`}.</p>
    <table><thead><tr><th scope="col">Zone</th>${COUNTS.map(([, title]) => html`<th scope="col">${title}</th>`)}</tr></thead>
      <tbody>${zones.map((zone) => html`<tr><th scope="row">${zone.zone}</th>${COUNTS.map(([count]) => html`<td class="num">${number(zone[count])}</td>`)}</tr>`)}</tbody></table>
    ${unavailable.map(({ address, why }) => html`<p class="more"><${Address} is=${address}/>: ${sentence(tidy(why))}</p>`)}
    ${may("operator") && html`<p class="row"><a class="button" href="#/pools/${name}">Order…</a></p>`}
  </section>`;
}

export function Pools() {
  const { data, problem } = useReading("pools");
  if (problem) return html`<${Refused} is=${problem}/>`;
  if (!data) return html`<${Loading}/>`;
  /** @type {Pool[]} */
  const pools = data.items;
  return html`<div class="head"><h1>${pools.length ? `${plural(pools.length, "pool")}.` : "There is no pool yet."}${" "}
      <span>A pool gives its nodes to deployments that are <a href="docs/pools">ordered by size</a>.</span></h1></div>
    ${pools.map((pool) => html`<${PoolByZone} key=${pool.name} of=${pool}/>`)}`;
}

/** @param {{ pool: string }} props */
export function Order({ pool }) {
  const [wish, setWish] = useState(/** @type {Record<string, any>} */ ({ purpose: "store" }));
  if (!may("operator")) return html`<div class="head"><h1>${LOOK_ONLY} <span>Operators order deployments.</span></h1></div>`;
  const put = (/** @type {string} */ name) => (/** @type {unknown} */ value) => setWish({ ...wish, [name]: value });
  const { name, labels, purpose } = wish;
  const body = name && wish.size ? { name, labels, spec: { pool, size: wish.size, purpose } } : null;
  return html`<${Preview} name=${name ?? ""} previewAt="topologies/preview" startAt="topologies" body=${body}
      title="Order from ${pool}" hint="Say how large it is to be. The pool chooses the nodes.">
    <form class="ask" onSubmit=${(/** @type {Event} */ event) => event.preventDefault()}>
      <${Pick} label="Purpose" value=${purpose} put=${put("purpose")} choices=${[["store", "Store"], ["cache", "Cache"]]}/>
      <${TextField} label="Name" value=${name} put=${put("name")} hint="carts" form=${FORMS.text}/>
      <${TextField} label="Size" value=${wish.size} put=${put("size")} hint="2gb" form=${FORMS.text}/>
      <i class="break"/>
      <${TextField} label="Labels, one a line" value=${labels} put=${put("labels")} hint="team shop" form=${FORMS.labels}/>
      ${!body && html`<button class="button">Show the steps</button>`}
    </form><//>`;
}
