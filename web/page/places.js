// Addresses and the browser's history. Each scenario has an address, "?scenario=raft/leader_crash", or "?scenario=mine/shop" when it is
// one's own (mine.js). Opening another one is a step: the way back leads to the run as it was left, with all that was done to it.
"use strict";

(() => {
  const { call } = netsplitPage;
  const left = new Map(); // Runs as they were left, by the number of their entry in the history.
  let last = Date.now(); // Entries from before a reload have lower numbers.
  let entry = last;
  let led = false; // By the history: what opens is no step then.
  history.replaceState({ entry }, "");

  const named = () => new URLSearchParams(location.search).get("scenario") ?? "";
  // Of a scenario, beside all else that the address says, such as the language. Without a name: of the start page.
  /** @type {(name: string) => string} */
  function addressOf(name) {
    const query = new URLSearchParams(location.search);
    query.delete("scenario");
    query.delete("step");
    if (/^(figure|incident)/.test(query.get("view") ?? "")) query.delete("view");
    const fields = [name && "scenario=" + encodeURIComponent(name).replaceAll("%2F", "/"), String(query)].filter(Boolean);
    return location.pathname + (fields.length ? "?" + fields.join("&") : "");
  }
  function leave(drawing = false) {
    left.set(entry, { run: netsplitPage.run, moment: (netsplitPage.scene?.time_ns ?? 0) / 1e6, drawing });
  }
  function stepTo(/** @type {string} */ address) {
    leave();
    entry = ++last;
    try {
      netsplitPage.goTo(address, { entry });
    } catch { /* A page that was opened as a file has one address. */ }
  }

  netsplitPage.addressOf = addressOf;
  netsplitPage.isOpen = (place) => place === named();
  // The program opens a scenario: a built-in one by its name, or one's own, "mine/shop", with its text.
  let place = named();
  netsplitPage.step = (name, text) => {
    place = name === "place" ? text : led ? name : netsplitPage.mine?.keep(name.slice("mine/".length), text) ?? name;
    if (!led && (!netsplitPage.isOpen(place) || location.hash)) stepTo(addressOf(place));
  };
  netsplitPage.keptHere = (name) => (name === "place" ? place : netsplitPage.mine?.kept(name) ?? "");
  // A link that was pasted or dropped is followed like one that was clicked. False when the text is something else.
  netsplitPage.follow = (text) => {
    const link = /^\s*\S*#((?:v|hw)1\.[\w-]+)\s*$/.exec(text)?.[1];
    if (link && call("netsplit_hash", link)) stepTo(`${addressOf("")}#${link}`);
    return Boolean(link);
  };

  // A reload keeps the faults given by hand, and the drawing stays open. A lesson keeps its own step.
  const reloadPlace = "netsplit/reload";
  addEventListener("pagehide", () => {
    if (!netsplitPage.isRunning()) return;
    const { commands, reading, drawing, time_ns } = netsplitPage.probe("state");
    const note = { address: location.href, run: commands > 0 && !reading ? netsplitPage.run : "", moment: time_ns / 1e6, drawing };
    try {
      sessionStorage.setItem(reloadPlace, JSON.stringify(note));
    } catch { /* Storage is off or full. */ }
  });
  netsplitPage.restore = () => {
    let note;
    try {
      note = JSON.parse(sessionStorage.getItem(reloadPlace) ?? "{}");
      sessionStorage.removeItem(reloadPlace);
    } catch {
      return;
    }
    const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
    if (note.address !== location.href || visit?.type !== "reload") return;
    if (note.run && call("netsplit_hash", note.run)) call("netsplit_seek", note.moment);
    if (note.drawing) netsplitPage.ask("draw.begin");
  };

  addEventListener("popstate", ({ state }) => {
    leave(netsplitPage.isRunning() && netsplitPage.probe("state").drawing);
    entry = state?.entry ?? ++last;
    if (!state) history.replaceState({ entry }, "");
    if (/^#(v|hw)1\./.test(location.hash)) return netsplitPage.readHash();
    netsplitPage.readHash();
    led = true;
    const before = left.get(entry);
    if (!named()) {
      call("netsplit_start");
    } else if (call("netsplit_named", named()) && before?.run) {
      call("netsplit_hash", before.run);
      call("netsplit_seek", before.moment);
      if (before.drawing) netsplitPage.ask("draw.begin");
    }
    led = false;
  });
})();
