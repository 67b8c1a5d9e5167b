// What the console shows when requests are lost, input is wrong, or plans end early. One primary with two replicas
// runs as "logins"; whatever would take long to bring about is played by altering the API's answers.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after, afterEach, test } from "node:test";
import { alter, api, browser, change, command, enter, go, headline, messages, open, state, until, world } from "./world.mjs";

const page = await open("#/adopt");
afterEach(async () => {
  await page.unrouteAll({ behavior: "ignoreErrors" });
  assert.deepEqual(messages.splice(0), []);
});
after(() => browser.close());

const button = (name, on = page) => on.getByRole("button", { name, exact: true });
const heading = (name) => page.getByRole("heading", { name }).first().waitFor();
const shard = async () => (await api("GET", "topologies/logins")).status.shards[0];
const plans = async () => (await api("GET", "plans?topology=logins")).items;
const finding = (rule, title, detail = "") => ({
  id: rule, topology: "logins", rule, severity: "critical", title, detail, subject: {}, evidence: {}, remedy: { text: "" }, opened_at: new Date().toISOString(),
});

/** Opens the page of a plan that is as the first one, but for these fields. */
async function showPlan(fields) {
  const id = crypto.randomUUID(), json = { ...await api("GET", `plans/${(await plans()).at(-1).id}`), id, ...fields };
  await page.route(`**/v1/plans/${id}`, (route) => route.fulfill({ json }));
  await go(page, `#/t/logins/plan/${id}`);
}

test("advice is in the address, and none stays under numbers that got no answer", async () => {
  await go(page, "#/advice");
  await heading(/^Run /);
  await page.route("**/v1/advice", (route) => route.abort(), { times: 1 });
  await page.getByLabel("Data today, in GiB").fill("900");
  await heading(/^There is no advice/);
  assert.equal(await page.locator(".drawing, .files").count(), 0);
  await button("Ask again").click();
  await heading(/^Run a cluster/);
  await go(page, new URL(page.url()).hash);
  assert.equal(await page.getByLabel("Data today, in GiB").inputValue(), "900");
});

test("advice takes one's own nodes, and all its files come as one archive", async () => {
  await go(page, `#/advice/${encodeURIComponent('{"data_size_gb":2,"ops_per_second":100,"zones":3}')}`);
  await heading(/^Run /);
  const answered = page.waitForResponse("**/v1/advice");
  await enter(page, "Your nodes", "127.0.1.1 a\n127.0.1.2 b\n127.0.1.3 c");
  const { config_files: files } = await (await answered).json();
  await page.getByRole("button", { name: "127.0.1.2-6379/redis.conf" }).waitFor();
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name: `Download all ${files.length}` }).click()]);
  const unpack = "import json, sys, zipfile; z = zipfile.ZipFile(sys.argv[1]); print(json.dumps([[n, z.read(n).decode()] for n in z.namelist()]))";
  assert.deepEqual(JSON.parse(execFileSync("python3", ["-c", unpack, await download.path()])), files.map(({ path, content }) => [path, content]));
});

test("an address that is cut short shows no error", async () => {
  await go(page, "#/t/");
  await page.getByRole("searchbox").waitFor();
  for (const at of ["#/t/logins/plan/", "#/t/logins/incident", "#/t/..", "#/rollouts/%3F"]) {
    await go(page, at);
    assert.match(await headline(page), /^This address names no page/, at);
  }
});

test("no form puts a secret into its address", async () => {
  const settings = "maxmemory 1gb\nrequirepass hunter2\nMasterAuth=hunter2\nuser app on >hunter2\nCONFIG SET tls-key-file-pass hunter2";
  for (const at of ["#/create", "#/rollouts/new", change("logins", { kind: "apply_settings" })]) {
    await go(page, at);
    await enter(page, "Settings, one a line", settings);
    assert.match(page.url(), /1gb/, at);
    assert.doesNotMatch(page.url(), /hunter2/, at);
  }
  // The refusal names the control that takes a password.
  await page.getByRole("alert").getByText("see “Store a password”").waitFor();
});

test("refusals name controls, or commands where the console has none", async () => {
  for (const [said, shown] of [
    ["store it with POST /v1/credentials and name it", "store it under “Store a password” and name it"],
    ['allows it with PATCH /v1/credentials/a {"allowed": ["127.0.0.0/16", "127.1.0.0/16"]}', "allows it with `reeve credentials allow a 127.0.0.0/16 127.1.0.0/16`"],
    ["or set reset_nodes beside the spec", "or tick “Nodes that hold something may be emptied”"],
    ["then ask for accept_drift, or by a new spec (PUT)", "then ask for “Accept what is there”, or by a new spec (“Change the spec”)"],
    ['it needs a zone: {"address": "127.0.0.1:1", "zone": "…"}', "it needs a zone: “127.0.0.1:1 zone-a”"],
  ]) assert.equal(await page.evaluate(async (text) => (await import("/console/console_words.js")).inConsoleWords(text), said), shown);
});

test("a node without a zone stays as it was typed, beside a hint that the field takes", async () => {
  const [address] = world.blank;
  for (const [at, label] of [["#/create", /^Nodes, one a line/], [change("logins", { kind: "add_replica" }), /^Node/]]) {
    await go(page, at);
    const field = page.getByLabel(label).first();
    for (const [typed, hint] of [[`{"address": "${address}", "zone": "a"}`, "Write one node a line"], [address, `${address} zone-a`]]) {
      await field.fill(typed);
      await field.blur();
      await page.getByRole("alert").getByText(hint).waitFor();
      assert.equal(await field.inputValue(), typed);
    }
  }
});

test("the first click on Start after typing counts, unless the typing has changed what would be done", async () => {
  const intent = { kind: "apply_settings", settings: { "tcp-keepalive": "298" } }, before = (await plans()).length;
  const typeAndStart = async (text) => {
    await go(page, change("logins", intent));
    await button("Start").waitFor();
    await page.getByLabel("Settings, one a line").fill(text);
    // The mouse does not wait until a button is enabled, as `click` of a locator does.
    await button("Start").hover();
    await page.mouse.down();
    await page.locator(".change.older").waitFor();
    await page.mouse.up();
  };
  await page.route("**/plans/preview", async (route) => {
    const body = route.request().postDataJSON(), json = await api("POST", "topologies/logins/plans/preview", body);
    if (body.intent.settings["tcp-keepalive"] === "1") json.warnings.push({ code: "new", message: "mind this" });
    await route.fulfill({ json });
  });
  await typeAndStart("tcp-keepalive 1");
  await page.getByText("What you typed has changed the preview.").waitFor();
  assert.equal((await plans()).length, before);
  await typeAndStart("tcp-keepalive 297");
  await until("it is done", async () => (await state(page)) === "done");
  assert.match(command((await shard()).primary, "CONFIG", "GET", "tcp-keepalive"), /297/);
});

test("earlier versions are listed", async () => {
  await go(page, change("logins", { kind: "revert" }));
  await page.getByRole("option", { name: /^1: Create, .* by / }).waitFor({ state: "attached" });
  await page.getByLabel("Version").selectOption("1");
  await heading(/^Go back to version 1\./);
});

test("a proposal that loses data asks whoever starts it, and a cancelled create frees its name", async () => {
  const [address] = world.blank;
  command(address, "SET", "only", "here");
  const spec = { mode: "replication", replicas: 1, nodes: world.blank.map((node, i) => ({ address: node, zone: `zone-${i}` })) };
  const body = { name: "mail", reset_nodes: true, spec }, { consent_needed: accept } = await api("POST", "topologies/preview", body);
  const { id } = await api("POST", "topologies", { ...body, plan: { start: false, accept } });
  await go(page, "#/t/mail");
  assert.match(await headline(page), /^mail is not created yet/);
  await go(page, `#/t/mail/plan/${id}`);
  assert.match(await headline(page), /It can lose data/);
  assert.ok(await button("Accept 1 hazard first").isDisabled());
  await page.locator(".hazards .data_loss input").check();
  assert.ok(await page.locator(".button.danger").getByText("Accept and start").isEnabled());
  await button("Cancel").click();
  await page.getByRole("link", { name: "All deployments", exact: true }).waitFor();
  assert.equal((await api("GET", "topologies/mail")).status, 404);
});

test("a cancelled move shows its own record, and a cancelled drill has no rest", async () => {
  const step = { key: "move", kind: "move_slots", title: "Move 3500 slots", state: "skipped", attempts: 1, progress: { done: 41_200, total: 43_000, unit: "keys" } };
  const asked = [];
  await page.route("**/v1/topologies/logins/slots", (route) => { asked.push(route.request().url()); return route.abort(); });
  await showPlan({ state: "cancelled", intent: { kind: "reshard" }, estimate: { slots: 3500 }, steps: [step], progress: { steps_done: 0, steps_total: 1 } });
  assert.equal(await headline(page), "Move slots: it moved 41,200 keys. Cancelled.");
  assert.match(await page.locator(".steps").innerText(), /was not finished[^]*41,200 of 43,000 keys/);

  await showPlan({ state: "cancelled", intent: { kind: "drill", how: "hand_over" } });
  assert.deepEqual(await page.locator(".controls a").allTextContents(), ["Rehearse anew…"]);
  assert.deepEqual(asked, []);
});

test("charts have a scale and say that they can be clicked, and no primary of the past is behind", async () => {
  const { primary, replicas } = await shard(), thrice = (value) => [value, value, value];
  const nodes = [primary, ...replicas.map(({ address }) => address)].map((address) => ({
    address, memory_bytes: thrice(2e6), keys: [10, 700, 20], operations_per_second: thrice(1), lag_bytes: thrice(5e6), clients: thrice(1),
  }));
  await page.route("**/history?*", (route) => route.fulfill({ json: { since: new Date(Date.now() - 180_000).toISOString(), step_seconds: 60, nodes } }));
  const json = { ...await api("GET", "topologies/logins/observation"), ...await api("GET", "topologies/logins").then(({ version, status }) => ({ version, shards: status.shards })) };
  await page.route("**/observation?at=*", (route) => route.fulfill({ json }));
  await go(page, "#/t/logins");
  await page.locator("figcaption", { hasText: "Keys" }).getByText("0–700").waitFor();
  await page.getByText("Click or drag in the charts").waitFor();
  await page.getByRole("slider", { name: "Time" }).press("ArrowLeft");
  await page.locator(".node.s-online").getByText("up to 5.0 MB behind").first().waitFor();
  assert.doesNotMatch(await page.locator(".node.s-primary").innerText(), /behind/);
});

test("a finding can be muted and unmuted", async () => {
  const muted = async () => (await api("GET", "findings?open=true&topology=logins")).items.filter((one) => one.muted_until).map((one) => one.mute_reason);
  await go(page, "#/t/logins");
  await page.getByRole("button", { name: /notes? that can wait/ }).click();
  const row = page.locator(".needs > li").first();
  await row.getByText("Mute", { exact: true }).click();
  await row.getByLabel("Why it can wait").fill("<b>until Monday</b>");
  await button("Mute it", row).click();
  await page.getByText("1 muted finding").click();
  await page.locator(".muted").getByText("<b>until Monday</b>").waitFor();
  assert.deepEqual(await muted(), ["<b>until Monday</b>"]);
  await button("Unmute").click();
  await page.getByText("1 muted finding").waitFor({ state: "detached" });
  assert.deepEqual(await muted(), []);
});

test("a backup is taken on the page of its deployment, and restored from there", async () => {
  const { primary } = await shard(), backups = page.getByRole("region", { name: "Backups" });
  command(primary, "SET", "kept", "1");
  await go(page, "#/t/logins");
  await button("Back up now").click();
  await backups.getByRole("link", { name: "Restore…" }).first().click();
  await heading(/Restore data/);
  await page.getByText("A copy is saved first").first().waitFor();
});

test("a dead primary is told before the lost quorum that keeps it from being replaced", async () => {
  const { primary } = await shard(), down = { phase: "down", writes: "none" };
  await alter(page, "fleet*", ({ items }) => Object.assign(items[0], down));
  await alter(page, "topologies/logins", ({ status }) => {
    Object.assign(status, down);
    Object.assign(status.shards[0], { primary: null, writes: "none", replicas: [{ address: primary, state: "silent" }, ...status.shards[0].replicas] });
  });
  await alter(page, "findings?*", (list) => {
    list.items = [finding("sentinels_lack_quorum", "The Sentinels could not agree"), finding("no_primary", "No primary answers", `${primary} does not answer`)];
  });
  await go(page, "#/");
  await page.locator(".loud").getByText(`${primary} does not answer`).waitFor();
  await go(page, "#/t/logins");
  await page.locator(`[data-node="${primary}"]`).getByText("primary, silent").waitFor();
});
