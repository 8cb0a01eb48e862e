// What earlier releases kept in browsers, and what people wrote into their pages for them: tests/promises/README.md.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test from "node:test";
import { setTimeout as pass } from "node:timers/promises";
import { inflateRawSync } from "node:zlib";
import { serve } from "../../web/toolchain/serve.mjs";
import { open, pageFolder, ready, root, sample, thorough } from "./harness.mjs";
import { click, drop, probe, state, textFile, until, widget } from "./hands.mjs";

const first = join(root, "tests/promises/first_release");
const second = join(root, "tests/promises/second_release");
const third = join(root, "tests/promises/third_release");
const fourth = join(root, "tests/promises/fourth_release");
const fifth = join(root, "tests/promises/fifth_release");
const ofFifth = (name) => readFileSync(join(fifth, name), "utf8");
const ofSixth = (name) => readFileSync(join(root, "tests/promises/sixth_release", name), "utf8");
const ofFourth = (name) => readFileSync(join(fourth, name), "utf8");
const codeAndFaults = JSON.parse(ofFourth("browser_storage.json"));
const myScenarios = readFileSync(join(second, "my-scenarios.json"), "utf8");
const linkOf = (release, name) =>
  readFileSync(join(release, "links.txt"), "utf8").split("\n").find((line) => line.startsWith(`${name} `)).split("#")[1];

async function shelfNames(page) {
  await page.evaluate(() => netsplitPage.manageOwn());
  const shelf = page.getByRole("dialog", { name: "My scenarios" });
  await shelf.waitFor();
  return shelf.getByRole("textbox").evaluateAll((all) => all.map((one) => one.value));
}

/** Opens a scenario, or else the home screen, in a browser that has these scenarios in its database and these items in localStorage. */
async function openWithStored(t, scenario, scenarios, items = {}, options = {}) {
  const { page, base, errors } = await open(t, { ...options, address: false });
  // An empty page of the same origin, so that the database is at version 1 before today's page sees it.
  await page.route(`${base}empty`, (route) => route.fulfill({ contentType: "text/html", body: '<link rel="icon" href="data:,">' }));
  await page.goto(`${base}empty`);
  await page.evaluate((stored) => new Promise((done, failed) => {
    const opening = indexedDB.open("netsplit", 1);
    opening.onerror = () => failed(opening.error);
    opening.onupgradeneeded = () => opening.result.createObjectStore("scenarios", { keyPath: "id" });
    opening.onsuccess = () => {
      const transaction = opening.result.transaction("scenarios", "readwrite");
      for (const one of stored) transaction.objectStore("scenarios").put(one);
      transaction.onerror = () => failed(transaction.error);
      transaction.oncomplete = () => done(opening.result.close());
    };
  }), scenarios);
  await page.evaluate((stored) => Object.entries(stored).forEach(([key, text]) => localStorage.setItem(key, text)), items);
  await page.goto(`${base}${scenario ? `?scenario=${scenario}` : ""}`);
  await ready(page, errors);
  return { page, errors };
}

const cluster = { id: "cluster", name: "My cluster", text: ofFourth("cluster.json"), changed: 1700000000000, removed: 0 };
const storedItems = (page, keys) => page.evaluate((all) => Object.fromEntries(all.map((key) => [key, localStorage.getItem(key)])), keys);

async function typeInEditor(page, text) {
  await page.locator("#editor .cm-content").focus();
  await page.keyboard.insertText(text);
}

test("code without a version opens whole, and is saved as version 1", async (t) => {
  const { page, errors } = await openWithStored(t, "exercises/echo", [], codeAndFaults);
  await page.locator("#editor").getByText("// My own echo.").first().waitFor();
  await typeInEditor(page, "MORE");
  await page.waitForFunction(() => localStorage.getItem("netsplit/version/code") === "1");
  const key = "netsplit/code/exercises/echo";
  assert.deepEqual(JSON.parse((await storedItems(page, [key]))[key].replace("MORE", "")), JSON.parse(codeAndFaults[key]));
  assert.deepEqual(errors, []);
});

test("faults without a version come back, and are saved as version 1", async (t) => {
  const { page, errors } = await openWithStored(t, "mine/cluster", [cluster], codeAndFaults);
  await until(page, (s) => s.scenario === "cluster" && s.commands === 2 && !s.seeking, "both faults");
  await page.waitForFunction(() => localStorage.getItem("netsplit/version/faults") === "1");
  assert.deepEqual(errors, []);
});

test("code of a newer version is neither opened nor overwritten, and its file says which version it has", async (t) => {
  const items = { ...codeAndFaults, "netsplit/version/code": "2" };
  const { page, errors } = await openWithStored(t, "exercises/echo", [], items);
  await page.getByText("A newer Netsplit saved your code").waitFor();
  await typeInEditor(page, "MORE");
  await page.locator("#editor").getByText("This browser does not store your code").waitFor();
  assert.doesNotMatch(await page.locator("#editor .cm-content").innerText(), /My own echo/);
  const [saved] = await Promise.all([page.waitForEvent("download"), page.evaluate(() => netsplitPage.mine.saveAll())]);
  const file = readFileSync(await saved.path(), "utf8");
  assert.equal(JSON.parse(file).code["exercises/echo"], items["netsplit/code/exercises/echo"]);
  await drop(page, { files: [textFile("my-scenarios.json", file)] });
  await page.getByText("A newer Netsplit saved this file").waitFor();
  assert.deepEqual(await storedItems(page, Object.keys(items)), items);
  assert.deepEqual(errors, []);
});

test("faults of a newer version are neither replayed nor overwritten", async (t) => {
  const items = { ...codeAndFaults, "netsplit/version/faults": "2" };
  const { page, errors } = await openWithStored(t, "mine/cluster", [cluster], items);
  await page.getByText("A newer Netsplit saved your faults").waitFor();
  await until(page, (s) => s.scenario === "cluster" && s.commands === 0, "the run without faults");
  await page.evaluate(() => netsplitPage.keep("faults/mine/cluster", ""));
  assert.deepEqual(await storedItems(page, Object.keys(items)), items);
  assert.deepEqual(errors, []);
});

test("version 1 of My scenarios in the browser's database opens whole, with what was removed", async (t) => {
  const { scenarios } = JSON.parse(myScenarios);
  const { page, errors } = await openWithStored(t, "mine/shop",
    [...scenarios.map((one) => ({ ...one, removed: 0 })), { ...scenarios[0], id: "old", name: "An old one", removed: Date.now() }]);
  await until(page, (s) => s.scenario === "shop", "the stored scenario");
  assert.match(await page.title(), /My shop/);
  assert.deepEqual(await shelfNames(page), ["Friday's outage", "My shop"]);
  await page.getByRole("button", { name: "Restore “An old one”" }).waitFor();
  assert.deepEqual(errors, []);
});

test("version 1 of the file with all of My scenarios is taken", async (t) => {
  const { page, errors } = await open(t);
  await drop(page, { files: [textFile("my-scenarios.json", myScenarios)] });
  await page.getByText("2 scenarios were added").waitFor();
  assert.deepEqual(await shelfNames(page), ["Friday's outage", "My shop"]);
  assert.deepEqual(errors, []);
});

test("an old link opens calmly, and one that a correction changes says so", async (t) => {
  const judged = (s) => !s.seeking && /same run|could not be verified/.test(s.notice);
  const calm = await open(t, { hash: linkOf(second, "sharding/stale_router") });
  assert.match((await until(calm.page, judged, "the notice")).notice, /Exactly the same run|could not be verified/);
  const corrected = await open(t, { hash: linkOf(first, "sharding/stale_router") });
  assert.match((await until(corrected.page, judged, "the notice")).notice, /not the same run.*corrected after the link was made.*\(12\)/);
  assert.deepEqual([...calm.errors, ...corrected.errors], []);
});

test("an old scenario file that a correction changes says so", async (t) => {
  const text = execFileSync("tar", ["-xOf", join(second, "scenarios.tar.xz"), "kubernetes/rollout_loses_requests.json"], { encoding: "utf8" });
  const { page } = await open(t);
  await drop(page, { files: [textFile("rollout.json", text)] });
  await until(page, (s) => /another run today.*\(26\)/.test(s.notice), "the notice");
});

test("a homework link of the third release leads to its lesson, and its result keeps its points", async (t) => {
  const { page, errors } = await open(t, { hash: readFileSync(join(third, "homework.txt"), "utf8").trim().split("#")[1], reduced: true });
  await click(page, "homework.go_on");
  await until(page, (s) => s.scenario === "agreement/adopted_value", "the lesson");
  await drop(page, { files: [textFile("result.json", readFileSync(join(third, "homework_result.json"), "utf8"))] });
  const [saved] = await Promise.all([page.waitForEvent("download"), click(page, "homework.csv")]);
  assert.match(readFileSync(await saved.path(), "utf8"), /"result.json",2,2,2,0,0,/);
  assert.deepEqual(errors, []);
});

test("homework of the fourth release keeps its points for a teacher's own lesson and exercise", async (t) => {
  const { page, errors } = await open(t, { hash: ofFourth("homework.txt").trim().split("#")[1], reduced: true });
  await widget(page, "homework.go_on");
  await drop(page, { files: [textFile("result.json", ofFourth("homework_result.json"))] });
  await widget(page, "homework.csv", 60000);
  const [saved] = await Promise.all([page.waitForEvent("download"), click(page, "homework.csv")]);
  assert.match(readFileSync(await saved.path(), "utf8"), /"result.json",2,1,3,3,0,0,/);
  assert.deepEqual(errors, []);
});

test("whoever left a lesson in the first release goes on where they were", async (t) => {
  const kept = readFileSync(join(first, "progress.txt"), "utf8").trim().split("\n").map((line) => line.split("\t"));
  assert.ok(kept.length > 2);
  for (const [place, progress] of kept) {
    const name = place.replace("netsplit/lesson/", "");
    const { page, errors } = await open(t, {
      query: `scenario=${name}`,
      init: `localStorage.setItem(${JSON.stringify(place)}, ${JSON.stringify(progress)});
        localStorage.setItem("netsplit/text_size", "125");
        localStorage.setItem("netsplit/draft/${name}", "a draft");`,
    });
    await page.locator("#lesson").getByRole("button", { name: "Continue the lesson" }).waitFor({ state: "attached", timeout: 20000 });
    assert.equal(await page.evaluate((of) => localStorage.getItem(`netsplit/draft/${of}`), name), "a draft");
    assert.deepEqual(errors, []);
  }
});

test("a course page with the script of the first or the fifth release speaks with an embed of today", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "netsplit-promises-"));
  t.after(() => rmSync(folder, { recursive: true }));
  cpSync(pageFolder, join(folder, "netsplit"), { recursive: true });
  for (const [name, release] of Object.entries({ first, fifth })) cpSync(join(release, "netsplit-embed.mjs"), join(folder, `${name}.mjs`));
  writeFileSync(join(folder, "index.html"),
    `<!doctype html><title>A course</title><iframe width="800" height="500" src="netsplit/index.html?embed=1&scenario=raft/leader_crash"></iframe>`);
  const { port, close } = await serve(folder);
  t.after(close);
  const { page, errors } = await open(t, { address: false });
  await page.goto(`http://localhost:${port}/`);
  for (const script of ["./first.mjs", "./fifth.mjs"]) {
    const seen = await page.evaluate(async (name) => {
      const { embed } = await import(name);
      const sim = await embed(document.querySelector("iframe"), { autoHeight: true });
      const events = [];
      for (const event of ["ready", "time", "verdict", "changed", "size"]) sim.on(event, () => events.push(event));
      const sought = await sim.seek(1500);
      await sim.play();
      const paused = await sim.pause();
      const { link, hash, records_hash } = await sim.state();
      const other = await sim.load({ scenario: "queues/duplicate_mail" });
      const back = await sim.load({ link });
      const refused = await sim.load({ scenario: "no/such" }).catch((error) => error.message);
      sim.close();
      return { sought, paused, hash, records_hash, other, back, refused, events };
    }, script);
    assert.equal(seen.sought.time_ms, 1500);
    assert.equal(seen.paused.playing, false);
    assert.match(seen.hash, /^[0-9a-f]{16}$/);
    assert.match(seen.records_hash, /^[0-9a-f]{16}$/);
    assert.equal(seen.other.scenario, "queues/duplicate_mail");
    assert.equal(seen.back.scenario, "raft/leader_crash");
    assert.ok(seen.refused.includes("no/such"));
    assert.ok(seen.events.includes("changed") && seen.events.includes("time"));
  }
  assert.deepEqual(errors, []);
});

// The fifth release has samples of every built-in figure, incident, challenge and lesson of the course. Their words and pictures may
// change, so these tests compare only what was reached, marked and simulated.

// A sample has the last row, which is the user's own if there is any.
const rowsIn = (text) => text.trim().split("\n").map((line) => JSON.parse(line));
const still = { reduced: true };

/** Waits until each field that `look` returns has the value that the sample has. */
async function showsAsStored(page, look, stored) {
  for (const end = Date.now() + 60000; ; await pass(100)) {
    const shown = await look(page);
    try {
      return assert.deepEqual(shown, Object.fromEntries(Object.keys(shown).map((key) => [key, stored[key]])));
    } catch (error) {
      if (Date.now() > end) throw new Error(`${stored.scenario}: ${error.message}`, { cause: error });
    }
  }
}

const numberIn = (text, pattern) => Number(pattern.exec(text)?.[1] ?? 0);
const panelText = (page) => page.locator("#lesson").textContent();
const openNamed = (page, name) => page.evaluate((place) => new Promise((done) => {
  netsplitPage.withScenario(place, () => done(netsplitPage.call("netsplit_named", place)));
}), name);
const learn = (page, action) => page.evaluate((id) => netsplitPage.call("netsplit_learn", id, ""), action);
const answersOf = async (page) => (await probe(page, "host")).answers.map(({ step, right }) => ({ step, right }));

/** The open scenario, from the link to its run. Empty for a built-in one, whose link holds only its name. */
async function scenarioOf(page) {
  const link = await page.evaluate(() => netsplitPage.run);
  return link ? JSON.parse(JSON.parse(inflateRawSync(Buffer.from(link.split(".")[1], "base64url"))).text ?? "{}") : {};
}

const figureOf = async (page) => ({
  records_hash: (await state(page)).records_hash,
  positions: await page.locator('#lesson :is(input, [role="switch"])[data-id^="figure."]:not([data-id="figure.time"])')
    .evaluateAll((all) => all.map((one) => Number(one.type === "range" ? one.value : one.ariaChecked === "true"))),
});

const downtimeOf = async (page) => ({
  downtime: numberIn(await panelText(page), /downtime\D*(\d+) s/i),
  over: await page.locator('#lesson [data-id="incident.share"]').count() > 0,
});
const attemptOf = async (page) => ({ downtime: (await downtimeOf(page)).downtime, records_hash: (await state(page)).records_hash });

/** Steps count from 1 and the buttons' ids from 0, so the button for the next step has the number of this one. */
async function stepOf(page) {
  const { scenario, reading } = await state(page);
  const ids = await page.locator('#lesson [data-id^="go."]').evaluateAll((all) => all.map((one) => Number(one.dataset.id.slice(3))));
  return { scenario, step: reading ? Math.max(...ids) : 0 };
}

const designOf = async (page) => ({
  level: (await scenarioOf(page)).challenge?.level ?? 1,
  nodes: Object.keys(await probe(page, "nodes")),
});

for (const [kind, look] of Object.entries({ figures: figureOf, attempts: attemptOf, steps: stepOf, designs: designOf }))
  test(`${kind} that the fifth and the sixth release shared show what they did`, async (t) => {
    const { page, base, errors } = await open(t, { ...still, address: false });
    const visit = async (address, stored) => {
      await page.goto(address.replace("https://example.org/", base));
      await ready(page, errors);
      await showsAsStored(page, look, stored);
    };
    for (const rows of [ofFifth, ofSixth].map((of) => rowsIn(of(`${kind}.jsonl`)))) {
      for (const row of new Set(sample(rows, 2))) await visit(row.link, row);
      for (const row of rows.filter(({ embed }) => embed).slice(0, thorough ? Infinity : 1))
        await visit(/src="([^"]+)"/.exec(row.embed)[1].replaceAll("&amp;", "&"), row);
    }
    assert.deepEqual(errors, []);
  });

test("an attempt of the fifth release replays its moves in an embed", async (t) => {
  const { page, errors } = await open(t, { ...still, query: "embed=1&view=incident", hash: ofFifth("attempt.netsplit").trim().split("#").at(-1) });
  await showsAsStored(page, downtimeOf, { scenario: "attempt.netsplit", downtime: 9, over: true });
  assert.deepEqual(errors, []);
});

/** What the home screen says beside each scenario's title, by the scenario's name. */
async function cardsOf(page) {
  await page.waitForFunction(() => netsplitPage.gallery?.startsWith("{"));
  const { sections } = await page.evaluate(() => JSON.parse(netsplitPage.gallery));
  return Object.fromEntries(sections.flatMap(({ links }) => links).map(({ name, words }) => [name, words]));
}

test("lessons that were half done in the fifth release go on at their step, with their answers", async (t) => {
  const { items, lessons } = JSON.parse(ofFifth("half_done.json"));
  const { page, errors } = await openWithStored(t, "", [], items, still);
  const cards = await cardsOf(page);
  for (const { scenario } of lessons) assert.match(cards[scenario], /\bStarted\b/, scenario);
  for (const lesson of sample(lessons, 2)) {
    await openNamed(page, lesson.scenario);
    await learn(page, "resume");
    await showsAsStored(page, async () => ({ ...await stepOf(page), answers: await answersOf(page) }), lesson);
  }
  assert.deepEqual(errors, []);
});

test("lessons that were finished in the fifth release stay finished, with their answers and goals", async (t) => {
  const { items, lessons } = JSON.parse(ofFifth("finished.json"));
  const { page, errors } = await openWithStored(t, "", [], items, still);
  const cards = await cardsOf(page);
  for (const { scenario } of lessons) assert.match(cards[scenario], /\bDone\b/, scenario);
  for (const lesson of sample(lessons, 2)) {
    await openNamed(page, lesson.scenario);
    await learn(page, "go.99");
    await showsAsStored(page, async () => ({
      scenario: (await state(page)).scenario,
      answers: await answersOf(page),
      goals: numberIn(await panelText(page), /goals\D*(\d+) of \d/i),
    }), lesson);
  }
  assert.deepEqual(errors, []);
});

test("a browser of the fifth release keeps its best downtimes, its designs and its drawing", async (t) => {
  const { scenarios, items, attempts } = JSON.parse(ofFifth("browser_storage.json"));
  const { page, errors } = await openWithStored(t, "", scenarios, items, still);
  const isBuiltIn = ({ scenario }) => scenario.includes("/");
  const cards = await cardsOf(page);
  for (const { scenario, downtime } of attempts) assert.equal(numberIn(cards[scenario], /downtime\D*(\d+) s/i), downtime, scenario);
  const designs = rowsIn(ofFifth("designs.jsonl"));
  for (const design of thorough ? designs.filter(isBuiltIn) : designs.slice(0, 1)) {
    await openNamed(page, design.scenario);
    await click(page, "level.resume");
    await widget(page, "level.test");
    await showsAsStored(page, designOf, design);
  }
  for (const { id, text } of scenarios.filter((one) => thorough || one.id === "own")) {
    await openNamed(page, `mine/${id}`);
    await showsAsStored(page, async () => ({ content: await scenarioOf(page) }), { scenario: id, content: JSON.parse(text) });
  }
  assert.deepEqual(errors, []);
});

async function savedBy(page, button) {
  await widget(page, button, 90000);
  const [file] = await Promise.all([page.waitForEvent("download"), click(page, button)]);
  return readFileSync(await file.path(), "utf8");
}

test("homework that was done in the fifth release is still in its browser, and keeps its points", async (t) => {
  const { scenarios, items } = JSON.parse(ofFifth("homework_storage.json"));
  const { page, errors } = await openWithStored(t, "", scenarios, items, still);
  await page.evaluate((link) => { location.hash = link.split("#")[1]; }, ofFifth("homework.txt").trim());
  await click(page, "homework.who.0");
  const today = await savedBy(page, "homework.save");
  // One after the other, since the same result counts only once.
  for (const result of [ofFifth("homework_result.json"), today]) {
    await drop(page, { files: [textFile("ada.json", result)] });
    assert.match(await savedBy(page, "homework.csv"), /^"Ada","ada.json",2,1,1,1,1,6,15,0,0,/m);
    await click(page, "homework.clear");
  }
  assert.deepEqual(errors, []);
});

test("a browser of the sixth release keeps its wins, its downtimes and both versions of its code", async (t) => {
  const { scenarios, items, attempts } = JSON.parse(ofSixth("browser_storage.json"));
  const { page, errors } = await openWithStored(t, "", scenarios, items, still);
  const cards = await cardsOf(page);
  for (const { scenario, downtime } of attempts) assert.equal(numberIn(cards[scenario], /downtime\D*(\d+) s/i), downtime, scenario);
  await openNamed(page, "challenges/grow_a_service");
  await widget(page, "level.wins.1");
  await openNamed(page, "exercises/echo");
  await page.locator("#editor").getByText("/* second tab */").first().waitFor();
  await page.evaluate(() => netsplitPage.manageOwn());
  await page.getByRole("button", { name: "Open the copy of your code" }).click();
  await page.locator("#editor").getByText("/* first tab */").first().waitFor();
  assert.deepEqual(errors, []);
});

test("homework that was done in the sixth release is still in its browser, and keeps its points", async (t) => {
  const { scenarios, items } = JSON.parse(ofSixth("homework_storage.json"));
  const { page, errors } = await openWithStored(t, "", scenarios, items, still);
  await page.evaluate((link) => { location.hash = link.split("#")[1]; }, ofSixth("homework.txt").trim());
  await click(page, "homework.who.0");
  const today = await savedBy(page, "homework.save");
  await drop(page, { files: [textFile("old.json", ofSixth("homework_result.json"))] });
  assert.match(await savedBy(page, "homework.csv"), /^"Ada","old.json",2,2,2,0,0,/m);
  assert.deepEqual(JSON.parse(today).lessons, JSON.parse(ofSixth("homework_result.json")).lessons);
  assert.deepEqual(errors, []);
});
