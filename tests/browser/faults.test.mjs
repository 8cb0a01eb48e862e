// A fault in one picture, panel or run is told there, and takes nothing else along: real divisions by zero in a real page, which
// netsplit_provoke makes for tests alone. What else is told, and where, is tried in tests/web/base/fault_guard_test.cpp.
import { test } from "node:test";
import assert from "node:assert/strict";
import { open, ready, screenshot } from "./harness.mjs";
import { click, openPane, scrubTo, settle, state, until, widget } from "./hands.mjs";

const provoke = (page, part, how) =>
  page.evaluate(([what, way]) => netsplitPage.call("netsplit_provoke", what, way), [part, how]);
const crash = "scenario=raft/leader_crash";
// The console has what was provoked, and nothing else.
const told = (errors) => {
  assert.ok(errors.length > 0);
  assert.deepEqual(errors.filter((error) => !/divide by zero|abort|the page's own fault/i.test(error)), []);
};

test("what divides by zero, aborts or throws is told in its place, and all else goes on", async (t) => {
  const { page, errors } = await open(t, { query: crash, reduced: true });
  for (const pane of ["inspector", "lower"]) await openPane(page, pane);
  await provoke(page, "The inspector", "divides");
  await provoke(page, "Events", "aborts");
  await page.evaluate(() => { netsplitPage.setMirror = () => { throw new Error("the page's own fault"); }; });
  await widget(page, "fault.The inspector");
  await widget(page, "fault.Events");
  await scrubTo(page, 0.3);
  await until(page, (s) => s.notice.startsWith("The text view failed: an error in the program (the page's own fault)"), "a word of the text view");
  await screenshot(page, "fault_panel");
  await click(page, "notice.close");
  await provoke(page, "picture/tour/fallacies", "divides");
  await click(page, "top.title");
  await widget(page, "gallery.fault.tour/fallacies");
  await widget(page, "gallery.picture.tour/one_server");
  await settle(page);
  await screenshot(page, "fault_card");
  await click(page, "gallery.go.examples");
  await click(page, "gallery.raft/steady_state");
  await until(page, (s) => s.scenario === "raft/steady_state" && s.sheet === 0, "the run of an example");
  told(errors);
});

test("a run in which an event divides by zero ends before it, and keeps what was done to it", async (t) => {
  const { page, errors } = await open(t, { query: crash, reduced: true });
  await scrubTo(page, 0.4);
  const fails = (await state(page)).time_ns;
  await provoke(page, "event", "divides");
  await scrubTo(page, 0.1);
  await page.evaluate(() => netsplitPage.call("netsplit_ask", "crash.s2"));
  await until(page, (s) => s.commands === 1, "the crash");
  await page.keyboard.press("End");
  await scrubTo(page, 0.8);
  const now = await until(page, (s) => s.stopped, "the end of the run");
  assert.match(now.notice, /The run stopped at .*: the next event fails on a division by zero\./);
  assert.ok(now.time_ns < fails + 50e6, `${now.time_ns} ns: it fails at the next event of a role after ${fails} ns`);
  assert.equal(now.commands, 1);
  await screenshot(page, "fault_run");
  await scrubTo(page, 0.1);
  told(errors);
});

test("a program that cannot go on begins anew with the run and the draft, once without them, and then no more", async (t) => {
  const { page } = await open(t, { query: crash, reduced: true });
  await scrubTo(page, 0.4);
  await page.evaluate(() => netsplitPage.call("netsplit_ask", "crash.s2"));
  const before = await until(page, (s) => s.commands === 1, "the crash");
  const fail = async () => {
    await page.evaluate(() => delete document.documentElement.dataset.ready);
    await provoke(page, "frame", "divides");
    await ready(page);
  };
  await fail();
  const after = await until(page, (s) => s.commands === 1 && !s.seeking && s.time_ns === before.time_ns, "the run that was open");
  assert.equal(after.hash, before.hash);
  assert.match(after.notice, /Netsplit failed and restarted: a division by zero .*has been restored/);
  await screenshot(page, "fault_began_anew");
  await fail();
  const without = await until(page, (s) => s.commands === 0 && s.notice.includes("failed twice"), "another run");
  assert.equal(without.scenario, "raft/steady_state");
  await page.goBack();
  await until(page, (s) => s.commands === 1, "the run again, by the way back");
  await assert.rejects(fail(), /Netsplit stopped, because it failed: a division by zero/);
  await screenshot(page, "fault_stopped");
});
