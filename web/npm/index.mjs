// The package in Node.js; browser.mjs is the same for a browser.
import { spawn } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { serve as serveFolder } from "../toolchain/serve.mjs";

export { embed } from "../page/netsplit-embed.mjs";

/** @type {typeof import("./index.d.ts").page} */
export const page = fileURLToPath(new URL("../page/", import.meta.url));

/** @type {typeof import("./index.d.ts").serve} */
export async function serve({ port = 0 } = {}) {
  const server = await serveFolder(page, port);
  return { address: `http://localhost:${server.port}/`, close: server.close };
}

/**
 * A process of its own, so that whoever calls goes on meanwhile.
 * @type {(words: string[]) => Promise<{ status: number | null, said: string, complaint: string }>}
 */
function program(words) {
  return new Promise((done, failed) => {
    const child = spawn(process.execPath, [fileURLToPath(new URL("./program.mjs", import.meta.url)), ...words],
      { stdio: ["ignore", "pipe", "pipe"] });
    let said = "";
    let complaint = "";
    child.stdout.setEncoding("utf8").on("data", (/** @type {string} */ text) => { said += text; });
    child.stderr.setEncoding("utf8").on("data", (/** @type {string} */ text) => { complaint += text; });
    child.on("error", failed).on("close", (status) => done({ status, said, complaint }));
  });
}

/** @type {typeof import("./index.d.ts").run} */
export async function run(what, { seed, until, mutation, set = {}, allowCode = false } = {}) {
  const options = Object.entries({ seed, until, mutation }).flatMap(([name, value]) => value === undefined ? [] : [`--${name}=${value}`]);
  for (const [path, value] of Object.entries(set)) options.push(`--set=${path}=${typeof value === "string" ? value : JSON.stringify(value)}`);
  if (allowCode === true) options.push("--allow-code");
  const text = typeof what === "object" ? JSON.stringify(what) : what.trimStart().startsWith("{") ? what : undefined;
  const folder = text === undefined ? undefined : await mkdtemp(join(tmpdir(), "netsplit-"));
  try {
    const file = folder && join(folder, "scenario.json");
    if (file) await writeFile(file, /** @type {string} */ (text));
    const { status, said, complaint } = await program(["run", "--format=json", ...options, "--", file ?? /** @type {string} */ (what)]);
    if (status !== 0 && status !== 1) {
      const message = (file ? complaint.replaceAll(file, "scenario") : complaint).replaceAll("--allow-code", "the option allowCode: true");
      throw new Error(message.trim() || `netsplit ended with status ${status}`);
    }
    return JSON.parse(said);
  } finally {
    if (folder) await rm(folder, { recursive: true });
  }
}
