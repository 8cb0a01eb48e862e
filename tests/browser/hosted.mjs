// A host with a copy of the page, which may get another version.
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { createHash } from "node:crypto";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { browser, pageFolder, paintForNobody, pretendGraphicsCard, watchPolicy } from "./harness.mjs";
import { serve } from "../../web/toolchain/serve.mjs";

// A copy of the page that may be changed, on a server that may be stopped.
export async function place(t) {
  const folder = await mkdtemp(join(tmpdir(), "netsplit-"));
  t.after(() => rm(folder, { recursive: true }));
  await cp(pageFolder, folder, { recursive: true });
  const server = await serve(folder, 0, "/a/sub/folder/");
  t.after(() => server.close());
  const context = await (await browser()).newContext({ viewport: { width: 1280, height: 800 }, deviceScaleFactor: 0.5 });
  t.after(() => context.close());
  for (const script of [pretendGraphicsCard, paintForNobody]) await context.addInitScript(script);
  await watchPolicy(t, context);
  return { folder, server, context, base: `http://localhost:${server.port}/a/sub/folder/` };
}

// Another version: the same page with another stamp wherever the build puts one.
export async function publishAnother(folder) {
  const sums = /const files = (\{.*?\});/s;
  const worker = await readFile(join(folder, "sw.js"), "utf8");
  const old = /const version = "(\w+)"/.exec(worker)[1];
  const next = "fedcba987654";
  const files = JSON.parse(sums.exec(worker)[1]);
  for (const name of Object.keys(files).filter((each) => /^[^/]*\.(html|js|wasm)$/.test(each))) {
    const bytes = Buffer.from((await readFile(join(folder, name), "latin1")).replaceAll(old, next), "latin1");
    await writeFile(join(folder, name), bytes);
    files[name] = createHash("sha256").update(bytes).digest("hex");
  }
  await writeFile(join(folder, "sw.js"), worker.replaceAll(old, next).replace(sums, () => `const files = ${JSON.stringify(files)};`));
  return next;
}

export const kept = (page) => page.evaluate(async () => {
  const { active } = await navigator.serviceWorker.ready;
  if (active.state !== "activated") await new Promise((done) => active.addEventListener("statechange", done));
});
export const version = (page) => page.evaluate(() => document.querySelector("script[data-version]").dataset.version);
