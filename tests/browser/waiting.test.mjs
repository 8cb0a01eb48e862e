// web/play while it builds, in a copy of the scripts whose cmake and ninja only pretend.
import { test } from "node:test";
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { serve } from "../../web/toolchain/serve.mjs";
import { browser, pageFolder, ready, root, screenshot } from "./harness.mjs";

// The build stops after one of two steps, until the file `end` gives its status.
const mocks = {
  cmake: `case "$1" in --version) echo 3.25 ;; --build) mkdir -p build/play/page; ln -s "$PAGE/manual" build/play/page ;; esac`,
  ninja: `[ "$3" != -t ] || { printf 'c++ -o %s.o -c %s.c\\n' a a b b; exit; }
    echo '[1/2] Building a.o'
    while [ -d bin ] && [ ! -s end ]; do sleep 0.1; done
    ln -s "$PAGE" build/play/site; exit "$(cat end)"`,
};

/** Starts web/play. `says` waits for words on its standard error, and `end` ends the build with a status. */
function play(t, port) {
  const folder = mkdtempSync(join(tmpdir(), "netsplit-"));
  for (const path of ["CMakePresets.json", "web/play", "web/toolchain", "web/page/icon.svg"]) cpSync(join(root, path), join(folder, path), { recursive: true });
  mkdirSync(join(folder, "bin"));
  for (const [name, text] of Object.entries(mocks)) writeFileSync(join(folder, "bin", name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  const env = { ...process.env, PAGE: pageFolder, PATH: `${folder}/bin:${process.env.PATH}` };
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
  return { child, closed, says, end: (status) => writeFileSync(join(folder, "end"), String(status)) };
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

test("web/play shows its progress and the guides, and then the playground at the same address", async (t) => {
  const { page, child, closed, end } = await waiting(t, "?scenario=raft/leader_crash");
  const [guide] = await Promise.all([page.waitForEvent("popup"), page.getByRole("link", { name: "The drill in CI" }).click()]);
  await guide.getByRole("heading", { name: "The drill in CI" }).waitFor();
  await guide.close();
  await screenshot(page, "waiting");
  end(0);
  await page.locator("#canvas").waitFor({ state: "attached" });
  await ready(page);
  assert.equal(await page.evaluate(() => netsplitPage.probe("state").scenario), "raft/leader_crash");
  child.kill();
  await closed;
  await assert.rejects(fetch(page.url()), "the server ends with web/play");
});

test("a failed build ends web/play, and the waiting page says so", async (t) => {
  const { page, closed, says, end } = await waiting(t);
  end(1);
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
