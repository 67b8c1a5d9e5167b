// Taking a finished rollout back. That is a rollout of its own, of which one at a time is enough.
import { html, useState } from "./vendor/preact-htm.js";
import { Refusal, get, post } from "./api.js";
import { useReading } from "./live.js";
import { Refused } from "./signs.js";

/** What can be taken back. Restarts, repairs and moved slots have nothing to go back to. */
const HAS_WAY_BACK = ["apply_settings", "rotate_credential", "rotate_certificates", "upgrade", "drain", "undrain"];
const NEWEST = "rollouts?limit=200";

/** Whether an undo is under way or has left nothing. @param {Rollout} undo */
const stands = ({ state, topologies }) => state !== "cancelled" && !(state === "succeeded" && topologies.some((one) => one.state === "skipped"));

/** @param {{ items: Rollout[] }} rollouts @param {string} id */
const undoOf = ({ items }, id) => items.find((other) => other.reverts === id && stands(other));

/** @param {{ rollout: Rollout }} props one that has ended */
export function Undo({ rollout: { id, intent, reverts, topologies, windows } }) {
  const canGoBack = !reverts && HAS_WAY_BACK.includes(intent.kind) && topologies.some(({ plan }) => plan);
  const { data } = useReading(canGoBack ? NEWEST : null, { types: /^rollout\./ });
  const [busy, setBusy] = useState(false), [outcome, setOutcome] = useState(/** @type {unknown} */ (null));
  if (!data) return null;
  const undo = undoOf(data, id);
  if (undo) {
    const told = undo.state === "succeeded" ? "It was undone." : undo.state === "proposed" ? "Undoing it is proposed." : "It is being undone.";
    return html`<p>${told} <a class="link" href="#/rollouts/${undo.id}">See that rollout</a></p>`;
  }
  const propose = async (/** @type {object} */ options) => {
    setBusy(true);
    try {
      // Somebody may have proposed it since the list was read.
      const proposal = undoOf(await get(NEWEST), id) ?? await post(`rollouts/${id}/revert`, { ...options, plan: { start: false } });
      location.hash = `#/rollouts/${proposal.id}`;
    } catch (error) {
      setOutcome(error instanceof Refusal ? html`<${Refused} is=${error.problem}/>` : html`<p class="bad" role="alert">${/** @type {Error} */ (error).message}</p>`);
      setBusy(false);
    }
  };
  return html`<div class="controls"><button type="button" class="button" disabled=${busy} onClick=${() => propose({})}>Undo it…</button>
      ${windows.length > 0 && html`<button type="button" class="button" disabled=${busy} onClick=${() => propose({ without_windows: true })}>Undo outside these hours…</button>`}</div>
    <p class="more">This proposes a rollout that gives each deployment back what it had, the last one first.</p>${outcome}`;
}
