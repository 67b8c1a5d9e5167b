// What a change would send, and what it costs. Nothing is sent before "Start".
import { html, useEffect, useState } from "./vendor/preact-htm.js";
import { Refusal, post, replace, request } from "./api.js";
import { inConsoleWords } from "./console_words.js";
import { showWrongField } from "./fields.js";
import { INTENTS, addressOf } from "./intents.js";
import { useReading } from "./live.js";
import { Address, Copy, Loading, Refused, SlotBar } from "./signs.js";
import { count, ranges } from "./slots.js";
import { StartOrPropose } from "./start.js";
import { waysIn } from "./ways_out.js";
import { number, plural, sentence, shorten, size, span, tidy } from "./words.js";

/** @type {Record<string, string>} */
export const HARMS = { write_pause: "Writes wait", redundancy_loss: "Less redundancy", outage: "Outage", data_loss: "Data loss" };
/** Longer warnings are shown after a click. */
const LONG = 170;
/** All steps are expanded if there are fewer commands than this. */
const FEW_COMMANDS = 9;

/** @param {{ name: string, to?: string, children?: unknown }} props */
export const Way = ({ name, to = `#/t/${name}`, children }) => html`<nav class="way" aria-label="Where you are"><a href=${to}>${name}</a><span>${children}</span></nav>`;

/** Each command as it is sent, and to whom; the same node is named once. @param {{ of: { node: string, command: string }[] }} props */
const Commands = ({ of }) => html`<table class="commands"><tbody>${of.map(({ node, command }, i) => html`<tr class=${i > 0 && of[i - 1].node === node ? "same" : ""}>
  <th scope="row"><${Address} is=${node}/></th><td><code>${command}</code></td></tr>`)}</tbody></table>`;

/** The title of a step for people. @param {{ title: string }} step */
export const titleOf = ({ title }) => tidy(title).replace(/\b\d{4,}(?= slots)/, (digits) => number(Number(digits)));

/** What the change does, in a sentence. @param {Preview} preview @param {string} name */
function headline({ intent, estimate, steps, layout, successor }, name) {
  const fields = /** @type {import("./intents.js").AnyIntent} */ (intent);
  const place = fields.zone ?? shorten(addressOf(fields.node));
  switch (intent.kind) {
    case "rebalance": return estimate.slots ? `Move ${number(estimate.slots)} slots, so that shards have what they should.` : "Nothing is to move: the shards have what they should.";
    case "reshard": return `Move ${plural(estimate.slots ?? 0, "slot")}.`;
    case "drain": return `Have every primary leave ${place}.`;
    case "undrain": return `Let ${place} have shards again.`;
    case "dissolve": return `Empty ${steps.length ? "all nodes" : "nothing"} and forget the deployment.`;
    case "create": return `Create ${name} on ${plural(layout.shards.reduce((sum, shard) => sum + shard.members.length, 0), "node")}.`;
    case "replace_node": return `Put ${shorten(addressOf(fields.with))} in the place of ${place}.`;
    case "remove_replica": return `Take ${place} away.`;
    case "repair": return "Make the nodes as they are wanted.";
    case "accept_drift": return "Want what is there.";
    case "revert": return `Go back to version ${fields.version}.`;
    case "failover": return successor ? `Make ${shorten(successor)} primary.` : "Have a replica take over.";
    default: return `${INTENTS[intent.kind]?.name ?? intent.kind}.`;
  }
}

/** Slots of each shard, and where they are to be. @param {{ rows: { index: number, seen: string, wanted: string, keys?: number | null }[] }} props */
export const SlotBars = ({ rows }) => html`<div class="bars" role="img" aria-label="Slots of each shard">${rows.map(({ index, seen, wanted, keys }) => html`<div><b>${index}</b>
  <${SlotBar} seen=${seen} wanted=${wanted}/><span class="num">${number(count(ranges(seen)))}</span><span class="num keys">${keys != null && `${number(keys)} keys`}</span></div>`)}
  <p class="legend"><span><i class="slots key-leave"><i class="leave"/></i>leaves</span><span><i class="slots key-leave"><i class="come"/></i>is to come</span></p></div>`;

/** @param {{ name: string, preview: Preview }} props */
function SlotsToMove({ name, preview }) {
  const { data } = useReading(`topologies/${name}/slots`);
  /** @type {ShardSlots[]} */
  const seen = data?.shards ?? [];
  const rows = preview.layout.shards.map(({ id, index, slots }) => {
    const now = seen.find((shard) => shard.id === id);
    return { index, seen: now?.slots ?? "", wanted: slots, keys: now?.keys };
  });
  return data && html`<${SlotBars} rows=${rows}/>`;
}

/** @param {{ text: string }} props */
function Warning({ text }) {
  const [open, setOpen] = useState(text.length < LONG);
  return html`<li>${open ? text : html`${text.slice(0, text.lastIndexOf(" ", LONG - 40))} … <button type="button" class="link" onClick=${() => setOpen(true)}>more</button>`}</li>`;
}

/** @param {{ of: { message: string }[] }} props */
export const Warnings = ({ of: warnings }) => warnings.length > 0
  && html`<ul class="warnings" aria-label="To be known">${warnings.map(({ message }) => html`<${Warning} key=${message} text=${`${sentence(tidy(inConsoleWords(message))).replace(/\.$/, "")}.`}/>`)}</ul>`;

/**
 * Hazards to accept one by one; there is no way to accept all.
 * @param {{ hazards: Hazard[], accepted: string[], set: (accepted: string[]) => void, title?: string }} props
 */
export const Consent = ({ hazards, accepted, set, title = "Accept each by its name" }) => html`<fieldset class="hazards ${hazards.length > 3 ? "tight" : ""}"><legend>${title}</legend>
  ${hazards.map(({ id, kind, expected_ms: expected, why }) => html`<label key=${id} class=${kind}><input type="checkbox" checked=${accepted.includes(id)}
      onChange=${() => set(accepted.includes(id) ? accepted.filter((other) => other !== id) : [...accepted, id])}/>
    <span><b>${HARMS[kind]}${expected ? `, about ${span(expected / 1000)}` : ""}</b> ${sentence(tidy(why))}.<code>${id}</code></span></label>`)}</fieldset>`;

/** The ways out that a refusal offers. @param {{ name: string, problem: Problem }} props */
export function Offers({ name, problem }) {
  const places = (problem.offers ?? []).map(({ detail }) => ({ detail: inConsoleWords(detail), ...waysIn(name, detail)[0] }));
  const named = (problem.errors ?? []).flatMap(({ detail }) => waysIn(name, detail));
  if (!places.length && named.length) return html`<div class="controls">${named.map(({ go, act }) => html`<a class="button" href=${go}>${act}</a>`)}</div>`;
  if (problem.active_plan) places.push({ detail: "Another plan is active; only one runs at a time", go: `#/t/${name}/plan/${problem.active_plan}`, act: "Watch it" });
  return places.length > 0 && html`<h2>First do one of these</h2><ul class="offers">${places.map(({ detail, go, act }, i) => html`<li><p>${sentence(tidy(detail))}</p>${go && html`<a class="button ${i ? "" : "main"}" href=${go}>${act}</a>`}</li>`)}</ul>`;
}

/** Whether a preview answers the present `question`, and if not, whether that is because its form was edited. @typedef {{ question: string, isCurrent: boolean, isEdited: boolean }} Looked */

/**
 * Fetches a preview whenever `body` changes, unless it is null.
 * @param {string} at @param {Record<string, unknown> | null} body @param {string} [of] What else the answer depends on.
 */
export function usePreview(at, body, of = "") {
  const [found, setFound] = useState(/** @type {{ preview: any, question: string, looks: number } | null} */ (null));
  const [refusal, setRefusal] = useState(/** @type {Problem | null} */ (null));
  const [failure, setFailure] = useState("");
  // Why a start was not confirmed. It stays until the person looks again, whatever previews arrive meanwhile.
  const [unconfirmed, setUnconfirmed] = useState("");
  const [looks, setLooks] = useState(0);
  const question = JSON.stringify([at, body, of, looks]);
  const fail = (/** @type {unknown} */ error) => {
    if (error instanceof Refusal) setRefusal(error.problem);
    else setFailure(/** @type {Error} */ (error).message);
  };
  // A start that got no answer, or an error from a proxy, may have arrived all the same.
  const failToStart = (/** @type {unknown} */ error) => {
    if (error instanceof Refusal && !(error.problem.status >= 500)) return fail(error);
    return setUnconfirmed(/** @type {Error} */ (error).message || "There was no answer.");
  };
  const forget = () => {
    setRefusal(null);
    setFailure("");
  };
  useEffect(() => {
    if (!body) return undefined;
    let late = false;
    // Debounce, since each keystroke changes the request.
    const timer = setTimeout(() => request("POST", at, { body }).then((preview) => {
      if (late) return;
      setFound({ preview, question, looks });
      forget();
    }, (error) => {
      if (late) return;
      setFound(null);
      forget();
      fail(error);
    }), found || refusal ? 300 : 0);
    return () => {
      late = true;
      clearTimeout(timer);
    };
  }, [question]);
  const again = () => {
    forget();
    setUnconfirmed("");
    setLooks(looks + 1);
  };
  const isCurrent = found?.question === question;
  /** @type {Looked} */
  const looked = { question, isCurrent, isEdited: !isCurrent && found?.looks === looks };
  return { found, isCurrent, looked, refusal: unconfirmed ? null : refusal, failure: unconfirmed || failure, unsure: Boolean(unconfirmed), fail: failToStart, again };
}

/** The headline where an answer is missing. @param {boolean} unsure whether it is that to a start */
export const unanswered = (unsure) => (unsure ? html`It may have begun. <span>The start was sent, and not confirmed.</span>` : html`There was no answer. <span>Nothing was sent.</span>`);

/** Whether a start was refused only because somebody else has to do it. The preview then stays. @param {Problem | null} refusal */
export const takesTwo = (refusal) => refusal?.code === "approval_required";

/** A change as the request that asks for it. @param {{ at: string, sent: unknown, etag?: string }} props With `etag` it replaces what has that ETag. */
export const AsRequest = ({ at, sent, etag }) => html`<details class="request"><summary>As a request</summary><pre tabindex="0">${etag ? `PUT /v1/${at}\nIf-Match: ${etag}` : `POST /v1/${at}`}${"\n"}${JSON.stringify(sent, null, 2)}</pre>
  <${Copy} text=${`curl -s ${etag ? `-X PUT -H 'If-Match: ${etag}' ` : ""}-H "Authorization: Bearer $REEVE_TOKEN" -H 'Content-Type: application/json' "$REEVE_URL/v1/${at}" -d '${JSON.stringify(sent).replaceAll("'", "'\\''")}'`}>Copy as curl<//></details>`;

/** Hazards as rows of a list of figures. @param {{ of: Hazard[] }} props */
export const Harms = ({ of }) => of.map(({ kind, expected_ms: expected, why }) => html`<div><dt>${HARMS[kind]}</dt><dd>${expected ? `about ${number(expected)} ms. ` : ""}${sentence(tidy(why))}</dd></div>`);

/** Steps with the commands that they send; the first ones are open. @param {{ steps: Preview["steps"] }} props */
export function PlannedSteps({ steps }) {
  const commands = steps.reduce((sum, step) => sum + step.commands.length, 0);
  return html`<ol>${steps.map((step, i) => html`<li key=${step.key}><h3>${titleOf(step)}</h3>${step.commands.length
    ? html`<details open=${i === 0 || commands < FEW_COMMANDS}><summary>${plural(step.commands.length, "command")} to ${plural(new Set(step.commands.map(({ node }) => node)).size, "node")}</summary><${Commands} of=${step.commands}/></details>`
    : html`<p class="more">Sends nothing that is known now, or waits.</p>`}</li>`)}</ol>`;
}

/**
 * @param {{ name: string, previewAt: string, startAt: string, body: Record<string, unknown> | null, replaces?: { body: object, etag: string }, title: string, hint: string, children?: unknown }} props
 *   `body` is what both requests have in common, or null while something is left to be said; `title` and `hint` are the
 *   headline until then, and `children` the questions below it. With `replaces`, the start is a `PUT` of that body.
 */
export function Preview({ name, previewAt, startAt, body, replaces, title, hint, children }) {
  const { found, isCurrent, looked, refusal, failure, unsure, fail, again: lookAgain } = usePreview(previewAt, body);
  const [accepted, setAccepted] = useState(/** @type {string[]} */ ([]));
  const [reason, setReason] = useState("");
  const [busy, setBusy] = useState(false);
  useEffect(() => setAccepted([]), [found]);

  // Keep the form at the same position in the tree, so that typing is not interrupted.
  const page = (/** @type {unknown} */ headline, /** @type {unknown} */ rest) => html`<div class="head"><h1>${headline}</h1></div>${children}${rest}`;
  const again = html`<button type="button" class="button" onClick=${lookAgain}>Look again</button>`;
  if (!body) return page(html`${title}. <span>${hint}</span>`, null);
  if (failure) return page(unanswered(unsure), html`<div class="notice" role="alert"><p>${failure}${unsure && html` Before you start it again, <a class="link" href="#/t/${name}">see whether ${name} has a new plan</a>.`}</p>${again}</div>`);
  if (refusal && found && ["stale_fingerprint", "consent_required"].includes(refusal.code)) {
    return page(html`Something changed meanwhile. <span>Nothing was sent.</span>`, html`<div class="notice" role="alert"><p>The nodes or the spec are no longer as this preview saw them.</p>${again}</div>`);
  }
  if (refusal && !takesTwo(refusal)) return page(refusal.status === 422 ? html`Not like this. <span>Nothing was sent.</span>` : html`Not now. <span>${refusal.title}.</span>`, html`<div class="refused"><${Refused} is=${refusal} titled=${false}/><${Offers} name=${name} problem=${refusal}/><p>${again}</p></div>`);
  if (!found) return page(html`${title}. <span>Nothing has been sent yet.</span>`, html`<${Loading}/>`);

  /** @type {Preview} */
  const preview = found.preview;
  const { steps, hazards, consent_needed: needed, warnings, estimate, fingerprint } = preview;
  const toAccept = hazards.filter(({ id }) => needed.includes(id)), others = hazards.filter(({ id }) => !needed.includes(id));
  const outline = [preview.successor, steps.map(({ key }) => key), hazards.map(({ id }) => id), warnings.map(({ code }) => code)];
  const commands = steps.reduce((sum, step) => sum + step.commands.length, 0);
  const options = { ...(accepted.length && { accept: accepted }), expect_fingerprint: fingerprint, expect_version: preview.from_version, ...(reason.trim() && { reason: reason.trim() }) };
  // The fingerprint does not cover which replica is the fittest.
  const agreed = preview.successor ? { ...body, intent: { ...preview.intent, to: preview.successor } } : body;
  const sent = (/** @type {boolean} */ starts) => ({ ...(replaces?.body ?? agreed), plan: starts ? options : { ...options, start: false } });
  const ask = async (/** @type {boolean} */ starts) => {
    if (showWrongField()) return;
    setBusy(true);
    try {
      const plan = await (replaces ? replace(startAt, sent(starts), replaces.etag) : post(startAt, sent(starts)));
      location.hash = `#/t/${name}/plan/${plan.id}`;
    } catch (error) {
      fail(error);
      setBusy(false);
    }
  };
  return page(html`${headline(preview, name)} <span>Nothing has been sent yet.</span>`, html`<div class="change ${isCurrent ? "" : "older"}">
      <section class="steps">${Number(estimate.slots) > 0 && !startAt.endsWith("topologies") && html`<${SlotsToMove} name=${name} preview=${preview}/>`}
        <h2>${steps.length ? `${plural(steps.length, "step")}, ${plural(commands, "command")}` : "No command is sent"}</h2>
        ${!steps.length && html`<p class="more">Only what is wanted changes. The nodes stay as they are.</p>`}
        <${PlannedSteps} steps=${steps}/>
      </section>
      <aside class="cost"><h2>What it costs</h2>
        <dl class="figures">${Number(estimate.slots) > 0 && html`<div><dt>Moves</dt><dd>${plural(Number(estimate.slots), "slot")}, ${plural(estimate.keys ?? 0, "key")}, ${size(estimate.bytes)}</dd></div>`}
          ${estimate.seconds != null && html`<div><dt>Takes</dt><dd>${estimate.seconds < 1 ? "less than a second, if nothing holds it up" : `at least ${span(estimate.seconds)}`}</dd></div>`}
          <${Harms} of=${others}/>
          ${!hazards.length && html`<div><dt>Hazards</dt><dd>None is known</dd></div>`}</dl>
        ${toAccept.length > 0 && html`<${Consent} hazards=${toAccept} accepted=${accepted} set=${setAccepted}/>`}
        <${Warnings} of=${warnings}/>
        <label class="field"><span>Why, for the journal</span><input value=${reason} maxlength="1000" onInput=${(/** @type {any} */ event) => setReason(event.target.value)} placeholder="optional"/></label>
        <${StartOrPropose} looked=${looked} outline=${outline} toAccept=${toAccept} accepted=${accepted} busy=${busy} needsAnother=${takesTwo(refusal)} ask=${ask}/>
        <${AsRequest} at=${startAt} sent=${sent(!takesTwo(refusal))} etag=${replaces?.etag}/>
      </aside>
    </div>`);
}
