// Writes the JSON Schema of scenarios, as the page's program gives it: node schema.mjs PROGRAM_FOLDER OUT.json
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runInThisContext } from "node:vm";

const [folder, out] = process.argv.slice(2);
const create = runInThisContext(`${readFileSync(join(folder, "netsplit.js"), "utf8")}; createNetsplit`);
const program = await create({ wasmBinary: readFileSync(join(folder, "netsplit.wasm")), noInitialRun: true });
writeFileSync(out, program.UTF8ToString(program._netsplit_schema()));
