// The Mesh view in a real browser: dropped manifests, the keyboard, and both themes on a phone. Its figures and filters are tested
// in tests/web/views/mesh, without a browser.
import { test } from "node:test";
import assert from "node:assert/strict";
import { open, screenshot } from "./harness.mjs";
import { click, drop, paste, probe, settle, textFile, widget } from "./hands.mjs";

const yaml = (...objects) => objects.map((object) =>
  Object.entries(object).map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`).join("")).join("---\n");
const deployment = (version) => {
  const labels = { app: "stars", version };
  const template = { metadata: { labels }, spec: { containers: [{ name: "stars", image: "stars", ports: [{ containerPort: 80 }] }] } };
  return { apiVersion: "apps/v1", kind: "Deployment", metadata: { name: `stars-${version}` }, spec: { selector: { matchLabels: labels }, template } };
};
const istio = (kind, spec) => ({ apiVersion: "networking.istio.io/v1", kind, metadata: { name: "stars" }, spec });
const workloads = yaml(deployment("v1"), deployment("v2"),
  { apiVersion: "v1", kind: "Service", metadata: { name: "stars" }, spec: { selector: { app: "stars" }, ports: [{ name: "http", port: 80 }] } });
const subsets = yaml(istio("DestinationRule", { host: "stars", subsets: ["v1", "v2"].map((name) => ({ name, labels: { version: name } })) }));
const route = [["v1", 75], ["v2", 25]].map(([subset, weight]) => ({ destination: { host: "stars", subset }, weight }));
const routes = yaml(istio("VirtualService", { hosts: ["stars"], http: [{ route }] }));

const leaveReport = (page) => page.getByRole("button", { name: "Show the run" }).click();
const shows = (page, words) => page.waitForFunction((part) => netsplitPage.probe("view").text?.includes(part), words, { polling: 100, timeout: 60000 });

test("manifests and routes that are dropped together open the graph, and the keyboard opens a request", async (t) => {
  const { page, errors } = await open(t, { query: "scenario=raft/leader_crash&theme=dark", reduced: true });
  await drop(page, { files: [textFile("a.yaml", routes), textFile("c.yaml", workloads), textFile("b.yaml", subsets)] });
  await leaveReport(page);
  await shows(page, "mutual TLS, weight 25 %");
  await screenshot(page, "mesh");
  await click(page, "mesh.page.requests");
  // Backwards into the last pane, and past its tabs into the view, and past the graph to a request.
  const tabs = (count) => Array(count).fill("Tab");
  for (const key of ["Shift+F6", "Shift+F6", ...tabs(14), "Enter", ...tabs(16), "Enter"]) {
    await page.keyboard.press(key, { delay: 20 });
    await settle(page);
  }
  assert.ok((await probe(page, "view")).opened);
  await shows(page, "Rule: VirtualService default/stars");
  await screenshot(page, "mesh_request");
  await page.keyboard.press("Enter", { delay: 20 });
  await widget(page, "mesh.request.0");
  assert.deepEqual(errors, []);
});

test("pasted one after the other, they do the same on a phone", async (t) => {
  const { page, errors } = await open(t, { query: "scenario=raft/leader_crash&theme=light", reduced: true });
  await page.setViewportSize({ width: 390, height: 844 });
  for (const text of [workloads, routes, subsets]) {
    await paste(page, text);
    if (text === workloads) await page.getByRole("button", { name: "Show the report" }).waitFor();
    await settle(page);
  }
  await shows(page, "weight 75 %");
  await screenshot(page, "mesh_phone");
  await click(page, "mesh.page.requests");
  await widget(page, "mesh.request.0");
  assert.deepEqual(errors, []);
});
