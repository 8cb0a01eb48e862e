// The tour in a real browser, from the first screen to the last verdict, with nothing but what the page offers. Goals play in
// real time, so the three readers take it side by side. In the quick pass each takes the first lesson and two of the others.
import { test } from "node:test";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { browser, open, ready, root, sample, screenshot, thorough } from "./harness.mjs";
import { click, middle, press, probe, seen, settle, singly, state, until, widget } from "./hands.mjs";

const FIRST = "tour/one_server";
const lessonOf = (name) => JSON.parse(readFileSync(join(root, "scenarios", `${name}.json`), "utf8")).lesson;
const says = (frame, pattern) =>
  frame.waitForFunction((source) => new RegExp(source).test(document.getElementById("lesson").textContent), pattern, { polling: 50, timeout: 60000 })
    .catch(async () => assert.fail(`${(await state(frame)).scenario} does not say ${pattern}, but: ${await frame.textContent("#lesson")}`));
const rests = (frame) => until(frame, (s) => !s.playing && !s.seeking, "a run that stands still", 90000);

// `use` presses a point of the frame. Only what is in sight is pressed. `offset` gives each reader another sample.
async function takeTour({ page, frame, use, label, offset }) {
  const pressTask = async (id) => {
    const task = await widget(frame, "lesson.story");
    for (let pages = 0; pages < 6 && middle(await widget(frame, id)).y > task[3] - 22 && (await probe(frame, "widgets"))["lesson.more"]; pages++)
      await use(middle(await widget(frame, "lesson.more")));
    const box = await widget(frame, id);
    assert.ok(middle(box).y > task[1] && middle(box).y < task[3], `${id} at ${box} is not within ${task}`);
    await use(middle(box));
  };
  const tour = [];
  for (let name = FIRST; name.startsWith("tour/"); name = lessonOf(name).next) tour.push(name);
  assert.equal(tour.length, 12);
  const taken = [FIRST, ...sample(tour.slice(1, thorough ? undefined : tour.length - offset), 2)];
  for (const name of taken) {
    if (!thorough && name !== FIRST) await frame.evaluate((place) => netsplitPage.withScenario(place, () => {
      netsplitPage.call("netsplit_named", place);
      netsplitPage.call("netsplit_learn", "go.0", "");
    }), name);
    assert.equal((await state(frame)).scenario, name);
    const { steps } = lessonOf(name);
    for (const [index, step] of steps.entries()) {
      await says(frame, `Step ${index + 1} of ${steps.length}`);
      await rests(frame);
      await screenshot(page, `tour_${label}_${name.slice(5)}_${index + 1}`);
      if (step.question) {
        await pressTask("lesson.choice0");
        await use(middle(await widget(frame, "lesson.watch")));
        await says(frame, "(Yes\\. That is what happens|Not right\\. You answered)");
      }
      for (const [number, action] of (step.goal?.actions ?? []).entries()) {
        if (action.distractor) continue;
        await pressTask(`lesson.action${number}`);
        await rests(frame);
      }
      if (step.goal) await says(frame, "You did it");
      await use(middle(await widget(frame, "lesson.next")));
    }
    await says(frame, "Goals reached: (\\d) of \\1");
    await use(middle(await widget(frame, "lesson.on")));
    const { next } = lessonOf(name);
    await until(frame, (s) => s.scenario === next, `the lesson after ${name}`);
  }
}

async function byMouse(t) {
  const { page, errors } = await open(t, { start: true, reduced: true });
  await click(page, "gallery.tour");
  await takeTour({ page, frame: page, use: (at) => press(page, at), label: "mouse", offset: 0 });
  assert.deepEqual(errors, []);
}

async function byTouch(t) {
  const context = await (await browser()).newContext({
    viewport: { width: 390, height: 844 }, deviceScaleFactor: 1, hasTouch: true, isMobile: true, serviceWorkers: "block", reducedMotion: "reduce",
  });
  t.after(() => context.close());
  const { page, errors } = await open(t, { context, start: true });
  const devtools = await context.newCDPSession(page);
  const use = async (at) => {
    await singly(page, at, async () => {
      await devtools.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [at] });
      await seen(page);
    });
    await devtools.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    await settle(page);
  };
  await use(middle(await widget(page, "gallery.tour")));
  await takeTour({ page, frame: page, use, label: "touch", offset: 2 });
  assert.deepEqual(errors, []);
}

// The frame lies in the page's top left corner, so both have the same coordinates.
async function inEmbed(t) {
  const { page, errors, base } = await open(t, { address: false, width: 900, height: 560, reduced: true });
  await page.route(base + "host.html", (route) => route.fulfill({ contentType: "text/html", body: `<!doctype html><body style="margin: 0">
    <iframe style="display: block; border: 0" width="900" height="560" src="./?embed=1&view=lesson&scenario=${FIRST}"></iframe>` }));
  await page.goto(base + "host.html");
  const frame = page.frames()[1];
  await ready(frame, errors);
  const use = (at) => press(page, at, frame);
  await use(middle(await widget(frame, "lesson.begin")));
  await takeTour({ page, frame, use, label: "embed", offset: 4 });
  assert.deepEqual(errors, []);
}

test("the tour is finished by mouse, by touch and inside an embed, without skipping a step", { timeout: 900000 }, (t) =>
  Promise.all([byMouse(t), byTouch(t), inEmbed(t)]));

test("P presents in large type on the whole screen, and leaving the full screen ends it", async (t) => {
  const { page, errors } = await open(t, { query: `scenario=${FIRST}`, width: 1920, height: 1080, reduced: true });
  await press(page, { x: 900, y: 60 });
  await page.keyboard.press("p");
  await page.waitForFunction(() => document.fullscreenElement !== null);
  await says(page, "Step 1 of");
  await page.keyboard.press("PageDown");
  await says(page, "Step 2 of");
  await rests(page);
  await widget(page, "lesson.choice2");
  assert.equal((await probe(page, "widgets"))["pane.top"], undefined);
  await screenshot(page, "presenting");
  await page.evaluate(() => document.exitFullscreen());
  await widget(page, "pane.top");
  assert.deepEqual(errors, []);
});
