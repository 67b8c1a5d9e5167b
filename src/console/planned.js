// What a rollout would do to each deployment, wave after wave.
import { html, useState } from "./vendor/preact-htm.js";
import { inConsoleWords } from "./console_words.js";
import { HARMS, PlannedSteps, usePreview } from "./preview.js";
import { Loading, Phase, Refused } from "./signs.js";
import { number, plural, sentence, tidy } from "./words.js";

/** @typedef {import("./intents.js").AnyIntent} AnyIntent @typedef {RolloutPreview["topologies"][number]} Member */

/** The refusal without its generic prefix and JSON pointers. @param {string} refused */
const reasonOf = (refused) => sentence(tidy(inConsoleWords(refused).replace(/^(the request does not make sense|nodes cannot be used) as (it is|they are): /, "").replace(/ \(\/[a-z_/\d]+\)/g, "")));

/** Hazards in a few words: each kind once. @param {Hazard[]} hazards */
const harmsOf = (hazards) => [...new Set(hazards.map(({ kind }) => kind))].map((kind) => {
  const alike = hazards.filter((hazard) => hazard.kind === kind), longest = Math.max(...alike.map(({ expected_ms: ms }) => ms ?? 0));
  return `${HARMS[kind]}${alike.length > 1 ? ` ${number(alike.length)} times` : ""}${longest ? `, about ${number(longest)} ms` : ""}`;
});

/** @param {{ preview: RolloutPreview, intent: AnyIntent, leave?: (name: string) => void }} props `leave` takes one out */
export function Planned({ preview: { topologies }, intent, leave }) {
  const row = (/** @type {Member} */ member) => {
    const { topology, steps, hazards, warnings, refused, awaits_plan: plan } = member;
    const first = refused && topologies.find((one) => one.refused === refused);
    return html`<li key=${topology}><div><a href="#/t/${topology}">${topology}</a>
        ${leave && html`<button type="button" class="link" onClick=${() => leave(topology)}>Leave out<span class="sr"> ${topology}</span></button>`}</div>
      ${plan ? html`<p class="more">Has its turn when <a class="link" href="#/t/${topology}/plan/${plan}">another plan</a> has ended</p>`
        : refused ? html`<p><${Phase} is="degraded" name="Refused"/> ${first && first !== member ? `Not possible, as on ${first.topology}` : reasonOf(refused)}</p>`
          : steps ? html`<${Commands} name=${topology} intent=${member.intent ?? intent} summary=${[plural(steps, "step"), ...harmsOf(hazards)].join(". ")} known=${[...hazards.map(({ why }) => why), ...warnings.map(({ message }) => message)]}/>`
            : html`<p class="more">Nothing to do</p>`}</li>`;
  };
  return [...new Set(topologies.map(({ wave }) => wave))].map((wave) => {
    const members = topologies.filter((one) => one.wave === wave);
    return html`<h2>Wave ${wave} <span class="count">${plural(members.length, "deployment")}</span></h2><ul class="members">${members.map(row)}</ul>`;
  });
}

/** The commands for one deployment, fetched when expanded. @param {{ name: string, intent: AnyIntent, summary: string, known: string[] }} props */
function Commands({ name, intent, summary, known }) {
  const [open, setOpen] = useState(false);
  const { found, refusal, failure } = usePreview(`topologies/${name}/plans/preview`, open ? { intent } : null);
  return html`<details onToggle=${(/** @type {any} */ event) => setOpen(event.target.open)}><summary>${summary}</summary>
    ${known.map((text) => html`<p class="more">${sentence(tidy(text))}.</p>`)}
    ${refusal ? html`<${Refused} is=${refusal}/>` : failure ? html`<p class="bad">${failure}</p>` : found ? html`<${PlannedSteps} steps=${found.preview.steps}/>` : open && html`<${Loading} lines=${2}/>`}</details>`;
}
