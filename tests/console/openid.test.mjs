// Signing in to the console with OpenID Connect, in a real browser and at a real provider. The provider is on another site
// than Reeve, as it usually is.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { api, browser, url, world } from "./world.mjs";

after(() => browser.close());

const { host } = new URL(world.issuer);

/** Goes to the provider's page in a browser of its own. */
async function leave(at = "#/") {
  const context = await browser.newContext();
  const page = await context.newPage();
  page.setDefaultTimeout(15_000);
  await page.goto(`${url}/${at}`);
  await page.getByRole("button", { name: `Sign in with ${host}` }).click();
  await page.getByLabel("Name").waitFor();
  return { context, page };
}

async function enter(page, name) {
  await page.getByLabel("Name").fill(name);
  await page.getByRole("button", { name: "Enter" }).click();
}

const cookie = async (context, name) => (await context.cookies(url)).find((one) => one.name === name);

test("people come back signed in, where they were, with the role of their group", async () => {
  const { context, page } = await leave("#/advice");
  const { sameSite, httpOnly } = await cookie(context, "reeve_login");
  assert.deepEqual([sameSite, httpOnly], ["Lax", true]);
  await enter(page, "ann");
  await page.locator("header.top .who", { hasText: "ann@example.com" }).waitFor();
  assert.equal(page.url(), `${url}/#/advice`);
  const session = await cookie(context, "reeve_session");
  assert.deepEqual([session.sameSite, session.httpOnly], ["Strict", true]);
  assert.equal(await cookie(context, "reeve_login"), undefined);
  const tokens = (await api("GET", "tokens")).items.filter((token) => token.created_by === "openid");
  assert.deepEqual(tokens.map(({ name, role }) => [name, role]), [["ann@example.com", "operator"]]);

  await page.reload();
  await page.getByRole("button", { name: "Sign out" }).click();
  await page.getByRole("heading", { name: "Reeve" }).waitFor();
  await page.reload();
  await page.getByLabel("Token").waitFor();
  // The second time it is the same person, and who is revoked is signed out.
  await page.getByRole("button", { name: `Sign in with ${host}` }).click();
  await page.locator("header.top .who").waitFor();
  assert.equal((await api("GET", "tokens")).items.filter((token) => token.created_by === "openid").length, 1);
  await api("DELETE", `tokens/${tokens[0].id}`);
  await page.getByRole("heading", { name: "You are signed out." }).waitFor();
  await context.close();
});

test("who may not come in is told what to do next", async () => {
  const stranger = await leave();
  await enter(stranger.page, "eve");
  await stranger.page.getByText("as eve@example.com, and have no role here", { exact: false }).waitFor();
  await stranger.page.getByText("groups: []", { exact: false }).waitFor();

  const stopped = await leave();
  await stopped.page.getByRole("button", { name: "Stop" }).click();
  await stopped.page.getByText("The provider did not let you in, or you stopped there. Sign in again.").waitFor();

  const late = await leave();
  await late.context.clearCookies({ name: "reeve_login" });
  await enter(late.page, "ann");
  await late.page.getByText("began in another browser; begin again", { exact: false }).waitFor();
  for (const { context } of [stranger, stopped, late]) {
    assert.equal(await cookie(context, "reeve_session"), undefined);
    await context.close();
  }
});
