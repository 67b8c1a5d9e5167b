// How the copy of a source stands, with the ways to end it.
import { html } from "./vendor/preact-htm.js";
import { now } from "./api.js";
import { previewOf } from "./intents.js";
import { may } from "./session.js";
import { clock, number, plural, size, tidy } from "./words.js";

/** @param {NonNullable<Topology["status"]["source"]>} source */
function told({ state, method, keys, source_keys: all, lag_bytes: bytes, lag_seconds: lag, error }) {
  if (state === "copying") return `Full sync: ${number(keys)} of ${plural(all, "key")}`;
  if (state === "diverged") return `Diverged, and keeps its ${plural(keys, "key")}: ${tidy(error ?? "")}`;
  if (state !== "following") return `Interrupted: ${tidy(error ?? "")}`;
  return `Follows${method === "scan" ? " by scans" : ""}: ${plural(keys, "key")}, lag ${(lag ?? 0).toFixed(1)} s and ${size(bytes)}`;
}

/** @param {{ name: string, topology: Topology }} props */
export function Source({ name, topology: { spec, status: { source, cut_over_to: successor } } }) {
  if (!source && successor) {
    return html`<section class="drills" aria-label="Cut-over"><h2>Cut over to ${successor}</h2>
      <p>Its members refuse writes, since ${successor} has taken over.</p></section>`;
  }
  if (!source) return null;
  const of = spec.source?.topology ?? spec.source?.master_name ?? spec.source?.seeds?.[0] ?? "its source";
  const follows = source.state === "following";
  return html`<section class="drills" aria-label="Source"><div class="bar-top"><h2>Copy of ${of}</h2>
      ${may("operator") && html`<a class="button" href=${previewOf(name, follows ? { kind: "cut_over" } : { kind: "cut_over", method: "force" })}>${follows ? "Cut over…" : "Cut over by force…"}</a>`}</div>
    <p>${told(source)}</p>
    <p class="more">${source.current_at && `It has every write until ${clock(source.current_at, now())} UTC. `}Applications are kept out until the cut-over.</p></section>`;
}
