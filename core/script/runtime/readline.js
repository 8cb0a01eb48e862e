const EventEmitter = require("./events");

/** Emits each line of standard input. Lines wait until somebody listens. */
class LineSource extends EventEmitter {
  #event;
  #ending;
  /** @type {((line: string) => void)[]} */
  #readers = [];
  #receive = (/** @type {string} */ line) => {
    const reader = this.#readers.shift();
    reader?.(line + this.#ending);
    if (!this.emit(this.#event, line + this.#ending) && !reader) host.unread.push(line);
  };
  #attach() {
    host.write ??= require("./process").stdout.write;
    host.receive = this.#receive;
  }
  /** @param {string} event @param {string} ending */
  constructor(event, ending) {
    super();
    this.#event = event;
    this.#ending = ending;
  }
  /** @param {string} event @param {(line: string) => unknown} listener */
  on(event, listener, once = false) {
    super.on(event, listener, once);
    if (event !== this.#event) return this;
    this.#attach();
    if (host.unread.length > 0) queueMicrotask(() => host.unread.splice(0).forEach((line) => host.receive?.(line)));
    return this;
  }
  /** @param {(line: string) => void} reader */
  #read(reader) {
    this.#attach();
    if (host.unread.length > 0) reader(host.unread.shift() + this.#ending);
    else this.#readers.push(reader);
  }
  /** @param {string} _prompt @param {(line: string) => unknown} [callback] */
  question(_prompt, callback) {
    return new Promise((resolve) => this.#read(resolve)).then(callback);
  }
  [Symbol.asyncIterator]() {
    return { next: () => new Promise((resolve) => this.#read((value) => resolve({ value, done: false }))) };
  }
  close() {
    this.removeAllListeners(this.#event);
  }
  setEncoding() {
    return this;
  }
  resume() {
    return this;
  }
}

module.exports = { LineSource, createInterface: () => new LineSource("line", "") };
