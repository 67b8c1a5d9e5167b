// The console in a real browser, on real servers. The tests build on each other: each leaves all deployments well.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { alter, api, axe, browser, change, command, enter, fill, go, headline, kill, leave, messages, open, requests, server, slow, state, steady, token, until, url } from "./world.mjs";

after(() => browser.close());

const newToken = (name, role) => api("POST", "tokens", { name, role });
/** What the page shows as the request that "Start" sends. */
const shownRequest = async (page) => JSON.parse((await page.locator(".request pre").textContent()).split("\n").slice(1).join("\n"));

test("nobody sees anything without a valid token", async () => {
  const context = await browser.newContext();
  const page = await context.newPage();
  await page.goto(url);
  await page.getByLabel("Token").fill("reeve_no_such_token_at_all");
  await page.getByRole("button", { name: "Sign in" }).click();
  await page.getByText("No such token.").waitFor();
  assert.equal(await page.locator("header").count(), 0);
  await context.close();
});

test("a session outlasts a reload while the database hangs, and signing in works after a sign-out while cut off", async () => {
  const context = await browser.newContext(), own = await context.newPage();
  const signIn = async () => {
    await own.getByLabel("Token").fill(token);
    await own.getByLabel("Stay signed in").check();
    await own.getByRole("button", { name: "Sign in" }).click();
    await own.getByRole("button", { name: "Sign out" }).waitFor();
  };
  await own.goto(url);
  await signIn();
  await own.route("**/v1/me", (route) => route.fulfill({ status: 503, json: { code: "database_unavailable", status: 503 } }));
  await own.reload();
  await own.getByText("You have not been signed out.").waitFor();
  assert.equal(await own.getByLabel("Token").count(), 0);
  await own.unrouteAll();
  await own.getByRole("searchbox").waitFor();

  await own.route("**/v1/**", (route) => route.abort());
  await until("it is cut off", async () => {
    await own.evaluate(async () => { (await import("/console/api.js")).connection.lostSince = Date.now() - 60_000; });
    return own.locator("body.stale").count();
  });
  await own.getByRole("button", { name: "Sign out" }).click();
  await own.unrouteAll();
  await signIn();
  await context.close();
});

test("a part of a name and Enter open a deployment", async () => {
  const page = await open();
  await page.keyboard.press("/");
  await page.waitForFunction(() => document.activeElement?.matches("input[type=search]"));
  await page.keyboard.type("rder");
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: /^orders takes all writes/ }).waitFor();
  await leave(page);
});

test("with 500 deployments the fleet follows each letter without making its rows anew", async () => {
  const page = await open("#/advice", { fresh: true });
  // The real answers, many times over under other names.
  for (const path of ["fleet", "topologies"]) {
    const { items } = await api("GET", path);
    const many = Array.from({ length: 500 }, (_, i) => ({ ...items[i % items.length], name: `${items[i % items.length].name}-${i}` }));
    await page.route(`**/v1/${path}?*`, (route) => route.fulfill({ json: { items: many, next_cursor: null } }));
  }
  await page.evaluate(() => { location.hash = "#/"; });
  await page.waitForFunction(() => document.querySelectorAll(".steady-list li .shape").length > 400);
  // Typing is quick because rows are hidden and shown. Its time is not asserted, since that depends on the machine.
  const last = await page.locator(".steady-list li").last().elementHandle();
  for (const letters of ["o", "or", "ord", "orders-49"]) {
    await page.evaluate(async (text) => {
      const field = document.querySelector("input[type=search]");
      field.value = text;
      field.dispatchEvent(new Event("input", { bubbles: true }));
      await new Promise((resolve) => { requestAnimationFrame(() => setTimeout(resolve)); });
    }, letters);
    const names = await page.locator(".steady-list li:not([hidden]) b").allTextContents();
    assert.ok(names.length > 0 && names.every((name) => name.includes(letters)), `${letters}: ${names}`);
    assert.ok(await last.evaluate((row) => row.isConnected), `${letters} made the rows anew`);
  }
  await leave(page);
});

test("a lost zone is answered as the API answers, and taken back", async () => {
  const page = await open("#/t/orders");
  const table = page.locator("table.map");
  await table.getByText("Replicas take over").first().waitFor();
  const { zone } = (await api("GET", "topologies/orders")).spec.nodes[0];
  const answer = await api("POST", "topologies/orders/what-if", { fail: { zones: [zone] } });
  await page.getByTitle(`What if ${zone} is lost?`).click();
  const why = page.locator(".answer p");
  await why.getByText(/./).first().waitFor();
  assert.ok((await why.innerText()).replaceAll(",", "").toLowerCase().includes(answer.why.replaceAll(",", "").toLowerCase()), await why.innerText());
  const takers = await page.locator(".node.takes").evaluateAll((all) => all.map((node) => node.title.split(": ")[0]));
  assert.deepEqual(takers.sort(), answer.promoted.map((promoted) => promoted.candidates[0]).sort());
  await page.getByRole("button", { name: "Back to now" }).click();
  await until("nothing is shown as lost", async () => (await table.locator(".lost, .takes, .unserved, [aria-pressed=true]").count()) === 0, 5);
  await leave(page);
});

test("a viewer sees no button that sends, and no refusal", async () => {
  const { secret } = await newToken("looker", "viewer");
  const page = await open("#/t/orders", { as: secret });
  const refused = [];
  page.on("response", (response) => { if (response.status() === 403) refused.push(response.url()); });
  await page.locator("table.map").waitFor();
  for (const at of ["#/", "#/t/logins", change("orders", { kind: "repair" }), "#/rollouts", "#/rollouts/new", "#/advice", "#/create", "#/adopt"]) {
    await page.evaluate((hash) => { location.hash = hash; }, at);
    await sleep(300);
    assert.equal(await page.getByRole("button", { name: /Start|propose|Pause|Cancel|Take it over/ }).count(), 0, at);
    assert.equal(await page.getByText(/^(Change|Rehearse).*…$/).count(), 0, at);
  }
  assert.deepEqual(refused, []);
  await leave(page);
});

test("a node that takes the place of another needs no more than its address", async () => {
  const { nodes: [old] } = (await api("GET", "topologies/orders")).spec, { nodes: [{ address }] } = (await api("GET", "topologies/logins")).spec;
  const page = await open(change("orders", { kind: "replace_node" }));
  await page.getByLabel("Node that leaves").selectOption(old.address);
  await page.getByLabel("Node that comes").fill(address);
  const asks = page.waitForRequest((request) => request.url().endsWith("/plans/preview"));
  await page.getByRole("button", { name: "Show the steps" }).click();
  assert.deepEqual((await asks).postDataJSON().intent.with, { address, zone: old.zone });
  await leave(page);
});

test("a form sends what it shows, and nothing while a field cannot be read", async () => {
  const { nodes: [{ address }] } = (await api("GET", "topologies/logins")).spec;
  const page = await open(change("orders", { kind: "add_shard" }));
  const intent = () => page.evaluate(() => JSON.parse(decodeURIComponent(location.hash.split("/change/")[1])));
  await page.getByLabel("Give it an equal share").click();
  assert.equal((await intent()).rebalance, false);

  await go(page, change("logins", { kind: "rolling_restart", how: "wait_for_operator" }));
  await enter(page, "Only these nodes", `${address} a`);
  assert.deepEqual((await intent()).nodes, [address]);

  await go(page, change("orders", { kind: "add_replica" }));
  await enter(page, /^Node/, "127.0.0.1:1");
  await page.getByRole("button", { name: "Start" }).click();
  assert.equal(await page.locator("[aria-invalid=true]:focus").count(), 1);
  await leave(page);
});

test("the form for a new deployment asks for what fits its mode, and tells what is wrong with its JSON", async () => {
  const page = await open("#/advice");
  await page.getByLabel("Data today, in GiB").fill("2");
  await page.getByRole("heading", { name: /Sentinels/ }).waitFor();
  // The nodes of an advice are examples, which nobody may ask.
  let spec;
  await page.route("**/v1/topologies/preview", (route) => {
    ({ spec } = route.request().postDataJSON());
    return route.fulfill({ status: 422, json: {} });
  });
  await page.getByRole("link", { name: "Create…" }).click();
  await page.getByLabel("Name", { exact: true }).fill("carts");
  await enter(page, "Sentinels, one a line", "127.0.0.1 a");
  await until("the Sentinels have their usual port, and the name", () => spec.sentinels[0].address === "127.0.0.1:26379" && spec.master_name === "carts");
  await page.getByText("Replication", { exact: true }).click();
  await page.getByLabel("If the primary dies, Reeve").selectOption("auto");
  await until("it fails over by itself", () => spec.mode === "replication" && spec.failover.mode === "auto");
  const { components } = await (await fetch(`${url}/openapi.json`)).json();
  assert.deepEqual(Object.keys(spec).filter((field) => !components.schemas.ReplicationSpec.properties[field]), []);

  await page.getByText("All of it, as JSON").click();
  for (const [json, told] of [["null", "This has to be an object"], ["{}", "“spec” is missing"], ['{"spec": {"mode": "cluster", "nodes": [null]}}', "“spec.nodes” has to be a list"]]) {
    await enter(page, "Name, labels and spec", json);
    await page.getByRole("alert").getByText(told).waitFor();
  }
  await page.unroute("**/v1/topologies/preview");
  await leave(page);
});

test("an adoption sends its TLS, and what only its JSON can say", async () => {
  const page = await open("#/adopt"), wish = { name: "mail", seeds: [], credentials: { nodes: { "127.0.0.1:1": "own" } } };
  await page.getByText("All of it, as JSON").click();
  await enter(page, "The whole request", JSON.stringify(wish));
  await enter(page, "Stored credentials", "admin usual");
  await page.getByLabel("The nodes speak TLS").check();
  await page.getByLabel("Their certificates have to").selectOption("ca");
  const [sent] = await Promise.all([page.waitForRequest("**/adoptions/preview"), page.getByRole("button", { name: "Look at it" }).click()]);
  assert.deepEqual(sent.postDataJSON(), { ...wish, credentials: { ...wish.credentials, admin: "usual" }, tls: { verify: "ca" } });
  await leave(page);
});

test("an admin stores a password, and the form gets only its name", async () => {
  const page = await open("#/create"), password = " two words ";
  await enter(page, /^Name$/, "mail");
  await page.getByText("Store a password").click();
  await page.getByLabel("ACL user").fill("reeve");
  await page.getByLabel("Password", { exact: true }).fill(password);
  const [sent] = await Promise.all([page.waitForRequest("**/v1/credentials"), page.getByRole("button", { name: "Store it" }).click()]);
  assert.deepEqual(sent.postDataJSON(), { name: "mail-admin", username: "reeve", password });
  await page.getByText("mail-admin is stored").waitFor();
  assert.equal(await page.getByLabel("Stored credentials").inputValue(), "admin mail-admin");
  assert.equal(await page.getByLabel("Password", { exact: true }).inputValue(), "");
  assert.ok(!page.url().includes("words"), page.url());
  await page.getByLabel("Password", { exact: true }).fill("corrected");
  await page.keyboard.press("Enter");
  await page.getByText("mail-admin-2 is stored").waitFor();
  await page.getByLabel("Store it as").fill("mail-admin");
  await page.getByLabel("Password", { exact: true }).fill("another");
  await page.getByRole("button", { name: "Store it" }).click();
  await page.getByRole("alert").getByText("mail-admin").waitFor();
  for (const name of ["mail-admin", "mail-admin-2"]) await api("DELETE", `credentials/${name}`);
  await leave(page);
});

test("the forms that change a login store the password too", async () => {
  const page = await open(change("orders", { kind: "rotate_credential", role: "replication" }));
  const store = async (name) => {
    await page.getByText("Store a password").click();
    await page.getByLabel("Password", { exact: true }).fill("another one");
    await page.getByRole("button", { name: "Store it" }).click();
    await page.getByText(`${name} is stored`).waitFor();
  };
  await store("orders-replication");
  assert.equal(await page.getByLabel("Stored credential that takes its place").inputValue(), "orders-replication");
  await page.evaluate((to) => { location.hash = to; }, change("orders", { kind: "replace_spec" }));
  await page.locator("textarea").waitFor();
  await store("orders-admin");
  assert.equal(JSON.parse(await page.locator("textarea").inputValue()).credentials.admin, "orders-admin");
  await leave(page);
  for (const name of ["orders-replication", "orders-admin"]) await api("DELETE", `credentials/${name}`);
});

test("who is signed out keeps what was typed", async () => {
  const { id, secret } = await newToken("on-call", "operator");
  const page = await open(change("orders", { kind: "failover", shard: "0" }), { as: secret });
  await page.getByLabel("Why, for the journal").fill("the rack is moved");
  await api("DELETE", `tokens/${id}`);
  await page.getByRole("heading", { name: "You are signed out." }).waitFor();
  const again = await newToken("on-call-2", "operator");
  for (let presses = 0; presses < 3; presses++) await page.keyboard.press("Escape");
  await page.getByLabel("Token").fill(again.secret);
  await page.getByRole("button", { name: "Sign in" }).click();
  await page.getByRole("heading", { name: "You are signed out." }).waitFor({ state: "detached" });
  assert.equal(await page.getByLabel("Why, for the journal").inputValue(), "the rack is moved");
  await leave(page);
});

test("slots move, and the bar never goes back, over a pause and until a cancel", async (test) => {
  const { shards } = (await api("GET", "topologies/orders")).status;
  // Each slot has some keys, which move slowly to a node that delays writes.
  await fill(shards[0].primary, 200_000);
  let stop = slow(shards[1].primary);
  test.after(() => stop());
  const page = await open(change("orders", { kind: "reshard", moves: [{ from: "0", to: "1", count: 4000 }] }));
  await page.getByRole("button", { name: "Start" }).click();
  const bar = page.getByRole("progressbar", { name: "Slots that have moved" }), seen = [];
  // A plan that broke off has no bar.
  const look = async () => seen.push(...await bar.evaluateAll((bars) => bars.map((one) => Number(one.getAttribute("aria-valuenow")))));
  const ask = async (button, word) => {
    await page.getByRole("button", { name: button }).click();
    await until(word, async () => {
      await look();
      assert.equal(await state(page), word, await page.locator("main").innerText());
      return true;
    }, 60);
    // Not earlier, or a fast machine moves all slots before the plan stops.
    stop();
  };
  await until("some slots have moved", async () => { await look(); return seen.at(-1) > 0; }, 40);
  await ask("Pause", "paused");
  stop = slow(shards[1].primary);
  await page.getByRole("button", { name: "Go on" }).click();
  await ask("Cancel", "cancelled");
  assert.deepEqual(seen, [...seen].sort((a, b) => a - b));
  assert.ok(seen.at(-1) < 100, `all had moved before the cancel: ${seen}`);
  await until("no slot is half-way", async () => {
    const { open: half, assigned } = await api("GET", "topologies/orders/slots");
    assert.deepEqual([half, assigned], [[], 16384]);
    return true;
  });
  assert.match(await headline(page), /it moved [\d,]+ keys/);
  // The rest is shown before it starts.
  await page.getByRole("link", { name: "Do the rest…" }).click();
  await page.getByRole("heading", { name: /^Do the rest of the plan/ }).waitFor();
  await until("the steps are shown", async () => assert.match(await page.locator("main").innerText(), /Move [\d,]+ slots/) ?? true, 40);
  assert.equal((await api("GET", "topologies/orders")).status.active_plan ?? null, null);
  stop = slow(shards[1].primary);
  await page.getByRole("button", { name: "Start" }).click();
  await ask("Cancel", "cancelled");
  // Another change is refused, with the ways out. The slots may stay where they are now.
  await until("the ways out are shown", async () => {
    // The page does not ask again by itself, and right after a cancel the nodes may not have settled.
    await go(page, change("orders", { kind: "add_replica" }));
    await page.getByRole("link", { name: "Accept it…" }).waitFor({ timeout: 5000 });
    return true;
  }, 30);
  assert.match(decodeURIComponent(await page.getByRole("link", { name: "Go back…" }).getAttribute("href")), /"version":\d/);
  await page.getByRole("link", { name: "Accept it…" }).click();
  await page.getByRole("button", { name: "Start" }).click();
  await until("that is what is wanted", async () => (await state(page)) === "done", 20);
  await steady("orders");
  await leave(page);
});

test("nothing is sent when a node has changed since the preview", async () => {
  const replica = (await api("GET", "topologies/logins")).status.shards[0].replicas[0].address;
  const page = await open(change("logins", { kind: "failover" }));
  await page.getByRole("button", { name: "Start" }).waitFor();
  const before = (await api("GET", "plans?topology=logins")).items.length;
  command(replica, "REPLICAOF", "NO", "ONE");
  await until("Reeve has seen it", async () => (await api("GET", "topologies/logins")).status.phase !== "steady");
  await page.getByRole("button", { name: "Start" }).click();
  await page.getByText(/Something changed meanwhile|Not now/).first().waitFor();
  assert.equal((await api("GET", "plans?topology=logins")).items.length, before);
  await leave(page);
});

test("the keyboard alone leads from the fleet to a repair that runs", async () => {
  const page = await open();
  const tabTo = async (name) => {
    for (let i = 0; i < 60; i++) {
      await page.keyboard.press("Tab");
      if (await page.evaluate((text) => document.activeElement?.textContent === text, name)) return page.keyboard.press("Enter");
    }
    throw new Error(`Tab does not reach ${name}`);
  };
  await page.getByText("Repair…").first().waitFor();
  await tabTo("Repair…");
  await page.getByText("Make the nodes as they are wanted.").waitFor();
  for (const hazard of await page.locator(".hazards input").all()) {
    await hazard.focus();
    await page.keyboard.press("Space");
  }
  await tabTo(await page.locator(".cost .button.main").innerText());
  await until("the repair is done", async () => (await state(page)) === "done", 30);
  await steady("logins");
  await leave(page);
});

test("a forced failover waits for consent, and sends what it shows", async () => {
  const page = await open(change("logins", { kind: "failover", method: "force" }));
  const start = page.locator(".cost .button.main");
  await start.getByText("Accept 1 hazard first").waitFor();
  assert.equal(await start.isDisabled(), true);
  await page.locator(".hazards input").check();
  await page.getByLabel("Why, for the journal").fill("<b>a test</b>");
  const shown = await shownRequest(page);
  assert.equal(shown.plan.accept.length, 1);
  assert.ok(shown.intent.to, "the successor that was shown is the one to take over");
  const [sent] = await Promise.all([page.waitForRequest((request) => request.method() === "POST" && request.url().endsWith("/plans")), start.click()]);
  assert.deepEqual(sent.postDataJSON(), shown);
  await until("the failover is done", async () => (await state(page)) === "done", 30);
  assert.equal(await page.getByText("<b>a test</b>").count(), 1, "text is shown as text");
  await steady("logins");
  await leave(page);
});

test("a spec that is being typed neither vanishes nor undoes what somebody changes meanwhile", async () => {
  const page = await open(change("logins", { kind: "replace_spec" })), editor = page.getByLabel("Spec");
  await editor.fill("{ half a spec");
  const { id } = await api("POST", "topologies/logins/plans", { intent: { kind: "apply_settings", settings: { "tcp-keepalive": "299" } } });
  await until("it is applied", async () => (await api("GET", `plans/${id}`)).state === "succeeded");
  await page.getByText("was changed after this spec was written").waitFor();
  assert.equal(await editor.inputValue(), "{ half a spec");
  await editor.blur();
  await page.getByRole("button", { name: "Begin again" }).click();
  await until("it shows the present spec", async () => (await editor.inputValue()).includes("299"));
  await leave(page);
});

test("one person proposes another spec, and another one starts it", async () => {
  const { spec } = await api("GET", "topologies/logins"), wanted = { ...spec, failover: { ...spec.failover, cooldown_seconds: 700 } };
  // A spec that was made from an earlier version undoes nothing.
  const page = await open(change("logins", { kind: "replace_spec", spec: wanted, etag: '"0-0"' }));
  await page.getByRole("button", { name: "Start" }).click();
  await page.getByRole("heading", { name: /^Not now/ }).waitFor();
  await page.getByRole("button", { name: "Begin again" }).click();
  // The form is drawn anew, and drops what is typed before that is over.
  await until("the spec is taken", async () => {
    await enter(page, "Spec", JSON.stringify(wanted));
    await page.getByRole("button", { name: "Start" }).waitFor({ timeout: 3000 });
    return true;
  });
  // This server has no label that takes two people, so its refusal is played.
  await page.route("**/v1/topologies/logins", (route) => (route.request().method() === "PUT" ? route.fulfill({ status: 409, json: { code: "approval_required" } }) : route.fallback()));
  await page.getByRole("button", { name: "Start" }).click();
  await page.getByText("This change takes two people.").waitFor();
  await page.unroute("**/v1/topologies/logins");
  await page.getByRole("button", { name: "Only propose it" }).click();
  await until("it waits", async () => (await state(page)) === "not started");
  assert.deepEqual((await api("GET", "topologies/logins")).spec, spec);

  const other = await open("#/t/logins", { as: (await newToken("second", "operator")).secret });
  await other.locator(".journal").getByRole("link", { name: /Change the spec.*proposed/ }).click();
  await other.getByText('"cooldown_seconds": 700').waitFor();
  await other.getByRole("button", { name: "Start" }).click();
  await until("it is done", async () => (await state(other)) === "done");
  assert.deepEqual((await api("GET", "topologies/logins")).spec, wanted);
  await leave(other);
  await leave(page);
});

test("a change goes from deployment to deployment, and its way back is shown first", async () => {
  const nodes = await Promise.all(["logins", "orders"].map(async (name) => (await api("GET", `topologies/${name}`)).status.shards[0].primary));
  const policies = () => nodes.map((node) => command(node, "CONFIG", "GET", "maxmemory-policy").split("\n").pop());
  const page = await open();
  await page.getByRole("searchbox").fill("team:shop");
  await page.getByRole("button", { name: "Change this one…" }).click();
  assert.equal(await page.getByLabel("Which deployments").inputValue(), "team:shop");
  await go(page, "#/");
  await page.getByRole("button", { name: "Change all 2…" }).click();
  await page.getByLabel("Settings, one a line").fill("maxmemory-policy allkeys-lfu");
  await page.getByText("What stops it, and other limits").click();
  await page.getByLabel("Rest after a wave, in s").fill("0");
  await page.getByRole("heading", { name: /^Change settings on 2 deployments, in 2 waves/ }).waitFor();
  await page.getByRole("combobox", { name: "Begin with" }).selectOption("orders");
  await until("orders comes first", async () => (await page.locator(".members a").first().innerText()) === "orders" && page.locator(".change:not(.older)").count());
  const shown = await shownRequest(page), start = page.getByRole("button", { name: "Start" });
  const [sent] = await Promise.all([page.waitForRequest((request) => request.method() === "POST" && request.url().endsWith("/rollouts")), start.click()]);
  assert.deepEqual(sent.postDataJSON(), shown);
  await page.getByRole("heading", { name: "Change settings: done on 2 deployments." }).waitFor({ timeout: 30_000 });
  assert.deepEqual(policies(), ["allkeys-lfu", "allkeys-lfu"]);

  await page.getByRole("button", { name: "Undo it…" }).click();
  await page.getByRole("heading", { name: /^Undo “Change settings” on 2 deployments. Nothing has been sent yet/ }).waitFor();
  await page.locator(".members summary").first().click();
  await page.getByText("maxmemory-policy noeviction").first().waitFor();
  await page.getByRole("button", { name: "Cancel" }).click();
  await page.getByRole("heading", { name: /cancelled/ }).waitFor();
  assert.deepEqual(policies(), ["allkeys-lfu", "allkeys-lfu"], "nothing is sent before the start");
  await leave(page);
});

test("a rollout has one undo", async () => {
  const intent = { kind: "apply_settings", settings: { "tcp-keepalive": "296" } };
  const { id } = await api("POST", "rollouts", { select: { topologies: ["logins"] }, intent });
  const page = await open(`#/rollouts/${id}`), undo = page.getByRole("button", { name: "Undo it…" });
  await undo.click();
  await page.getByRole("heading", { name: /^Undo “Change settings”/ }).waitFor();
  await go(page, `#/rollouts/${id}`);
  await page.getByText("Undoing it is proposed.").waitFor();
  assert.equal(await undo.count(), 0);
  await page.getByRole("link", { name: "See that rollout" }).click();
  await page.getByRole("button", { name: "Start" }).click();
  await page.getByRole("heading", { name: /^Undo .*done on 1 deployment/ }).waitFor();
  await go(page, `#/rollouts/${id}`);
  await page.getByText("It was undone.").waitFor();
  assert.equal(await undo.count(), 0);
  await leave(page);
});

test("a rollout that waits can be paused, go on, and end", async () => {
  // It waits for a window that opens tomorrow.
  const hour = new Date(Date.now() - 3_600_000).toISOString().slice(11, 13);
  const { id } = await api("POST", "rollouts", { select: { all: true }, intent: { kind: "repair" }, windows: [`${hour}:00-${hour}:01`] });
  const page = await open(`#/rollouts/${id}`), waits = "when its window opens.";
  await page.getByRole("heading", { name: waits }).waitFor();
  for (const [button, told] of [["Pause", "It has stopped."], ["Go on", waits], ["Cancel", "cancelled after 0 of 2 deployments."]]) {
    await page.getByRole("button", { name: button }).click();
    await page.getByRole("heading", { name: told }).waitFor();
  }
  await page.getByRole("link", { name: "Rollouts" }).first().click();
  await page.locator(".rollouts li").first().getByText("Cancelled after 0 of 2 deployments").waitFor();
  assert.equal((await api("GET", `rollouts/${id}`)).state, "cancelled");
  await leave(page);
});

test("a rehearsed failover tells what was measured beside what was foretold", async () => {
  const page = await open("#/t/logins");
  await page.getByText("Rehearse one…").click();
  await page.getByRole("button", { name: "Start" }).click();
  await until("the drill is done", async () => (await state(page)) === "done", 30);
  const { items: [{ measured, new_primary: taker }] } = await api("GET", "topologies/logins/drills");
  const { unavailable_ms: ms } = measured;
  await page.getByLabel("What was measured").getByText(ms < 1000 ? `${ms} ms` : `${(ms / 1000).toFixed(1)} s`, { exact: true }).waitFor();
  await page.getByText("Back to logins").click();
  const drill = page.locator(".drills li").first();
  await drill.getByText("Handed over").waitFor();
  assert.ok((await drill.innerText()).includes(taker));
  await steady("logins");
  await leave(page);
});

test("a refusal leads to the change that has to come first", async () => {
  const { status } = await api("GET", "topologies/logins");
  const page = await open(change("logins", { kind: "remove_replica", node: status.shards[0].primary }));
  await page.getByText("have a replica take over first (“Fail over”)").waitFor();
  await page.getByRole("link", { name: "Fail over…" }).click();
  await page.getByRole("heading", { name: /^Fail over/ }).first().waitFor();
  await leave(page);
});

test("a replica leaves, and comes back as a new node", async () => {
  const { spec, status } = await api("GET", "topologies/logins");
  const node = spec.nodes.find(({ address }) => address === status.shards[0].replicas[0].address);
  const page = await open();
  for (const intent of [{ kind: "remove_replica", node: node.address }, { kind: "add_replica", node }]) {
    await go(page, change("logins", intent));
    await page.getByRole("button", { name: "Start" }).click();
    await until(`${intent.kind} is done`, async () => (await state(page)) === "done", 30);
  }
  await steady("logins");
  await leave(page);
});

test("a dead primary is in the headline, and its failover is told with its bounds", async () => {
  const page = await open();
  // One shard gets a second replica, which the cluster may give to another one later.
  const added = await api("POST", "topologies/orders/plans", { intent: { kind: "add_replica", shard: "1" } });
  assert.ok(added.id, JSON.stringify(added));
  await until("a replica was added", async () => (await api("GET", `plans/${added.id}`)).state === "succeeded", 30);
  await steady("orders");
  const { shards } = (await api("GET", "topologies/orders")).status;
  const killed = Date.now();
  kill(shards[0].primary);
  await until("the headline names it", async () => /orders/.test(await headline(page)), 5);
  // Not what else is found, such as what the loss of a zone would do.
  await page.locator(".loud li").filter({ hasText: "orders" }).getByText(`${shards[0].primary} does not answer`).waitFor({ timeout: 2_000 });
  const incident = await until("the failover is over", async () => (await api("GET", "topologies/orders/incidents")).items.find((one) =>
    one.old_primary === shards[0].primary && one.ended_at && Date.parse(one.began_at) > killed - 20_000), 30);
  await page.evaluate((id) => { location.hash = `#/t/orders/incident/${id}`; }, incident.id);
  const seconds = (ms) => (ms / 1000).toFixed(1);
  await page.getByText(`${seconds(incident.unavailable_ms.at_least)}–${seconds(incident.unavailable_ms.at_most)} s`, { exact: true }).waitFor();

  // The other shard gives a replica away, so it is not true that nobody could take over.
  const { primary } = await until("a replica follows the new primary", async () => {
    const { nodes: seen } = await api("GET", "topologies/orders/observation");
    const [shard] = (await api("GET", "topologies/orders")).status.shards;
    return Object.values(seen).some((node) => node.replication?.link_up && node.replication.primary === shard.primary) && shard;
  }, 40);
  assert.notEqual(primary, shards[0].primary);
  await page.evaluate(() => { location.hash = "#/t/orders"; });
  await until("the headline knows of it", async () => /^orders takes all writes/.test(await headline(page)) && !/nobody to take over/.test(await headline(page)), 12);
  await leave(page);
});

test("commands, ports and settings in a text can be copied as they are shown", async () => {
  const page = await open();
  for (const [text, shown = text] of [
    ["`redis-cli -h 10.0.0.1 -p 26379 PING`", "redis-cli -h 10.0.0.1 -p 26379 PING"],
    ["`redis-cli --cluster fix 10.0.0.1:6379` mends 10.0.0.1:6379", "redis-cli --cluster fix 10.0.0.1:6379 mends 10.0.0.1"],
    ["Set maxmemory to 104857600 on 10.0.0.1:63790"],
    ["write it as host:port, for example 10.0.0.7:6379"],
    ["slot 12000 has 50020 keys", "slot 12000 has 50,020 keys"],
  ]) assert.equal(await page.evaluate(async (given) => (await import("/console/words.js")).tidy(given), text), shown);
});

test("a steady deployment with a critical finding needs a look, also beside a degraded one", async () => {
  const page = await open("#/advice", { fresh: true });
  await alter(page, "fleet*", ({ items }) => {
    for (const glance of items) {
      const isAmiss = glance.name === "logins";
      Object.assign(glance, { phase: isAmiss ? "steady" : "degraded", findings: { ...glance.findings, critical: isAmiss ? 1 : 0 } });
    }
  });
  await go(page, "#/");
  await page.getByRole("heading", { name: /logins has a critical finding/ }).waitFor();
  await page.getByRole("region", { name: "Needs a look" }).getByRole("link", { name: "logins" }).waitFor();
  await leave(page);
});

test("the drawing of a deployment that takes no writes does not say that they go on", async () => {
  const page = await open("#/advice", { fresh: true });
  await alter(page, "topologies/logins", ({ status }) => {
    Object.assign(status, { phase: "down", writes: "none" });
    status.shards[0].writes = "none";
  });
  await go(page, "#/t/logins");
  await page.locator("tfoot").getByText("Writes fail already").first().waitFor();
  await page.locator(".node.s-primary").getByText("takes no writes").waitFor();
  const replica = page.locator(".node.s-online").first();
  await replica.click();
  await page.locator(".answer").getByText(`If ${await replica.getAttribute("data-node")} were lost:`).waitFor();
  assert.doesNotMatch(await page.locator(".drawing").textContent(), /Writes go on|take over|takes writes|It survives/);
  await leave(page);
});

test("the age of a degraded phase is not told as a time without writes", async () => {
  const page = await open("#/advice", { fresh: true });
  await alter(page, "topologies/logins", ({ status }) => Object.assign(status, { phase: "degraded", writes: "none", reason: "Its memory is full." }));
  await go(page, "#/t/logins");
  await until("the headline gives the reason", async () => /takes no writes\. Its memory is full\./.test(await headline(page)), 5);
  await leave(page);
});

test("a Sentinel that does not answer is drawn so", async () => {
  const page = await open("#/advice", { fresh: true }), address = "127.0.0.1:26379";
  await alter(page, "topologies/logins", ({ spec }) => { spec.sentinels = [{ address, zone: spec.nodes[0].zone }]; });
  await alter(page, "topologies/logins/observation", ({ nodes }) => { nodes[address] = { sight: "silent", since: new Date().toISOString() }; });
  await go(page, "#/t/logins");
  await page.locator(".sentinels .s-silent").getByText("silent").waitFor();
  await leave(page);
});

test("a page that is opened again while Reeve is away tells of when it is", async () => {
  const page = await open("#/t/logins", { fresh: true });
  await page.locator(".journal li").first().waitFor();
  await go(page, "#/adopt");
  const left = Date.now();
  // Something is answered well after that page was left.
  await sleep(3_000);
  await go(page, "#/t/orders");
  await page.route("**/v1/**", (route) => route.abort());
  await go(page, "#/t/logins");
  const told = page.locator(".cut-off");
  await told.waitFor();
  const [time] = /\d\d:\d\d:\d\d/.exec(await told.innerText());
  assert.ok([-2, -1, 0, 1].some((seconds) => new Date(left + seconds * 1000).toISOString().includes(time)), await told.innerText());
  await page.route("**/v1/me", (route) => route.fulfill({ status: 503, json: {} }));
  await page.waitForResponse("**/v1/me");
  await sleep(300);
  assert.equal(await told.count(), 1, "an answer that Reeve is away does not end it");
  await leave(page);
});

test("a start whose answer is lost may have begun", async () => {
  const page = await open(change("logins", { kind: "failover" }), { fresh: true });
  for (const lose of [(route) => route.abort(), (route) => route.fulfill({ status: 504, body: "Gateway Timeout" })]) {
    await page.route("**/v1/topologies/logins/plans", lose);
    await page.getByRole("button", { name: "Start" }).click();
    await page.getByRole("heading", { name: /^It may have begun/ }).waitFor();
    await page.getByRole("link", { name: "see whether logins has a new plan" }).waitFor();
    let hold;
    const held = new Promise((resolve) => (hold = resolve));
    await page.route("**/v1/topologies/logins/plans/preview", hold);
    await page.getByRole("button", { name: "Look again" }).click();
    const preview = await held;
    assert.ok(await page.getByRole("button", { name: "Start" }).isDisabled(), "the old preview cannot be started");
    await preview.continue();
  }
  await leave(page);
});

test("a deployment tells why it is not steady before anything is found", async () => {
  const page = await open("#/advice", { fresh: true });
  await alter(page, "topologies/logins", ({ status }) => Object.assign(status, { phase: "unknown", reason: "None of its nodes has answered." }));
  await go(page, "#/t/logins");
  await page.getByText("None of its nodes has answered.").waitFor();
  await leave(page);
});

test("the page of a plan shows that its deployment is down, and what to do", async () => {
  const page = await open("#/advice", { fresh: true }), [plan] = (await api("GET", "plans?topology=orders")).items;
  await alter(page, "topologies/orders", ({ status }) => Object.assign(status, { phase: "down", writes: "none" }));
  await alter(page, "findings?*", (list) => {
    list.items = [{ id: "1", topology: "orders", rule: "any", severity: "critical", title: "Amiss", detail: "", subject: {}, evidence: {}, remedy: { text: "Do not start it.", actions: [{ text: "Do not start it." }] }, opened_at: new Date().toISOString() }];
  });
  await go(page, `#/t/orders/plan/${plan.id}`);
  await page.getByText("orders is down.").waitFor();
  await page.getByText("Do not start it.").waitFor();
  await leave(page);
});

test("a remedy shows its actions, and leads to their forms", async () => {
  const page = await open("#/advice", { fresh: true });
  const actions = [
    { text: "Save it.", command: "redis-cli -h a -p 1 SAVE" },
    { text: "Add another.", template: { kind: "add_sentinel" } },
    { text: "Take it out.", template: { kind: "remove_sentinel" } },
  ];
  await alter(page, "findings?*", (list) => {
    list.items = [{ id: "1", topology: "logins", rule: "any", severity: "warning", title: "Amiss", detail: "", subject: {}, evidence: {}, remedy: { text: "Save it.", actions, doc: "/docs/findings/drift" }, opened_at: new Date().toISOString() }];
  });
  await go(page, "#/t/logins");
  await page.getByText("What to do").click();
  await page.getByText("redis-cli -h a -p 1 SAVE").waitFor();
  assert.deepEqual(await page.locator(".advice a").allTextContents(), ["Add a Sentinel…", "Remove a Sentinel…", "More in the manual"]);
  await leave(page);
});

/** Pairs of texts that lie over each other. Runs in the page. */
function overlaps() {
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), texts = [];
  while (walker.nextNode()) {
    const { parentElement: parent } = walker.currentNode;
    if (!walker.currentNode.data.trim() || parent.closest(".sr, .skip, noscript, details:not([open]) > :not(summary)") || !parent.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
    const range = document.createRange();
    range.selectNodeContents(walker.currentNode);
    const clip = parent.closest("b, pre, .scroll, .filters, ul")?.getBoundingClientRect();
    for (const box of range.getClientRects()) {
      if (clip && (box.left >= clip.right || box.top >= clip.bottom)) continue;
      texts.push({ node: walker.currentNode, text: walker.currentNode.data.trim(), left: box.left, right: Math.min(box.right, clip?.right ?? Infinity), top: box.top + 3, bottom: box.bottom - 3 });
    }
  }
  const found = [];
  texts.forEach((a, i) => texts.slice(i + 1).forEach((b) => {
    // A text that is cut has two boxes.
    if (a.node !== b.node && a.left < b.right - 2 && b.left < a.right - 2 && a.top < b.bottom && b.top < a.bottom) found.push(`${a.text} / ${b.text}`);
  }));
  return found;
}

test("every page fits every screen, and is plain to screen readers", async () => {
  const [incident] = (await api("GET", "topologies/orders/incidents")).items, [plan] = (await api("GET", "plans?topology=orders")).items;
  const [rollout] = (await api("GET", "rollouts")).items, draft = { select: { all: true }, intent: { kind: "rolling_restart", how: "wait_for_operator" } };
  const rollouts = ["#/rollouts", `#/rollouts/${rollout.id}`, `#/rollouts/new/${encodeURIComponent(JSON.stringify(draft))}`];
  const pages = ["#/", ...rollouts, "#/t/orders", "#/t/logins", "#/t/logins/forget", change("orders", { kind: "rebalance" }), `#/t/orders/plan/${plan.id}`, `#/t/orders/incident/${incident.id}`, "#/advice", "#/create", "#/adopt"];
  const page = await open();
  await page.evaluate(axe);
  const findings = async (rules) => {
    const { violations } = await page.evaluate((runOnly) => window.axe.run(document, { runOnly, resultTypes: ["violations"] }), rules);
    return violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.html).join(" ").slice(0, 400)}`);
  };
  for (const at of pages) {
    await go(page, at);
    await page.waitForFunction(() => !document.querySelector(".loading"));
    // 720 is what a page of 1440 has at 200 %.
    for (const width of [390, 720, 1024, 1440]) {
      await page.setViewportSize({ width, height: 900 });
      const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      assert.ok(wide <= 0, `${at} is ${wide} px too wide for ${width}`);
      assert.deepEqual(await page.evaluate(overlaps), [], `${at} at ${width}`);
    }
    assert.deepEqual(await findings(undefined), [], at);
    await page.emulateMedia({ colorScheme: "dark" });
    assert.deepEqual(await findings({ type: "rule", values: ["color-contrast"] }), [], `${at}, dark`);
    await page.emulateMedia({ colorScheme: "light" });
  }
});

test("each sign can be told from the others without colour", async () => {
  const page = await open("#/", { fresh: true });
  const cdp = await page.context().newCDPSession(page);
  await cdp.send("Emulation.setEmulatedVisionDeficiency", { type: "achromatopsia" });
  const names = await page.evaluate(async () => {
    const { html, render } = await import("/console/vendor/preact-htm.js"), { Mark, Phase, STATES } = await import("/console/signs.js");
    const phases = ["down", "degraded", "unknown", "changing", "creating", "deleting", "steady", "risk"];
    // Two pairs of states are as good as the same for who looks.
    const states = Object.keys(STATES).filter((state) => !["loading", "chained"].includes(state));
    document.querySelector("main").remove();
    const place = document.body.appendChild(document.createElement("div"));
    render(html`${phases.map((is) => html`<p class="test-sign"><${Phase} is=${is}/></p>`)}${states.map((is) => html`<p class="test-sign"><${Mark} is=${is}/></p>`)}`, place);
    return [...phases, ...states];
  });
  const pictures = new Map();
  for (const [i, sign] of (await page.locator(".test-sign svg").all()).entries()) {
    const picture = (await sign.screenshot()).toString("base64");
    assert.equal(pictures.get(picture), undefined, `${names[i]} looks like ${pictures.get(picture)}`);
    pictures.set(picture, names[i]);
  }
  assert.equal(pictures.size, names.length);
  await leave(page);
});

test("a time that is chosen in the charts shows the nodes as they were", async () => {
  const page = await open("#/t/orders");
  await page.getByLabel("How far back").selectOption("1h");
  const time = page.getByRole("slider", { name: "Time" });
  // There is one number for each minute.
  await until("there are numbers", async () => (await page.locator(".charts path").count()) >= 6 && Number(await time.getAttribute("max")) >= 1, 100);
  const { nodes: [node] } = await api("GET", "topologies/orders/history?since=-1h");
  assert.ok(node.memory_bytes.some((bytes) => bytes > 100_000), JSON.stringify(node));
  const now = await page.locator("table.map").evaluate((table) => table.innerText);

  await time.focus();
  const asked = page.waitForRequest(/\/observation\?at=/);
  await page.keyboard.press("ArrowLeft");
  const then = await api("GET", (await asked).url().split("/v1/")[1]);
  await page.getByRole("heading", { name: /^Nodes at \d\d:\d\d/ }).waitFor();
  const primaries = () => page.locator(".node.s-primary").evaluateAll((all) => all.map((one) => one.dataset.node).sort());
  // A shard may have had none then.
  await until("the primaries of that time are drawn", async () => String(await primaries()) === String(then.shards.flatMap(({ primary }) => primary ?? []).sort()));
  assert.equal(await page.getByTitle(/^What if/).count(), 0, "nothing of the past can be lost in thought");
  await page.getByRole("button", { name: "Back to now" }).click();
  await until("the table is as before", async () => (await page.locator("table.map").evaluate((table) => table.innerText)).length > now.length * 0.9);
  await page.getByRole("heading", { name: "Nodes", exact: true }).waitFor();
  await leave(page);
});

test("a server that is away is told, and nothing is missed when it is back", async () => {
  const page = await open("#/t/logins");
  await page.locator(".journal li").first().waitFor();
  server("stop");
  await page.getByText("Cut off.").waitFor({ timeout: 12_000 });
  const { address } = JSON.parse(await page.evaluate(() => JSON.stringify({ address: document.querySelector(".node.s-online")?.title.split(": ")[0] })));
  server("start");
  await page.getByText("Cut off.").waitFor({ state: "detached", timeout: 20_000 });
  kill(address);
  const told = page.locator(".journal li").filter({ hasText: `${address} is down` });
  await told.waitFor({ timeout: 20_000 });
  const { items } = await api("GET", "events?topology=logins&types=node.down&limit=200");
  assert.equal(await told.count(), items.filter((event) => event.data.node === address).length);
  await leave(page);
});

test("a deployment is forgotten, and taken over again", async () => {
  const { status: { shards: [{ primary }] } } = await api("GET", "topologies/logins");
  const page = await open("#/t/logins");
  await page.getByText("Change…").click();
  await page.getByRole("link", { name: /^Forget it/ }).click();
  await page.getByRole("button", { name: "Forget logins" }).click();
  await until("it is gone", async () => (await api("GET", "topologies/logins")).status === 404);
  assert.equal(command(primary, "SET", "still", "served"), "OK");
  await go(page, "#/adopt");
  await enter(page, /^Name$/, "logins");
  await enter(page, "One or more of its nodes", primary);
  await page.getByRole("button", { name: "Look at it" }).click();
  await page.getByRole("button", { name: "Take it over" }).click();
  await page.getByRole("heading", { name: /^logins takes all writes/ }).waitFor();
  await leave(page);
});

test("no page asked another host, or showed the token to anybody", async () => {
  const page = await open();
  const stored = await page.evaluate(async () => JSON.stringify([{ ...localStorage }, { ...sessionStorage }, document.cookie, await indexedDB.databases()]));
  assert.ok(!stored.includes(token) && !page.url().includes(token));
  const strangers = requests.filter((address) => !address.startsWith(`${url}/`) && !address.startsWith("blob:") && !address.startsWith("data:"));
  assert.deepEqual(strangers, []);
  assert.ok(requests.every((address) => !address.includes(token)));
  assert.deepEqual(messages, []);
  await leave(page);
});
