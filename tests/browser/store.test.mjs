// Nothing that somebody made is lost without a word: not in two tabs, and not where the browser's storage is full or turned off.
import { test } from "node:test";
import assert from "node:assert/strict";
import { randomOf } from "../web/page/store.test.mjs";
import { open, ready, screenshot, thorough } from "./harness.mjs";
import { click, drop, probe, seen, state, textFile, until, widget } from "./hands.mjs";

const address = (page) => decodeURI(new URL(page.url()).search);
const told = (page, words) => page.locator("#told", { hasText: words }).waitFor();
const has = (page, node) => page.waitForFunction((name) => name in netsplitPage.probe("nodes"), node);
const shelf = (page) => page.getByRole("dialog", { name: "My scenarios" });

// While `silenced`, a tab hears nothing of the others. `writes` lists what it has stored.
function instrument() {
  window.writes = [];
  addEventListener("storage", (event) => {
    if (event.key === "marker") window.marker = event.newValue;
    if (window.silenced) event.stopImmediatePropagation();
  });
  window.BroadcastChannel = class extends BroadcastChannel {
    constructor(name) {
      super(name);
      this.addEventListener("message", (event) => window.silenced && event.stopImmediatePropagation());
    }
  };
  for (const [of, name] of [[Storage, "setItem"], [Storage, "removeItem"], [IDBObjectStore, "put"]]) {
    const write = of.prototype[name];
    of.prototype[name] = function (what, ...rest) {
      if (this !== sessionStorage) window.writes.push(what.id ?? what);
      return write.call(this, what, ...rest);
    };
  }
}
const silence = (pages, on) => Promise.all(pages.map((page) => page.evaluate((now) => window.silenced = now, on)));

/** Storage events come in order, so a tab that has got a new marker has got all earlier writes. */
async function deliverWrites(pages) {
  for (const page of pages) {
    const marker = await page.evaluate(() => localStorage.marker = `${Number(localStorage.marker ?? 0) + 1}`);
    await pages.find((other) => other !== page).waitForFunction((sent) => window.marker === sent, marker, { polling: 10 });
  }
}

const storedScenarios = (page) => page.evaluate(() => new Promise((done) => {
  const opening = indexedDB.open("netsplit");
  opening.onsuccess = () => {
    const all = opening.result.transaction("scenarios").objectStore("scenarios").getAll();
    all.onsuccess = () => done(all.result);
    opening.result.close();
  };
}));
const storedTexts = (page) => page.evaluate(() => ({ ...localStorage }));

async function drawSystem(t, options = {}) {
  const opened = await open(t, { start: true, workbench: true, reduced: true, init: instrument, ...options });
  for (const id of ["gallery.new", "new.empty", "draw.add.client", "draw.add.service"]) await click(opened.page, id);
  return opened;
}
const secondTab = (t, { context, page }) => open(t, { context, query: new URL(page.url()).search.slice(1), init: instrument });
async function beginDrawing(page) {
  if (!(await state(page)).drawing) await page.evaluate(() => netsplitPage.ask("draw.begin"));
  await until(page, (s) => s.drawing, "the drawing");
}
async function drawInTwoTabs(t, options) {
  const first = await drawSystem(t, options);
  const second = await secondTab(t, first);
  await beginDrawing(second.page);
  return { a: first.page, b: second.page, errors: () => [...first.errors, ...second.errors] };
}
async function raiseCount(page) {
  await click(page, "part.api");
  await click(page, "draw.count.more");
  await has(page, "api2");
}

test("a second tab follows the first, without writing anything, and its own change adds to that", async (t) => {
  const { a, b, errors } = await drawInTwoTabs(t);
  for (const id of ["draw.add.queue", "draw.add.worker"]) await click(a, id);
  await has(b, "worker1");
  await seen(b);
  assert.deepEqual(await b.evaluate(() => window.writes), []);
  await raiseCount(b);
  await a.reload();
  await ready(a);
  assert.deepEqual(Object.keys(await probe(a, "nodes")), ["users", "api1", "api2", "jobs", "worker1", "worker2", "worker3"]);

  await a.evaluate(() => window.writes = []);
  await click(b, "parts.crash");
  await until(a, (s) => s.commands > 0 && !s.seeking && s.drawing, "the other tab's fault");
  await seen(a);
  assert.deepEqual(await a.evaluate(() => window.writes), []);
  assert.equal((await storedScenarios(a)).length, 1);
  assert.equal(await a.locator("#told").count() + await b.locator("#told").count(), 0);
  assert.deepEqual(errors(), []);
});

test("a tab that has not heard of the other's change goes on with a copy, and says so", async (t) => {
  const { a, b, errors } = await drawInTwoTabs(t);
  await silence([b], true);
  for (const id of ["draw.add.queue", "draw.add.worker"]) await click(a, id);
  await raiseCount(b);
  await told(b, "“My system” was also changed in another tab, so the version of this tab is kept as “My system (copy)”.");
  await screenshot(b, "store_copy");
  assert.equal(address(b), `${address(a)} 2`);
  // The program still has the former name when it stores this fault.
  await b.getByRole("button", { name: "Close" }).click();
  await click(b, "parts.crash");
  await b.goto(b.url() + "&theme=light");
  await ready(b);
  await until(b, (s) => s.commands > 0, "the fault in the copy");
  assert.deepEqual(Object.keys(await probe(b, "nodes")), ["users", "api1", "api2"]);
  await a.reload();
  await ready(a);
  assert.deepEqual(Object.keys(await probe(a, "nodes")), ["users", "api", "jobs", "worker1", "worker2", "worker3"]);
  assert.equal((await state(a)).commands, 0);
  assert.deepEqual(errors(), []);
});

const cluster = (title, count, more = {}) => JSON.stringify({ version: 1, title, until: "20s", nodes: [{ name: `s1..s${count}`, role: "raft.server" }], ...more });

test("a tab that shows a lesson waits, and two new scenarios of one name both stay", async (t) => {
  const first = await open(t, { reduced: true, init: instrument });
  const { page: a } = first;
  const { page: b } = await secondTab(t, first);
  const lesson = { steps: [{ title: "Look", text: "Three servers.", at: "1s" }] };
  await silence([a, b], true);
  await Promise.all([a, b].map((page, i) => drop(page, { files: [textFile("shop.json", cluster(`Shop ${i}`, 3, { lesson }))] })));
  await Promise.any([a, b].map((page) => page.waitForURL(/shop%202$/)));
  assert.deepEqual([address(a), address(b)].sort(), ["?scenario=mine/shop", "?scenario=mine/shop 2"]);
  assert.deepEqual((await storedScenarios(a)).map(({ name }) => name).sort(), ["Shop 0", "Shop 1"]);

  const [owner, reader] = address(a).endsWith("shop") ? [a, b] : [b, a];
  await reader.goto(owner.url() + "&step=1");
  await ready(reader);
  await silence([owner], false);
  await owner.evaluate((text) => netsplitPage.give("shop.json", text), cluster("Larger", 5, { lesson }));
  await reader.waitForFunction(() => netsplitPage.kept("mine/shop").includes("Larger"));
  await seen(reader);
  assert.deepEqual([(await state(reader)).reading, Object.keys(await probe(reader, "nodes")).length], [true, 3]);
  await reader.evaluate(() => netsplitPage.call("netsplit_learn", "leave", ""));
  await has(reader, "s5");
});

// ---- random edits ----

const textOf = (page) => page.evaluate(() => JSON.parse(netsplitPage.text("netsplit_authoring")).text);
/** Edits only add parts and words, so a later version has all the facts of those that it is based on. */
const factsOf = (text) => [...JSON.parse(text).nodes.map(({ name }) => name), ...text.match(/\bw\d+[ab]\b/g) ?? []];

/** Each returns the facts that must stay together from now on. */
const scenarioEdits = {
  async draw(page, word, random) {
    await beginDrawing(page);
    await page.evaluate((part) => netsplitPage.ask(`draw.add.${part}`), ["service", "queue", "cache", "client"][random(4)]);
    await seen(page);
    return factsOf(await textOf(page));
  },
  async type(page, word) {
    await beginDrawing(page);
    return factsOf(await page.evaluate((added) => {
      const scenario = JSON.parse(JSON.parse(netsplitPage.text("netsplit_authoring")).text);
      const text = JSON.stringify({ ...scenario, summary: `${scenario.summary ?? ""} ${added}` }, null, 2);
      if (!netsplitPage.write(text)) throw new Error(netsplitPage.probe("state").notice);
      return text;
    }, word));
  },
  async rename(page, word) {
    await page.evaluate(() => netsplitPage.manageOwn());
    const name = shelf(page).getByRole("textbox").first();
    await name.press("End");
    await page.keyboard.insertText(` ${word}`);
    await page.keyboard.press("Enter");
    await page.keyboard.press("Escape");
    return [word];
  },
};

/** `edit(page, word, random)` runs in one tab or in both at once, and a tab is often deaf meanwhile. */
async function editAtRandom(pages, seed, steps, { edit, reopen = () => {}, silencesRaces }) {
  const random = randomOf(seed);
  const results = [];
  for (let step = 0; step < steps; step++) {
    // The first step is the hardest case, so that the smallest sample has it.
    const isRace = step === 0 || random(3) === 0;
    const isSilent = step === 0 || random(2) === 0;
    const chosen = isRace ? pages : [pages[random(2)]];
    const run = (page) => edit(page, `w${step}${"ab"[pages.indexOf(page)]}`, randomOf(seed + step * 2 + pages.indexOf(page)));
    await silence(pages, isSilent);
    for (const together of isSilent && !silencesRaces ? chosen.map((page) => [page]) : [chosen]) {
      results.push(...await Promise.all(together.map(run)));
      // Silence that began now would swallow the only events that show crossed writes.
      if (!silencesRaces) await deliverWrites(pages);
    }
    if (random(6) > 0) continue;
    await chosen[0].reload();
    await ready(chosen[0]);
    await reopen(chosen[0]);
  }
  return results;
}

/** Writes may still be under way. */
async function assertNoneLost(page, lost) {
  for (let tries = 0; tries < 20 && (await lost()).length > 0; tries++) await page.waitForTimeout(100);
  assert.deepEqual(await lost(), []);
}

// With a process for each tab, as in a reader's browser, a tab sees the other's localStorage late.
const flags = thorough ? ["--renderer-process-limit=8"] : undefined;
for (let seed = 1; seed <= (thorough ? 4 : 1); seed++) {
  test(`random drawing, typing, renaming and reloading in two tabs loses nothing (seed ${seed})`, async (t) => {
    const { a, b, errors } = await drawInTwoTabs(t, { flags });
    const edit = (page, word, random) => scenarioEdits[word.startsWith("w0") ? "type" : ["draw", "draw", "type", "rename"][random(4)]](page, word, random);
    const edits = await editAtRandom([a, b], seed, thorough ? 16 : 7, { edit, silencesRaces: true });
    await assertNoneLost(a, async () => {
      const stored = (await storedScenarios(a)).map(({ text }) => factsOf(text));
      return edits.filter((facts) => !stored.some((kept) => facts.every((fact) => kept.includes(fact))));
    });
    assert.deepEqual(errors(), []);
  });

  test(`random typing of code, drafts and scripts in two tabs loses nothing (seed ${seed})`, async (t) => {
    const first = await open(t, { query: "scenario=exercises/echo", reduced: true, init: instrument, flags });
    const second = await secondTab(t, first);
    const pages = [first.page, second.page];
    const editors = [
      [(page) => page.locator("#editor .cm-content").waitFor(), "#editor .cm-content"],
      [async (page) => {
        await page.locator("#editor .cm-content").waitFor();
        await page.evaluate(() => netsplitPage.edit("shop", "{}"));
        await page.getByLabel("The scenario as JSON").waitFor();
      }, "#editor .cm-content"],
      [(page) => page.evaluate(() => netsplitPage.openSessions("")), "#sessions-script"],
    ];
    for (const [i, [reopen, field]] of editors.entries()) {
      await Promise.all(pages.map(reopen));
      const edit = async (page, word) => {
        await page.locator(field).press("Control+End");
        await page.keyboard.insertText(` /* ${word}${i} */`);
        return `${word}${i}`;
      };
      // localStorage has no transactions, so only its events can show that two writes have crossed.
      const words = await editAtRandom(pages, seed, thorough ? 16 : 4, { edit, reopen, silencesRaces: false });
      await assertNoneLost(first.page, async () => {
        const stored = Object.values(await storedTexts(first.page)).join();
        return words.filter((word) => !stored.includes(word));
      });
    }
    assert.deepEqual([...first.errors, ...second.errors], []);
  });
}

// ---- copies of other work ----

test("code follows the other tab; its other version is listed, and opens", async (t) => {
  const first = await open(t, { query: "scenario=exercises/echo", reduced: true, dark: false, init: instrument });
  const { page: a } = first;
  const { page: b } = await secondTab(t, first);
  const code = (page) => page.locator("#editor .cm-content");
  const type = async (page, text) => {
    await code(page).press("Control+Home");
    await page.keyboard.insertText(text);
  };
  await code(b).waitFor();
  await b.evaluate(() => window.writes = []);
  await type(a, "/* both */");
  await code(b).getByText("/* both */").waitFor();
  assert.deepEqual(await b.evaluate(() => window.writes.filter((name) => name.includes("code/"))), []);
  await silence([b], true);
  await type(a, "/* first */");
  await type(b, "/* second */");
  for (const page of [a, b]) await told(page, "There were two versions of your code for “exercises/echo”");
  await screenshot(b, "store_code_light");
  await b.getByRole("button", { name: "My scenarios" }).click();
  await shelf(b).waitFor();
  await screenshot(b, "store_shelf_light");
  await shelf(b).getByRole("button", { name: "Open the copy of your code" }).click();
  await code(b).getByText("/* first */").waitFor();
  assert.match(Object.entries(await storedTexts(b)).find(([key]) => key.startsWith("netsplit/copy/"))[1], /second/);
});

test("the editor of lessons follows the other tab, and keeps both drafts if both have changed", async (t) => {
  const first = await open(t, { reduced: true, init: instrument });
  const { page: a } = first;
  await drop(a, { files: [textFile("shop.json", cluster("Shop", 3, { lesson: { steps: [{ title: "Look", text: "Three servers.", at: "1s" }] } }))] });
  await a.waitForURL(/mine/);
  const { page: b } = await secondTab(t, first);
  const field = (page, name) => page.locator("#lesson-editor").getByLabel(name, { exact: true });
  for (const page of [a, b]) await page.evaluate(() => netsplitPage.ask("write_lesson"));
  await field(b, "Starts at").waitFor();
  await field(a, "Title of the lesson").fill("Elections");
  await b.waitForFunction(() => document.title.startsWith("Elections"));
  assert.equal(await field(b, "Title of the lesson").inputValue(), "Elections");
  await silence([a, b], true);
  await field(a, "Starts at").fill("98");
  await field(b, "Starts at").fill("99");
  await told(b, "two versions of your draft of the lesson for “Elections”");
  assert.deepEqual(Object.values(await storedTexts(b)).join().match(/9[89]s/g).sort(), ["98s", "99s"]);
});

// ---- storage that is full or turned off ----

const fill = (page) => page.evaluate(() => {
  for (let size = 1 << 22, n = 0; size >= 1;) {
    try {
      localStorage.setItem(`${n++}`, "x".repeat(size));
    } catch {
      size >>= 1;
    }
  }
});

test("a fault that a full storage cannot take is reported once, and lasts for the visit", async (t) => {
  const { page, errors } = await open(t, { start: true, reduced: true });
  await fill(page);
  for (const id of ["gallery.new", "new.empty", "draw.add.client", "draw.add.service", "parts.crash"]) await click(page, id);
  await told(page, "The browser's storage is full, so your faults in “My system” will be lost when this page is closed.");
  await screenshot(page, "store_full");
  await page.getByRole("button", { name: "Close" }).click();
  await click(page, "part.users");
  await click(page, "parts.crash");
  const { commands, scenario } = await state(page);
  assert.equal(await page.locator("#told").count(), 0);
  for (const name of ["raft/steady_state", `mine/${scenario}`]) await page.evaluate((place) => netsplitPage.call("netsplit_named", place), name);
  await until(page, (s) => s.scenario === scenario && s.commands === commands, "the faults");
  // The count of titles is not stored either, so a new system has the name of the open one.
  for (const id of ["top.menu", "menu.new", "new.empty"]) await click(page, id);
  assert.equal(address(page), `?scenario=mine/${scenario} 2`);
  assert.match(await page.evaluate((id) => netsplitPage.kept(`mine/${id}`), scenario), /"api"/);
  // The program finds out by reading back that its homework was not stored.
  assert.equal(await page.evaluate(() => (netsplitPage.keep("homework/1", "x".repeat(99)), netsplitPage.kept("homework/1"))), "");
  assert.deepEqual(errors, []);
});

function forbid() {
  for (const name of ["localStorage", "indexedDB"]) Object.defineProperty(window, name, { get() { throw new DOMException("no", "SecurityError"); } });
}

test("storage that is turned off is reported once for each piece of work, which lasts for the visit", async (t) => {
  const { page, errors } = await open(t, { query: "scenario=mine/shop", reduced: true, dark: false, init: forbid });
  await told(page, "This browser does not let the page read your scenarios.");
  const give = (count) => page.evaluate((text) => netsplitPage.give("shop.json", text), cluster("Shop", count));
  await give(3);
  await told(page, "“Shop” is here only until this page is closed");
  await page.getByRole("button", { name: "Close" }).click();
  await give(5);
  await page.evaluate(() => netsplitPage.edit("shop", "{}"));
  await page.locator("#editor .cm-content").press("End");
  assert.equal(await page.locator("#told").count(), 0);
  await page.keyboard.type("x");
  await told(page, "This browser's storage is turned off, so your draft of “Shop” will be lost");
  await screenshot(page, "store_off_light");
  await page.locator("#told").getByRole("button", { name: "Close" }).click();
  await page.locator("#editor .cm-content").pressSequentially("yz");
  assert.equal(await page.locator("#told").count(), 0);
  assert.match(await page.evaluate(() => netsplitPage.kept("draft/shop") + netsplitPage.kept("mine/shop")), /xyz.*s1\.\.s5/);
  assert.deepEqual(errors, []);
});

test("an embed stores nothing, and says nothing of it", async (t) => {
  const { page, errors } = await open(t, { query: "embed=1&scenario=raft/steady_state", init: instrument });
  await widget(page, "transport.play");
  await page.evaluate(() => netsplitPage.keep("text_size", "125"));
  assert.deepEqual(await page.evaluate(() => window.writes), []);
  assert.equal(await page.locator("#told").count(), 0);
  assert.deepEqual(errors, []);
});
