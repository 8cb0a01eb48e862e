// Writes two still pictures of each built-in figure in both themes, and its words. One is its last frame. The other, NAME.early, stands
// for its lesson and its incident, whose answers it must not give away. Usage: node stills.mjs PROGRAM_FOLDER CHECKOUT
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { scenarioFiles, startProgram } from "./program.mjs";

const [folder, checkout] = process.argv.slice(2);
const program = await startProgram(folder, "netsplit");

rmSync(join(folder, "stills"), { recursive: true, force: true });
for (const [name, file] of scenarioFiles(checkout)) {
  const { title, summary, figure, incident } = JSON.parse(readFileSync(file, "utf8"));
  if (!figure) continue;
  const out = join(folder, "stills", name);
  mkdirSync(dirname(out), { recursive: true });
  for (const [stem, percent] of [[`${out}.early`, incident ? 0 : 15], [out, 100]])
    for (const [dark, theme] of ["light", "dark"].entries())
      writeFileSync(`${stem}.${theme}.svg`, program.text("netsplit_still", name, dark, percent));
  writeFileSync(`${out}.json`, JSON.stringify({ title, summary, caption: figure.caption }));
}
writeFileSync(join(folder, "stills.done"), "");
