// Writes the JSON Schema of scenarios, as the workbench gives it: node schema.mjs PROGRAM_FOLDER OUT.json
import { writeFileSync } from "node:fs";
import { startProgram } from "./program.mjs";

const [folder, out] = process.argv.slice(2);
writeFileSync(out, (await startProgram(folder, "netsplit")).text("netsplit_schema"));
