// web/play while it builds, in a copy of the scripts whose cmake and ninja only pretend.
import { test } from "node:test";
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { serve } from "../../web/toolchain/serve.mjs";
import { halfBuiltSite } from "./half_built.mjs";
import { browser, pageFolder, ready, root, screenshot } from "./harness.mjs";

// Each of the two builds stops after one of two steps, until the file `end-TARGET` gives its status.
const mocks = {
  "bin/cmake": `case "$1" in --version) echo 3.25 ;; esac`,
  "bin/ninja": `[ "$3" != -t ] || { printf 'c++ -o %s.o -c %s.c\\n' a a b b; exit; }
    echo '[1/2] Building a.o'
    while [ -d bin ] && [ ! -s "end-$4" ]; do sleep 0.1; done
    mkdir -p build/play
    if [ "$4" = page ]; then ln -s "$PAGE" build/play/site; else ln -s "$FIRST" build/play/first; fi
    exit "$(cat "end-$4")"`,
};
const manualMock = `import os, sys
os.makedirs(os.path.dirname(sys.argv[1]), exist_ok=True)
os.symlink(os.environ["PAGE"] + "/manual", sys.argv[1])
`;

/** Starts web/play. `says` waits for words on its standard error, and `end` ends a target's build with a status. */
function play(t, port) {
  const folder = mkdtempSync(join(tmpdir(), "netsplit-"));
  for (const path of ["CMakePresets.json", "web/play", "web/toolchain", "web/page/icon.svg"]) cpSync(join(root, path), join(folder, path), { recursive: true });
  mkdirSync(join(folder, "bin"));
  for (const [name, text] of Object.entries(mocks)) writeFileSync(join(folder, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  writeFileSync(join(folder, "web/toolchain/manual.py"), manualMock);
  const env = { ...process.env, PAGE: pageFolder, FIRST: halfBuiltSite(), PATH: `${folder}/bin:${process.env.PATH}` };
  const child = spawn(join(folder, "web/play"), ["--port", String(port)], { env, stdio: ["ignore", "ignore", "pipe"] });
  t.after(() => {
    child.kill();
    rmSync(folder, { recursive: true });
  });
  let said = "";
  child.stderr.on("data", (bytes) => { said += bytes; });
  const closed = once(child, "close");
  const says = async (words) => {
    while (!said.includes(words)) await Promise.race([once(child.stderr, "data"), closed.then(() => assert.ok(said.includes(words), said))]);
  };
  return { child, closed, says, end: (target, status) => writeFileSync(join(folder, `end-${target}`), String(status)) };
}

/** A page that shows a build under way. */
async function waiting(t, query = "") {
  const { port, close } = await serve(pageFolder);
  await close();
  const build = play(t, port);
  await build.says(`open http://localhost:${port}`);
  const page = await (await browser()).newPage({ serviceWorkers: "block" });
  t.after(() => page.close());
  await page.goto(`http://localhost:${port}/${query}`);
  await page.getByText(/building: \d+%/).waitFor();
  return { ...build, page };
}

test("web/play shows its progress and the guides, then a lesson at the same address, and then the workbench", async (t) => {
  const { page, child, closed, says, end } = await waiting(t, "?scenario=tour/consensus");
  const [guide] = await Promise.all([page.waitForEvent("popup"), page.getByRole("link", { name: "The drill in CI" }).click()]);
  await guide.getByRole("heading", { name: "The drill in CI" }).waitFor();
  await guide.close();
  await screenshot(page, "waiting");
  end("first-page", 0);
  await says("the first lessons are ready after ");
  await page.locator("#canvas").waitFor({ state: "attached" });
  await ready(page);
  assert.equal(await page.evaluate(() => netsplitPage.probe("state").scenario), "tour/consensus");
  await page.evaluate(() => netsplitPage.needWorkbench());
  await page.locator("#switching").getByText("still being built").waitFor();
  end("page", 0);
  await says("everything is ready after ");
  await page.waitForFunction(() => netsplitPage.program === "netsplit", null, { timeout: 60000 });
  child.kill();
  await closed;
  await assert.rejects(fetch(page.url()), "the server ends with web/play");
});

test("a failed build ends web/play, and the waiting page says so", async (t) => {
  const { page, closed, says, end } = await waiting(t);
  end("first-page", 1);
  await says("the page did not build");
  assert.equal((await closed)[0], 1);
  await page.getByText("The build has stopped").waitFor();
});

test("web/play reports a port that is taken before it builds", async (t) => {
  const { port, close } = await serve(pageFolder);
  t.after(close);
  const { closed, says } = play(t, port);
  await says(`Port ${port} is taken`);
  assert.equal((await closed)[0], 1);
});
