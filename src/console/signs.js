// The small parts that all pages are made of. Each sign has a shape and a word of its own, never a colour alone.
import { html, useEffect, useState } from "./vendor/preact-htm.js";
import { now } from "./api.js";
import { inConsoleWords } from "./console_words.js";
import { picture } from "./picture.js";
import { SLOTS, both, ranges, without } from "./slots.js";
import { clock, milliseconds, sentence, shorten, span, tidy } from "./words.js";

/** Draws a part again every second. */
export function useClock() {
  const [, turn] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => turn((n) => n + 1), 1000);
    return () => clearInterval(timer);
  }, []);
  return now();
}

/** @type {Record<string, [string, string, unknown]>} */
const PHASES = {
  down: ["bad", "Down", html`<circle cx="8" cy="8" r="7" fill="currentColor"/><path d="M5.2 5.2l5.6 5.6m0-5.6l-5.6 5.6" class="cut"/>`],
  degraded: ["warn", "Degraded", html`<path d="M8 1.4l7 12.4H1z" fill="currentColor" stroke="currentColor" stroke-linejoin="round"/><path d="M8 5.8v4m0 1.6v.6" class="cut"/>`],
  unknown: ["warn", "Unknown", html`<circle cx="8" cy="8" r="6.2" class="line" stroke-dasharray="2.4 2.4"/><path d="M6.2 6.4a1.8 1.8 0 113 1.3c-.8.6-1.2.9-1.2 1.6m0 1.7v.4" class="line"/>`],
  changing: ["move", "Changing", html`<circle cx="8" cy="8" r="6.2" class="line"/><path d="M8 1.8a6.2 6.2 0 010 12.4z" fill="currentColor"/>`],
  creating: ["move", "Creating", html`<circle cx="8" cy="8" r="6.2" class="line" stroke-dasharray="2.4 2.4"/><path d="M8 5v6M5 8h6" class="line"/>`],
  deleting: ["move", "Deleting", html`<circle cx="8" cy="8" r="6.2" class="line" stroke-dasharray="2.4 2.4"/><path d="M5 8h6" class="line"/>`],
  risk: ["warn", "Has a warning", html`<path d="M8 2.2l6.2 11H1.8z" class="line" stroke-linejoin="round"/>`],
  note: ["calm", "Good to know", html`<circle cx="8" cy="8" r="3" fill="currentColor"/>`],
  steady: ["calm", "Steady", html`<path d="M3.4 8.4l3 3 6.2-6.6" class="line"/>`],
};
export const phaseWord = (/** @type {string} */ phase) => PHASES[phase]?.[1] ?? phase;

/** A phase icon. `name` overrides its label, for things other than deployments. @param {{ is: string, word?: boolean, name?: string }} props */
export function Phase({ is, word, name: own }) {
  const [tone, usual, shape] = PHASES[is] ?? PHASES.unknown, name = own ?? usual;
  return html`<span class="phase ${tone}"><svg class="icon" viewBox="0 0 16 16" role="img" aria-label=${name}>${shape}</svg>${word && html` <span aria-hidden="true">${name}</span>`}</span>`;
}

/** A severity has the sign of the phase that it is as bad as. @type {Record<string, string>} */
export const SIGN_OF_SEVERITY = { critical: "down", warning: "degraded", info: "note" };

/** @type {Record<string, unknown>} */
const MARKS = {
  primary: html`<circle cx="7" cy="7" r="5" fill="currentColor"/>`,
  online: html`<circle cx="7" cy="7" r="4.2" class="line"/>`,
  syncing: html`<circle cx="7" cy="7" r="4.2" class="line faint"/><path d="M7 2.8a4.2 4.2 0 014.2 4.2" class="line"/>`,
  link_down: html`<circle cx="7" cy="7" r="4.2" class="line" stroke-dasharray="2 2.4"/>`,
  detached: html`<circle cx="7" cy="7" r="4.2" class="line"/><path d="M10 4L4 10" class="line"/>`,
  silent: html`<path d="M3.2 3.2l7.6 7.6m0-7.6l-7.6 7.6" class="line thick"/>`,
  unknown: html`<circle cx="7" cy="7" r="4.2" class="line faint" stroke-dasharray="2 2.4"/>`,
  spare: html`<circle cx="7" cy="7" r="1.8" fill="currentColor"/>`,
  sentinel: html`<path d="M7 2.2l4.8 4.8L7 11.8 2.2 7z" class="line"/>`,
};
MARKS.loading = MARKS.syncing;
MARKS.chained = MARKS.detached;

/** Labels for node states: the API's replica states, plus the console's own. @type {Record<string, string>} */
export const STATES = {
  primary: "takes writes", online: "replicates", syncing: "is in a full sync", loading: "loads its data", link_down: "has lost its primary",
  detached: "does not follow its primary", chained: "follows another replica", silent: "does not answer", unknown: "was not seen yet", spare: "spare", sentinel: "Sentinel",
};

/** @param {{ is: string }} props */
export const Mark = ({ is }) => html`<svg class="mark m-${is}" viewBox="0 0 14 14" aria-hidden="true">${MARKS[is] ?? MARKS.unknown}</svg>`;

/** The drawing of a deployment as small as a word: zones across, shards down, in blocks. @param {{ of: Topology, zoom?: number }} props */
export function Shape({ of, zoom = 1 }) {
  const { zones, rows } = picture(of);
  const many = rows.length > 12;
  const unit = many ? 5 : 7, high = many ? 6 : 4, gap = many ? 3 : 5;
  // A zone's column widens if a shard has several nodes in it.
  const nth = (/** @type {typeof rows[number]} */ row, /** @type {number} */ place) => row.nodes.slice(0, place).filter((other) => other.zone === row.nodes[place].zone).length;
  const wide = zones.map((zone) => Math.max(1, ...rows.map((row) => row.nodes.filter((node) => node.zone === zone).length)));
  const left = wide.map((_, i) => wide.slice(0, i).reduce((sum, nodes) => sum + nodes, 0));
  const blocks = Math.ceil(rows.length / high), block = wide.reduce((sum, nodes) => sum + nodes, 0) * unit;
  // One that is being dissolved has no shards.
  if (!rows.length) return null;
  const width = blocks * block + (blocks - 1) * gap, height = Math.min(rows.length, high) * unit;
  // One path for each kind of node: a fleet has hundreds of these drawings.
  const paths = { p: "", r: "", x: "", "r odd": "" };
  const ring = (/** @type {number} */ x, /** @type {number} */ y, /** @type {number} */ r) => `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;
  rows.forEach((row, i) => row.nodes.forEach((node, j) => {
    const x = Math.floor(i / high) * (block + gap) + (left[zones.indexOf(node.zone)] + nth(row, j)) * unit + unit / 2;
    const y = (i % high) * unit + unit / 2;
    if (node.state === "primary") paths.p += ring(x, y, unit * 0.36);
    else if (node.state === "online") paths.r += ring(x, y, unit * 0.27);
    else if (node.state === "silent") paths.x += `M${x - 2.2} ${y - 2.2}l4.4 4.4m0-4.4l-4.4 4.4`;
    else paths["r odd"] += ring(x, y, 1.9);
  }));
  return html`<svg class="shape" width=${width * zoom} height=${height * zoom} viewBox="0 0 ${width} ${height}" aria-hidden="true">${Object.entries(paths).map(([kind, path]) => path && html`<path class=${kind} d=${path}/>`)}</svg>`;
}

/** An address with its common prefix dimmed and the default port omitted. @param {{ is: string | null | undefined }} props */
export function Address({ is }) {
  const address = shorten(is);
  const parts = /^(127\.0\.0\.1:|\d+\.\d+\.(?=\d+\.\d))(.+)$/.exec(address);
  return html`<span class="address">${parts ? html`<span class="common">${parts[1]}</span>${parts[2]}` : address}</span>`;
}

/**
 * Slots at their place on the scale: what leaves is hatched, what is to come has an outline.
 * @param {{ seen: string, wanted: string, dead?: boolean, at?: number | null }} props
 */
export function SlotBar({ seen, wanted, dead = false, at = null }) {
  const has = ranges(seen), wants = ranges(wanted);
  const part = (/** @type {string} */ kind) => (/** @type {[number, number]} */ [first, last]) =>
    html`<i class=${kind} style="left:${(first / SLOTS) * 100}%;width:max(2px,${((last - first + 1) / SLOTS) * 100}%)"/>`;
  // Draw arrived slots over one outline of all wanted slots: outlining many small gaps would be illegible.
  return html`<span class="slots ${dead ? "dead" : ""}">
    ${without(wants, has).length > 0 && wants.map(part("come"))}${without(has, wants).map(part("leave"))}${both(has, wants).map(part("stay"))}
    ${at !== null && html`<i class="at" style="left:${(at / SLOTS) * 100}%"/>`}
  </span>`;
}

/** How long ago a time is, counting on. @param {{ time: string }} props */
export function Since({ time }) {
  const at = useClock();
  return html`<time datetime=${time} title="${clock(time)} UTC" class="num">${span((at - milliseconds(time)) / 1000)}</time>`;
}

/** Labels lists of times, since readers assume local time. */
export const Utc = () => html`<span class="count">UTC</span>`;

/** @param {{ part: number, label: string }} props */
export const Bar = ({ part, label }) => {
  const percent = Math.round(Math.min(1, Math.max(0, part)) * 1000) / 10;
  return html`<span class="bar" role="progressbar" aria-valuenow=${Math.round(percent)} aria-valuemin="0" aria-valuemax="100" aria-label=${label}><i style="width:${percent}%"/></span>`;
};

/** @param {{ text: string, children?: unknown }} props */
export function Copy({ text, children = "Copy" }) {
  const [done, setDone] = useState(false);
  const copy = async () => {
    await navigator.clipboard?.writeText(text);
    setDone(true);
    setTimeout(() => setDone(false), 1500);
  };
  // Browsers let a page copy only where it came over HTTPS or from this machine.
  return navigator.clipboard && html`<button type="button" class="link" onClick=${copy}>${done ? "Copied" : children}</button>`;
}

/** A loading skeleton, delayed so that fast loads do not show it. @param {{ lines?: number }} props */
export const Loading = ({ lines = 4 }) => html`<div class="loading" role="status" aria-label="Loading">${Array.from({ length: lines }, (_, i) => html`<i style="width:${[62, 88, 74, 91, 58][i % 5]}%"/>`)}</div>`;

/** An API error: the reason, the remedy and the request id. @param {{ is: Problem, titled?: boolean }} props */
export const Refused = ({ is, titled = true }) => html`<div class="problem" role="alert">
  ${titled && html`<p><b>${is.code === "invalid_body" ? "That cannot be done as asked" : is.title}.</b></p>`}
  ${is.errors?.length ? html`<ul>${is.errors.map((error) => html`<li>${sentence(tidy(inConsoleWords(error.detail)))}${error.pointer && html` <code>${error.pointer}</code>`}</li>`)}</ul>` : html`<p>${sentence(tidy(inConsoleWords(is.detail)))}</p>`}
  <p class="more">${is.type.startsWith("/errors/") && html`<a class="link" href=${is.type.slice(1)} target="_blank" rel="noreferrer">What to do about ${is.code}</a>, `}request <code>${is.request_id}</code> <${Copy} text=${is.request_id}/></p>
</div>`;
