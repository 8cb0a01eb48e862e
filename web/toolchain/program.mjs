// A program of the page in Node.js, without its main(): for the build, and for tests.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { runInThisContext } from "node:vm";

/**
 * `name` is the stem of its files. The result calls an export with texts and numbers; `text` reads the text that one returns.
 * @typedef {(exported: string, ...values: (string | number)[]) => number} Call
 * @typedef {{ call: Call, text: (...what: Parameters<Call>) => string }} NodeProgram
 * @type {(folder: string, name: string) => Promise<NodeProgram>}
 */
export async function startProgram(folder, name) {
  const factory = name === "netsplit" ? "createNetsplit" : "createNetsplitPlayer";
  const create = runInThisContext(`${readFileSync(join(folder, `${name}.js`), "utf8")}; ${factory}`);
  const program = await create({ wasmBinary: readFileSync(join(folder, `${name}.wasm`)), noInitialRun: true });
  /** @type {Call} */
  function call(exported, ...values) {
    /** @type {number[]} */
    const held = [];
    const result = program[`_${exported}`](...values.map((value) => {
      if (typeof value === "number") return value;
      const size = program.lengthBytesUTF8(value) + 1;
      const address = program._malloc(size);
      program.stringToUTF8(value, address, size);
      held.push(address);
      return address;
    }));
    for (const address of held) program._free(address);
    return result;
  }
  return { call, text: (...what) => program.UTF8ToString(call(...what)) };
}

/** The files of the built-in scenarios by name, such as "raft/leader_crash". @type {(checkout: string) => Map<string, string>} */
export const scenarioFiles = (checkout) => new Map(["scenarios", "core/scenario/archive/superseded"].flatMap((folder) =>
  readdirSync(join(checkout, folder)).filter((entry) => !entry.includes(".")).flatMap((topic) =>
    readdirSync(join(checkout, folder, topic)).filter((file) => file.endsWith(".json")).map((file) =>
      /** @type {[string, string]} */ ([`${topic}/${file.slice(0, -".json".length)}`, join(checkout, folder, topic, file)])))).sort());

/** The paths in the site of what a player lacks for a scenario. @type {(player: NodeProgram, name: string) => string[]} */
export const missingFiles = (player, name) => player.text("netsplit_missing", name).split("\n").filter(Boolean);
