// The prose of a lesson is not in the page's program: it is fetched when the lesson is opened, or when lessons are searched.
// In which order things open then is tested without a browser in tests/web/app/awaited_lesson_test.cpp.
import { test } from "node:test";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { click, state, until, widget } from "./hands.mjs";
import { open, pageFolder, ready, screenshot } from "./harness.mjs";

const name = "raft/leader_crash";
const file = `**/scenarios/${name}.json*`;
const text = readFileSync(join(pageFolder, `scenarios/${name}.json`), "utf8");
const fetched = (page) => page.evaluate(() => performance.getEntriesByType("resource")
  .map((entry) => new URL(entry.name).pathname.replace("/some/place/", "")).filter((path) => path.endsWith(".json")));
const opens = (page) => page.evaluate((scenario) => netsplitPage.opens("netsplit_named", scenario), name);

test("a lesson's text is fetched when it is opened, and all are when the gallery is searched", async (t) => {
  const sentence = "a dead server sends no farewell";
  assert.ok(text.includes(sentence));
  for (const part of ["netsplit.wasm", "netsplit-rest.wasm"]) assert.ok(!readFileSync(join(pageFolder, part)).includes(sentence), part);

  const { page, errors } = await open(t, { start: true });
  await widget(page, `gallery.picture.${name}`);
  assert.deepEqual(await fetched(page), []);
  let release;
  await page.route(file, (route) => { release = () => route.continue(); });
  await click(page, `gallery.${name}`);
  await page.waitForSelector("#lesson-coming:not([hidden])");
  await screenshot(page, "lesson_coming");
  await release();
  await until(page, (s) => s.scenario === name && s.sheet === 0, "the lesson");
  assert.equal(await page.isHidden("#lesson-coming"), true);
  await page.evaluate(() => netsplitPage.call("netsplit_learn", "go.0", ""));
  await page.waitForFunction((words) => document.getElementById("lesson").textContent.includes(words), sentence);
  assert.deepEqual(await fetched(page), [`scenarios/${name}.json`]);

  // Of a lesson that was never opened, by a word that stands only in one of its steps.
  await click(page, "top.title");
  await page.getByRole("searchbox").fill("supposed");
  await widget(page, "gallery.raft/forgotten_vote");
  assert.deepEqual(await fetched(page), [`scenarios/${name}.json`, "lessons.json"]);
  assert.deepEqual(errors, []);
});

test("a lesson that does not come, or is another version's, is refused in a line, and the run stays", async (t) => {
  const { page } = await open(t);
  const answers = [
    [(route) => route.abort(), /could not be loaded .* check the connection/],
    [(route) => route.fulfill({ status: 404 }), /could not be loaded \(status 404\)/],
    [(route) => route.fulfill({ body: text.replace('"seed": 7', '"seed": 8') }), /another version of Netsplit/],
  ];
  for (const [answer, said] of answers) {
    await page.route(file, answer, { times: 1 });
    assert.equal(await opens(page), false);
    const now = await state(page);
    assert.match(now.notice, said);
    assert.equal(now.scenario, "raft/steady_state");
  }
  assert.equal(await opens(page), true);

  // Also when the address names it, and nothing is open yet.
  await page.route(file, (route) => route.abort());
  await page.reload();
  await ready(page);
  assert.match((await state(page)).notice, /could not be loaded/);
  await screenshot(page, "lesson_missing");
});
