/** @param {number} ms @param {unknown} [value] */
exports.setTimeout = (ms, value) => new Promise((resolve) => setTimeout(resolve, ms, value));
