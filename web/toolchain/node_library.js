// What the programs for Node.js get from it. Emscripten reads this file when it links them.
/* global mergeInto, LibraryManager, require */
// @ts-expect-error both names exist only in Emscripten's linker
mergeInto(LibraryManager.library, {
  // Emscripten's own isatty() takes every standard stream for a terminal.
  node_isatty: function (/** @type {number} */ descriptor) { return require("tty").isatty(descriptor); },
});
