// A Kubernetes cluster in a real page: its pods on the stage, and the view kubectl. What lines print is tried in tests/protocols/kubernetes.
import { test } from "node:test";
import assert from "node:assert/strict";
import { setTimeout as pass } from "node:timers/promises";
import { browser, open, screenshot } from "./harness.mjs";
import { click, drop, idles, middle, probe, seen, settle, showPicture, showTab, state, textFile, until, widget } from "./hands.mjs";

const workload = (kind, name, replicas, cpu, memory) => ({
  apiVersion: "apps/v1", kind, metadata: { name },
  spec: {
    replicas, selector: { matchLabels: { app: name } },
    template: { metadata: { labels: { app: name } }, spec: { containers: [{ name, image: `${name}:1`, resources: { requests: { cpu, memory } } }] } },
  },
});

// The pods of "web" are replaced from 60 s on; "report" crashes, and "big" fits nowhere.
const shop = (nodes, pods) => JSON.stringify({
  version: 1, title: "A shop", until: "3min",
  nodes: [
    { name: "etcd", role: "kubernetes.etcd" }, { name: "api", role: "kubernetes.api_server" },
    { name: "controllers", role: "kubernetes.controller_manager" }, { name: "scheduler", role: "kubernetes.scheduler" },
    { name: `n1..n${nodes}`, role: "kubernetes.node" },
    { name: "you", role: "kubernetes.kubectl", config: {
      images: [{ name: "web", idle_millicores: 120, memory_mi: 300 }, { name: "db", idle_millicores: 700, memory_mi: 2400 }, { name: "report", runs_for: "2s", fails: 1 }],
      manifests: [workload("Deployment", "web", pods, "250m", "512Mi"), workload("StatefulSet", "db", 2, "1", "2Gi"),
        workload("Deployment", "report", 1, "200m", "256Mi"), workload("StatefulSet", "big", 1, "6", "1Gi")],
    } },
  ],
  network: { default: { latency: "2ms" } },
  faults: [{ at: "60s", do: "tell", node: "you", request: { set_image: { object: "deployment/web", image: "web:2" } } }],
});

async function seek(page, seconds) {
  await page.evaluate((ns) => netsplitPage.call("netsplit_ask", `seek.${ns}`), seconds * 1e9);
  await until(page, (s) => s.time_ns === seconds * 1e9 && !s.seeking, "the moment", 120000);
  await settle(page);
}

async function openShop(t, options, nodes = 3, pods = 9) {
  const opened = await open(t, { reduced: true, ...options });
  await drop(opened.page, { files: [textFile("shop.json", shop(nodes, pods))] });
  await until(opened.page, (s) => s.scenario.includes("shop"), "the shop");
  await opened.page.evaluate(() => netsplitPage.probe("state").playing && netsplitPage.call("netsplit_ask", "play"));
  // The request toggles in the next frame, so a click on top of it would start the run again.
  await until(opened.page, (s) => !s.playing && !s.seeking, "standing still");
  await showPicture(opened.page, "diagram");
  await showTab(opened.page, "kubectl");
  await seek(opened.page, 50);
  return opened;
}

async function prints(page, pattern) {
  for (let i = 0; i < 100 && !pattern.test((await probe(page, "view")).text); i++) await pass(100);
  assert.match((await probe(page, "view")).text, pattern);
}

const pods = async (page) => Object.keys(await probe(page, "widgets")).filter((id) => id.startsWith("diagram.query."));

test("pods are on the stage and in the table, follow the time, and are described by a click or a typed line", async (t) => {
  const { page, errors } = await openShop(t);
  await prints(page, /big-0 +0\/1 +Pending[^]*db-1 +1\/1 +Running/);
  assert.equal((await pods(page)).length, 12);
  await seek(page, 61);
  await screenshot(page, "cluster_rollout");
  await click(page, "console.row.1");
  await prints(page, /Name: +big-0[^]*n3 +Insufficient cpu/);
  await click(page, "console.back");
  await seek(page, 0);
  await prints(page, /No resources found/);
  assert.deepEqual(await pods(page), []);

  await seek(page, 50);
  await click(page, "diagram.query.describe pod db-0");
  await prints(page, /Name: +db-0[^]*NodeResourcesFit/);
  await screenshot(page, "cluster_describe");
  const line = page.getByRole("textbox", { name: /kubectl/ });
  await line.fill("get deploymnts");
  await line.press("Enter");
  await prints(page, /did you mean "deployments"/);
  await line.fill("");
  await line.pressSequentially("get sts db");
  await line.press("Enter");
  await prints(page, /db +2\/2/);
  assert.equal((await state(page)).playing, false, "the spaces were for the line");
  await page.locator("#mirror", { hasText: /db\s+2\/2/ }).waitFor({ state: "attached" });
  await click(page, "console.Nodes");
  for (const key of ["Shift+F6", "Shift+F6", "ArrowDown", "ArrowDown", "Enter", "ArrowDown", "Enter"]) {
    await page.keyboard.press(key, { delay: 60 });
    await settle(page);
  }
  await prints(page, /Name: +n1/);
  await idles(page);
  assert.deepEqual(errors, []);
});

test("on a phone the usual lines and the rows take a finger", async (t) => {
  const context = await (await browser()).newContext({
    viewport: { width: 390, height: 844 }, deviceScaleFactor: 2, hasTouch: true, isMobile: true, serviceWorkers: "block", colorScheme: "light",
  });
  t.after(() => context.close());
  const { page, errors } = await openShop(t, { context });
  const cdp = await context.newCDPSession(page);
  const tap = async (id) => {
    await cdp.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [middle(await widget(page, id))] });
    await seen(page);
    await cdp.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    await settle(page);
  };
  await tap("console.Nodes");
  await prints(page, /n1 +Ready/);
  await screenshot(page, "cluster_phone");
  await tap("console.row.1");
  await prints(page, /Name: +n1[^]*Allocated resources/);
  assert.deepEqual(errors, []);
});

test("a hundred nodes are drawn with their pods, and a run without a cluster has no such tab", async (t) => {
  const { page, errors } = await openShop(t, { dark: false }, 100, 600);
  await prints(page, /and \d+ more/);
  await screenshot(page, "cluster_100");
  await drop(page, { files: [textFile("raft.json", '{"version": 1, "nodes": [{"name": "s1..s3", "role": "raft.server"}]}')] });
  await until(page, (s) => s.scenario === "raft", "Raft");
  await widget(page, "tabs.Events");
  assert.ok(!(await probe(page, "widgets"))["tabs.kubectl"]);
  assert.deepEqual(errors, []);
});
