// Each lesson has an address, and the browser's history leads through what was opened, as everywhere.
import { test } from "node:test";
import assert from "node:assert/strict";
import { open, ready } from "./harness.mjs";
import { click, paste, pause, settle, until, widget } from "./hands.mjs";

const shows = (page, scenario, sheet = 0) => until(page, (s) => s.scenario === scenario && s.sheet === sheet, `${scenario} on the screen`);
const address = (page) => page.url().replace(/^.*\/some\/place\//, "");

test("from the gallery to a lesson and on, back, forward, and a reload stays where it is", async (t) => {
  const { page, errors } = await open(t, { start: true });
  await until(page, (s) => s.sheet === 1, "the gallery");
  assert.match(await page.title(), /^Netsplit: learn/);
  await click(page, "gallery.go.examples");
  await click(page, "gallery.raft/steady_state");
  await shows(page, "raft/steady_state");
  assert.equal(address(page), "?scenario=raft/steady_state");
  await click(page, "top.title");
  await page.keyboard.type("split brain");
  await settle(page);
  await page.keyboard.press("Enter");
  await shows(page, "course/split_brain");
  assert.equal(address(page), "?scenario=course/split_brain");
  await page.goBack();
  await shows(page, "raft/steady_state");
  await page.goBack();
  await until(page, (s) => s.sheet === 1, "the gallery again");
  assert.equal(address(page), "");
  await page.goForward();
  await page.goForward();
  await shows(page, "course/split_brain");
  await page.reload();
  await ready(page);
  await shows(page, "course/split_brain");
  await page.goBack();
  await shows(page, "raft/steady_state");
  assert.deepEqual(errors, []);
});

test("the way back leads to the run as it was left, and other words of the address stay", async (t) => {
  const { page, errors } = await open(t, { query: "scenario=raft/leader_crash&theme=light" });
  await pause(page);
  await page.evaluate(() => netsplitPage.call("netsplit_seek", 3000));
  await until(page, (s) => !s.seeking && s.time_ns === 3e9, "3 s");
  await page.evaluate(() => netsplitPage.call("netsplit_ask", "crash.s2"));
  await until(page, (s) => s.commands === 1, "the crash");
  await page.evaluate(() => netsplitPage.call("netsplit_seek", 4000));
  const before = await until(page, (s) => !s.seeking && s.time_ns === 4e9, "4 s");
  await page.evaluate(() => netsplitPage.call("netsplit_named", "raft/figure_8"));
  await shows(page, "raft/figure_8");
  assert.equal(address(page), "?scenario=raft/figure_8&theme=light");
  await page.goBack();
  const again = await until(page, (s) => s.scenario === "raft/leader_crash" && s.commands === 1 && !s.seeking && s.time_ns === 4e9, "the run");
  assert.equal(again.hash, before.hash);
  assert.deepEqual(errors, []);
});

test("links keep their fragment, are followed when pasted, and lie on the way back", async (t) => {
  const { page, errors } = await open(t, { query: "scenario=raft/leader_crash" });
  await pause(page);
  await click(page, "top.share");
  await widget(page, "share.copy");
  const link = page.url();
  assert.match(link, /\?scenario=raft\/leader_crash#v1\./);
  await page.keyboard.press("Escape");
  await page.evaluate(() => netsplitPage.call("netsplit_named", "raft/figure_8"));
  await shows(page, "raft/figure_8");
  assert.equal(address(page), "?scenario=raft/figure_8");
  await page.goBack();
  await shows(page, "raft/leader_crash");
  assert.equal(page.url(), link);
  await page.goForward();
  await shows(page, "raft/figure_8");
  await paste(page, link);
  await shows(page, "raft/leader_crash");
  assert.equal(page.url().split("#")[1], link.split("#")[1]);
  await page.goBack();
  await shows(page, "raft/figure_8");
  assert.deepEqual(errors, []);
});

test("an embed makes no steps in the history of the page around it", async (t) => {
  const { page } = await open(t, { query: "embed=1&scenario=raft/leader_crash" });
  const steps = await page.evaluate(() => history.length);
  await page.evaluate(() => netsplitPage.call("netsplit_named", "raft/figure_8"));
  await until(page, (s) => s.scenario === "raft/figure_8", "the other scenario");
  assert.deepEqual([await page.evaluate(() => history.length), address(page)], [steps, "?embed=1&scenario=raft/leader_crash"]);
});
