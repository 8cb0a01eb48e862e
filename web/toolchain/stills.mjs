// Writes a still picture of each built-in figure in both themes, and its words: node stills.mjs PROGRAM_FOLDER SCENARIOS_FOLDER
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { scenarioNames, startProgram } from "./program.mjs";

const [folder, scenarios] = process.argv.slice(2);
const program = await startProgram(folder, "netsplit");

rmSync(join(folder, "stills"), { recursive: true, force: true });
for (const name of scenarioNames(scenarios)) {
  const { title, summary, figure } = JSON.parse(readFileSync(join(scenarios, `${name}.json`), "utf8"));
  if (!figure) continue;
  const out = join(folder, "stills", name);
  mkdirSync(dirname(out), { recursive: true });
  for (const [dark, theme] of ["light", "dark"].entries()) writeFileSync(`${out}.${theme}.svg`, program.text("netsplit_still", name, dark));
  writeFileSync(`${out}.json`, JSON.stringify({ title, summary, caption: figure.caption }));
}
writeFileSync(join(folder, "stills.done"), "");
