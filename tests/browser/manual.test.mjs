// The manual in the site: its search with and without a network, its layout, and the examples that need a browser.
import { test } from "node:test";
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { browser, pageFolder, paintForNobody, pretendGraphicsCard, ready, screenshot, tool, watchPolicy } from "./harness.mjs";
import { state } from "./hands.mjs";
import { serve } from "../../web/toolchain/serve.mjs";

const LINKED_FROM_THE_PAGE = ["index", "learn/index", "teach/embed", "model/draw", "check/drill", "reference/page", "reference/rules", "reference/findings"];

/** A tab and its own server. `errors` collects console errors and requests that leave the site. */
async function visit(t, options = {}) {
  const server = await serve(pageFolder, 0, "/a/folder/");
  t.after(() => server.close());
  const base = `http://localhost:${server.port}/a/folder/`;
  const context = await (await browser()).newContext({ viewport: { width: 1280, height: 800 }, ...options });
  t.after(() => context.close());
  for (const script of [pretendGraphicsCard, paintForNobody]) await context.addInitScript(script);
  await watchPolicy(t, context);
  const page = await context.newPage();
  const errors = [];
  page.on("pageerror", (error) => errors.push(error.message));
  page.on("console", (message) => { if (message.type() === "error") errors.push(message.text()); });
  page.on("request", (request) => { if (/^http/.test(request.url()) && !request.url().startsWith(base)) errors.push(request.url()); });
  return { server, base, page, errors };
}

/** Types the words, and returns the titles of the results. */
async function search(page, words) {
  await page.getByRole("searchbox").click({ clickCount: 3 });
  await page.keyboard.type(words);
  await page.getByRole("status").filter({ hasText: `“${words}”` }).waitFor();
  return page.locator("#manual-results a").allTextContents();
}

/** Goes to the reference of embeds, by search. */
async function findEmbedding(page) {
  await search(page, "postMessage");
  await page.keyboard.press("Enter");
  await page.waitForURL(/manual\/reference\/embeds\.html/);
  assert.equal(await page.textContent("h1"), "Embeds and their messages");
}

test("the manual's search finds guides, commands and settings", async (t) => {
  const { base, page, errors } = await visit(t);
  await page.goto(base + "manual/check/drill.html");
  assert.equal(await page.evaluate(() => "manualSections" in window), false, "only a search loads the index");
  for (const [words, title] of [["homew", /Set homework/], ["aws may", /netsplit aws may/], ["min.insync.replicas", /Kafka/]]) {
    assert.match((await search(page, words)).slice(0, 3).join(), title);
  }
  await screenshot(page, "manual_search");
  for (const words of ["qqzzx", "+:~^*"]) assert.deepEqual(await search(page, words), []);
  await page.keyboard.press("Escape");
  assert.ok(await page.isVisible("article"));
  await search(page, "drill fixes");
  await page.getByRole("link", { name: "› Fixes" }).click();
  await page.waitForFunction(() => scrollY > 0);
  await findEmbedding(page);
  assert.deepEqual(errors, []);
});

test("the manual and its search work without the server, after one visit to the playground", async (t) => {
  const { server, base, page, errors } = await visit(t);
  await page.goto(base);
  await ready(page);
  await page.evaluate(async () => {
    const { active } = await navigator.serviceWorker.ready;
    if (active.state !== "activated") await new Promise((done) => active.addEventListener("statechange", done));
  });
  await server.close();
  await page.goto(base + "manual/");
  await findEmbedding(page);
  assert.deepEqual(errors, []);
});

test("the manual's search works in a page that is opened as a file", async (t) => {
  const { page, errors } = await visit(t);
  await page.goto(pathToFileURL(join(pageFolder, "manual/index.html")).href);
  await findEmbedding(page);
  assert.deepEqual(errors, []);
});

test("the manual fits a phone and a desktop, and passes axe-core in both themes", async (t) => {
  const axe = readFileSync(tool.resolve("axe-core/axe.min.js"), "utf8");
  for (const [colorScheme, width] of [["dark", 360], ["light", 1280]]) {
    const { base, page, errors } = await visit(t, { colorScheme, viewport: { width, height: 800 } });
    for (const name of [...LINKED_FROM_THE_PAGE, "reference/commands", "reference/raft/reference"]) {
      await page.goto(`${base}manual/${name}.html`);
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} is too wide`);
      await screenshot(page, `manual_${name.replaceAll("/", "_")}_${width}`);
    }
    await page.goto(base + "manual/check/drill.html");
    await page.evaluate(`${axe}; true`);
    assert.deepEqual(await page.evaluate(async () => (await window.axe.run({ preload: false })).violations.map(({ id }) => id)), []);
    assert.deepEqual(errors, []);
  }
});

test("the guides' examples open in the playground", async (t) => {
  const { base, page, errors } = await visit(t, { serviceWorkers: "block", deviceScaleFactor: 0.5 });
  for (const name of ["learn/index", "learn/break", "model/draw", "teach/embed"]) {
    await page.goto(`${base}manual/${name}.html`);
    const address = name === "teach/embed" ? base + /\?embed[^"]+/.exec(await page.textContent("pre"))[0]
      : await page.locator("article p a").first().evaluate((link) => link.href);
    await page.goto(address);
    await ready(page);
    assert.equal((await state(page)).scenario, new URL(address).searchParams.get("scenario"));
  }
  assert.deepEqual(errors, []);
});

test("a family's figure runs in its page and leaves the keyboard alone, and a guide's screenshots load", async (t) => {
  const { base, page, errors } = await visit(t, { serviceWorkers: "block", deviceScaleFactor: 0.5, reducedMotion: "reduce" });
  for (const [family, scenario] of [["raft", "tour/consensus"], ["token_ring", "correctness/one_at_a_time"]]) {
    await page.goto(`${base}manual/reference/${family}/index.html`);
    await ready(await (await page.$("figure iframe")).contentFrame());
    assert.equal(await page.$eval("figcaption a", (link) => link.href), `${base}index.html?scenario=${scenario}`);
    assert.equal(await page.evaluate(() => document.activeElement.tagName), "BODY");
  }
  await page.goto(`${base}manual/model/draw.html`);
  assert.deepEqual(await page.$$eval("figure img", (all) => all.map((image) => image.naturalWidth === image.width)), [true, true]);
  assert.deepEqual(errors, []);
});

test("no page of the manual shows raw Markdown, or links to a source file", () => {
  for (const name of readdirSync(join(pageFolder, "manual"), { recursive: true }).filter((file) => file.endsWith(".html"))) {
    const prose = readFileSync(join(pageFolder, "manual", name), "utf8").replace(/<code.*?<\/code>/gs, "code");
    assert.equal(/^(\||- ).*|\]\(.*|href="[^":]*\.(md|h|cpp)[#"]/m.exec(prose)?.[0], undefined, name);
  }
});
