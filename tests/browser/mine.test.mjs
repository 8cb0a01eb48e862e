// What somebody wrote, dropped or changed is there tomorrow: a new page in the same browser. Nobody else has it.
import { test } from "node:test";
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { open, ready, screenshot } from "./harness.mjs";
import { click, drop, probe, settle, state, textFile, until, widget } from "./hands.mjs";

const shop = (title, count = 3) => JSON.stringify({ version: 1, title, until: "20s", nodes: [{ name: `s1..s${count}`, role: "raft.server" }] }, null, 2);
const shows = (page, scenario) => until(page, (s) => s.scenario === scenario && s.sheet === 0, `${scenario} on the screen`);
const address = (page) => decodeURI(page.url().replace(/^.*\/some\/place\//, ""));
const shelf = (page) => page.getByRole("dialog", { name: "My scenarios" });
const names = (page) => shelf(page).getByRole("textbox").evaluateAll((all) => all.map((one) => one.value));
const manage = async (page) => {
  await page.evaluate(() => netsplitPage.manageOwn());
  await shelf(page).waitFor();
};

test("a copy of a numbered scenario gets the next number", async (t) => {
  const { page } = await open(t);
  for (const [file, title, name] of [["shop.json", "One", "shop"], ["shop.json", "Two", "shop 2"], ["shop 2.json", "Three", "shop 3"]]) {
    await drop(page, { files: [textFile(file, shop(title))] });
    await shows(page, name);
  }
});

test("what was dropped is there tomorrow, by its address and in the gallery; is renamed, removed, put back, and saved", async (t) => {
  const { page, errors, context } = await open(t);
  await drop(page, { files: [textFile("shop.json", shop("My shop"))] });
  await shows(page, "shop");
  assert.equal(address(page), "?scenario=mine/shop");
  // Another file of the same name is another scenario; the same one once more is the same.
  await drop(page, { files: [textFile("shop.json", shop("Another shop", 5))] });
  await shows(page, "shop 2");
  await drop(page, { files: [textFile("shop.json", shop("My shop"))] });
  await shows(page, "shop");
  await page.close();

  const tomorrow = await open(t, { context, start: true });
  const mine = tomorrow.page;
  await widget(mine, "gallery.picture.mine/shop");
  await screenshot(mine, "mine_gallery");
  await click(mine, "gallery.mine/shop 2");
  await shows(mine, "shop 2");
  await mine.reload();
  await ready(mine);
  await shows(mine, "shop 2");
  await manage(mine);
  await screenshot(mine, "mine");
  assert.deepEqual((await names(mine)).sort(), ["Another shop", "My shop"]);
  const name = shelf(mine).getByRole("textbox", { name: "Another shop" });
  await name.fill("Friday's outage");
  await name.press("Enter");
  await shelf(mine).getByRole("button", { name: "Remove “My shop”" }).click();
  await shelf(mine).getByRole("button", { name: "Restore “My shop”" }).waitFor();
  assert.deepEqual(await names(mine), ["Friday's outage"]);
  await shelf(mine).getByRole("button", { name: "Restore “My shop”" }).press("Enter");
  await shelf(mine).getByRole("button", { name: "Remove “My shop”" }).waitFor();
  const one = mine.waitForEvent("download");
  await shelf(mine).getByRole("button", { name: "Save “Friday's outage” as a file" }).click();
  const saved = JSON.parse(await readFile(await (await one).path(), "utf8"));
  assert.deepEqual([saved.title, saved.nodes[0].name], ["Friday's outage", "s1..s5"]);
  const all = mine.waitForEvent("download");
  await shelf(mine).getByRole("button", { name: "Save all in one file" }).click();
  const file = await readFile(await (await all).path(), "utf8");
  assert.equal(JSON.parse(file).scenarios.length, 2);

  // Somebody else has none of them, until the file is dropped there.
  const stranger = await open(t, { query: "scenario=mine/shop", dark: false });
  assert.match((await state(stranger.page)).notice, /this browser has no scenario of that name/);
  await drop(stranger.page, { files: [textFile("my-scenarios.json", file)] });
  await stranger.page.getByText("2 scenarios were added").waitFor();
  await manage(stranger.page);
  assert.equal((await names(stranger.page)).length, 2);
  await screenshot(stranger.page, "mine_light");
  assert.deepEqual([...errors, ...tomorrow.errors, ...stranger.errors], []);
});

test("a lesson that was changed in the editor is one's own from then on, and each further change is kept in it", async (t) => {
  const { page, errors } = await open(t, { query: "scenario=raft/leader_crash" });
  const change = async (count) => {
    await page.evaluate((text) => netsplitPage.give("leader_crash.json", text), shop("Changed", count));
    await shows(page, "leader_crash");
    assert.equal(address(page), "?scenario=mine/leader_crash");
  };
  await change(3);
  await change(7);
  await manage(page);
  assert.deepEqual(await names(page), ["Changed"]);
  await page.keyboard.press("Escape");
  await page.reload();
  await ready(page);
  assert.equal(Object.keys(await page.evaluate(() => netsplitPage.probe("nodes"))).length, 7);
  await page.goBack();
  await shows(page, "raft/leader_crash");
  assert.deepEqual(errors, []);
});

test("a draft and a lesson's progress of an older visit open whole", async (t) => {
  const draft = '{"title": "half a thou';
  const { page } = await open(t, { init: () => localStorage.setItem("netsplit/draft/raft/leader_crash", '{"title": "half a thou') });
  await manage(page);
  await shelf(page).getByRole("button", { name: "Continue editing “raft/leader_crash”" }).click();
  await page.waitForFunction((text) => document.getElementById("editor").shadowRoot?.querySelector(".cm-content")?.textContent === text, draft);
});

test("where storage is off or full that is said in a line, the run goes on, and a file can be saved", async (t) => {
  const off = await open(t, { init: () => { IDBFactory.prototype.open = () => { throw new DOMException("no", "SecurityError"); }; } });
  await drop(off.page, { files: [textFile("shop.json", shop("My shop"))] });
  await shows(off.page, "shop");
  await off.page.getByText("“My shop” is here only until this page is closed").waitFor();
  const saved = off.page.waitForEvent("download");
  await off.page.getByRole("button", { name: "Save as a file" }).click();
  assert.equal((await saved).suggestedFilename(), "shop.json");
  const full = await open(t, { init: () => { IDBObjectStore.prototype.put = () => { throw new DOMException("full", "QuotaExceededError"); }; } });
  await drop(full.page, { files: [textFile("shop.json", shop("My shop"))] });
  await full.page.getByText("The browser's storage is full").waitFor();
  await screenshot(full.page, "mine_full");
  await manage(full.page);
  assert.deepEqual(await names(full.page), ["My shop"]);
});

test("on a phone the list of one's own fits, and works by touch", async (t) => {
  const { page, errors } = await open(t, { width: 390, height: 844, scale: 2 });
  await drop(page, { files: [textFile("shop.json", shop("A shop with a rather long name, as people give them"))] });
  await shows(page, "shop");
  await settle(page);
  await manage(page);
  await screenshot(page, "mine_phone");
  assert.equal(await page.evaluate(() => document.getElementById("shelf").scrollWidth <= document.getElementById("shelf").clientWidth), true);
  assert.deepEqual(errors, []);
});

test("a second figure of one scenario is kept beside the first, and its address opens it", async (t) => {
  const { page, errors } = await open(t, { query: "scenario=course/saga", reduced: true });
  for (const [name, caption] of [["saga", "First"], ["saga 2", "Second"]]) {
    await page.evaluate(() => netsplitPage.ask("make_figure"));
    await widget(page, "maker.make");
    await page.getByLabel("What it shows").fill(caption);
    if (name === "saga") await click(page, Object.keys(await probe(page, "widgets")).find((id) => id.startsWith("maker.control.")));
    await click(page, "maker.make");
    await shows(page, name);
  }
  const kept = await page.evaluate(() => netsplitPage.mine.there().map(({ name, text }) => [name, JSON.parse(text).figure.caption]));
  assert.deepEqual(kept, [[`${kept[1][0]} (2)`, "Second"], [kept[1][0], "First"]]);
  await page.reload();
  await ready(page);
  await page.locator("#lesson").getByText("Second").waitFor({ state: "attached" });
  await widget(page, "figure.picture");
  assert.deepEqual([address(page), (await state(page)).reading, errors], ["?scenario=mine/saga 2", false, []]);
});

test("neither a link nor the draft of another scenario replaces the one that is open", async (t) => {
  const { page } = await open(t, { query: "scenario=raft/leader_crash" });
  const titles = () => page.evaluate(() => netsplitPage.mine.there().map(({ name }) => name).sort());
  const link = await page.evaluate(() => netsplitPage.text("netsplit_link"));
  await drop(page, { files: [textFile("leader_crash.json", shop("Mine"))] });
  await shows(page, "leader_crash");
  await page.evaluate((text) => netsplitPage.edit("raft/leader_crash", text), shop("Draft"));
  await page.locator("#editor").getByRole("button", { name: "Run" }).click();
  assert.deepEqual(await titles(), ["Draft", "Mine"]);

  const other = await page.evaluate(() => netsplitPage.text("netsplit_link"));
  await page.evaluate(([first, second, texts]) => {
    [second, first, second].forEach((fragment, i) => {
      netsplitPage.call("netsplit_hash", fragment);
      if (i !== 1) netsplitPage.give("link.json", texts[i]);
    });
  }, [link, other, [shop("One"), "", shop("Two")]]);
  assert.deepEqual(await titles(), ["Draft", "Mine", "One", "Two"]);
});

test("a database that the browser has closed is opened again, and a browser that may erase it gets a file offered", async (t) => {
  const { page, errors } = await open(t, { init: () => {
    const { transaction } = IDBDatabase.prototype;
    IDBDatabase.prototype.transaction = function (...what) { window.connection = this; return transaction.apply(this, what); };
    Object.defineProperty(navigator, "vendor", { value: "Apple Computer, Inc." });
    navigator.storage.persist = () => { window.askedToPersist = true; return Promise.resolve(false); };
  } });
  assert.equal(await page.evaluate(() => window.askedToPersist), undefined, "there is nothing to lose yet");
  for (const title of ["One", "Two"]) {
    await page.evaluate(([name, text]) => {
      window.connection.close();
      return netsplitPage.store.writeScenario({ id: name, name, text, changed: 1, removed: 0 });
    }, [title, shop(title)]);
  }
  const texts = { "draft/One": "{ half", "lesson/raft/leader_crash": "1", sessions: "T1: begin" };
  await page.evaluate((all) => Object.entries({ ...all, homework: "Anna" }).forEach(([name, text]) => netsplitPage.store.set(name, text)), texts);
  await page.getByText("erases your work after seven days").waitFor();
  const [saved] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: "Save all in one file" }).click()]);
  const file = await readFile(await saved.path(), "utf8");
  assert.deepEqual(JSON.parse(file).texts, texts);
  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await ready(page);
  await manage(page);
  assert.deepEqual((await names(page)).sort(), ["One", "Two"]);
  await shelf(page).getByText("This browser may erase").waitFor();
  await page.keyboard.press("Escape");
  await drop(page, { files: [textFile("my-scenarios.json", file)] });
  await page.getByText("All of these scenarios are here already").waitFor();
  assert.deepEqual(await page.evaluate((all) => all.map((name) => netsplitPage.store.read(name)), Object.keys(texts)), Object.values(texts));
  assert.deepEqual(errors, []);
});

test("a session script that was typed is not lost to the example", async (t) => {
  const { page } = await open(t);
  await page.evaluate(() => netsplitPage.openSessions(""));
  await page.fill("#sessions-script", "T1: begin");
  await page.getByRole("button", { name: "Load the example" }).click();
  await page.fill("#sessions-script", "T2: begin");
  assert.deepEqual(await page.evaluate(() => netsplitPage.store.copies().map(({ text }) => text)), ["T1: begin"]);
});
