// Everything that can be chosen is looked at: each chapter of the gallery with the pictures of all its cards, and each scenario, its
// lesson and its first moment. Whatever fails on the way is an error on the console, even where the page keeps it apart.
import { test } from "node:test";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { scenarioFiles } from "../../web/toolchain/program.mjs";
import { open, root } from "./harness.mjs";
import { click, probe, settle, until, widget } from "./hands.mjs";

const files = scenarioFiles(root);
const names = [...files.keys()];
const scenarioOf = (name) => JSON.parse(readFileSync(files.get(name), "utf8"));
const hasLesson = (name) => "lesson" in scenarioOf(name);

test("every chapter can be chosen, and every scenario but a second part or a superseded one has a card with its picture", async (t) => {
  const { page, errors } = await open(t, { start: true, reduced: true, height: 3000 });
  await click(page, "gallery.map");
  await widget(page, "gallery.path.tour");
  const seen = new Set();
  const look = async () => {
    await settle(page);
    await until(page, (s) => s.resting, "the pictures", 60000);
    for (const id of Object.keys(await probe(page, "widgets")))
      if (id.startsWith("gallery.picture.")) seen.add(id.slice("gallery.picture.".length));
  };
  const chapters = Object.keys(await probe(page, "widgets")).filter((id) => id.startsWith("gallery.chapter."));
  for (const tile of [...chapters, "gallery.path.tour"]) {
    await click(page, tile);
    await widget(page, "gallery.back");
    await look();
    await click(page, "gallery.back");
  }
  await page.keyboard.type("templates");
  await widget(page, "gallery.templates/shop");
  await look();
  await click(page, "gallery.clear");
  await page.keyboard.type("exercises");
  await widget(page, "gallery.exercises/echo");
  await look();
  await click(page, "gallery.clear");
  await page.keyboard.type("challenges");
  await widget(page, "gallery.challenges/payments");
  await look();
  const isSecondPart = (name) => name.endsWith("_cured") && names.includes(name.slice(0, -"_cured".length));
  assert.deepEqual([...seen].sort(), names.filter((name) => !isSecondPart(name) && !scenarioOf(name).gallery?.superseded_by).sort());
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
    if (hasLesson(name)) assert.match(await page.textContent("#lesson"), name.endsWith("_cured") ? /^Step \d+ of / : /^Step 1 of /, name);
  }
});
