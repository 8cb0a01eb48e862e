// One's own scenarios: whatever was written, drawn, dropped, pasted or changed stays in this browser until it is removed.
//
// store.js keeps them. An id is an address, "?scenario=mine/shop"; times are milliseconds since 1970. What was removed can be put back
// for 30 days.
// All of them in one file, which can be dropped on the page again:
//   { "netsplit": "scenarios", "version": 1, "scenarios": [{ "id", "name", "text", "changed" }] }
// If code was written in its editor, the file also has "code": what the store holds under "code/", by key.
// "code_version" is the version of that code, and 1 if it is missing. "texts" has drafts, scripts, faults and progress, by their names
// in the store, and "faults_version" the version of those faults.
"use strict";

(() => {
  const { call, store, tell, tr, trf } = netsplitPage;
  const version = 1;
  const binned = 30 * 24 * 3600 * 1000; // Milliseconds.

  // ---- names ----

  const titleOf = (/** @type {string} */ text) => netsplitPage.text("netsplit_title", text).trim();

  // ---- what is done with them ----

  const now = () => Date.now();
  const there = () => store.scenarios().filter((one) => !one.removed).sort((a, b) => b.changed - a.changed);
  const encode = (/** @type {string} */ text) => new TextEncoder().encode(text);
  const save = (/** @type {OwnScenario} */ { id, text }) => netsplitPage.saveScenario(id, text);

  /** @type {Mine["add"]} */
  function add(name, text) {
    const same = there().find((one) => one.text === text);
    if (same) return same;
    const title = titleOf(text) || name;
    let shown = title;
    for (let number = 2; there().some((one) => one.name === shown); number++) shown = `${title} (${number})`;
    const one = { id: store.freeId(name), name: shown, text, changed: now(), removed: 0 };
    store.writeScenario(one);
    return one;
  }

  // A copy keeps its name until it gets another title.
  /** @type {Mine["withText"]} */
  function withText(one, text) {
    const title = titleOf(text);
    return { ...one, name: title && title !== one.name && title !== titleOf(one.text) ? title : one.name, text, changed: now() };
  }

  const writtenCode = () => store.list("code/").map(({ name, text }) => [name.slice("code/".length), text]);

  // Homework is left out: it has a file of its own, and a student's name.
  const isExported = (/** @type {string} */ name) => /^(draft|lesson_draft|faults|figure|lesson)\/|^sessions$/.test(name);
  const otherTexts = () => store.list("").filter(({ name }) => isExported(name)).map(({ name, text }) => [name, text]);

  /** What this browser has already stays. `places` has the scenarios that got another id here.
   * @type {(texts: Record<string, unknown>, places: Map<string, string>) => void} */
  function takeTexts(texts, places) {
    for (const [saved, text] of Object.entries(texts).filter(([name, value]) => isExported(name) && typeof value === "string")) {
      const name = saved.replace(/^(\w+\/(?:mine\/)?)(.*)/s, (_, kind, id) => kind + (places.get(id) ?? id));
      const own = store.read(name);
      if (!own) store.replace(name, String(text), "");
      else if (own !== text && store.kindOf(name)) store.keepCopy(name, String(text));
    }
  }

  // Code that this browser already has for an exercise stays. Returns what became of it, in words.
  function takeCode(/** @type {Record<string, unknown>} */ code) {
    const programs = Object.entries(code);
    const left = programs.filter(([key, files]) => {
      const own = store.read(`code/${key}`);
      return own ? own !== files : !store.replace(`code/${key}`, String(files), "");
    }).length;
    if (left > 0) return " " + trf("{} of its {} programs were left out, because this browser has its own version or is full.", left, programs.length);
    return programs.length > 0 ? " " + tr("Your code is in the editor.") : "";
  }

  // A file with all of them, as saveAll makes it. False when this is another file.
  function takeAll(/** @type {Uint8Array} */ bytes) {
    const text = new TextDecoder().decode(bytes);
    if (!/^\s*\{\s*"netsplit"\s*:\s*"scenarios"/.test(text)) return false;
    /** @type {OwnScenario[]} */
    let scenarios;
    let code, texts;
    try {
      const file = JSON.parse(text);
      if (file.version > version || file.code_version > store.formats.code || file.faults_version > store.formats.faults) {
        tell(tr("A newer Netsplit saved this file, so nothing was taken from it. Reload the page to update it."));
        return true;
      }
      ({ scenarios, code, texts } = file);
      scenarios = scenarios.filter((one) => typeof one?.text === "string" && typeof one.id === "string");
    } catch (error) {
      call("netsplit_refused", tr("This file of scenarios"), /** @type {Error} */ (error).message);
      return true;
    }
    const before = new Set(there().map((one) => one.text));
    const fresh = scenarios.filter((one) => !before.has(one.text));
    const places = new Map(scenarios.map((one) => [one.id, there().find(({ text: own }) => own === one.text)?.id ?? one.id]));
    for (const one of fresh) {
      const id = store.freeId(one.id);
      places.set(one.id, id);
      store.writeScenario({ id, name: String(one.name || one.id), text: one.text, changed: Number(one.changed) || now(), removed: 0 });
    }
    takeTexts(texts ?? {}, places);
    tell((fresh.length ? trf("{} scenarios were added.", fresh.length) : tr("All of these scenarios are here already.")) + takeCode(code ?? {}),
      [tr("My scenarios"), () => netsplitPage.manageOwn()]);
    return true;
  }

  async function emptyBin() {
    for (const one of store.scenarios().filter(({ removed }) => removed && removed < now() - binned)) {
      await store.eraseScenario(one);
      if (!store.scenario(one.id)) for (const kind of ["faults", "figure"]) store.set(`${kind}/mine/${one.id}`, "");
    }
  }

  netsplitPage.mine = {
    add, withText, takeAll, save, there,
    hasWork: () => there().length + writtenCode().length + otherTexts().length > 0,
    // What the program reads; see web/base/own_scenarios.h.
    kept(place) {
      if (place === "mine/") return "yes";
      const plain = (/** @type {string} */ words) => words.replace(/[\t\n]/g, " ");
      if (place === "mine") return there().map(({ id, name }) => `${plain(id)}\t${plain(name)}\n`).join("");
      return store.scenario(place.slice("mine/".length))?.text ?? "";
    },
    rename: (one, name) => store.writeScenario({ ...one, name, text: netsplitPage.text("netsplit_with_title", one.text, name), changed: now() }, one),
    remove: (one) => store.writeScenario({ ...one, removed: now() }, one),
    putBack: (one) => store.writeScenario({ ...one, removed: 0 }, one),
    removed: () => store.scenarios().filter((one) => one.removed).sort((a, b) => b.removed - a.removed),
    saveAll() {
      const scenarios = there().map(({ id, name, text, changed }) => ({ id, name, text, changed }));
      const code = writtenCode().length > 0 ? Object.fromEntries(writtenCode()) : undefined;
      const texts = otherTexts().length > 0 ? Object.fromEntries(otherTexts()) : undefined;
      const file = JSON.stringify({ netsplit: "scenarios", version, scenarios, code, code_version: code && store.storedVersion("code"),
        texts, faults_version: texts && store.storedVersion("faults") }, null, 1);
      netsplitPage.download("my-scenarios.json", "application/json", encode(file));
    },
    // The list with names and buttons; shelf.js makes it.
    manage() {
      const shown = netsplitPage.showShelf ? Promise.resolve() : netsplitPage.load("shelf.js");
      shown.then(() => netsplitPage.showShelf?.()).catch((error) => tell(error.message));
      return true;
    },
    ready: store.openScenarios().then((isOpen) => {
      if (isOpen) emptyBin();
      else if (new URLSearchParams(location.search).get("scenario")?.startsWith("mine/"))
        tell(tr("This browser does not let the page read your scenarios."));
    }),
  };
})();
