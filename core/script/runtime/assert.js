const { inspect, isDeepStrictEqual } = require("./util");

/** @param {unknown} condition */
function assert(condition, message = "the condition is false") {
  if (!condition) throw Object.assign(new Error(message), { name: "AssertionError" });
}

/** @param {(a: unknown, b: unknown) => boolean} holds @returns {(a: unknown, b: unknown, message?: string) => void} */
const comparison = (holds) => (a, b, message) => {
  if (!holds(a, b)) assert(false, message ?? `comparing ${inspect(a)} with ${inspect(b)}`);
};
/** @param {unknown} a @param {unknown} b */
const isLooselyEqual = (a, b) => a == b; // eslint-disable-line eqeqeq -- Node.js defines assert.equal so.

module.exports = Object.assign(assert, {
  ok: assert,
  strict: assert,
  equal: comparison(isLooselyEqual),
  notEqual: comparison((a, b) => !isLooselyEqual(a, b)),
  strictEqual: comparison(Object.is),
  notStrictEqual: comparison((a, b) => !Object.is(a, b)),
  deepEqual: comparison(isDeepStrictEqual),
  deepStrictEqual: comparison(isDeepStrictEqual),
});
