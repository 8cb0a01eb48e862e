// Each task has its screen, and a small window still has all that a lesson needs.
import { test } from "node:test";
import assert from "node:assert/strict";
import { open, ready } from "./harness.mjs";
import { click, drop, middle, probe, scrollTo, settle, textFile, until, widget } from "./hands.mjs";

const heading = (page) => page.locator("#lesson h2").first().textContent();
const isInside = (inner, outer) => inner[1] >= outer[1] && inner[3] <= outer[3] + 1;

test("home fills the window, and leads to the manual and the workbench", async (t) => {
  const { page, context } = await open(t, { start: true });
  assert.deepEqual(await widget(page, "sheet.gallery"), [0, 0, 1280, 800]);
  const opened = context.waitForEvent("page");
  await click(page, "gallery.manual");
  await (await opened).waitForURL("**/some/place/manual/index.html");
  await (await opened).close();
  await click(page, "gallery.close");
  await widget(page, "top.edit");
  await drop(page, { files: [textFile("compose.yaml", "services:\n  web:\n    image: nginx\n")] });
  await until(page, (s) => s.drawing, "the drawing of a Compose file");
});

test("a lesson's address opens the lesson, and its link and embed open the step that was shared", async (t) => {
  const { page, errors } = await open(t, { query: "scenario=tour/one_server", lesson: true, reduced: true });
  await click(page, "lesson.next");
  assert.equal((await probe(page, "widgets"))["tabs.Events"], undefined);
  await click(page, "lesson.next");
  const third = await heading(page);
  await click(page, "top.share");
  await click(page, "share.scope.view");
  await click(page, "share.embed");
  const code = new URL(/src="([^"]*)"/.exec(await page.evaluate(() => navigator.clipboard.readText()))[1].replaceAll("&amp;", "&"));
  assert.equal(code.searchParams.get("view"), "lesson");
  const embed = await open(t, { query: code.search.slice(1), hash: code.hash.slice(1) });
  assert.equal(await heading(embed.page), third);

  const { page: other } = await open(t, { hash: new URL(page.url()).hash.slice(1), reduced: true });
  assert.equal(await heading(other), third);
  await click(other, "lesson.back");
  const second = await heading(other);
  assert.notEqual(second, third);
  await other.reload();
  await ready(other);
  assert.equal(await heading(other), second);
  await click(other, "top.workbench");
  await widget(other, "top.edit");
  assert.deepEqual(errors, []);
});

test("at 200 % zoom, Begin is in sight, and the wheel brings the choices", async (t) => {
  const { page } = await open(t, { query: "scenario=tour/consensus", width: 640, height: 400, reduced: true });
  assert.ok(isInside(await widget(page, "lesson.begin"), [0, 0, 640, 400]));
  await click(page, "lesson.begin");
  await click(page, "lesson.next");
  await widget(page, "diagram");
  const story = await widget(page, "lesson.story");
  await page.mouse.move(middle(story).x, middle(story).y);
  for (let i = 0; i < 5; i++) await page.mouse.wheel(0, 200);
  await settle(page);
  assert.ok(isInside(await widget(page, "lesson.choice2"), story));
});

test("on a phone, one scrolling text leads to the choices and to a slider", async (t) => {
  const { page } = await open(t, { query: "scenario=tour/cap&step=2", width: 390, height: 664, reduced: true });
  assert.ok(isInside(await scrollTo(page, "lesson.choice2"), await widget(page, "lesson.story")));
  await click(page, "lesson.next");
  assert.ok(isInside(await scrollTo(page, "lesson.slider0"), await widget(page, "lesson.story")));
});
