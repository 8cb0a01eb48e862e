// The first code of every node: the globals of Node.js, `require`, and the entry points that the interpreter calls.
// The other files of this folder are compiled only if a program asks for them.

/** @type {Map<string, { exports: any }>} */
const loaded = new Map();
/** @type {Map<number, Timeout>} */
const timers = new Map();
let lastTimer = 0;

/** The file that a `require` or an `import` means. @param {string} from @param {string} name */
function resolve(from, name) {
  if (from.startsWith("node:")) return name.replace("./", "node:");
  if (!name.startsWith(".")) {
    const builtIn = "node:" + name.replace(/^node:/, "").replace(/^(readline|assert)\/\w+$/, "$1").replace("/", "_");
    if (builtIn !== "node:boot" && host.source(builtIn) !== null) return builtIn;
    throw host.unsupported(`Scripts have no module "${name}". Bundle a package into your file, or run Node.js itself with --bin`);
  }
  const parts = from.split("/").slice(0, -1);
  for (const part of name.split("/")) {
    if (part === ".." && parts.length > 0 && parts.at(-1) !== "..") parts.pop();
    else if (part !== "." && part !== "") parts.push(part);
  }
  const file = ["", ".js", ".json", "/index.js"].map((ending) => parts.join("/") + ending).find((path) => host.source(path) !== null) ??
    typeScriptFile(parts.join("/"));
  if (!file) throw new Error(`Cannot find the file "${name}"`);
  return file;
}

/** TypeScript also names a file by the JavaScript that it would become. @param {string} path */
function typeScriptFile(path) {
  return [path + ".ts", path + "/index.ts", path.replace(/js$/, "ts")].find((file) => host.source(file) !== null);
}

/** @param {string} file */
function isModule(file) {
  return file.endsWith(".mjs") || /^(import[ {"']|export |(for |(const|let|var) [^=\n]+= )?await )/m.test(host.source(file) ?? "");
}

/** @param {string} file */
function load(file) {
  const known = loaded.get(file);
  if (known) return known.exports;
  const own = { exports: {} };
  loaded.set(file, own);
  const ownRequire = (/** @type {string} */ name) => load(resolve(file, name));
  ownRequire.main = loaded.get(host.main);
  if (file.endsWith(".json")) own.exports = JSON.parse(host.source(file) ?? "");
  else host.compile(file).call(own.exports, own.exports, ownRequire, own, file.startsWith("node:") ? host : file, ".");
  return own.exports;
}

/** The source that an `import` of this file gets. @param {string} file */
function moduleSource(file) {
  if (isModule(file)) return host.source(file);
  const names = Object.keys(load(file)).filter((name) => /^[A-Za-z_$][\w$]*$/.test(name) && name !== "default");
  const lines = names.map((name, i) => `const _${i} = all.${name}; export { _${i} as ${name} };`);
  return `const all = require(${JSON.stringify(file.startsWith("node:") ? file : "./" + file)}); export default all;${lines.join("")}`;
}

class Timeout {
  #id = 0;
  #run;
  #repeats;
  /** @param {Function} callback @param {number} ms @param {unknown[]} values @param {boolean} repeats */
  constructor(callback, ms, values, repeats) {
    if (typeof callback !== "function") throw new TypeError("A timer needs a function as its first argument");
    this.#run = values.length > 0 ? () => callback(...values) : callback;
    this.#repeats = repeats;
    this.ms = ms;
    this.refresh();
  }
  // A new id each time, since the old timer may have fired already and wait behind a pause.
  refresh() {
    this.close();
    this.#id = ++lastTimer;
    timers.set(this.#id, this);
    host.output(host.ARM, "", this.#id, this.ms);
    return this;
  }
  close() {
    if (timers.delete(this.#id)) host.output(host.CANCEL, "", this.#id);
  }
  fire() {
    if (this.#repeats) host.output(host.ARM, "", this.#id, this.ms);
    else timers.delete(this.#id);
    this.#run();
  }
  ref() {
    return this;
  }
  unref() {
    return this;
  }
  valueOf() {
    return this.#id;
  }
}

/** @param {boolean} repeats @returns {(callback: Function, ms: number, ...values: unknown[]) => Timeout} */
const timerFunction = (repeats) => (callback, ms, ...values) => new Timeout(callback, ms >= 1 && ms < 2 ** 31 ? +ms : 1, values, repeats);
/** @param {unknown} timer */
const clearTimer = (timer) => timers.get(Number(timer))?.close();

/** @param {unknown[]} values */
const format = (values) => (values.length === 1 && typeof values[0] === "string" ? values[0] : load("node:util").format(...values));
/** @param {unknown[]} values */
const log = (...values) => host.output(host.LOG, format(values));
/** Standard output carries the messages of a program that reads standard input. @param {unknown[]} values */
const print = (...values) => (host.write ? host.write(format(values) + "\n") : log(...values));

Object.assign(globalThis, {
  global: globalThis,
  require: (/** @type {string} */ name) => load(resolve("", name)),
  console: { log: print, info: print, debug: print, warn: log, error: log, trace: log },
  setTimeout: timerFunction(false),
  setInterval: timerFunction(true),
  setImmediate: (/** @type {Function} */ callback, /** @type {unknown[]} */ ...values) => new Timeout(callback, 0.1, values, false),
  clearTimeout: clearTimer,
  clearInterval: clearTimer,
  clearImmediate: clearTimer,
  queueMicrotask: (/** @type {() => void} */ callback) => void Promise.resolve().then(() => callback()),
  structuredClone: (/** @type {unknown} */ value) => load("node:util").clone(value),
  performance: { now: host.elapsed },
});
for (const name of ["process", "crypto"]) Object.defineProperty(globalThis, name, { get: () => load("node:" + name), configurable: true });

/** In the order of Input::Kind. @type {((text: string, id: number) => unknown)[]} */
const events = [
  (disk, pid) => {
    Object.assign(host, { disk, pid });
    return isModule(host.main) ? host.import(host.main) : void load(host.main);
  },
  (line) => (host.receive ? host.receive(line) : host.unread.push(line)),
  (_, id) => timers.get(id)?.fire(),
  (_, id) => host.synced?.(id),
  () => host.report?.(),
];
host.unread = [];
host.unsupported = (text) => Object.assign(new Error(text), { name: "Not supported", unsupported: true });

/** Null if the program handles it. @param {any} error @param {string} event */
function describeError(error, event) {
  if (loaded.get("node:process")?.exports.emit(event, error)) return null;
  return error instanceof Error ? `${error.name}: ${error.message}`.replaceAll("\n", " ") + "\n" + error.stack : `Uncaught ${format([error])}`;
}

Object.assign(exports, events, { resolve, moduleSource, describeError });
