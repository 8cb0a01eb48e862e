// The start page as a stranger meets it: pictures of real runs, a search that needs no field, a lesson to go on with.
// What else it does is tested without a browser in tests/web/views/gallery/gallery_test.cpp.
import { test } from "node:test";
import assert from "node:assert/strict";
import { look, open, ready, screenshot } from "./harness.mjs";
import { click, idles, pause, settle, state, until, widget } from "./hands.mjs";

const picture = (name) => `gallery.picture.tour/${name}`;
const lessonSays = (page, words) =>
  page.waitForFunction((part) => document.getElementById("lesson").textContent.includes(part), words);

test("a stranger meets pictures of real runs, finds one by typing, takes the tour, and goes on with it at the next visit", async (t) => {
  const { page, errors } = await open(t, { start: true, dark: false });
  await until(page, (s) => s.sheet === 1 && s.playing, "the gallery");
  await widget(page, "figure.picture");
  await screenshot(page, "gallery");
  for (const name of ["one_server", "fallacies", "partial_failure", "clocks"]) await widget(page, picture(name));
  await screenshot(page, "gallery_cards");
  const [left, top, right, bottom] = await widget(page, picture("fallacies"));
  assert.ok((await look(page, { x: left, y: top, width: right - left, height: bottom - top })).colours > 20);
  await page.keyboard.type("does everything wrong");
  await page.waitForFunction(() => /A network that does everything wrong/.test(document.getElementById("status").textContent));
  await screenshot(page, "gallery_found");
  await page.keyboard.press("Enter");
  const chosen = await until(page, (s) => s.sheet === 0, "the choice");
  assert.deepEqual([chosen.scenario, chosen.commands], ["raft/lossy_network", 0]);
  await pause(page);
  await click(page, "top.title");
  await click(page, "figure.play");
  await page.mouse.move(5, 795);
  await idles(page);
  await click(page, "gallery.tour");
  await lessonSays(page, "Step 1 of");
  await click(page, "lesson.next");
  await lessonSays(page, "Step 2 of");
  await page.goto(page.url().split("?")[0]);
  await ready(page);
  await until(page, (s) => s.sheet === 1, "the gallery");
  await widget(page, "gallery.tour");
  await screenshot(page, "gallery_again");
  await click(page, "gallery.tour");
  await lessonSays(page, "Step 2 of");
  assert.equal((await state(page)).scenario, "tour/one_server");
  assert.deepEqual(errors, []);
});

test("the search is a field of the browser: it can be selected, pasted into and cleared, and says what is nearest", async (t) => {
  const { page, errors } = await open(t, { start: true });
  const field = page.getByRole("searchbox");
  await field.click();
  await page.keyboard.insertText("pulsar"); // As a phone's keyboard or a paste does.
  const list = page.getByRole("navigation", { name: "Lessons and scenarios" });
  await list.getByRole("heading", { name: "No lesson on Pulsar yet. The closest ones:" }).waitFor({ state: "attached" });
  await screenshot(page, "gallery_nearest");
  await field.selectText();
  await page.keyboard.type("thundering herd");
  await widget(page, "gallery.course/cache_stampede");
  assert.equal(await field.inputValue(), "thundering herd");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await until(page, (s) => s.sheet === 0 && s.scenario === "course/cache_stampede", "the best fit");
  assert.equal(await field.count(), 0);
  assert.deepEqual(errors, []);
});

test("a path shows its chapters, and the end of a lesson names the next one on it", async (t) => {
  const { page, errors } = await open(t, { start: true, dark: false });
  await click(page, "gallery.path.on_call");
  await widget(page, "gallery.course/retry_storm");
  await settle(page);
  await screenshot(page, "gallery_path");
  await click(page, "gallery.begin");
  await lessonSays(page, "Step 1 of");
  await page.evaluate((name) => netsplitPage.withScenario(name, () => {
    netsplitPage.call("netsplit_named", name);
    netsplitPage.call("netsplit_learn", "go.99", "");
  }), "course/retry_storm");
  await lessonSays(page, "Next lesson: ");
  await page.getByRole("button", { name: /^Next lesson: / }).press("Enter");
  await until(page, (s) => s.scenario === "course/jitter", "the next lesson");
  assert.deepEqual(errors, []);
});

test("the list for screen readers takes the tour, and opens a sample", async (t) => {
  const { page, errors } = await open(t, { start: true });
  const list = page.getByRole("navigation", { name: "Lessons and scenarios" });
  await list.getByRole("link", { name: "Start here: Take the tour" }).press("Enter");
  await lessonSays(page, "Step 1 of");
  await click(page, "top.title");
  await list.getByRole("button", { name: /^Traces: / }).press("Enter");
  await until(page, (s) => s.scenario === "your_traces" && s.sheet === 0, "the sample");
  assert.deepEqual(errors, []);
});

test("with the keyboard alone, a lesson's elements take the place of its panel", async (t) => {
  const { page, errors } = await open(t, { start: true, dark: false });
  await page.getByRole("link", { name: "Start here: Take the tour" }).press("Enter");
  await lessonSays(page, "Step 1 of");
  await page.keyboard.press("Tab");
  await page.locator("#lesson.covering").waitFor();
  const { x, y, width, height } = await page.locator("#lesson").boundingBox();
  assert.deepEqual([x, y, x + width, y + height].map(Math.round), (await widget(page, "pane.lesson")).map(Math.round));
  await screenshot(page, "lesson_by_keyboard");
  assert.deepEqual(errors, []);
});

test("on a phone a question for a number has the phone's digits, and the lesson is in front with its beginning in sight", async (t) => {
  const { page, errors } = await open(t, { query: "scenario=raft/leader_crash", width: 390, height: 844, scale: 2 });
  const [, top, , bottom] = await widget(page, "lesson.begin");
  assert.ok(top > 0 && bottom <= 844);
  await screenshot(page, "lesson_phone");
  await click(page, "lesson.begin");
  await lessonSays(page, "Step 1 of 5");
  await click(page, "lesson.next");
  const field = page.locator("input.field.number");
  for (let i = 0; i < 10 && !(await field.count()); i++) {
    await page.mouse.move(195, 780);
    await page.mouse.wheel(0, 100);
    await settle(page);
  }
  assert.equal(await field.getAttribute("inputmode"), "decimal");
  await field.click();
  await page.keyboard.insertText("203");
  await screenshot(page, "lesson_phone_number");
  await page.keyboard.press("Enter");
  await click(page, "lesson.watch");
  await lessonSays(page, "Yes. In this run it is 203 ms.");
  assert.deepEqual(errors, []);
});

test("on a phone a tap opens a row", async (t) => {
  const { page, errors } = await open(t, { start: true, width: 390, height: 844, scale: 2 });
  await widget(page, "gallery.tour");
  await until(page, (s) => s.sheet === 1, "the gallery");
  await screenshot(page, "gallery_phone");
  await click(page, "gallery.go.examples");
  await click(page, "gallery.raft/leader_crash");
  await until(page, (s) => s.scenario === "raft/leader_crash" && s.sheet === 0, "the scenario");
  assert.equal((await state(page)).notice, "");
  assert.deepEqual(errors, []);
});
