// From an embed to its lesson, on to the workbench, and back: nothing is lost when the workbench takes a player's place.
import { test } from "node:test";
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { serve } from "../../web/toolchain/serve.mjs";
import { halfBuiltSite } from "./half_built.mjs";
import { click, drop, probe, settle, state, textFile, until, widget } from "./hands.mjs";
import { browser, open, pageFolder, paintForNobody, pretendGraphicsCard, ready, watchPolicy } from "./harness.mjs";

const lesson = "tour/consensus";
const programOf = (frame) => frame.evaluate(() => netsplitPage.program);
const learn = (page, action) => page.evaluate((id) => netsplitPage.call("netsplit_learn", id, ""), action);
const ask = (page, action) => page.evaluate((id) => netsplitPage.ask(id), action);
const inWorkbench = (page) => page.waitForFunction(() => netsplitPage.program === "netsplit", null, { timeout: 90000 });

// The site on a server of its own, in a browser that keeps it. `show` replaces the folder that is served, as web/play does.
async function visit(t, site) {
  const folder = mkdtempSync(join(tmpdir(), "netsplit-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const served = join(folder, "served");
  const show = (target) => {
    rmSync(served, { force: true });
    symlinkSync(target, served);
  };
  show(site);
  const server = await serve(served);
  t.after(server.close);
  const context = await (await browser()).newContext({ viewport: { width: 1280, height: 800 }, deviceScaleFactor: 0.5, reducedMotion: "reduce" });
  t.after(() => context.close());
  for (const script of [pretendGraphicsCard, paintForNobody]) await context.addInitScript(script);
  await watchPolicy(t, context);
  return { page: await context.newPage(), base: `http://localhost:${server.port}/`, server, show };
}

async function showsFirstFigure(page) {
  await page.locator("iframe").first().scrollIntoViewIfNeeded();
  await page.frameLocator("iframe").first().locator("html[data-ready]").waitFor({ state: "attached", timeout: 90000 });
  assert.equal(await page.$eval("iframe", (frame) => frame.contentWindow.netsplitPage.program), "player");
}

// All that the reader has made of the run.
async function work(page) {
  await settle(page);
  const { scenario, time_ns, hash, records_hash, commands, reading } = await until(page, (s) => !s.seeking && !s.playing, "standing still");
  const { answers } = await probe(page, "host");
  const step = await page.locator("#lesson h2").first().textContent();
  return { scenario, time_ns, hash, records_hash, commands, reading, answers, step, address: page.url(), history: await page.evaluate(() => history.length) };
}

// From the article's first figure to its lesson, and on to one with a goal, where the reader answers and crashes a server.
async function learnInPlayer(page, base) {
  await page.goto(`${base}course.html`);
  await showsFirstFigure(page);
  await page.getByRole("link", { name: "Take the lesson" }).first().click();
  await ready(page);
  assert.equal((await state(page)).scenario, "tour/one_server");
  await page.evaluate((name) => netsplitPage.withScenario(name, () => {
    netsplitPage.call("netsplit_named", name);
    netsplitPage.call("netsplit_learn", "go.0", "");
  }), lesson);
  await until(page, (s) => s.scenario === lesson, "the second lesson");
  for (const action of ["go.1", "choose.0", "go.3"]) {
    await learn(page, action);
    await settle(page);
  }
  const untouched = await until(page, (s) => !s.seeking && s.time_ns === 12e9, "the goal's moment");
  await ask(page, "crash.db3");
  await until(page, (s) => s.commands === untouched.commands + 1, "the crash");
  await page.evaluate(() => netsplitPage.call("netsplit_play", 0));
  const before = await work(page);
  assert.equal(before.answers.length, 1);
  assert.equal(await programOf(page), "player");
  return before;
}

async function goOnAndBack(page, before) {
  await inWorkbench(page);
  assert.deepEqual(await work(page), before);
  assert.equal(await page.isHidden("#switching"), true);
  await click(page, "top.workbench");
  await widget(page, "top.edit");
  await ask(page, "undo");
  await until(page, (s) => s.commands === before.commands - 1, "undoing the player's crash");
  await page.goBack();
  await until(page, (s) => s.scenario === "tour/one_server", "the first lesson");
  await page.goBack();
  await showsFirstFigure(page);
}

test("the workbench goes on at the same moment of the same lesson, and the way back leads to the embed", async (t) => {
  const { page, base, errors } = await open(t, { address: false, reduced: true });
  const programs = new Set();
  page.on("request", (request) => programs.add(/\w+\.wasm/.exec(request.url())?.[0]));
  const before = await learnInPlayer(page, base);
  assert.equal(programs.has("netsplit.wasm"), false, "with Save-Data it is fetched only when it is needed");
  await page.evaluate(() => netsplitPage.needWorkbench());
  await goOnAndBack(page, before);
  assert.deepEqual(errors, []);
});

test("the same works offline after one visit of the home screen", async (t) => {
  const { page, base, server } = await visit(t, pageFolder);
  await page.goto(base);
  await ready(page);
  await page.evaluate(async () => {
    const { active } = await navigator.serviceWorker.ready;
    if (active.state !== "activated") await new Promise((done) => active.addEventListener("statechange", done));
  });
  assert.equal(await programOf(page), "player");
  await server.close();
  const before = await learnInPlayer(page, base);
  await page.evaluate(() => netsplitPage.needWorkbench());
  await goOnAndBack(page, before);
  await page.goto(`${base}?embed=1&view=figure&scenario=tour/kubernetes`);
  await ready(page);
  assert.equal(await programOf(page), "course");
});

test("the same works while the workbench is being built, and an address that needs it waits", async (t) => {
  const { page, base, show } = await visit(t, halfBuiltSite());
  const before = await learnInPlayer(page, base);
  await page.evaluate(() => netsplitPage.needWorkbench());
  await page.locator("#switching").getByText("still being built").waitFor();
  assert.deepEqual([await programOf(page), await work(page)], ["player", before]);
  assert.equal(await page.evaluate(() => navigator.serviceWorker.getRegistrations().then((all) => all.length)), 0);
  const other = await page.context().newPage();
  await other.goto(`${base}?embed=1&view=figure&scenario=tour/kubernetes`);
  await other.locator("#loading").getByText("still being built").waitFor();
  show(pageFolder);
  await ready(other);
  assert.equal((await state(other)).scenario, "tour/kubernetes");
  await other.close();
  await goOnAndBack(page, before);
});

test("if the workbench cannot be loaded, the page says so, the lesson goes on, and a dropped file opens later", async (t) => {
  const { page } = await open(t, { query: "scenario=tour/one_server", lesson: true, reduced: true });
  await page.route("**/netsplit.wasm*", (route) => route.fulfill({ status: 503 }));
  await drop(page, { files: [textFile("mine.json", JSON.stringify({ version: 1, nodes: [{ name: "s1", role: "raft.server" }] }))] });
  await page.getByRole("status").getByText("The workbench could not be loaded").waitFor();
  await page.locator("#switching").getByRole("button", { name: "Close" }).click();
  await click(page, "lesson.next");
  await page.locator("#lesson").getByText("Step 2 of").waitFor({ state: "attached" });
  await page.unroute("**/netsplit.wasm*");
  await inWorkbench(page);
  await until(page, (s) => s.scenario === "mine", "the dropped scenario");
});

test("a scenario that cannot be fetched opens in the workbench", async (t) => {
  const { page, base } = await open(t, { address: false });
  await page.route("**/scenarios/**", (route) => route.fulfill({ status: 503 }));
  await page.goto(`${base}?embed=1&scenario=${lesson}`);
  await ready(page);
  assert.deepEqual([await programOf(page), (await state(page)).scenario], ["netsplit", lesson]);
});

test("Back and Forward lead to the step of a lesson that was left, without the workbench", async (t) => {
  const { page } = await open(t, { start: true, reduced: true });
  await click(page, "gallery.tour");
  await click(page, "lesson.next");
  await until(page, (s) => s.reading && s.step === 1, "the second step");
  await page.goBack();
  await widget(page, "gallery.tour");
  await page.goForward();
  await until(page, (s) => s.reading && s.step === 1 && s.scenario === "tour/one_server", "the second step again");
  assert.equal(await programOf(page), "player");
});
