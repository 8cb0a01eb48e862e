// Without a network: the page is kept as a whole, one version at a time, and a newer one is offered, not forced.
import { test } from "node:test";
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { setTimeout as pass } from "node:timers/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { browser, pageFolder, ready, root, screenshot, watchPolicy } from "./harness.mjs";
import { click, pause, probe, state, until } from "./hands.mjs";
import { kept, place, publishAnother, version } from "./hosted.mjs";
import { serve } from "../../web/toolchain/serve.mjs";

test("the second visit works with the server gone, with a sweep and as an embed too", async (t) => {
  const { server, context, base } = await place(t);
  const page = await context.newPage();
  await page.goto(base);
  await ready(page);
  await kept(page);
  assert.ok((await page.evaluate(() => navigator.serviceWorker.getRegistration().then((r) => r.scope))).endsWith("/a/sub/folder/"));
  await server.close();
  await page.reload();
  await ready(page);
  const before = await state(page);
  assert.equal(before.playing, true);
  await page.keyboard.press("Escape");
  await until(page, (s) => s.time_ns > before.time_ns, "time");
  const embed = await context.newPage();
  await embed.goto(`${base}?embed=1&scenario=raft/leader_crash`);
  await ready(embed);
  assert.equal((await state(embed)).scenario, "raft/leader_crash");
  await embed.close();
  await page.goto(base + "?scenario=raft/split_votes&view=sweep");
  await ready(page);
  await pause(page);
  await click(page, "sweep.seeds.100");
  await click(page, "sweep.begin");
  await page.waitForFunction(() => netsplitPage.probe("view").state === "finished", null, { timeout: 60000, polling: 100 });
  assert.equal((await probe(page, "view")).runs, 100);
  await page.waitForFunction(() => netsplitPage.awsLists("sns").includes("\tAddPermission"), null, { polling: 100 });
  await page.goto(base + "course.html");
  await page.frameLocator("iframe").first().locator("html[data-ready]").waitFor({ state: "attached", timeout: 120000 });
});

test("a newer version is offered, keeps the run, and takes over when it is agreed to", async (t) => {
  const { folder, context, base } = await place(t);
  const page = await context.newPage();
  await page.goto(base + "?scenario=raft/leader_crash");
  await ready(page);
  await kept(page);
  const first = await version(page);
  const next = await publishAnother(folder);
  await page.reload();
  await ready(page);
  assert.equal(await version(page), first, "nobody agreed yet");
  // A browser looks for a new sw.js by itself at each visit; one that draws nothing puts that off by a whole minute.
  await page.evaluate(async () => { await (await navigator.serviceWorker.ready).update(); });
  await page.waitForSelector("#update:not([hidden])", { timeout: 60000 });
  await screenshot(page, "update_ready");
  const here = await pause(page);
  await page.click("#update-now");
  // The page is loaded again meanwhile: what waits inside of it would be gone with it.
  for (const end = Date.now() + 30000; (await version(page).catch(() => "")) !== next;) {
    assert.ok(Date.now() < end, "the new version does not come");
    await pass(100);
  }
  await ready(page);
  const there = await until(page, (s) => !s.seeking && /Exactly the same run/.test(s.notice), "the comparison");
  assert.deepEqual([there.scenario, there.hash], [here.scenario, here.hash]);
  const caches = await page.evaluate(() => caches.keys());
  assert.deepEqual(caches, [`netsplit /a/sub/folder/ ${next}`]);
});

test("half a new version is never kept: a file that does not belong to it leaves the old one in place", async (t) => {
  const { folder, server, context, base } = await place(t);
  const page = await context.newPage();
  await page.goto(base);
  await ready(page);
  await kept(page);
  const first = await version(page);
  await publishAnother(folder);
  await writeFile(join(folder, "page.css"), "body { color: red }");
  await page.reload();
  await ready(page);
  // The new one was tried, and given up.
  const given = await page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    const found = new Promise((done) => registration.addEventListener("updatefound", () => done(registration.installing)));
    registration.update().catch(() => {});
    const tried = registration.installing ?? await found;
    while (tried.state === "installing") await new Promise((done) => tried.addEventListener("statechange", done, { once: true }));
    return [tried.state, (await caches.keys()).length];
  });
  assert.deepEqual(given, ["redundant", 1]);
  assert.equal(await page.isHidden("#update"), true);
  await server.close();
  await page.reload();
  await ready(page);
  assert.equal(await version(page), first);
});

test("the zip for a class holds the licences, and a page that runs when it is opened as a file", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "netsplit-"));
  t.after(() => rm(folder, { recursive: true }));
  const zip = join(folder, "netsplit.zip");
  execFileSync("python3", [join(root, "web/toolchain/page_zip.py"), pageFolder, zip]);
  execFileSync("python3", [join(root, "tests/install/notices.py"), pageFolder, zip]);
  execFileSync("python3", ["-m", "zipfile", "-e", zip, folder]);
  const context = await (await browser()).newContext({ permissions: ["clipboard-read", "clipboard-write"] });
  t.after(() => context.close());
  await watchPolicy(t, context);
  const page = await context.newPage();
  await page.goto(`file://${folder}/netsplit/index.html?scenario=raft/steady_state&step=0`);
  await ready(page);
  const before = await state(page);
  await until(page, (s) => s.time_ns > before.time_ns, "time");
  await pause(page);
  await click(page, "top.share");
  await click(page, "share.copy");
  await until(page, (s) => s.notice.includes("Link copied"), "the link");
  assert.match(page.url(), /^file:.*index\.html\S*#v1\./);
  assert.ok(await page.evaluate(() => netsplitPage.call("netsplit_named", "raft/leader_crash")), "a lesson opens without a server");
  await page.goto(`file://${folder}/netsplit/course.html`);
  const figure = await (await page.waitForSelector("iframe")).contentFrame();
  await figure.waitForFunction(() => window.netsplitPage?.program === "netsplit");
  await page.getByRole("link", { name: "Take the lesson" }).first().click();
  await ready(page);

  const server = await serve(join(folder, "netsplit"));
  t.after(() => server.close());
  await page.goto(`http://localhost:${server.port}/?scenario=raft/leader_crash`);
  await ready(page);
  assert.equal(await page.evaluate(() => netsplitPage.program), "netsplit", "the zip has no players");
  await kept(page);
});

test("an embed registers nothing that stays", async (t) => {
  const { context, base } = await place(t);
  const page = await context.newPage();
  await page.goto(`${base}?embed=1&scenario=raft/steady_state`);
  await ready(page);
  await page.waitForTimeout(500);
  assert.equal(await page.evaluate(() => navigator.serviceWorker.getRegistrations().then((all) => all.length)), 0);
});
