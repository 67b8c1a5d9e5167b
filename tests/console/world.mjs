// What the tests of the console have: servers that run, their API, and a browser.
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { connect } from "node:net";
import { delimiter, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

const tools = createRequire(new URL("../tools/package.json", import.meta.url));
const { chromium } = tools("playwright-core");
export const axe = tools("axe-core").source;

/** `nodes` has the process of each node, by its address, and `blank` the nodes of no deployment. @type {{ url: string, token: string, nodes: Record<string, number>, blank?: string[], issuer?: string }} */
export const world = JSON.parse(process.env.REEVE_CONSOLE_WORLD);
export const { url, token, nodes } = world;

/** Chromium as the system has it, or the one that is named. */
function findBrowser() {
  if (process.env.REEVE_TEST_CHROMIUM) return process.env.REEVE_TEST_CHROMIUM;
  const places = (process.env.PATH ?? "").split(delimiter).flatMap((folder) => ["chromium", "chromium-browser"].map((name) => join(folder, name)));
  const found = places.find((place) => existsSync(place));
  if (!found) throw new Error("chromium is missing: run scripts/install-deps.sh --test");
  return found;
}

// As root it does not start within its sandbox.
export const browser = await chromium.launch({ executablePath: findBrowser(), chromiumSandbox: process.getuid?.() !== 0, args: ["--disable-quic", "--disable-sync"] });

/** Every address that a page asked for, and each message that no test expects. */
export const requests = [], messages = [];

/** The answer of the API, whatever its status is. */
export async function api(method, path, body, as = token, headers = {}) {
  const response = await fetch(`${url}/v1/${path}`, {
    method, body: body && JSON.stringify(body), headers: { Authorization: `Bearer ${as}`, "Content-Type": "application/json", ...headers },
  });
  return response.status === 204 ? null : response.json();
}

/** Sends a command to a node, as somebody would who does not know of Reeve. */
export const command = (address, ...words) => execFileSync("redis-cli", ["-p", address.split(":").pop(), ...words], { encoding: "utf8" }).trim();

/**
 * Holds a node's writes, and lets them through for one round trip ten times a second. That is a batch or two of keys,
 * so slots move to it slowly however fast the machine is. Returns what ends that.
 */
export function slow(address) {
  const [host, port] = address.split(":");
  const socket = connect(Number(port), host);
  socket.resume().unref();
  const send = (line) => socket.writable && socket.write(`${line}\r\n`);
  const pause = () => send("CLIENT PAUSE 1000 WRITE");
  pause();
  const timer = setInterval(() => {
    socket.once("data", pause);
    send("CLIENT UNPAUSE");
  }, 100).unref();
  return () => {
    clearInterval(timer);
    send("CLIENT UNPAUSE");
    socket.end();
  };
}

/** Writes keys to a node of a cluster, which takes those that lie in its slots. */
export const fill = (address, count) => new Promise((resolve, reject) => {
  const [host, port] = address.split(":"), socket = connect(Number(port), host);
  socket.on("error", reject);
  socket.on("data", (data) => {
    if (!data.includes("all written")) return;
    socket.end();
    resolve();
  });
  socket.write(`${Array.from({ length: count }, (_, i) => `SET key:${i} ${i}\r\n`).join("")}PING "all written"\r\n`);
});

export const kill = (address) => process.kill(nodes[address], "SIGKILL");

/** Has the test that started this one stop the server, or start it again. */
export const server = (what) => process.stdout.write(`server: ${what}\n`);

/** Waits until something holds, and says what was there instead. */
export async function until(what, holds, seconds = 15) {
  const end = Date.now() + seconds * 1000;
  for (let last; ; await sleep(100)) {
    try {
      last = await holds();
      if (last) return last;
    } catch (error) {
      last = error;
    }
    if (Date.now() > end) throw new Error(`${what}: not within ${seconds} s; last: ${last}`);
  }
}

export const steady = (name) => until(`${name} is steady`, async () => (await api("GET", `topologies/${name}`)).status.phase === "steady", 40);

/** Goes to one of the console's addresses, on a page that is signed in. */
export async function go(page, at) {
  // Over a page that reads nothing, so that what was there is gone.
  await page.evaluate(() => { location.hash = "#/adopt"; });
  await page.getByRole("heading", { name: /^Take over/ }).waitFor();
  if (at === "#/adopt") return;
  await page.evaluate((hash) => { location.hash = hash; }, at);
  await page.getByRole("heading", { name: /^Take over/ }).waitFor({ state: "detached" });
  await page.locator("main h1").first().waitFor();
}

/** Most tests share a page that stays open, as people have it. */
let kept = null;

/** A page that is signed in, at one of the console's addresses. */
export async function open(at = "#/", { as = token, fresh = as !== token } = {}) {
  if (kept && !fresh) {
    await go(kept, at);
    return kept;
  }
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, reducedMotion: "reduce" });
  const page = await context.newPage();
  page.setDefaultTimeout(15_000);
  page.on("request", (request) => requests.push(request.url()));
  page.on("pageerror", (error) => messages.push(String(error.stack)));
  // What the API refuses and a server that is away are told on the page, and by the browser as well.
  page.on("console", (message) => {
    if (["error", "warning"].includes(message.type()) && !message.text().startsWith("Failed to load resource")) messages.push(message.text());
  });
  await page.goto(`${url}/${at}`);
  await page.getByLabel("Token").fill(as);
  await page.getByRole("button", { name: "Sign in" }).click();
  await page.locator("header.top").waitFor();
  await page.locator("main h1").first().waitFor();
  if (!fresh) kept = page;
  return page;
}

/** Closes a page, unless others go on with it. */
export const leave = (page) => (page === kept ? undefined : page.context().close());

export const headline = (page) => page.locator("h1").first().innerText();

/** The state that the page of a plan shows. */
export const state = async (page) => (await page.locator(".cost h2").innerText()).toLowerCase();

/** The address at which an intent is previewed. */
export const change = (name, intent) => `#/t/${name}/change/${encodeURIComponent(JSON.stringify(intent))}`;

/** Types into a field and leaves it, which has the page take the text. */
export async function enter(page, label, text) {
  await page.getByLabel(label).fill(text);
  await page.getByLabel(label).blur();
}

/** Has a page see something else than the API answers at a path. */
export const alter = (page, path, how) => page.route(`**/v1/${path}`, async (route) => {
  const json = await api("GET", route.request().url().split("/v1/")[1]);
  how(json);
  await route.fulfill({ json });
});
