// Everything that can be chosen is looked at: each topic of the gallery with the pictures of all its cards, and each scenario, its
// lesson and its first moment. Whatever fails on the way is an error on the console, even where the page keeps it apart.
import { test } from "node:test";
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { open, root } from "./harness.mjs";
import { click, probe, settle, until, widget } from "./hands.mjs";

const folder = join(root, "scenarios");
const topics = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory()).map((entry) => entry.name);
const names = topics.flatMap((topic) =>
  readdirSync(join(folder, topic)).filter((file) => file.endsWith(".json")).map((file) => `${topic}/${file.slice(0, -5)}`));
const hasLesson = (name) => "lesson" in JSON.parse(readFileSync(join(folder, `${name}.json`), "utf8"));

test("every topic can be chosen, and the whole gallery scrolled: each card has its picture", async (t) => {
  const { page, errors } = await open(t, { start: true, reduced: true, height: 1600 });
  await until(page, (s) => s.sheet === 1, "the gallery");
  const seen = new Set();
  for (const topic of topics) {
    await click(page, `gallery.topic.${topic}`);
    const [left, top, right] = await widget(page, "sheet.gallery");
    await page.mouse.move((left + right) / 2, top + 800);
    for (let turns = 0; names.some((name) => name.startsWith(`${topic}/`) && !seen.has(name)); turns++) {
      assert.ok(turns < 10, `no picture of ${names.filter((name) => name.startsWith(`${topic}/`) && !seen.has(name))}`);
      await until(page, (s) => s.resting || s.playing, "the pictures", 60000);
      for (const id of Object.keys(await probe(page, "widgets")))
        if (id.startsWith("gallery.picture.")) seen.add(id.slice("gallery.picture.".length));
      await page.mouse.wheel(0, 1000);
      await settle(page);
    }
    await page.mouse.wheel(0, -100000);  // the topics stand above the cards
    await settle(page);
  }
  assert.deepEqual([...seen].sort(), [...names].sort());
  assert.deepEqual(errors, []);
});

test("every scenario can be opened, looked at before its first event, and learnt from", async (t) => {
  const { page, errors } = await open(t, { reduced: true, width: 1000, height: 700 });
  for (const name of names) {
    await page.evaluate(async ([scenario, lesson]) => {
      const draw = async (frames) => {
        for (const end = netsplitPage.frames + frames; netsplitPage.frames < end;) await new Promise(requestAnimationFrame);
      };
      if (!netsplitPage.call("netsplit_named", scenario)) throw new Error(`${scenario} was not opened`);
      await draw(1);
      netsplitPage.call("netsplit_ask", "start");
      await draw(1);
      if (lesson) netsplitPage.call("netsplit_learn", "go.0", "");
      await draw(lesson ? 2 : 1);
    }, [name, hasLesson(name)]);
    assert.deepEqual(errors, [], name);
    if (hasLesson(name)) assert.match(await page.textContent("#lesson"), /^Step 1 of /, name);
  }
});
