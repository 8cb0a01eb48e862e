// Everything that can be chosen is looked at: the pictures of all cards of the home screen, and each scenario, its
// lesson and its first moment. Whatever fails on the way is an error on the console, even where the page keeps it apart.
import { test } from "node:test";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { scenarioFiles } from "../../web/toolchain/program.mjs";
import { open, root } from "./harness.mjs";
import { click, probe, until } from "./hands.mjs";

const files = scenarioFiles(root);
const names = [...files.keys()];
const scenarioOf = (name) => JSON.parse(readFileSync(files.get(name), "utf8"));
const hasLesson = (name) => "lesson" in scenarioOf(name);

test("every lesson of the course has a card with its picture", async (t) => {
  const { page, errors } = await open(t, { start: true, reduced: true, height: 5000 });
  const seen = [];
  for (const link of ["home", "on_call"]) {
    await click(page, `gallery.go.${link}`);
    await until(page, (s) => s.resting, "the pictures", 60000);
    const ids = Object.keys(await probe(page, "widgets"));
    seen.push(...ids.filter((id) => id.startsWith("gallery.picture.")).map((id) => id.slice("gallery.picture.".length)));
  }
  assert.deepEqual(seen.sort(), names.filter((name) => /^(tour|course|on_call)\//.test(name)).sort());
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
