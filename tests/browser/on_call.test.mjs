// A real outage in the page: the clock runs, the team's first attempt fails, and the end tells the reader's downtime.
import { test } from "node:test";
import assert from "node:assert/strict";
import { open, screenshot } from "./harness.mjs";
import { click, until } from "./hands.mjs";

const SCREENS = {
  desktop: { query: "" },
  phone: { query: "", width: 390, height: 844, reduced: true },
  embed: { query: "&embed=1&view=lesson", width: 800, height: 520, reduced: true },
};

for (const [name, screen] of Object.entries(SCREENS))
  test(`an outage is ended while the clock runs: ${name}`, async (t) => {
    const { page, errors } = await open(t, { ...screen, query: `scenario=on_call/cloudflare_2025${screen.query}` });
    const lesson = page.locator("#lesson");
    const says = (words) => lesson.getByText(words).first().waitFor({ state: "attached", timeout: 90000 });
    const choose = (label) => lesson.getByRole("button", { name: label }).press("Enter");
    const go = (step) => page.evaluate((action) => netsplitPage.call("netsplit_learn", action, ""), `go.${step}`);
    await go(0);
    await says("ALERT");
    await go(3);
    if (!screen.reduced) await until(page, (s) => s.playing && s.time_ns > 47.5e9, "the running clock");
    await choose("Limit the incoming traffic");
    await says("The real team first tried");
    await until(page, (s) => !s.playing && !s.seeking, "the end of the failed attempt");
    await choose("Restart the proxies");
    await says("They start, load the newest file");
    await says("does not reach the goal: Limit the incoming traffic");
    await click(page, "lesson.help");
    await screenshot(page, `on_call_${name}`);
    await choose("Stop new files");
    await says("You did it");
    await go(4);
    await says(/Your downtime in this run: \d+/);
    await says("3 h 10 min");
    await screenshot(page, `on_call_${name}_end`);
    assert.deepEqual(errors, []);
  });
