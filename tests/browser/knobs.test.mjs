// "What if it tried once instead of four times?", asked by mouse, by keys and by finger in a real browser. What follows from it
// is tested in tests/web/model/futures/futures_test.cpp, without one.
import { test } from "node:test";
import assert from "node:assert/strict";
import { open, screenshot } from "./harness.mjs";
import { click, openPane, pause, press, probe, scrubTo, seen, settle, showPicture, state, until, widget } from "./hands.mjs";

const attempts = "knob./nodes/1/config/steps/1/attempts";
const made = (page) => until(page, (s) => !s.making && !s.seeking, "the run with the other setting");

async function drawSlider(page, share) {
  const [left, top, right, bottom] = await widget(page, "knob.slider");
  const y = (top + bottom) / 2;
  await page.mouse.move((left + right) / 2, y);
  await page.mouse.down();
  await seen(page);
  await page.mouse.move(left + (right - left) * share, y, { steps: 6 });
  await seen(page);
  await page.mouse.up();
}

test("a number is turned, the run is made anew in about a second, and both futures play side by side", async (t) => {
  const { page, errors } = await open(t, { query: "scenario=services/retry_storm&view=plots" });
  await pause(page);
  await scrubTo(page, 0.999);
  const before = await state(page);
  await showPicture(page, "network");
  await openPane(page, "inspector");
  const { shop } = await probe(page, "nodes");
  await press(page, shop);
  await click(page, attempts);
  const began = Date.now();
  await drawSlider(page, 0);
  const after = await made(page);
  t.diagnostic(`${Date.now() - began} ms until the run with one attempt was on the screen`);
  assert.equal(after.time_ns, before.time_ns);
  assert.notEqual(after.hash, before.hash);
  assert.equal(after.beside, "attempts 4");
  await screenshot(page, "knobs");

  await click(page, "future.before");
  await widget(page, "beside.head");
  await scrubTo(page, 0.4);
  await screenshot(page, "knobs_beside");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Control+z");
  await until(page, (s) => !s.making && s.beside === "attempts 1", "the run as it was");

  await page.setViewportSize({ width: 390, height: 844 });
  await settle(page);
  await screenshot(page, "knobs_phone");
  await click(page, "beside.close");
  await until(page, (s) => s.beside === "", "one stage again");
  assert.deepEqual(errors, []);
});
