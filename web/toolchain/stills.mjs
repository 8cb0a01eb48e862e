// Writes a still picture of each built-in figure in both themes, and its words: node stills.mjs PROGRAM_FOLDER SCENARIOS_FOLDER
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runInThisContext } from "node:vm";

const [folder, scenarios] = process.argv.slice(2);
const create = runInThisContext(`${readFileSync(join(folder, "netsplit.js"), "utf8")}; createNetsplit`);
const program = await create({ wasmBinary: readFileSync(join(folder, "netsplit.wasm")), noInitialRun: true });
const longestName = 256;
const name = program._malloc(longestName);

rmSync(join(folder, "stills"), { recursive: true, force: true });
for (const topic of readdirSync(scenarios).filter((entry) => !entry.includes(".")))
  for (const file of readdirSync(join(scenarios, topic)).filter((entry) => entry.endsWith(".json"))) {
    const { title, summary, figure } = JSON.parse(readFileSync(join(scenarios, topic, file), "utf8"));
    if (!figure) continue;
    const scenario = `${topic}/${file.replace(".json", "")}`;
    const out = join(folder, "stills", scenario);
    mkdirSync(join(folder, "stills", topic), { recursive: true });
    program.stringToUTF8(scenario, name, longestName);
    for (const [dark, theme] of ["light", "dark"].entries())
      writeFileSync(`${out}.${theme}.svg`, program.UTF8ToString(program._netsplit_still(name, dark)));
    writeFileSync(`${out}.json`, JSON.stringify({ title, summary, caption: figure.caption }));
  }
writeFileSync(join(folder, "stills.done"), "");
