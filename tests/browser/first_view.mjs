// What somebody sees of a page whose rest of the program has not come: watched, it tells which functions the first part of the
// program must hold (web/toolchain/split.py).
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { address, open, pageFolder, root } from "./browser.mjs";

const linked = join(root, "build/wasm/page/linked/netsplit.wasm");
const names = join(root, "web/toolchain/first_view.txt");
const features = ["--enable-exception-handling", "--enable-mutable-globals", "--enable-sign-ext", "--enable-nontrapping-float-to-int"];

// Screens that lay the page out in different ways.
export const screens = [
  { width: 1280, height: 800 },
  { width: 390, height: 844, dark: false, scale: 2 },
  { width: 844, height: 390, reduced: true },
];

// Opens the page as somebody comes who asked for nothing, with the rest of the program on its way: answer(route) says for
// each time that it is asked for what comes of that.
export async function openWithoutRest(t, answer = () => {}, options = {}) {
  const { page, errors } = await open(t, { ...options, address: false });
  await page.route("**/netsplit-rest.wasm*", answer);
  await page.goto(await address(options.folder));
  await page.waitForFunction(() => performance.getEntriesByName("netsplit-first-frame").length);
  return { page, errors };
}

// The page with a program that remembers which of its functions ran.
function watchedPage() {
  const folder = join(root, "build/first-view");
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  cpSync(pageFolder, folder, { recursive: true });
  execFileSync("wasm-split", ["--instrument", linked, ...features, "-o", join(folder, "netsplit.wasm")]);
  return folder;
}

// Options for openWithoutRest: a first part that tells of each of its loads. window.reads then has how many there were, and the
// addresses of those that met data of the rest, which would be zeros.
export function watchedReads() {
  const folder = join(root, "build/first-reads");
  rmSync(folder, { recursive: true, force: true });
  cpSync(pageFolder, folder, { recursive: true });
  execFileSync("wasm-opt", ["--instrument-memory", join(pageFolder, "netsplit.wasm"), ...features, "-o", join(folder, "netsplit.wasm")]);
  const spans = readFileSync(join(root, "build/wasm/page/netsplit.wasm.later_data"), "utf8").trim().split("\n")
    .map((line) => line.split(" ").map(Number));
  const watch = (later) => {
    const absent = new Uint8Array(later.at(-1)[1]);
    for (const [begin, end] of later) absent.fill(1, begin, end);
    const reads = window.reads = { count: 0, early: new Set() };
    const told = {
      load_ptr(_, bytes, offset, pointer) {
        reads.count++;
        if (pointer + offset < absent.length && absent[pointer + offset]) reads.early.add(pointer + offset);
        return pointer;
      },
      store_ptr: (_, bytes, offset, pointer) => pointer,
    };
    const env = new Proxy(told, { get: (_, name) => told[name] ?? ((id, value) => value) });
    const instantiate = WebAssembly.instantiate;
    WebAssembly.instantiate = (module, imports) => instantiate(module, { ...imports, env });
  };
  return { folder, init: `(${watch})(${JSON.stringify(spans)})` };
}

// Writes down what runs when `see` does something with each of the screens.
export async function record(t, see) {
  const folder = watchedPage();
  const profiles = [];
  for (const screen of screens) {
    const page = await see({ ...screen, folder, init: () => {
      const instantiate = WebAssembly.instantiate;
      WebAssembly.instantiate = async (...values) => {
        const instance = await instantiate(...values);
        if (instance.exports?.__write_profile) window.watched = instance.exports;
        return instance;
      };
    } });
    const profile = await page.evaluate(() => {
      const { watched } = window;
      const memory = Object.values(watched).find((exported) => exported instanceof WebAssembly.Memory);
      const at = memory.buffer.byteLength;
      memory.grow(16);
      const bytes = new Uint8Array(memory.buffer, at, watched.__write_profile(at, 16 * 65536));
      return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
    });
    await page.close();
    profiles.push(join(folder, `${profiles.length}.profile`));
    writeFileSync(profiles.at(-1), Buffer.from(profile, "base64"));
  }
  execFileSync("python3", [join(root, "web/toolchain/split.py"), "record", linked, names, ...profiles]);
}

// The functions that were called before the rest of the program was there, by their names.
export async function earlyCalls(page) {
  const slots = await page.evaluate(() => netsplitPage.early);
  const named = new Map(readFileSync(join(root, "build/wasm/page/netsplit.wasm.later"), "utf8").split("\n")
    .map((line) => [line.slice(0, line.indexOf(" ")), line.slice(line.indexOf(" ") + 1)]));
  return slots.map((slot) => named.get(slot) ?? slot).join("\n");
}
