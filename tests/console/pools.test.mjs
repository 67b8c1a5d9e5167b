// Ordering from a pool, in a real browser. The pool `shared` has two free nodes.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { api, browser, enter, go, messages, open, steady } from "./world.mjs";

after(() => browser.close());

test("a cache is ordered from the page of the pools", async () => {
  const page = await open("#/pools");
  await page.getByText("2 free nodes").waitFor();
  await page.getByRole("link", { name: "Order…" }).click();
  await page.getByText("Cache", { exact: true }).click();
  await enter(page, "Name", "carts");
  await enter(page, "Size", "64mb");
  await page.getByRole("heading", { name: "Create carts on 2 nodes." }).waitFor();
  await page.getByRole("button", { name: /^Start/ }).click();
  await page.waitForURL((at) => !at.hash.startsWith("#/pools"));
  await steady("carts");
  assert.equal((await api("GET", "topologies/carts")).spec.purpose, "cache");
  await go(page, "#/pools");
  await page.getByText("0 free nodes").waitFor();
  assert.deepEqual(messages, []);
});
