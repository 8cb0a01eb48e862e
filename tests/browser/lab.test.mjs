// Protocols side by side in the page: from the first screen to a table. The table itself is tried in tests/web/views/lab.
import { test } from "node:test";
import assert from "node:assert/strict";
import { open, screenshot } from "./harness.mjs";
import { click, probe, showTab, until, widget } from "./hands.mjs";

async function table(page, fits, what) {
  let last;
  for (const end = Date.now() + 60000; Date.now() < end; await page.waitForTimeout(100)) {
    last = (await probe(page, "view")).scores ?? [];
    if (last.length > 0 && fits(last)) return last;
  }
  assert.fail(`${what}: ${JSON.stringify(last)}`);
}

test("the gallery leads to the lab, where a choice changes the table", async (t) => {
  const { page, errors } = await open(t, { start: true, reduced: true });
  await click(page, "gallery.lab");
  await widget(page, "lab.servers.3");
  await page.evaluate(() => netsplitPage.call("netsplit_ask", "seek.6000000000"));
  await until(page, (state) => state.time_ns === 6e9, "the run gets to 6 s");
  const five = await table(page, (rows) => rows.every((row) => row.messages.counted), "all are counted");
  assert.deepEqual(five.map((row) => row.messages.counted), [8, 8, 12, 14, 24, 40]);
  await click(page, "lab.servers.3");
  await table(page, (rows) => rows[0].messages.counted === 4, "three servers send fewer");
  await screenshot(page, "lab");
  assert.deepEqual(errors, []);
});

test("a scenario that compares nothing has no tab for it, and its text view offers each lie", async (t) => {
  const { page, errors } = await open(t, { query: "scenario=agreement/one_liar_among_four", reduced: true });
  await showTab(page, "Events");
  assert.deepEqual(Object.keys(await probe(page, "widgets")).filter((id) => /^tabs\.Side/.test(id)), []);
  await page.locator("button", { hasText: "Tell s2: stay silent" }).dispatchEvent("click");
  await until(page, (state) => state.commands === 1, "s2 is told");
  assert.deepEqual(errors, []);
});
