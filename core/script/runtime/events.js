/** @typedef {(...values: any[]) => unknown} Listener */

class EventEmitter {
  static EventEmitter = EventEmitter;
  /** @param {EventEmitter} emitter @param {string} event */
  static once = (emitter, event) => new Promise((resolve) => emitter.once(event, (...values) => resolve(values)));

  /** @type {Map<string, { listener: Listener, once: boolean }[]>} */
  #entries = new Map();

  /** @param {string} event @param {Listener} listener */
  on(event, listener, once = false) {
    this.#entries.set(event, [...(this.#entries.get(event) ?? []), { listener, once }]);
    return this;
  }
  /** @param {string} event @param {Listener} listener */
  addListener(event, listener) {
    return this.on(event, listener);
  }
  /** @param {string} event @param {Listener} listener */
  once(event, listener) {
    return this.on(event, listener, true);
  }
  /** @param {string} event @param {Listener} listener */
  off(event, listener) {
    const left = this.#entries.get(event)?.filter((entry) => entry.listener !== listener) ?? [];
    if (left.length > 0) this.#entries.set(event, left);
    else this.#entries.delete(event);
    return this;
  }
  /** @param {string} [event] */
  removeAllListeners(event) {
    if (event === undefined) this.#entries.clear();
    else this.#entries.delete(event);
    return this;
  }
  /** @param {string} event */
  listenerCount(event) {
    return this.#entries.get(event)?.length ?? 0;
  }
  setMaxListeners() {
    return this;
  }
  /** @param {string} event @param {unknown[]} values */
  emit(event, ...values) {
    const entries = this.#entries.get(event);
    if (!entries) return false;
    for (const { listener, once } of entries) {
      if (once) this.off(event, listener);
      listener.apply(this, values);
    }
    return true;
  }
}

Object.assign(EventEmitter.prototype, { removeListener: EventEmitter.prototype.off });
module.exports = EventEmitter;
