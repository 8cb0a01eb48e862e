/** @param {unknown} value */
function inspect(value) {
  if (typeof value !== "object" || value instanceof Error) return String(value);
  try {
    const plain = JSON.stringify(value);
    // Collections come out empty. A replacer is several times slower, so it is used only then.
    return plain.includes("{}") ? JSON.stringify(value, (_, part) => (part instanceof Map || part instanceof Set ? [...part] : part)) : plain;
  } catch {
    return "[an object that is not JSON]";
  }
}

/** @param {unknown[]} values */
function format(...values) {
  if (typeof values[0] === "string" && values[0].includes("%"))
    values[0] = values[0].replace(/%[sdifoOj]/g, (mark) => {
      if (values.length < 2) return mark;
      const [value] = values.splice(1, 1);
      return mark === "%j" ? JSON.stringify(value) : inspect(value);
    });
  return values.map(inspect).join(" ");
}

/** @param {any} value @returns {any} */
function clone(value, copies = new Map()) {
  if (typeof value !== "object" || value === null) return value;
  if (copies.has(value)) return copies.get(value);
  if (value instanceof Date) return new Date(value);
  /** @type {any} */
  const copy = value instanceof Map ? new Map() : value instanceof Set ? new Set() : Array.isArray(value) ? [] : {};
  copies.set(value, copy);
  if (value instanceof Map) for (const [key, item] of value) copy.set(clone(key, copies), clone(item, copies));
  else if (value instanceof Set) for (const item of value) copy.add(clone(item, copies));
  else for (const key of Object.keys(value)) copy[key] = clone(value[key], copies);
  return copy;
}

/** @param {any} a @param {any} b @returns {boolean} */
function isDeepStrictEqual(a, b) {
  if (typeof a !== "object" || typeof b !== "object" || !a || !b) return Object.is(a, b);
  if (Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false;
  if (a instanceof Date) return +a === +b;
  if (a instanceof Map || a instanceof Set) return a.size === b.size && [...a].every((x) => [...b].some((y) => isDeepStrictEqual(x, y)));
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => key in b && isDeepStrictEqual(a[key], b[key]));
}

/** @param {Function} original @returns {(...values: any[]) => Promise<unknown>} */
function promisify(original) {
  if (original === setTimeout) return require("./timers_promises").setTimeout;
  return (...values) => new Promise((resolve, reject) => {
    original(...values, (/** @type {unknown} */ error, /** @type {unknown} */ result) => (error ? reject(error) : resolve(result)));
  });
}

/** @param {unknown} _options @param {unknown[]} values */
const formatWithOptions = (_options, ...values) => format(...values);
/** @param {Function} original */
const deprecate = (original) => original;

module.exports = { inspect, format, formatWithOptions, deprecate, clone, isDeepStrictEqual, promisify };
