// A person's hands and eyes in a browser test: what is on the canvas is found through netsplitPage.probe, which only reads;
// everything is done by real clicks on real pixels.
import assert from "node:assert/strict";
import { setTimeout as pass } from "node:timers/promises";

// It waits while a scenario or the workbench is on its way.
export const probe = (page, what) => page.evaluate(async (name) => {
  for (const end = performance.now() + 60000; netsplitPage.isWaiting() && performance.now() < end;) await new Promise((done) => setTimeout(done, 10));
  return netsplitPage.probe(name);
}, what);
export const state = (page) => probe(page, "state");

// Lets the page see what was done to it. A button that stays down is a gesture of its own after a while, so that nothing
// more may be waited for.
export const seen = (page) => page.evaluate(() => new Promise((done) => {
  requestAnimationFrame(() => requestAnimationFrame(done));
}));

// Waits until the page has seen what was done to it and has nothing left to draw (or plays, and always has).
export const settle = (page) => page.evaluate(() => new Promise((done) => {
  const latest = performance.now() + 60000;
  let end = performance.now() + 10000;
  let turns = 0;
  const look = () => {
    if (netsplitPage.isWaiting()) [turns, end] = [0, Math.min(latest, performance.now() + 10000)];
    const now = netsplitPage.probe("state");
    if ((++turns > 2 && (now.resting || now.playing)) || performance.now() > end) done();
    else requestAnimationFrame(look);
  };
  look();
}));

// Nothing is drawn for so many milliseconds, once the tooltips and sentences that come a little later have come.
export async function idles(page, quiet = 1200) {
  const frames = () => page.evaluate(() => netsplitPage.frames);
  for (let before = await frames(), end = Date.now() + 8000, now; ; before = now) {
    await pass(quiet);
    now = await frames();
    if (now === before) return;
    assert.ok(Date.now() < end, `a page at rest draws ${now - before} frames in ${quiet} ms`);
  }
}

// Waits until the state fits; the error tells what it was last.
export async function until(page, fits, what, timeout = 30000) {
  const end = Date.now() + timeout;
  let last;
  do {
    last = await state(page);
    if (fits(last)) return last;
    await pass(50);
  } while (Date.now() < end);
  assert.fail(`${what} did not come about; the state is ${JSON.stringify(last)}`);
}

export async function widget(page, id, timeout = 15000) {
  const end = Date.now() + timeout;
  let all;
  await settle(page);
  do {
    all = await probe(page, "widgets");
    if (all[id]) return all[id];
    await pass(50);
  } while (Date.now() < end);
  assert.fail(`there is no ${id} among ${Object.keys(all).join(" ")}`);
}

export const middle = ([left, top, right, bottom]) => ({ x: (left + right) / 2, y: (top + bottom) / 2 });

const lastPresses = new WeakMap();
// Does a press at this place once it would no longer be the second half of a double click.
export async function singly(page, { x, y }, doPress) {
  const last = lastPresses.get(page);
  if (last && Math.hypot(x - last.x, y - last.y) < 8) await pass(Math.max(0, last.time + 320 - Date.now()));
  await doPress();
  lastPresses.set(page, { x, y, time: Date.now() });
}
// Presses slowly enough for a frame to see the button down and up, as fingers do. `inner` is the frame that is pressed in,
// where that isn't the page itself.
export async function press(page, { x, y }, inner = page) {
  await page.mouse.move(x, y);
  await seen(inner);
  await singly(page, { x, y }, async () => {
    await page.mouse.down();
    await seen(inner);
  });
  await page.mouse.up();
  await settle(inner);
}
// Turns the wheel until a widget of a lesson, an incident or the home screen is in sight. Returns its place.
// What stands on another page of the home screen is reached through that page's link.
export async function scrollTo(page, id) {
  const atHome = /^gallery\.(?!close|manual|search|go\.|homework|clear)/.test(id);
  const link = /^gallery\.(new|shop|code|file|lab|sample\.)/.test(id) ? "build" : id === "gallery.on_call" ? "on_call" : "";
  if (link) await click(page, `gallery.go.${link}`);
  if (!atHome && !/^(lesson\.(choice|action|number|answer|slider|details|map|question|goal)|incident\.)/.test(id)) return widget(page, id);
  const area = await widget(page, atHome ? "home.scrolled" : "lesson.story");
  for (let turns = 0; turns < 40; turns++) {
    const { y } = middle(await widget(page, id));
    if (y > area[1] + 8 && y < area[3] - 8) break;
    await page.mouse.move(area[0] + 1, area[1] + 4);
    await seen(page);
    await page.mouse.wheel(0, y - middle(area).y);
    await seen(page);
  }
  return widget(page, id);
}

export const click = async (page, id) => press(page, middle(await scrollTo(page, id)));

// Opens the workbench's "lesson", "inspector" or "lower" pane, unless it is open.
export async function openPane(page, pane) {
  await settle(page);
  const all = await probe(page, "widgets");
  if (!all[`pane.${pane}`] && all[`foot.${pane}`]) await click(page, `foot.${pane}`);
}

// A view by the name on its tab. Where there is no room for that, it is in the list of the others.
export async function showTab(page, name) {
  await openPane(page, "lower");
  if (!(await probe(page, "widgets"))[`tabs.${name}`]) await click(page, "tabs.more");
  await click(page, `tabs.${name}`);
}

// The "diagram", "timeline", "network" or "parts".
export async function showPicture(page, picture) {
  await settle(page);
  await page.evaluate((id) => netsplitPage.ask(id), `picture.${picture}`);
  await until(page, (s) => s.picture === picture, `the picture "${picture}"`);
}

export async function drag(page, from, to) {
  await page.mouse.move(from.x, from.y);
  await seen(page);
  await page.mouse.down();
  await seen(page);
  await page.mouse.move(to.x, to.y, { steps: 5 });
  await seen(page);
  await page.mouse.up();
  await settle(page);
}

export async function pause(page) {
  if ((await state(page)).playing) await click(page, "transport.play");
  return until(page, (s) => !s.playing && !s.seeking, "standing still");
}

// Runs on by a click into the scrubber at this share of its width, and waits until it is there.
export async function scrubTo(page, share) {
  const [left, top, right, bottom] = await widget(page, "scrubber");
  const before = await state(page);
  await press(page, { x: left + (right - left) * share, y: top + (bottom - top) * 0.6 });
  return until(page, (s) => !s.seeking && s.time_ns !== before.time_ns, "the scrubber's moment");
}

export async function leader(page) {
  const nodes = await probe(page, "nodes");
  return Object.keys(nodes).find((name) => nodes[name].standing === "leader");
}

// A cluster with a leader, standing still.
export async function withLeader(page) {
  await pause(page);
  for (let i = 0; i < 12 && !(await leader(page)); i++) await scrubTo(page, 0.97);
  const name = await leader(page);
  assert.ok(name, "no leader was elected");
  return name;
}

// What lies in the lap of the page's drop target: files, as { name, type, bytes } with bytes in base64 or { size } of them, or text.
export async function drop(page, { files = [], text }) {
  await page.evaluate(({ files, text }) => {
    const transfer = new DataTransfer();
    for (const { name, type = "", base64, size } of files) {
      const bytes = size ? new Uint8Array(size) : Uint8Array.from(atob(base64), (c) => c.charCodeAt(0));
      transfer.items.add(new File([bytes], name, { type }));
    }
    if (text) transfer.setData("text/plain", text);
    const event = (kind) => new DragEvent(kind, { dataTransfer: transfer, cancelable: true, bubbles: true });
    document.getElementById("canvas").dispatchEvent(event("dragover"));
    document.getElementById("canvas").dispatchEvent(event("drop"));
  }, { files, text });
}
export const textFile = (name, text) => ({ name, base64: Buffer.from(text).toString("base64") });

// As Ctrl+V does with this text on the clipboard.
export async function paste(page, text) {
  await page.evaluate((words) => {
    const data = new DataTransfer();
    data.setData("text/plain", words);
    document.dispatchEvent(new ClipboardEvent("paste", { clipboardData: data, bubbles: true }));
  }, text);
}
