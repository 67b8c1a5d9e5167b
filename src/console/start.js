// The buttons that start a change, and what has to be accepted before.
import { html, useEffect, useState } from "./vendor/preact-htm.js";
import { plural } from "./words.js";

/**
 * The hazards of somebody's proposal that the person who starts it accepts too: all but short waits that need no consent.
 * @param {Hazard[]} hazards @param {string[]} named the ids that were accepted with the proposal, or still need it
 */
export const hazardsToConfirm = (hazards, named) => hazards.filter(({ id, kind }) => kind !== "write_pause" || named.includes(id));

/**
 * Waits for consent to each hazard, and is red where data is lost.
 * @param {{ toAccept: Hazard[], accepted: string[], busy: boolean, disabled?: boolean, verb?: string, onClick: () => void }} props
 */
export function StartButton({ toAccept, accepted, busy, disabled = false, verb = "Start", onClick }) {
  const open = toAccept.filter(({ id }) => !accepted.includes(id)).length;
  const label = busy ? "Starting…" : open ? `Accept ${plural(open, "hazard")} first` : toAccept.length ? `Accept and ${verb.toLowerCase()}` : verb;
  return html`<button type="button" class="button main ${toAccept.some(({ kind }) => kind === "data_loss") ? "danger" : ""}" disabled=${open > 0 || busy || disabled} onClick=${onClick}>${label}</button>`;
}

/**
 * Starts what a form previews, or leaves the start to somebody else.
 *
 * A click takes the focus from a field, and only that commits its text, so the click finds the preview outdated. It is
 * kept until the new preview is there, and counts if that has the same `outline` and needs no consent.
 * @param {{
 *   looked: import("./preview.js").Looked, outline: unknown, toAccept: Hazard[], accepted: string[], busy: boolean,
 *   needsAnother: boolean, ask: (starts: boolean) => void,
 * }} props `outline` is what the preview would do and harm, without the values that were typed
 */
export function StartOrPropose({ looked: { question, isCurrent, isEdited }, outline, toAccept, accepted, busy, needsAnother, ask }) {
  const shown = JSON.stringify(outline);
  const [click, setClick] = useState(/** @type {{ starts: boolean, question: string, shown: string } | null} */ (null));
  const [heldBackAt, setHeldBackAt] = useState("");
  useEffect(() => {
    if (!click || (click.question === question && !isCurrent)) return;
    setClick(null);
    if (click.question === question && click.shown === shown && !toAccept.length) ask(click.starts);
    else setHeldBackAt(question);
  }, [click, question, isCurrent]);
  const press = (/** @type {boolean} */ starts) => (isCurrent ? ask(starts) : setClick({ starts, question, shown }));
  const waits = busy || click !== null, disabled = !isCurrent && !isEdited;
  return html`<${StartButton} toAccept=${toAccept} accepted=${accepted} busy=${waits} disabled=${disabled} onClick=${() => press(true)}/>
    ${heldBackAt === question && html`<p class="notice or" role="alert"><b>Nothing was sent.</b> What you typed has changed the preview. Look it over, and press the button again.</p>`}
    <p class="more or"><button type="button" class="link" disabled=${waits || disabled} onClick=${() => press(false)}>Only propose it</button>, for somebody else to start</p>
    ${needsAnother && html`<p class="notice or" role="alert"><b>This change takes two people.</b> Nothing was sent. Propose it, and have somebody else start it.</p>`}`;
}
