// The scenario editor as somebody uses it who changes a scenario: opens it from the menu, makes a mistake, is helped by
// the schema, runs it, and finds the draft again.
import { test } from "node:test";
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { click, drop, pause, probe, settle, state, textFile, until } from "./hands.mjs";
import { longPassOnly, open, ready, screenshot } from "./harness.mjs";

const text = (page) => page.evaluate(() =>
  [...document.getElementById("editor").shadowRoot.querySelectorAll(".cm-line")].map((line) => line.textContent).join("\n"));
const says = (page, what) => page.waitForFunction((pattern) =>
  new RegExp(pattern).test(document.getElementById("editor").shadowRoot?.querySelector(".status")?.textContent ?? ""), what.source, { timeout: 15000 });

async function editing(t, options = {}) {
  const opened = await open(t, { query: "scenario=raft/leader_crash", scale: 1, ...options });
  await pause(opened.page);
  await click(opened.page, "top.menu");
  await click(opened.page, "menu.source");
  await opened.page.waitForSelector("#editor .cm-content");
  await says(opened.page, /Ready to run/);
  return opened;
}

// Replaces all that is in the editor, as Ctrl+A and typing does, but without brackets that close themselves.
async function put(page, words) {
  await page.keyboard.press("Control+a");
  await page.evaluate((all) => {
    const content = document.getElementById("editor").shadowRoot.querySelector(".cm-content");
    const data = new DataTransfer();
    data.setData("text/plain", all);
    content.dispatchEvent(new ClipboardEvent("paste", { clipboardData: data, bubbles: true, cancelable: true }));
  }, words);
}

test("a mistake is shown where it is, with the words of the program, and what is corrected runs", async (t) => {
  const { page, errors } = await editing(t);
  await screenshot(page, "editor");
  const before = await state(page);
  await put(page, '{\n  "version": 1,\n  "until": "3s",\n  "nodes": [\n    { "name": "a1..a3", "role": "raft.sever" }\n  ]\n}\n');
  await says(page, /nodes\/0\/role: found "raft.sever".*did you mean "raft.server"/);
  const marked = page.locator("#editor .cm-lintRange-error");
  assert.equal(await marked.textContent(), '"raft.sever"');
  assert.equal(await page.locator("#editor header button").first().isDisabled(), true);
  await screenshot(page, "editor_mistake");
  await page.keyboard.press("Control+Enter");
  assert.equal((await state(page)).hash, before.hash, "a scenario with a mistake does not run");
  await put(page, '{\n  "version": 1,\n  "until": "3s",\n  "nodes": [\n    { "name": "a1..a3", "role": "raft.server" }\n  ]\n}\n');
  await says(page, /Ready to run/);
  await page.keyboard.press("Control+Enter");
  const now = await until(page, (s) => s.scenario === "leader_crash", "the run");
  assert.notEqual(now.hash, before.hash);
  assert.deepEqual(errors, []);
});

test("the shop runs on version 3, and stays up when it loses one packet in a hundred", longPassOnly, async (t) => {
  const { page, errors } = await editing(t, { query: "scenario=templates/shop" });
  const shop = JSON.parse(await page.evaluate(() => netsplitPage.edited.text));
  assert.equal(shop.version, 3);
  shop.network.default.loss = "1%";
  shop.view.speed = 100;
  shop.expect = { objectives: [
    { name: "Stays up", errors: {}, at_most: "0.5%" }, { name: "Long tail", latency: { share: 0.99 }, at_least: "200ms" }] };
  await put(page, JSON.stringify(shop));
  await says(page, /Ready to run/);
  await page.keyboard.press("Control+Enter");
  await until(page, (s) => s.scenario === "shop", "the run");
  const end = await until(page, (s) => s.finished && !s.seeking, "its end", 90000);
  assert.match(end.verdict, /^All \d+ claims/);
  await screenshot(page, "shop_with_loss");
  assert.deepEqual(errors, []);
});

test("fields and words are offered where they may stand, with what they mean", async (t) => {
  const { page, errors } = await editing(t);
  await put(page, '{\n  "version": 1,\n  "nodes": [\n    { "name": "a1..a3", "role":  }\n  ]\n}');
  for (let i = 0; i < 2; i++) await page.keyboard.press("ArrowUp");
  await page.keyboard.press("End");
  for (let i = 0; i < 2; i++) await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("Control+Space");
  const offered = page.locator("#editor .cm-tooltip-autocomplete li");
  await offered.first().waitFor();
  assert.ok((await offered.allTextContents()).some((option) => option.includes("kv.client")));
  await screenshot(page, "editor_words");
  await page.keyboard.type("raft");
  await page.locator("#editor .cm-tooltip-autocomplete li[aria-selected]", { hasText: "raft.server" }).waitFor();
  await page.waitForFunction((shown) => performance.now() > shown + 150, await page.evaluate(() => performance.now())); // an Enter at once is not for the list
  await page.keyboard.press("Enter");
  await page.keyboard.type(", ");
  await page.keyboard.press("Control+Space");
  await offered.first().waitFor();
  const fields = await offered.allTextContents();
  assert.ok(fields.some((option) => option.startsWith('"config"')) && !fields.some((option) => option.startsWith('"name"')), `${fields}`);
  await page.locator("#editor .cm-completionInfo").waitFor();
  await screenshot(page, "editor_fields");
  assert.match(await text(page), /"role": +"raft\.server"/);
  assert.deepEqual(errors, []);
});

test("a draft is found again, a link does not touch it, and Escape and Tab lead out", async (t) => {
  const { page, context, base } = await editing(t);
  await put(page, '{ "version": 1, "title": "My draft", "nodes": [{ "name": "a", "role": "raft.server" }] }');
  await says(page, /Ready to run/);
  await page.keyboard.press("Escape");
  await page.waitForSelector("#editor", { state: "hidden" });
  assert.equal(await page.evaluate(() => document.activeElement.id), "canvas");
  const again = await context.newPage();
  await again.goto(base + "?scenario=raft/leader_crash");
  await again.waitForFunction(() => document.documentElement.dataset.ready);
  await pause(again);
  await click(again, "top.menu");
  await click(again, "menu.source");
  await again.waitForSelector("#editor .draft button");
  assert.doesNotMatch(await text(again), /My draft/);
  await screenshot(again, "editor_draft");
  await again.click("#editor .draft button");
  assert.match(await text(again), /My draft/);
  // Tab is not typed: it goes on to what comes after the editor.
  const before = await text(again);
  await again.keyboard.press("Tab");
  assert.equal(await text(again), before);
  assert.equal(await again.evaluate(() => document.getElementById("editor").shadowRoot.activeElement?.className.includes("cm-content") ?? false), false);
  await settle(again);
});

const shop = `# Our shop.
version: 3
view: {layout: parts}
nodes:
  - {name: users, role: service.client, config: {servers: api}} # Few.
  - {name: api, role: service}
until: 20s
`;

async function drawingInYaml(t) {
  const opened = await open(t, { reduced: true });
  const { page } = opened;
  await drop(page, { files: [textFile("shop.yaml", shop)] });
  await until(page, (s) => s.scenario === "shop", "the shop");
  await page.evaluate(() => netsplitPage.ask("draw.begin"));
  await click(page, "draw.text");
  await says(page, /This is what runs/);
  return opened;
}

test("YAML stays the author's text in the editor, through a rename and a reload, and in its file", async (t) => {
  const { page, errors } = await drawingInYaml(t);
  assert.equal(await text(page), shop);
  await put(page, shop.replace("role: service}", "role: servce}"));
  await says(page, /line 6, .*did you mean "service"/);
  assert.equal(await page.locator("#editor .cm-lintRange-error").textContent(), "- {name: api, role: servce}");
  await page.keyboard.press("Control+z");
  await page.evaluate(() => netsplitPage.mine.rename(netsplitPage.store.scenario("shop"), "Shop: new"));
  await page.reload();
  await ready(page);
  assert.equal((await probe(page, "host")).title, "Shop: new");
  const [saved] = await Promise.all([page.waitForEvent("download"), page.evaluate(() => netsplitPage.ask("save"))]);
  assert.equal(saved.suggestedFilename(), "shop.yaml");
  assert.equal((await readFile(await saved.path(), "utf8")).replace(/^title: .*\n/m, ""), shop);
  assert.deepEqual(errors, []);
});

test("typed text that does not run yet survives an edit of the picture, and its undo", async (t) => {
  const { page, errors } = await drawingInYaml(t);
  const nodes = async () => Object.keys(await probe(page, "nodes")).length;
  const has = (words) => page.locator("#editor .cm-content", { hasText: words }).waitFor();
  const focus = () => page.locator("#editor .cm-content").focus();
  await put(page, shop.replace("version: 3", "version: [3"));
  await says(page, /line/);
  await click(page, "draw.add.service");
  await has("api2");
  assert.match(await text(page), /version: \[3/);

  // Both change the same place.
  await focus();
  const typed = (await text(page)).replace("version: [3", "version: 3").replace("api2", "{unfinished");
  await put(page, typed);
  await page.evaluate(() => netsplitPage.ask("undo"));
  await page.locator("#editor").getByText("The picture has changed meanwhile").waitFor();
  assert.deepEqual([await text(page), await nodes()], [typed, 2]);
  await page.getByRole("button", { name: "Take the picture's text" }).click();
  assert.equal(await text(page), shop);
  await page.keyboard.press("Control+z");
  assert.equal(await text(page), typed);
  assert.deepEqual(errors, []);
});

test("typed text that was undone can be opened again after an edit of the picture", async (t) => {
  const { page, errors } = await drawingInYaml(t);
  await put(page, `${shop}# Ask about the cache.\n`);
  await page.waitForFunction(() => netsplitPage.edited.text.includes("Ask about"));
  await page.evaluate(() => netsplitPage.ask("undo"));
  await page.waitForFunction(() => !netsplitPage.edited.text.includes("Ask about"));
  await click(page, "draw.add.service");
  await page.evaluate(() => netsplitPage.manageOwn());
  await page.getByRole("button", { name: "Open the copy of your draft" }).click();
  await page.locator("#editor .cm-content", { hasText: "Ask about the cache" }).waitFor();
  assert.deepEqual(errors, []);
});

test("typing that was undone is redone, also after the picture's undo", async (t) => {
  const { page } = await drawingInYaml(t);
  const count = (n) => page.waitForFunction((wanted) => Object.keys(netsplitPage.probe("nodes")).length === wanted, n);
  await click(page, "draw.add.service");
  await count(3);
  await page.locator("#editor .cm-content").focus();
  await put(page, "nodes: [unfinished");
  await page.keyboard.press("Control+z");
  await page.keyboard.press("Control+z");
  await count(2);
  await page.keyboard.press("Control+Shift+Z");
  await count(3);
  await page.keyboard.press("Control+y");
  assert.equal(await text(page), "nodes: [unfinished");
});
