// A drop starts the drill in workers; its rows replay their runs.
import { test } from "node:test";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { open, root, screenshot } from "./harness.mjs";
import { drop, paste, state, textFile, until } from "./hands.mjs";

const wellMade = readFileSync(join(root, "tests/protocols/kubernetes/drill/well_made/two_tiers.yaml"), "utf8");
const oneReplica = wellMade.replace("replicas: 2", "replicas: 1");
const finished = (page, timeout = 180_000) => page.waitForSelector("#drill:not([hidden]) #drill-cancel[hidden]", { state: "attached", timeout });

test("dropped manifests are drilled, a row plays its fault, and the patches can be saved", async (t) => {
  const { page, errors } = await open(t, { reduced: true });
  await state(page);
  await drop(page, { files: [textFile("<b>app.yaml", oneReplica)] });
  await page.waitForSelector("#drill-progress[value]", { state: "attached", timeout: 60_000 });
  await finished(page);
  assert.match(await page.textContent("#drill-summary"), /^1 finding in .* shop\/deployment\/front is down for/);
  await page.click("#drill-toggle");
  assert.match(await page.textContent("#drill tbody tr"), /it has one replica<b>app\.yaml:10.*tested: the finding is gone/);
  const [picture, panel] = [await page.locator("#canvas").boundingBox(), await page.locator("#drill").boundingBox()];
  assert.ok(picture.y + picture.height <= panel.y + 1, "the panel covers the picture");
  await page.click("#drill tbody td");
  await page.waitForFunction(() => /^Drill: node n\d dies/.test(document.title));
  await until(page, (now) => now.playing, "the run plays");
  const { time_ns: time, notice } = await state(page);
  assert.ok(time > 10e9, `the run plays from ${time} ns, long before its fault`);
  assert.doesNotMatch(notice ?? "", /interrupted/);
  assert.ok(await page.isHidden("#drill-details"), "the table leaves the run no room");
  await screenshot(page, "drill");
  await page.click("#drill-toggle");
  const [saved] = await Promise.all([page.waitForEvent("download"), page.click("#drill-save")]);
  assert.match(readFileSync(await saved.path(), "utf8"), /^- {2}replicas: 1\n\+ {2}replicas: 2$/m);
  await page.setViewportSize({ width: 390, height: 844 });
  await screenshot(page, "drill_phone");
  assert.ok(await page.$eval("#drill-details", (details) => details.scrollWidth <= details.clientWidth));
  assert.deepEqual(errors, []);
});

test("saved patches keep a file's byte-order mark and CRLF", async (t) => {
  const { page } = await open(t, { reduced: true });
  await state(page);
  await drop(page, { files: [textFile("producer.properties", "\ufeffacks=1\r\nenable.idempotence=false\r\n")] });
  await finished(page);
  await page.click("#drill-toggle");
  const [saved] = await Promise.all([page.waitForEvent("download"), page.click("#drill-save")]);
  assert.match(readFileSync(await saved.path(), "utf8"), /\n-\ufeffacks=1\r\n.*\+\ufeffacks=all\r\n/s);
});

const corpora = process.env.NETSPLIT_CORPORA;
test("Online Boutique's drill finds its single replicas", { skip: !corpora && "NETSPLIT_CORPORA names no folder" }, async (t) => {
  const { page, errors } = await open(t, { reduced: true, reader: true });
  await state(page);
  await drop(page, { files: [textFile("online-boutique.yaml", readFileSync(join(corpora, "manifests/online-boutique.yaml"), "utf8"))] });
  await finished(page, 600_000);
  assert.match(await page.textContent("#drill-summary"), /^12 findings in 32 faults/);
  assert.match(await page.textContent("#drill"), /Advice on your files.*online-boutique\.yaml:\d+.*identical-probes/);
  await screenshot(page, "drill_boutique");
  assert.deepEqual(errors, []);
});

test("a drill that is cancelled gives no all-clear, and closing it gives the picture its room back", async (t) => {
  const { page, errors } = await open(t, { reduced: true });
  await state(page);
  await paste(page, Array.from({ length: 12 }, (_, i) => wellMade.replaceAll("shop", `shop${i}`)).join("---\n"));
  await page.click("#drill-cancel");
  assert.match(await page.textContent("#drill-summary"), /^Cancelled, so more may be wrong/);
  await page.click("#drill-close");
  assert.equal((await page.locator("#canvas").boundingBox()).height, page.viewportSize().height);
  assert.deepEqual(errors, []);
});
