// A player of the built page in Node.js. It gets its scenarios from the page's folder, as it does in a browser.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { missingFiles, startProgram } from "../../web/toolchain/program.mjs";
import { pageFolder } from "./browser.mjs";

/** A bit of `canOpen`. */
export const opensFigure = 1;

export async function startPlayer(program) {
  const player = await startProgram(pageFolder, program);
  const supplied = (name) => {
    for (const path of missingFiles(player, name)) player.call("netsplit_fetched", path, readFileSync(join(pageFolder, path), "utf8"));
    return name;
  };
  return {
    canOpen: (name) => player.call("netsplit_can_open", supplied(name)),
    recordsHash: (name) => player.text("netsplit_records_hash", supplied(name)),
  };
}
