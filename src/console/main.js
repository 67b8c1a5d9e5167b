// The page frame: routing, the header, keyboard shortcuts and the connection state.
import { html, render, useEffect, useErrorBoundary, useState } from "./vendor/preact-htm.js";
import { comeBack, connection, now, returnSignedIn, signIn, signOut } from "./api.js";
import { Adopt, Create } from "./create.js";
import { Advice } from "./advice.js";
import { Change } from "./change.js";
import { Deployment } from "./deployment.js";
import { Fleet } from "./fleet.js";
import { Forget } from "./forget.js";
import { Incident } from "./incident.js";
import { Keys } from "./keys.js";
import { shownSince, stayCurrent } from "./live.js";
import { NewRollout } from "./new_rollout.js";
import { Retry } from "./retry.js";
import { RolloutPage } from "./rollout.js";
import { Order, Pools } from "./pools.js";
import { Rollouts } from "./rollouts.js";
import { Run } from "./run.js";
import { session } from "./session.js";
import { Returning, SignIn, SignedOut } from "./sign_in.js";
import { useClock } from "./signs.js";
import { clock, sentence, span } from "./words.js";

/** How long Reeve may be silent before the page says so. */
const SILENT_MS = 5_000;

/** The parts of the address after "#/". @returns {string[]} */
const place = () => location.hash.replace(/^#\/?/, "").split("/").map((part) => {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
});

/** A name or an id. Anything else would make the path of another request when it is put into one. @param {string | undefined} part */
const isName = (part) => /^\w[\w.-]*$/.test(part ?? "");

/** @type {[string, unknown]} */
const NO_PAGE = ["No such page", html`<div class="head"><h1>This address names no page. <span>It may have been cut short.</span></h1></div><p><a class="link" href="#/">All deployments</a></p>`];

/** @param {string[]} at @returns {[string, unknown]} the title and the page */
function page([view, name, what, detail]) {
  if (view === "advice") return ["Advice", html`<${Advice} wish=${name}/>`];
  if (view === "create") return ["Create", html`<${Create} draft=${name}/>`];
  if (view === "adopt") return ["Take over", html`<${Adopt}/>`];
  if (view === "pools") return ["Pools", name ? html`<${Order} key=${name} pool=${name}/>` : html`<${Pools}/>`];
  if (view === "rollouts") {
    if (name === "new") return ["Change many", html`<${NewRollout} draft=${what}/>`];
    if (name && !isName(name)) return NO_PAGE;
    return ["Rollouts", name ? html`<${RolloutPage} id=${name}/>` : html`<${Rollouts}/>`];
  }
  if (view !== "t" || !name) return ["", html`<${Fleet}/>`];
  if (!isName(name) || (["incident", "plan", "retry"].includes(what) && !isName(detail))) return NO_PAGE;
  if (what === "incident") return [name, html`<${Incident} name=${name} id=${detail}/>`];
  if (what === "plan") return [name, html`<${Run} name=${name} id=${detail}/>`];
  if (what === "retry") return [name, html`<${Retry} name=${name} id=${detail}/>`];
  if (what === "keys") return [name, html`<${Keys} name=${name}/>`];
  if (what === "forget") return [name, html`<${Forget} name=${name}/>`];
  if (what === "change") return [name, html`<${Change} name=${name} asked=${detail}/>`];
  return [name, html`<${Deployment} name=${name}/>`];
}

/** A page that cannot be drawn says so. Without this, its error would stop all drawing until a reload. @param {{ children: unknown }} props */
function Guarded({ children }) {
  const [error] = useErrorBoundary((caught) => console.error(caught));
  if (!error) return children;
  return html`<div class="head"><h1>The console cannot show this page. <span>Plans that have begun go on.</span></h1></div>
    <div class="notice" role="alert"><p>Please report this with the address of the page: <code>${String(error)}</code></p></div>
    <p><a class="link" href="#/">All deployments</a></p>`;
}

/** Goes to the search, unless one is in a field already. */
function focusSearch() {
  const search = /** @type {HTMLElement | null} */ (document.querySelector("input[type=search]"));
  if (!document.activeElement?.matches("input, textarea, select")) search?.focus();
  return search !== null;
}

/** "/" leads to the search, "g" and then "f", "r" or "a" to a page. No key changes anything. */
function useKeys() {
  useEffect(() => {
    let before = "";
    const press = (/** @type {KeyboardEvent} */ event) => {
      const target = /** @type {HTMLElement} */ (event.target);
      if (event.key === "Escape") closeMenus(null);
      if (event.ctrlKey || event.metaKey || event.altKey || target.closest("input, textarea, select, dialog")) return;
      if (event.key === "/") {
        event.preventDefault();
        if (!focusSearch()) location.hash = "#/";
        // The fleet may have to be read first.
        for (const wait of [50, 300, 1000]) setTimeout(focusSearch, wait);
      }
      if (before === "g" && event.key === "f") location.hash = "#/";
      if (before === "g" && event.key === "r") location.hash = "#/rollouts";
      if (before === "g" && event.key === "a") location.hash = "#/advice";
      before = event.key;
    };
    const click = (/** @type {MouseEvent} */ event) => closeMenus(/** @type {HTMLElement} */ (event.target));
    addEventListener("keydown", press);
    addEventListener("click", click);
    return () => {
      removeEventListener("keydown", press);
      removeEventListener("click", click);
    };
  }, []);
}

/** @param {HTMLElement | null} clicked a menu stays open while one clicks in it, but on a link */
function closeMenus(clicked) {
  for (const menu of /** @type {NodeListOf<HTMLDetailsElement>} */ (document.querySelectorAll(".menu[open]"))) {
    if (!clicked || !menu.contains(clicked) || clicked.closest("a")) menu.open = false;
  }
}

/** Toggles light and dark, overriding the system theme. */
function turnTheme() {
  const { dataset } = document.documentElement;
  const now = dataset.theme ?? (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light");
  dataset.theme = now === "dark" ? "light" : "dark";
  localStorage.setItem("theme", dataset.theme);
}

const Logo = () => html`<svg viewBox="0 0 22 12" aria-hidden="true"><circle cx="6" cy="6" r="5" fill="currentColor"/><circle cx="16.5" cy="6" r="4" fill="none" stroke="currentColor" stroke-width="1.8"/></svg>`;

/** Signs in on page load: by a code in the URL, an OpenID redirect, or an existing cookie. @returns {Promise<{ me: Me | null, note: string, isUndecided?: boolean }>} */
async function whoComes() {
  const [view, code] = place();
  if (view !== "code") {
    try {
      const me = await returnSignedIn();
      return me ? { me, note: "" } : comeBack().then((known) => ({ me: known, note: "" }), () => ({ me: null, note: "", isUndecided: true }));
    } catch (error) {
      return { me: null, note: sentence(/** @type {Error} */ (error).message) };
    }
  }
  // The code is of no use after this, but it need not stay in the history.
  history.replaceState(null, "", "#/");
  try {
    return { me: await signIn(code), note: "" };
  } catch {
    return { me: null, note: "This address was used already, or its minute is over. Sign in with the token." };
  }
}

/** @param {{ note: string, isUndecided?: boolean }} props why nobody is signed in yet, and whether a session may still be valid */
function App({ note: firstNote, isUndecided: wasUndecided }) {
  const [note, setNote] = useState(firstNote), [isUndecided, setUndecided] = useState(wasUndecided);
  const [at, setAt] = useState(place()), [, show] = useState(0);
  // Each visit begins with a new page, so nothing that was typed or went wrong on the last one stays.
  const [visit, setVisit] = useState(0);
  useKeys();
  useEffect(() => {
    const turn = () => {
      setAt(place());
      setVisit((n) => n + 1);
      scrollTo(0, 0);
      document.querySelector("main")?.focus({ preventScroll: true });
    };
    connection.onChange = () => show((n) => n + 1);
    addEventListener("hashchange", turn);
    return () => removeEventListener("hashchange", turn);
  }, []);
  const signedIn = session.me !== null;
  useEffect(() => (signedIn ? stayCurrent() : undefined), [signedIn]);
  const enter = (/** @type {Me | null} */ me) => {
    session.me = me;
    setUndecided(false);
    show((n) => n + 1);
  };
  const leave = async () => {
    const ended = signOut();
    enter(null);
    setNote(await ended ? "" : "Reeve did not confirm that your session has ended. If others use this browser, delete its cookies for this site.");
  };
  if (isUndecided) return html`<${Returning} done=${enter}/>`;
  if (!session.me) return html`<${SignIn} done=${enter} note=${note}/>`;
  const [title, view] = page(at);
  // The fleet has a title of its own, which tells how it is.
  if (title) document.title = `${title} · Reeve`;
  const current = (/** @type {boolean} */ is) => (is ? "page" : null);
  return html`
    <a class="skip" href="#main" onClick=${(/** @type {Event} */ event) => { event.preventDefault(); document.querySelector("main")?.focus(); }}>Skip to content</a>
    <header class="top"><div>
      <a class="brand" href="#/" aria-label="Reeve, all deployments"><${Logo}/>Reeve</a>
      <nav aria-label="Pages"><a href="#/" aria-current=${current(!["rollouts", "pools", "advice", "create", "adopt"].includes(at[0]))}>Fleet</a><a href="#/rollouts" aria-current=${current(at[0] === "rollouts")}>Rollouts</a><a href="#/pools" aria-current=${current(at[0] === "pools")}>Pools</a><a href="#/advice" aria-current=${current(at[0] === "advice")}>Advice</a></nav>
      <${Pulse}/>
      <button type="button" class="plain" aria-label="Light or dark" onClick=${turnTheme}><svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><circle cx="8" cy="8" r="6" class="line"/><path d="M8 2a6 6 0 010 12z" fill="currentColor"/></svg></button>
      <span class="who" title="Signed in as ${session.me.name}">${session.me.name}</span><button type="button" class="sign-out" onClick=${leave}>Sign out</button>
    </div></header>
    <${CutOff}/>
    ${connection.refused && html`<${SignedOut} done=${enter}/>`}
    <main id="main" tabindex="-1"><${Guarded} key=${visit}>${view}<//></main>
    <footer><a href="docs/README">Manual</a><a href="docs">API</a><a href="#/create">Create a deployment</a><a href="#/adopt">Take one over</a></footer>`;
}

/** Seconds without a response; 0 below `SILENT_MS`. */
function useSilence() {
  useClock();
  const silent = connection.lostSince === null ? 0 : Date.now() - connection.lostSince;
  return silent >= SILENT_MS ? silent / 1000 : 0;
}

function Pulse() {
  const silent = useSilence();
  return html`<span class="pulse ${silent ? "off" : ""}"><i/>${silent ? "Cut off" : "Live"}</span>`;
}

function CutOff() {
  const silent = useSilence(), since = shownSince();
  useEffect(() => {
    document.body.classList.toggle("stale", silent > 0);
    return () => document.body.classList.remove("stale");
  }, [silent > 0]);
  return silent > 0 && html`<div class="cut-off" role="alert"><strong>Cut off.</strong> <span aria-hidden="true">Reeve has not answered for ${span(silent)}.</span>${" "}
    ${since !== null && `What you see is from ${clock(since, now())} UTC and may be over. `}Nothing can be changed from here until Reeve is back; your deployments go on without it.</div>`;
}

const theme = localStorage.getItem("theme");
if (theme) document.documentElement.dataset.theme = theme;
const { me, ...why } = await whoComes();
session.me = me;
render(html`<${App} ...${why}/>`, document.body);
