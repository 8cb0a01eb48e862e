// The page while only the first part of its program is there. NETSPLIT_RECORD=1 writes down anew what that part must hold, in
// web/toolchain/first_view.txt; the page is to be built again then.
import { test } from "node:test";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { deflateRawSync } from "node:zlib";
import { earlyCalls, openWithoutRest, record, screens, watchedReads } from "./first_view.mjs";
import { click, drop, paste, probe, settle, textFile, until } from "./hands.mjs";
import { open, pageFolder, ready, root, screenshot } from "./harness.mjs";

const recording = process.env.NETSPLIT_RECORD === "1";
const frames = (page) => page.evaluate(() => netsplitPage.frames);
const goesOn = async (page) => {
  const before = await frames(page);
  await page.waitForFunction((count) => netsplitPage.frames > count + 5, before, { timeout: 5000 });
};
const gate = () => {
  let open;
  const coming = new Promise((done) => { open = done; });
  return { open, answer: (route) => coming.then(() => route.continue()) };
};
const file = (name) => textFile(name, readFileSync(join(root, "scenarios/raft/leader_crash.json"), "utf8"));

// What somebody does who comes too early, and what the browser tells of by itself.
async function fumble(page) {
  await page.mouse.move(300, 300, { steps: 3 });
  await page.mouse.click(300, 300);
  await page.mouse.wheel(0, 100);
  await page.keyboard.press("Control+k");
  await page.keyboard.press("Space");
  await page.keyboard.press("c");
  await page.evaluate(async () => {
    const pass = () => new Promise((done) => { setTimeout(done, 150); });
    const canvas = document.getElementById("canvas");
    for (const kind of ["mouseleave", "mouseenter"]) canvas.dispatchEvent(new MouseEvent(kind));
    for (const kind of ["blur", "focus", "resize"]) { dispatchEvent(new Event(kind)); await pass(); }
    document.dispatchEvent(new Event("visibilitychange"));
  });
}

test("the first view runs without the rest of the program, and waits with a word for who touches it", async (t) => {
  const see = async (options) => {
    const { page, errors } = await openWithoutRest(t, () => {}, options);
    await fumble(page);
    await page.waitForTimeout(8000);
    assert.deepEqual(errors, []);
    return page;
  };
  if (recording) return record(t, see);
  await Promise.all(screens.map(async (screen) => {
    const page = await see(screen);
    assert.equal(await earlyCalls(page), "", `at ${screen.width} x ${screen.height}: record it anew with NETSPLIT_RECORD=1`);
    assert.match(await page.textContent("#rest:not([hidden])"), /Loading the rest/);
    await screenshot(page, `rest_coming_${screen.width}`);
    await page.close();
  }));
});

test("the first view reads no byte of the data that comes with the rest", async (t) => {
  const { page, errors } = await openWithoutRest(t, () => {}, watchedReads());
  await fumble(page);
  await page.waitForFunction(() => netsplitPage.frames > 60, null, { timeout: 120000 });
  const reads = await page.evaluate(() => ({ count: window.reads.count, early: [...window.reads.early] }));
  assert.ok(reads.count > 1e6, `only ${reads.count} loads were seen`);
  assert.deepEqual(reads.early, [], "build/wasm/page/linked/netsplit.map says what lies there; see web/toolchain/reach.py");
  assert.deepEqual(errors, []);
});

// Not each of them: any number in the first part may look like the address of one.
test("most of what is said about options is in the rest", () => {
  const [first, rest] = ["netsplit.wasm", "netsplit-rest.wasm"].map((name) => readFileSync(join(pageFolder, name), "latin1"));
  const docs = new Set(readFileSync(join(pageFolder, "schema.json"), "latin1").match(/(?<="description": ?")[^"\\]{40}/g));
  const [early, late] = [first, rest].map((part) => [...docs].filter((doc) => part.includes(doc)).length);
  assert.ok(late > early, `${early} are in the first part, ${late} in the rest`);
});

test("once the rest is there the gallery comes, and what was dropped before comes over it", async (t) => {
  const rest = gate();
  const { page, errors } = await openWithoutRest(t, rest.answer);
  await goesOn(page);
  await page.waitForSelector("#rest:not([hidden])"); // It comes late.
  assert.equal(await page.getAttribute("html", "data-ready"), null);
  await drop(page, { files: [file("mine.json")] });
  assert.equal(await earlyCalls(page), "");
  rest.open();
  await ready(page);
  assert.equal(await page.isHidden("#rest"), true);
  const now = await until(page, (s) => s.scenario === "mine", "what was dropped");
  assert.deepEqual([now.sheet, now.selection, now.commands], [0, 0, 0]);
  assert.deepEqual(errors, []);
  const { page: other } = await openWithoutRest(t, (route) => route.continue());
  await ready(other);
  assert.equal((await until(other, (s) => s.sheet === 1, "the gallery")).sheet, 1);
});

test("when the rest of the program cannot be loaded the run goes on, a line says so, and it can be tried again", async (t) => {
  let broken = true;
  const { page } = await openWithoutRest(t, (route) => broken ? route.abort() : route.continue(), screens[0]);
  await page.waitForSelector("#rest-again:not([hidden])");
  assert.match(await page.textContent("#rest-text"), /could not be loaded .* you need a connection/);
  await fumble(page);
  await goesOn(page);
  assert.match(await page.textContent("#rest-text"), /could not be loaded/);
  assert.equal(await earlyCalls(page), "");
  await screenshot(page, "rest_missing");
  await page.click("#rest-again");
  await page.waitForSelector("#rest-again:not([hidden])");
  broken = false;
  await page.click("#rest-again");
  await ready(page);
  await page.keyboard.press("Escape");
  for (const view of ["Plots", "Space-time", "History", "Explore"]) {
    await click(page, `tabs.${view}`);
    await settle(page);
  }
});

test("a call into the rest of the program before it is there loads it at once, or ends in a plain page", async (t) => {
  let asked = 0;
  const held = []; // The first time it is asked for in passing.
  const { page, errors } = await openWithoutRest(t, (route) => asked++ ? route.continue() : held.push(route));
  const widgets = await probe(page, "widgets");
  assert.ok(widgets["transport.play"], Object.keys(widgets).join(" "));
  assert.notEqual(await earlyCalls(page), "");
  await held.pop().continue();
  await ready(page);
  assert.deepEqual(errors, []);
  const { page: other } = await openWithoutRest(t, (route) => asked++ < 3 ? held.push(route) : route.abort());
  await other.evaluate(() => { try { netsplitPage.probe("widgets"); } catch { /* It cannot be answered. */ } });
  await other.waitForSelector("#fallback:not([hidden])");
  assert.match(await other.textContent("#fallback-reason"), /netsplit-rest\.wasm/);
});

test("what one part of the program throws is caught in the other", async (t) => {
  const { page, errors } = await open(t);
  // The options of a participant are read by the rest, which asks the first part, which refuses and catches.
  const refused = (await probe(page, "state")).notice;
  await drop(page, { files: [textFile("late.json", JSON.stringify({ version: 1, nodes: [
    { name: "p", role: "two_phase.participant", config: { coordinator: 7 } }] }))] });
  const answered = await until(page, (s) => s.notice !== refused, "an answer");
  assert.match(answered.notice, /\/nodes\/0\/config\/coordinator/);
  // And the other way: a history is read by the rest with the first part's parser of JSON.
  await drop(page, { files: [textFile("history.json", '[{"process": "c1", "op": "write"')] });
  const again = await until(page, (s) => s.notice !== answered.notice, "another answer");
  assert.match(again.notice, /history\.json|line 1/);
  assert.deepEqual(errors, []);
});

// ---- the large families ----

const clusterText = readFileSync(join(root, "scenarios/kubernetes/your_manifests.json"), "utf8");
const dropCluster = (page) => drop(page, { files: [textFile("cluster.json", clusterText)] });
const linkTo = (run) => "v1." + deflateRawSync(JSON.stringify({ v: 1, ...run })).toString("base64url");

// `asked` gets each family that the page asks for, with "frozen" behind it if the page waits for the answer.
async function openWatched(t, where = "?scenario=raft/steady_state", answer = (route) => route.continue()) {
  const { page, errors, base } = await open(t, { address: false, reduced: true });
  const asked = [];
  await page.route("**/netsplit-family-*", (route) => {
    asked.push(route.request().url().match(/(?<=family-)\w+/)[0] + (route.request().resourceType() === "xhr" ? " frozen" : ""));
    return answer(route);
  });
  await page.goto(base + where);
  return { page, errors, asked };
}

async function clusterRuns(page) {
  await until(page, (s) => /cluster|manifests/.test(s.scenario), "the cluster");
  await page.evaluate(() => netsplitPage.call("netsplit_ask", "seek.5000000000"));
  await until(page, (s) => s.time_ns === 5e9 && !s.seeking, "the moment");
}

const ways = {
  "an address": { where: "?scenario=kubernetes/your_manifests" },
  "a link to a lesson": { where: "#" + linkTo({ scenario: "kubernetes/your_manifests" }) },
  "a pasted link with a scenario inside": { act: (page) => paste(page, "https://example.org/#" + linkTo({ text: clusterText })) },
  "a link of the gallery": { act: (page) => page.evaluate(() => netsplitPage.opens("netsplit_named", "kubernetes/your_manifests")) },
  "a dropped scenario": { act: dropCluster },
  "a pasted manifest": { act: (page) => paste(page, readFileSync(join(root, "tests/fuzz/corpus/manifests/web.yaml"), "utf8")) },
};
for (const [way, { where, act }] of Object.entries(ways)) {
  test(`${way} brings its large family once, and no other, without freezing the page`, async (t) => {
    const { page, errors, asked } = await openWatched(t, where);
    await ready(page, errors);
    await act?.(page);
    await page.waitForFunction(() => /^Kubernetes with your manifests/.test(netsplitPage.title));
    await settle(page);
    assert.deepEqual(asked, ["kubernetes"]);
    assert.deepEqual(errors, []);
  });
}

test("the gallery's list needs no large family", async (t) => {
  const { page, errors, asked } = await openWatched(t, "");
  await ready(page, errors);
  await until(page, (s) => s.sheet === 1, "the gallery");
  await settle(page);
  assert.deepEqual(asked, []);
  assert.deepEqual(errors, []);
});

test("while a family is on its way a line says so, and what is opened meanwhile wins", async (t) => {
  const family = gate();
  const { page, errors } = await openWatched(t, undefined, family.answer);
  await ready(page, errors);
  await dropCluster(page);
  assert.match(await page.textContent("#rest:not([hidden])"), /Loading the rest/);
  await drop(page, { files: [file("mine.json")] });
  await until(page, (s) => s.scenario === "mine", "the later file");
  assert.equal(await page.isHidden("#rest"), true);
  family.open();
  await page.waitForFunction(() => !netsplitPage.parts().familiesApart().includes("kubernetes"));
  await settle(page);
  assert.equal((await probe(page, "state")).scenario, "mine");
  assert.deepEqual(errors, []);
});

test("when a family cannot be loaded the run stays, a notice says why, and the next try may work", async (t) => {
  let broken = true;
  const { page } = await openWatched(t, undefined, (route) => broken ? route.fulfill({ status: 503 }) : route.continue());
  await ready(page);
  for (const [act, words] of [[dropCluster, /A part of Netsplit/], [ways["a pasted manifest"].act, /its lesson/]]) {
    await act(page);
    const refused = await until(page, (s) => words.test(s.notice), "the notice");
    assert.match(refused.notice, /could not be loaded \(netsplit-family-kubernetes\.wasm: status 503\); check the connection/);
    assert.equal(refused.scenario, "raft/steady_state");
  }
  broken = false;
  await dropCluster(page);
  await clusterRuns(page);
});

test("a call that nobody announced loads its family at once", async (t) => {
  const { page, errors, asked } = await openWatched(t);
  await ready(page, errors);
  assert.equal(await page.evaluate((text) => netsplitPage.give("cluster.json", text), clusterText), true);
  await clusterRuns(page);
  assert.deepEqual(asked, ["kubernetes frozen"]);
  assert.deepEqual(errors, []);
});
