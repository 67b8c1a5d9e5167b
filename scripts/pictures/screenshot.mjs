// Signs in to the console with REEVE_ADMIN_TOKEN and saves a page of it: node screenshot.mjs URL FILE
import { createRequire } from "node:module";

const { chromium } = createRequire(new URL("../../tests/tools/package.json", import.meta.url))("playwright-core");
const [url, path] = process.argv.slice(2);

// As root it does not start within its sandbox.
const browser = await chromium.launch({ executablePath: "/usr/bin/chromium", chromiumSandbox: false, args: ["--disable-lcd-text"] });
const page = await browser.newPage({ viewport: { width: 1200, height: 760 }, reducedMotion: "reduce" });
await page.goto(url);
await page.locator("input[type=password]").fill(process.env.REEVE_ADMIN_TOKEN);
await page.keyboard.press("Enter");
await page.locator(".time-line button").first().waitFor();
await page.waitForTimeout(2000);
await page.screenshot({ path });
await browser.close();
