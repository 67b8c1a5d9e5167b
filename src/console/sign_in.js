// The token is asked for when the page opens, and over the page when it is no longer valid.
import { html, useEffect, useRef, useState } from "./vendor/preact-htm.js";
import { Refusal, comeBack, leaveToSignIn, signIn, singleSignOn } from "./api.js";
import { sentence } from "./words.js";

const ASK_AGAIN_MS = 1_000;

/** @param {{ done: (me: Me) => void }} props */
function TokenForm({ done }) {
  const [wrong, setWrong] = useState(""), [busy, setBusy] = useState(false), [stay, setStay] = useState(false);
  const field = useRef(/** @type {HTMLInputElement | null} */ (null));
  useEffect(() => field.current?.focus(), []);
  const submit = async (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const token = field.current?.value.trim() ?? "";
    if (!/^[\x21-\x7e]+$/.test(token)) {
      setWrong("A token has letters, digits and signs, and no spaces.");
      return;
    }
    setBusy(true);
    try {
      done(await signIn(token, stay));
    } catch (error) {
      setBusy(false);
      const unknown = error instanceof Refusal && error.problem.status === 401;
      setWrong(unknown ? "No such token. It may have been revoked, or its time is over." : /** @type {Error} */ (error).message);
      field.current?.select();
    }
  };
  return html`<form onSubmit=${submit}>
    <label class="field"><span>Token</span><input ref=${field} type="password" autocomplete="current-password" aria-invalid=${wrong !== ""} aria-describedby="token-note"/></label>
    <p id="token-note" class=${wrong ? "bad" : "more"} role=${wrong ? "alert" : null}>${wrong || (stay ? "A cookie keeps you signed in for a week." : "It is forgotten when this page is closed or reloaded.")}</p>
    <label class="check"><input type="checkbox" checked=${stay} onChange=${() => setStay(!stay)}/><span>Stay signed in</span></label>
    <button class="button main" disabled=${busy}>Sign in</button>
  </form>`;
}

/** The host of the OpenID provider, where people can sign in with one. */
function useProvider() {
  const [issuer, setIssuer] = useState(/** @type {string | null} */ (null));
  useEffect(() => { singleSignOn().then(setIssuer); }, []);
  return issuer && new URL(issuer).host;
}

function Provider() {
  const host = useProvider(), [wrong, setWrong] = useState("");
  const leave = () => leaveToSignIn().catch((/** @type {Error} */ error) => setWrong(sentence(error.message)));
  return host && html`<button type="button" class="button main" onClick=${leave}>Sign in with ${host}</button>
    ${wrong && html`<p class="bad" role="alert">${wrong}</p>`}<p class="or">or with a token</p>`;
}

/** @param {{ done: (me: Me) => void, note?: string }} props */
export const SignIn = ({ done, note }) => html`<main class="sign-in" id="main">
  <svg viewBox="0 0 22 12" aria-hidden="true"><circle cx="6" cy="6" r="5" fill="currentColor"/><circle cx="16.5" cy="6" r="4" fill="none" stroke="currentColor" stroke-width="1.8"/></svg>
  <h1>Reeve</h1>
  ${note && html`<p class="bad" role="alert">${note}</p>`}
  <${Provider}/>
  <${TokenForm} done=${done}/>
  <p class="more"><a class="link" href="docs/README">Manual</a></p>
</main>`;

/** Waits until Reeve can tell whether the cookie's session is valid. @param {{ done: (me: Me | null) => void }} props */
export function Returning({ done }) {
  const [failures, setFailures] = useState(0);
  useEffect(() => {
    let late = false;
    const timer = setTimeout(() => comeBack().then((me) => { if (!late) done(me); }, () => setFailures(failures + 1)), ASK_AGAIN_MS);
    return () => {
      late = true;
      clearTimeout(timer);
    };
  }, [failures]);
  return html`<main class="sign-in" id="main"><h1>Reeve</h1>
    <p role="alert"><b>Reeve or its database does not answer.</b> You have not been signed out. This page goes on by itself when Reeve is back.</p>
    <p class="more"><button type="button" class="link" onClick=${() => done(null)}>Sign in anew</button></p></main>`;
}

/** The page below stays as it is, with all that was typed. @param {{ done: (me: Me) => void }} props */
export function SignedOut({ done }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const host = useProvider();
  useEffect(() => dialog.current?.showModal(), []);
  // Browsers let Escape close any dialog, but the page below is no longer up to date.
  const reopen = () => dialog.current?.showModal();
  // Leaving this page would forget what was typed, so people sign in beside it and come back.
  useEffect(() => {
    const look = () => { comeBack().then((me) => { if (me) done(me); }, () => {}); };
    addEventListener("focus", look);
    return () => removeEventListener("focus", look);
  }, []);
  return html`<dialog class="sign-in again" ref=${dialog} aria-labelledby="signed-out" onClose=${reopen}>
    <h2 id="signed-out">You are signed out.</h2>
    <p class="more">The token was revoked, or its time is over. What you typed is kept.</p>
    ${host && html`<p class="more"><a class="link" href="./" target="_blank" rel="noreferrer">Sign in with ${host}</a> in another tab, then come back.</p>`}
    <${TokenForm} done=${done}/>
  </dialog>`;
}
