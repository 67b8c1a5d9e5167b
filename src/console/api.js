// All requests to Reeve's API. No other file talks to the server.

/** The API's base URL; relative, so that it works behind a proxy with a path prefix. */
const ROOT = new URL("../v1/", import.meta.url);
/** The timeout of reads. Previews look at all nodes first, so they get the write timeout. */
const READ_WITHIN_MS = 5_000;
/** A page of a long list may take its time on a busy server, which answers other requests meanwhile. */
const LIST_WITHIN_MS = 30_000;
const WRITE_WITHIN_MS = 60_000;

/**
 * The token lives only here: it is gone with the tab, and never in a URL or in browser storage. It is
 * empty if the session is in a cookie, which no script can read.
 */
let token = "";
/** The cookie counts only with this. Other ports of the host get the cookie too, but cannot read what this page stores. */
const SESSION_KEY = (() => {
  const fresh = crypto.getRandomValues(new Uint32Array(4)).join("-");
  try {
    localStorage.setItem("session-key", localStorage.getItem("session-key") ?? fresh);
    return localStorage.getItem("session-key") ?? fresh;
  } catch {
    // Without storage, a session lasts as long as the page.
    return fresh;
  }
})();
/** The prefix of one-time sign-in codes. */
const CODE = "reeve_once_";
/** The localStorage key that records that a session cookie may exist, to avoid pointless requests. */
const STAYS = "reeve-stays-signed-in";

/** How far the server's clock is ahead, in ms; 0 if latency could explain the difference. */
let ahead = 0;
export const now = () => Date.now() + ahead;

/** The connection state; `onChange` is called when `refused` or `lostSince` changes. */
export const connection = {
  /** Whether the server refused the token. @type {boolean} */
  refused: false,
  /** Since when no request was answered. @type {number | null} */
  lostSince: null,
  /** When the last one was answered. */
  answeredAt: 0,
  onChange: () => {},
};

/** An error response, with the API's problem details. */
export class Refusal extends Error {
  /** @param {Problem} problem */
  constructor(problem) {
    super(problem.detail || problem.title);
    this.problem = problem;
  }
}

/** No answer at all. */
export class NoAnswer extends Error {}

/** @param {{ refused?: boolean, lostSince?: number | null }} state */
function note(state) {
  const { refused, lostSince } = connection;
  Object.assign(connection, state);
  if (refused !== connection.refused || lostSince !== connection.lostSince) connection.onChange();
}

/**
 * The answer to a request, whatever its status is.
 * @param {string} method @param {string} path
 * @param {{ body?: unknown, headers?: Record<string, string>, signal?: AbortSignal, within?: number }} [options]
 */
export async function send(method, path, { body, headers, signal, within = method === "GET" ? READ_WITHIN_MS : WRITE_WITHIN_MS } = {}) {
  /** @type {Record<string, string>} */
  const sent = { Accept: "application/json", "X-Reeve-Console": SESSION_KEY, ...(token && { Authorization: `Bearer ${token}` }), ...headers };
  if (body !== undefined) sent["Content-Type"] = "application/json";
  const began = Date.now();
  let response;
  try {
    response = await fetch(new URL(path, ROOT), {
      method,
      headers: sent,
      body: body === undefined ? undefined : JSON.stringify(body),
      signal: signal ?? AbortSignal.timeout(within),
      credentials: token && path !== "session" ? "omit" : "same-origin",
      cache: "no-store",
    });
  } catch (error) {
    if (signal?.aborted) throw error;
    note({ lostSince: connection.lostSince ?? began });
    throw new NoAnswer("Reeve does not answer.");
  }
  connection.answeredAt = Date.now();
  // A 5xx may be a timeout waiting for the database or for Reeve, so it does not prove recovery.
  // With 502 and 504, a proxy says that it does not reach Reeve.
  const lostSince = response.status < 500 ? null : connection.lostSince ?? ([502, 504].includes(response.status) && !response.headers.has("X-Request-Id") ? began : null);
  // OpenID endpoints need no token, so their status says nothing about ours.
  note({ lostSince, refused: path.startsWith("openid") ? connection.refused : response.status === 401 });
  const date = Date.parse(response.headers.get("Date") ?? "");
  // The header has whole seconds, so less than two may be no difference.
  if (date) ahead = Math.abs(date - Date.now()) > 2_000 ? date - Date.now() : 0;
  return response;
}

/**
 * The body of a successful response; throws `Refusal` otherwise.
 * @param {string} method @param {string} path @param {Parameters<typeof send>[2]} [options]
 * @returns {Promise<any>}
 */
export async function request(method, path, options) {
  const response = await send(method, path, options);
  let answer = null;
  try {
    const text = await response.text();
    answer = text ? JSON.parse(text) : null;
  } catch (error) {
    if (options?.signal?.aborted) throw error;
    // The body broke off, or a proxy in between answered with a page.
    if (response.ok) {
      note({ lostSince: connection.lostSince ?? Date.now() });
      throw new NoAnswer("Reeve does not answer.");
    }
  }
  if (response.ok) return answer;
  throw new Refusal(answer?.code ? answer : {
    type: "", instance: path, code: "no_problem", status: response.status, request_id: response.headers.get("X-Request-Id") ?? "",
    title: `The answer was ${response.status} ${response.statusText}`, detail: "Something between this page and Reeve answered.",
  });
}

/** @param {string} path */
export const get = (path) => request("GET", path);

/**
 * Requests a change. The idempotency key makes repeating it safe.
 * @param {string} path @param {unknown} [body] @param {string} [key]
 */
export const post = (path, body, key = crypto.randomUUID?.() ?? `${Date.now()}-${Math.random()}`) =>
  request("POST", path, { body, headers: { "Idempotency-Key": key } });

/** @param {Topology} topology */
export const etagOf = ({ version, revision }) => `"${version}-${revision}"`;

/**
 * Replaces something, unless somebody has changed it since it had this ETag.
 * @param {string} path @param {unknown} body @param {string} etag
 */
export const replace = (path, body, etag) => request("PUT", path, { body, headers: { "If-Match": etag } });

/**
 * Every item of a list, page after page.
 * @param {string} path
 */
export async function all(path) {
  const items = [];
  for (let cursor = ""; ; ) {
    const next = `${path}${path.includes("?") ? "&" : "?"}limit=200${cursor && `&cursor=${encodeURIComponent(cursor)}`}`;
    const page = await request("GET", next, { within: LIST_WITHIN_MS });
    items.push(...page.items);
    if (!page.next_cursor) return items;
    cursor = page.next_cursor;
  }
}

/**
 * Uses a token from now on, if it is valid. With `stay` or a one-time code, exchanges it for a cookie.
 * @param {string} given @param {boolean} [stay] @returns {Promise<Me>}
 */
export async function signIn(given, stay = false) {
  const before = token;
  token = given;
  try {
    if (!stay && !given.startsWith(CODE)) return await get("me");
    const me = await request("POST", "session");
    token = "";
    localStorage.setItem(STAYS, "yes");
    return me;
  } catch (error) {
    token = before;
    throw error;
  }
}

/** The sessionStorage key of the route to restore after OpenID sign-in. */
const PLACE = "reeve-place";
/** The OpenID redirect URI: the console's URL without query or fragment. */
const home = () => location.origin + location.pathname;

/** The OpenID provider by which people can sign in, if there is one. @returns {Promise<string | null>} */
export const singleSignOn = () => get("openid").then(({ issuer }) => issuer, () => null);

/** Leaves the console for the provider's page, which sends the browser back. */
export async function leaveToSignIn() {
  const { url } = await request("POST", "openid/login", { body: { back: home() } });
  sessionStorage.setItem(PLACE, location.hash);
  location.assign(url);
}

/** Completes an OpenID sign-in; null if this page load is not a redirect from the provider. @returns {Promise<Me | null>} */
export async function returnSignedIn() {
  const given = new URLSearchParams(location.search), state = given.get("state");
  if (!state) return null;
  history.replaceState(null, "", home() + (sessionStorage.getItem(PLACE) ?? ""));
  sessionStorage.removeItem(PLACE);
  const code = given.get("code"), error = given.get("error") ?? "";
  if (!code) throw new Error(error === "access_denied" ? "The provider did not let you in, or you stopped there. Sign in again." : `The provider cannot sign you in${/^\w+$/.test(error) ? ` (${error})` : ""}. Try again, or ask who looks after it.`);
  const me = await request("POST", "openid/session", { body: { code, state, back: home() } });
  localStorage.setItem(STAYS, "yes");
  return me;
}

/** Resumes the cookie's session, if there is one. Throws while Reeve cannot tell whether it is valid. @returns {Promise<Me | null>} */
export async function comeBack() {
  if (!localStorage.getItem(STAYS)) return null;
  const before = token;
  token = "";
  try {
    return await get("me");
  } catch (error) {
    token = before;
    if (!(error instanceof Refusal && error.problem.status === 401)) throw error;
    localStorage.removeItem(STAYS);
    return null;
  }
}

/** Forgets the token or ends the session. @returns {Promise<boolean>} false if the session's cookie may still be valid */
export async function signOut() {
  const ended = token ? null : send("DELETE", "session");
  localStorage.removeItem(STAYS);
  token = "";
  return ended?.then((response) => response.status < 500, () => false) ?? true;
}
