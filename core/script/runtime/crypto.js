// All of this comes from the run's seed, and none of it is secret.

/** @param {number} from @param {number} [to] @returns {number} */
const randomInt = (from, to) => (to === undefined ? randomInt(0, from) : from + Math.floor(Math.random() * (to - from)));
/** @param {number} digits At most 12. */
const hex = (digits) => randomInt(16 ** digits).toString(16).padStart(digits, "0");
const randomUUID = () => `${hex(8)}-${hex(4)}-4${hex(3)}-${randomInt(8, 12).toString(16)}${hex(3)}-${hex(12)}`;

/** @param {Uint8Array} array */
function getRandomValues(array) {
  for (let i = 0; i < array.length; i++) array[i] = randomInt(2 ** 32);
  return array;
}

/** @param {number} count */
function randomBytes(count) {
  const bytes = getRandomValues(new Uint8Array(count));
  /** @param {string} [encoding] */
  bytes.toString = (encoding) => {
    if (encoding !== "hex") throw host.unsupported('Scripts have only the encoding "hex"');
    return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
  };
  return bytes;
}

module.exports = { randomInt, randomUUID, randomBytes, getRandomValues };
