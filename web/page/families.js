// Brings the large families, which are parts of the program of their own, before anything calls them: a call would have to load its
// family while the whole page waits (web/platform/browser/parts.js). page.js loads this with the rest of the program.
"use strict";

(() => {
  const { call, tr, trf } = netsplitPage;
  /** @type {Record<string, string[]>} */
  const builtIn = {/*@USERS@*/}; // For each of these families, the built-in scenarios that have its roles.
  const largestLink = 256 * 1024; // Inflated. The program refuses what is longer.
  const patience = 400; // Milliseconds that a family may take without a word.
  const apart = () => netsplitPage.parts()?.familiesApart?.() ?? [];

  // A role is called "family.role". The text may also be, or quote, the name of a built-in scenario.
  const lacking = (/** @type {string} */ text) => apart().filter((family) => text.includes(`"${family}.`) ||
    builtIn[family]?.some((name) => text === name || text.includes(`"${name}"`)));
  const load = async (/** @type {string[]} */ families) => {
    await Promise.all(families.map((family) => netsplitPage.parts().loadFamily?.(family)));
  };

  const linkIn = (/** @type {string} */ text) => /^\s*(?:\S*#)?v1\.([\w-]+)\s*$/.exec(text)?.[1];
  async function inflated(/** @type {string} */ link) {
    let text = "";
    try {
      const bytes = Uint8Array.from(atob(link.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
      const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw")).pipeThrough(new TextDecoderStream()).getReader();
      for (let piece; text.length < largestLink && !(piece = await reader.read()).done;) text += piece.value;
    } catch { /* The program says what is wrong with a link. */ }
    return text;
  }

  /** @type {Families["bring"]} */
  async function bring(text) {
    const link = linkIn(text);
    await load(lacking(link ? await inflated(link) : text));
  }

  const textOf = (/** @type {string} */ name) => name.startsWith("mine/") ? netsplitPage.kept(name) : name;
  /** @type {Record<string, (...values: any[]) => string>} */
  const textOpenedBy = {
    netsplit_file: (_, bytes) => new TextDecoder().decode(bytes),
    netsplit_paste: (text) => text,
    netsplit_hash: (text) => text,
    netsplit_named: textOf,
  };

  /** @type {object | null} */
  let awaited = null; // Stands for the opening that waits.
  function overtake() {
    if (awaited) document.getElementById("rest").hidden = true;
    awaited = null;
  }

  /** @type {Families["before"]} */
  async function before([name, ...values], open) {
    if (!textOpenedBy[name]) return open();
    const text = apart().length ? textOpenedBy[name](...values) : "";
    overtake();
    if (!linkIn(text) && !lacking(text).length) return open();
    const mine = awaited = {};
    const slow = setTimeout(() => {
      if (awaited !== mine) return;
      document.getElementById("rest-text").textContent = tr("Loading the rest of Netsplit …");
      document.getElementById("rest-again").hidden = true;
      document.getElementById("rest").hidden = false;
    }, patience);
    const trouble = await bring(text).then(() => "", (error) => String(error.message || error));
    clearTimeout(slow);
    if (awaited !== mine) return undefined;
    overtake();
    if (!trouble) return open();
    call("netsplit_refused", tr("A part of Netsplit"), trf("could not be loaded ({}); check the connection", trouble));
    return undefined;
  }

  netsplitPage.families = { lacking, textOf, bring, before, overtake, bringAll: () => load(apart()) };
})();
