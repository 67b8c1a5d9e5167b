// What is left of a plan that did not succeed, worked out anew. Nothing is sent before "Start".
import { html, useEffect, useState } from "./vendor/preact-htm.js";
import { post, request } from "./api.js";
import { Consent, Harms, Offers, PlannedSteps, Warnings, Way, unanswered, usePreview } from "./preview.js";
import { LOOK_ONLY, may } from "./session.js";
import { Loading, Refused } from "./signs.js";
import { StartButton } from "./start.js";
import { plural } from "./words.js";

/** @param {{ name: string, id: string }} props */
export function Retry({ name, id }) {
  const { found, isCurrent, refusal, failure, unsure, fail, again } = usePreview(`plans/${id}/retry/preview`, may("operator") ? {} : null);
  const [accepted, setAccepted] = useState(/** @type {string[]} */ ([])), [busy, setBusy] = useState(false), [hasChanged, setChanged] = useState(false);
  useEffect(() => setAccepted([]), [found]);
  const page = (/** @type {unknown} */ headline, /** @type {unknown} */ rest) => html`<${Way} name=${name}>The rest of a plan<//><div class="head"><h1>${headline}</h1></div>${rest}`;
  const ways = html`<p class="row"><button type="button" class="button" onClick=${again}>Look again</button> <a class="link" href="#/t/${name}/plan/${id}">Back to the plan</a></p>`;
  if (!may("operator")) return page(LOOK_ONLY, null);
  if (failure) return page(unanswered(unsure), html`<div class="notice" role="alert"><p>${failure}</p></div>${ways}`);
  if (refusal) return page(html`Not now. <span>${refusal.title}.</span>`, html`<div class="refused"><${Refused} is=${refusal} titled=${false}/><${Offers} name=${name} problem=${refusal}/>${ways}</div>`);
  const headline = html`Do the rest of the plan. <span>Nothing has been sent yet.</span>`;
  if (!found) return page(headline, html`<${Loading}/>`);

  /** @type {Preview} */
  const { steps, hazards, consent_needed: needed, warnings } = found.preview;
  const toAccept = hazards.filter((hazard) => needed.includes(hazard.id));
  const start = async () => {
    setBusy(true);
    try {
      // A retry takes no fingerprint, and consent was given for the nodes as this page showed them.
      const present = await request("POST", `plans/${id}/retry/preview`, { body: {} });
      if (present.fingerprint !== found.preview.fingerprint) {
        setChanged(true);
        setBusy(false);
        again();
        return;
      }
      const plan = await post(`plans/${id}/retry`, { accept: accepted });
      location.hash = `#/t/${name}/plan/${plan.id}`;
    } catch (error) {
      fail(error);
      setBusy(false);
    }
  };
  return page(headline, html`<div class="change">
      <section class="steps"><h2>${steps.length ? plural(steps.length, "step") : "No command is sent"}</h2><${PlannedSteps} steps=${steps}/></section>
      <aside class="cost"><h2>What it costs</h2>
        <dl class="figures"><${Harms} of=${hazards.filter((hazard) => !toAccept.includes(hazard))}/>${!hazards.length && html`<div><dt>Hazards</dt><dd>None is known</dd></div>`}</dl>
        ${hasChanged && html`<p class="notice" role="alert">The nodes had changed, so nothing was sent. This is the new preview.</p>`}
        ${toAccept.length > 0 && html`<${Consent} hazards=${toAccept} accepted=${accepted} set=${setAccepted}/>`}
        <${Warnings} of=${warnings}/>
        <${StartButton} toAccept=${toAccept} accepted=${accepted} busy=${busy} disabled=${!isCurrent} onClick=${start}/>
      </aside>
    </div>`);
}
