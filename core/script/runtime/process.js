const EventEmitter = require("./events");
const { LineSource } = require("./readline");

/** A stream that passes on whole lines. @param {number} fd @param {number} kind */
function lineWriter(fd, kind) {
  let unfinished = "";
  /** @param {unknown} text @param {unknown} [encoding] @param {unknown} [done] */
  function write(text, encoding, done = encoding) {
    unfinished += text;
    for (let end; (end = unfinished.indexOf("\n")) >= 0; unfinished = unfinished.slice(end + 1)) host.output(kind, unfinished.slice(0, end));
    if (typeof done === "function") queueMicrotask(() => done());
    return true;
  }
  return Object.assign(new EventEmitter(), { fd, write });
}

const nanoseconds = () => Math.round(host.elapsed() * 1e6);
function hrtime([seconds, rest] = [0, 0]) {
  const since = nanoseconds() - seconds * 1e9 - rest;
  return [Math.floor(since / 1e9), since % 1e9];
}
hrtime.bigint = () => BigInt(nanoseconds());

module.exports = Object.assign(new EventEmitter(), {
  stdin: new LineSource("data", "\n"),
  stdout: lineWriter(1, host.LINE),
  stderr: lineWriter(2, host.LOG),
  argv: ["node", host.main],
  env: {},
  pid: host.pid,
  hrtime,
  nextTick: (/** @type {Function} */ callback, /** @type {unknown[]} */ ...values) => queueMicrotask(() => callback(...values)),
  exit: (status = 0) => host.fail(`the program called process.exit(${status})`),
});
