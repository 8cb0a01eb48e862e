// Writes what a player can open, and with which files, for page.py: node can_open.mjs PROGRAM_FOLDER PLAYER CHECKOUT
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { missingFiles, scenarioFiles, startProgram } from "./program.mjs";

const [folder, name, checkout] = process.argv.slice(2);
const player = await startProgram(folder, name);
const figureOfHome = "tour/consensus";
const opensAddress = 8;

// All are asked before any file is supplied, since scenarios share files.
const sources = scenarioFiles(checkout);
const files = new Map([...sources.keys()].map((scenario) => [scenario, missingFiles(player, scenario)]));
const home = { bits: opensAddress, files: [...new Set([...missingFiles(player, ""), ...missingFiles(player, figureOfHome)])] };
const sourceOf = (/** @type {string} */ path) =>
  sources.get(path.slice("scenarios/".length, -".json".length)) ?? join(checkout, path.replace("scenarios/", "core/scenario/"));
for (const path of new Set([...files.values()].flat()))
  player.call("netsplit_fetched", path, readFileSync(sourceOf(path), "utf8"));

const scenarios = [...files].map(([scenario, paths]) => [scenario, { bits: player.call("netsplit_can_open", scenario), files: paths }]);
writeFileSync(join(folder, `${name}.opens.json`), JSON.stringify(Object.fromEntries([["", home], ...scenarios])));
