// The pages in the files of a release, unpacked outside the checkout: node tests/browser/release.mjs FOLDER
import { test } from "node:test";
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { address, browser, ready, root } from "./harness.mjs";
import { until, widget } from "./hands.mjs";

const name = `netsplit-${JSON.parse(readFileSync(join(root, "package.json"), "utf8")).version}`;
const packages = [
  { file: `${name}-site.tar.gz`, module: "tarfile", addressIn: (folder) => address(join(folder, `${name}-site`)) },
  { file: `${name}.tgz`, module: "tarfile", addressIn: (folder) => address(join(folder, "package/page")) },
  { file: `${name}-offline.zip`, module: "zipfile", addressIn: (folder) => `file://${folder}/netsplit/` },
];

for (const { file, module, addressIn } of packages) {
  test(`${file} plays a run, opens a lesson and has the manual`, async (t) => {
    const folder = mkdtempSync(join(tmpdir(), "netsplit-"));
    t.after(() => rmSync(folder, { recursive: true }));
    execFileSync("python3", ["-m", module, "-e", join(process.argv[2], file), folder]);
    const base = await addressIn(folder);
    const page = await (await browser()).newPage({ serviceWorkers: "block", deviceScaleFactor: 0.5 });
    t.after(() => page.close());
    const errors = [];
    page.on("pageerror", (error) => errors.push(String(error)));

    await page.goto(`${base}index.html?scenario=raft/steady_state&step=0`);
    await ready(page, errors);
    await until(page, (s) => s.time_ns > 0, "a run that plays");
    await page.goto(`${base}index.html?scenario=tour/one_server`);
    await ready(page, errors);
    await widget(page, "lesson.story");
    await page.goto(`${base}manual/check/ci.html`);
    await page.getByRole("heading", { name: "The drill in CI" }).waitFor();
    assert.deepEqual(errors, []);
  });
}
