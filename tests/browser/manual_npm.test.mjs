// The examples of the manual's page on the npm API, in a project that has the built package.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test from "node:test";
import { serve } from "../../web/toolchain/serve.mjs";
import { open, root } from "./harness.mjs";
import { manualFiles, manualText } from "./manual_files.mjs";

/** Returns a new folder with the package and the page's files. */
function project(t) {
  const folder = mkdtempSync(join(tmpdir(), "netsplit-manual-"));
  t.after(() => rmSync(folder, { recursive: true }));
  cpSync(join(root, "build/npm"), join(folder, "node_modules/netsplit"), { recursive: true });
  for (const [name, text] of Object.entries(manualFiles("reference/npm"))) writeFileSync(join(folder, name), text);
  return folder;
}

test("the manual's programs for Node.js print what it shows", (t) => {
  const cwd = project(t);
  const examples = [...manualText("reference/npm").matchAll(/^\$ node (\S+)\n(.*?)^```/gms)];
  assert.deepEqual([...examples.map(([, name]) => name), "course.mjs"], Object.keys(manualFiles("reference/npm")));
  for (const [, name, shown] of examples) assert.equal(execFileSync(process.execPath, [name], { cwd, env: {}, encoding: "utf8" }), shown);
});

test("the manual's script for a browser seeks in an embed", async (t) => {
  const folder = project(t);
  writeFileSync(join(folder, "index.html"), `<!doctype html><title>A course</title>
<script type="importmap">{ "imports": { "netsplit": "./node_modules/netsplit/npm/browser.mjs" } }</script>
<iframe width="640" height="420" src="node_modules/netsplit/page/index.html?embed=1&scenario=raft/leader_crash"></iframe>
<script type="module" src="course.mjs"></script>`);
  const { port, close } = await serve(folder);
  t.after(close);
  const { page, errors } = await open(t, { address: false });
  await page.goto(`http://localhost:${port}/`);
  await page.waitForFunction(() => document.title === "raft/leader_crash at 1500 ms", null, { timeout: 60000 });
  assert.deepEqual(errors, []);
});
