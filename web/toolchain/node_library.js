// What the programs for Node.js get from it. Emscripten reads this file when it links them.
/* global mergeInto, LibraryManager, require, UTF8ToString */
// @ts-expect-error both names exist only in Emscripten's linker
mergeInto(LibraryManager.library, {
  // Emscripten's own isatty() takes every standard stream for a terminal.
  node_isatty: function (/** @type {number} */ descriptor) { return require("tty").isatty(descriptor); },
  // Emscripten's own environment has an invented HOME.
  node_is_home: function (/** @type {number} */ path) {
    const home = require("os").homedir();
    // @ts-expect-error this name, too, exists only there
    return require("fs").existsSync(home) && require("fs").realpathSync(home) === UTF8ToString(path);
  },
});
