// A deployment's backups on a time line, with the times and points that can be restored.
import { html, useState } from "./vendor/preact-htm.js";
import { now, post } from "./api.js";
import { previewOf } from "./intents.js";
import { readAgain, useReading } from "./live.js";
import { may } from "./session.js";
import { Refused, Utc } from "./signs.js";
import { clock, milliseconds, number, plural, sentence, size, tidy } from "./words.js";

const FEW = 5;
/** @type {Record<string, string>} */
const KINDS = { scheduled: "Scheduled backup", manual: "Backup", safety: "Safety copy", salvage: "Salvaged writes" };

/** @typedef {{ key: string, at: string, mark: string, title: string, detail: string, intent?: Record<string, string> }} Entry */

/** @param {Backup} backup @returns {Entry} */
function ofBackup({ id, taken_at: at, kind, state, keys, commands, stored_bytes: stored, bytes, error, repository }) {
  const holds = `${commands == null ? plural(keys, "key") : plural(commands, "command")}, ${size(stored)} in ${repository}`;
  const detail = state === "running" ? `Is being taken: ${size(bytes)}` : state === "failed" ? `Failed: ${tidy(error ?? "")}` : holds;
  return { key: id, at, mark: state, title: KINDS[kind] ?? sentence(kind), detail, intent: state === "succeeded" && kind !== "salvage" ? { backup: id } : undefined };
}

/** @param {Recovery["points"][number]} point @returns {Entry} */
const ofPoint = ({ id, at, what, detail }) => ({ key: id, at, mark: what, title: sentence(what), detail: sentence(detail), intent: { before: id } });

/** @param {{ name: string, entries: Entry[], windows: Recovery["windows"] }} props */
function TimeLine({ name, entries, windows }) {
  const times = [...entries.map(({ at }) => at), ...windows.map(({ from }) => from)].map(milliseconds);
  const first = Math.min(...times), length = Math.max(now() - first, 1);
  const percent = (/** @type {string} */ time) => Math.min(100, ((milliseconds(time) - first) / length) * 100);
  const choose = (/** @type {Recovery["windows"][number]} */ { from, to }) => (/** @type {MouseEvent} */ event) => {
    const box = /** @type {HTMLElement} */ (event.currentTarget).getBoundingClientRect();
    // A key press has no position, and means the newest time.
    const part = event.detail ? Math.max(0, Math.min(1, (event.clientX - box.left) / box.width)) : 1;
    const at = Math.ceil(milliseconds(from) + 1) + Math.floor(part * Math.max(0, milliseconds(to) - milliseconds(from) - 1));
    location.hash = previewOf(name, { kind: "restore", at: new Date(at).toISOString() });
  };
  return html`<div class="time-line">
      ${windows.map((window) => html`<button type="button" disabled=${!may("operator")} onClick=${choose(window)} style=${{ left: `${percent(window.from)}%`, width: `${percent(window.to) - percent(window.from)}%` }}
        aria-label="Restore a time from ${clock(window.from, now())} to ${clock(window.to, now())}"/>`)}
      ${entries.map(({ key, at, mark, title }) => html`<i key=${key} class=${mark} style=${{ left: `${percent(at)}%` }} title="${title}, ${clock(at, now())}"/>`)}</div>
    <p class="more time-scale"><span>${clock(new Date(first).toISOString(), now())}</span>${windows.length > 0 && html`<span>Click in a bar to restore that second</span>`}<span>now</span></p>`;
}

/** @param {{ name: string, topology: Topology }} props */
export function Backups({ name, topology: { spec, created_at: created } }) {
  const [more, setMore] = useState(false), [problem, setProblem] = useState(/** @type {unknown} */ (null));
  const path = `backups?topology=${name}&limit=200`, { data } = useReading(path), recovery = useReading(`topologies/${name}/recovery`);
  /** @type {Recovery} */
  const { windows, points } = recovery.data ?? { windows: [], points: [] };
  // Older ones are of another deployment that had this name.
  const own = (/** @type {Backup[]} */ (data?.items ?? [])).filter((backup) => milliseconds(backup.taken_at) >= milliseconds(created));
  const entries = [...own.map(ofBackup), ...points.map(ofPoint)].sort((one, other) => milliseconds(other.at) - milliseconds(one.at));
  const take = () => post(`topologies/${name}/backups`, {}).then(() => { setProblem(null); readAgain(path); }, setProblem);
  return html`<section class="drills" aria-label="Backups"><div class="bar-top"><h2>Backups ${entries.length > 0 && html`<${Utc}/>`}</h2>
      ${may("operator") && html`<button type="button" class="button" onClick=${take}>Back up now</button>`}</div>
    ${problem && html`<${Refused} is=${problem}/>`}
    ${entries.length > 0 ? html`<${TimeLine} name=${name} entries=${entries} windows=${windows}/>`
      : data && html`<p class="none">None yet.${!spec.backup && " With `backup` in the spec, Reeve takes one each night, or keeps every second."}</p>`}
    <ol>${entries.slice(0, more ? undefined : FEW).map(({ key, at, title, detail, intent }) => html`<li key=${key}><time class="num" datetime=${at}>${clock(at, now())}</time>
      <div><p>${title}</p><p class="more">${detail}</p></div>
      <div>${intent && may("operator") && html`<a class="link" href=${previewOf(name, { kind: "restore", ...intent })}>${intent.before ? "Restore what was before…" : "Restore…"}</a>`}</div></li>`)}</ol>
    ${entries.length > FEW && !more && html`<button type="button" class="link" onClick=${() => setMore(true)}>${number(entries.length - FEW)} earlier</button>`}</section>`;
}
