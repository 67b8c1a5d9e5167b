// Muting a finding for a while, and the findings that are muted.
import { html, useState } from "./vendor/preact-htm.js";
import { Refusal, now, request } from "./api.js";
import { Choice } from "./fields.js";
import { readAgain } from "./live.js";
import { may } from "./session.js";
import { Refused } from "./signs.js";
import { clock, plural, sentence, tidy } from "./words.js";

/** For how long, in hours. @type {[string, string][]} */
const SPANS = [["1", "1 hour"], ["8", "8 hours"], ["24", "1 day"], ["168", "1 week"], ["720", "30 days"]];
const HOUR_MS = 3_600_000;

/** Sets or ends the mute of a finding; `outcome` says what went wrong. @param {FleetFinding} finding */
function useMute({ topology, id }) {
  const [busy, setBusy] = useState(false), [outcome, setOutcome] = useState(/** @type {unknown} */ (null));
  const ask = async (/** @type {"POST" | "DELETE"} */ method, /** @type {object | undefined} */ body = undefined) => {
    setBusy(true);
    try {
      await request(method, `topologies/${topology}/findings/${id}/mute`, { body });
      setOutcome(null);
      readAgain(`findings?open=true&topology=${topology}`);
    } catch (error) {
      setOutcome(error instanceof Refusal ? html`<${Refused} is=${error.problem}/>` : html`<p class="bad" role="alert">${/** @type {Error} */ (error).message}</p>`);
    }
    setBusy(false);
  };
  return { ask, busy, outcome };
}

/** @param {{ finding: FleetFinding }} props */
export function Mute({ finding }) {
  const [hours, setHours] = useState(SPANS[0][0]), [reason, setReason] = useState(""), { ask, busy, outcome } = useMute(finding);
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    ask("POST", { until: new Date(now() + Number(hours) * HOUR_MS).toISOString(), reason: reason.trim() });
  };
  return may("operator") && html`<details class="mute"><summary>Mute</summary><form class="ask" onSubmit=${submit}>
    <${Choice} label="For" value=${hours} put=${setHours} choices=${SPANS}/>
    <label class="field"><span>Why it can wait</span><input required value=${reason} onInput=${(/** @type {any} */ event) => setReason(event.target.value)}/></label>
    <button class="button" disabled=${busy}>Mute it</button></form>${outcome}</details>`;
}

/** @param {{ finding: FleetFinding }} props */
function MutedFinding({ finding }) {
  const { ask, busy, outcome } = useMute(finding);
  return html`<li>${sentence(tidy(finding.title))} <span class="more">until ${clock(finding.muted_until ?? "", now())} UTC: <q>${finding.mute_reason}</q></span>${" "}
    ${may("operator") && html`<button type="button" class="link" disabled=${busy} onClick=${() => ask("DELETE")}>Unmute</button>`}${outcome}</li>`;
}

/** @param {{ findings: FleetFinding[] }} props all that are open */
export function Muted({ findings }) {
  const muted = findings.filter((finding) => finding.muted_until);
  return muted.length > 0 && html`<details class="mute muted"><summary>${plural(muted.length, "muted finding")}</summary>
    <ul>${muted.map((finding) => html`<${MutedFinding} key=${finding.id} finding=${finding}/>`)}</ul></details>`;
}
