// Partitions as logs on the stage, in a real browser; their marks and their room are tested in tests/web/views/scene.
import { test } from "node:test";
import assert from "node:assert/strict";
import { open, screenshot } from "./harness.mjs";
import { click, drop, idles, probe, showPicture, textFile, until, widget } from "./hands.mjs";

const scenario = JSON.stringify({
  version: 1, until: "10s", network: { default: { latency: "2ms" } },
  nodes: [
    { name: "k", role: "kafka.controller" },
    { name: "b1..b3", role: "kafka.broker",
      config: { "default.replication.factor": 3, "num.partitions": 2, "offsets.topic.num.partitions": 1 } },
    { name: "p", role: "kafka.producer", config: { keys: 5 } },
    { name: "c", role: "kafka.consumer", config: { "group.id": "g", "auto.offset.reset": "earliest" } },
  ],
});

test("each replica has a row, which selects its node, and the text view tells its marks", async (t) => {
  const { page, errors } = await open(t, { reduced: true });
  const logs = async () => Object.keys(await probe(page, "widgets")).filter((id) => id.startsWith("diagram.mark.Entry "));
  assert.deepEqual(await logs(), []);
  await drop(page, { files: [textFile("logs.json", scenario)] });
  await page.waitForFunction(() => document.getElementById("mirror").textContent.includes("b3"));
  await showPicture(page, "diagram");
  await page.evaluate(() => netsplitPage.call("netsplit_ask", "seek.8000000000"));
  await until(page, (s) => s.time_ns === 8e9, "the moment");
  await widget(page, "diagram.text.orders-1");
  assert.ok((await logs()).some((id) => id.includes("of orders-0 on b")));
  await click(page, "diagram.node.b2");
  await until(page, (s) => s.selection === 1, "the selection");
  await page.waitForFunction(() => document.getElementById("mirror").textContent.includes("Selected: b2"));
  await screenshot(page, "logs");
  await page.waitForFunction(() =>
    /orders-1: leader, log start 0, log end \d+, high watermark \d+, last stable offset \d+, group g \d+/
      .test(document.getElementById("mirror").textContent));
  await page.mouse.move(5, 5);
  await idles(page);
  assert.deepEqual(errors, []);
});
