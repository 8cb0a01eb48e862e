#!/usr/bin/env node
// The command line program as WebAssembly, with the words and exit statuses of the native one; and `netsplit serve`, for which that
// has no page at hand.
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { serve } from "../toolchain/serve.mjs";

const help = `Serve the page on this machine
Usage: netsplit serve [--port NUMBER]

  --port NUMBER   8080 if not given; 0 for any free one`;

/** @type {(words: string[]) => Promise<string>} */
async function serveThePage(words) {
  const { values } = parseArgs({ args: words, options: { port: { type: "string", default: "8080" }, help: { type: "boolean", short: "h" } } });
  if (values.help) return help;
  const port = Number(values.port);
  if (!/^\d+$/.test(values.port) || port > 65535) throw new Error(`--port: found "${values.port}", expected a number up to 65535`);
  const server = await serve(fileURLToPath(new URL("../page/", import.meta.url)), port);
  return `Netsplit is on http://localhost:${server.port} (Ctrl+C stops it)`;
}

if (process.argv[2] === "serve") {
  try {
    console.log(await serveThePage(process.argv.slice(3)));
  } catch (thrown) {
    const error = /** @type {NodeJS.ErrnoException} */ (thrown);
    console.error(error.code === "EADDRINUSE" ? "netsplit: that port is taken by another program: choose one with --port" : `netsplit: ${error.message}`);
    process.exitCode = 2;
  }
} else {
  createRequire(import.meta.url)("../program/netsplit.cjs");
}
