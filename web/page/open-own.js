// The scenario of one's own that is open in this tab: which version the program has, how that follows other tabs, and its move to a copy.
"use strict";

(() => {
  const { call, mine, store } = netsplitPage;
  const retryAfter = 1000; // Milliseconds, while the tab is not free to follow.
  const faultsOf = (/** @type {string} */ id) => `faults/mine/${id}`;

  /**
   * `version` is what the program has, and the base of its next write. `names` has the id and those from before a move to a copy,
   * which the program and the editors may go on using. `lacksFaults`: the store could not take them.
   * @type {{ version: OwnScenario, names: Set<string>, faults: TrackedText, lacksFaults?: boolean } | null}
   */
  let open = null;
  let isFollowing = false;
  let timer = 0;
  /** The program reads a scenario's faults just before it opens that with them. */
  let faultsRead = "";
  /** It reads how often a title was used just before it begins a new system. If that count was not stored, the name may be the open one's. */
  let isNewSystem = false;
  /**
   * The run's count of changes once it was opened with its faults; null until that is known. The program then writes those faults back
   * in other bytes, which is no change.
   * @type {number | null}
   */
  let changesAtOpening = -1;
  const changes = () => netsplitPage.probe("host").changes;
  const trackFaults = (/** @type {string} */ id) => store.track(faultsOf(id), () => follow());

  function close() {
    open?.faults.close();
    open = null;
  }

  function show(/** @type {OwnScenario} */ version) {
    if (open?.version.id !== version.id) close();
    open ??= { version, names: new Set([version.id]), faults: trackFaults(version.id) };
    open.version = version;
    if (faultsRead === faultsOf(version.id)) {
      open.faults.take();
      changesAtOpening = null;
      queueMicrotask(() => changesAtOpening = changes());
    }
    faultsRead = "";
    isNewSystem = false;
    return version.id;
  }

  // The text is another version of the open scenario if it has that one's name. Whatever comes from outside is one more.
  /** @type {OpenOwn["keep"]} */
  function keep(name, text) {
    const named = store.scenario(name);
    if (named?.text === text && !named.removed) return show(named);
    if (isNewSystem || netsplitPage.arrives || !open?.names.has(name) || !netsplitPage.isOpen(`mine/${open.version.id}`))
      return show(mine.add(name, text));
    if (isFollowing || text === open.version.text) return open.version.id;
    const latest = store.scenario(open.version.id);
    if (!latest || latest.removed) return show(mine.add(name, text));
    // A challenge, or a lesson's setting, makes JSON of it. The author's YAML stays beside that.
    if (netsplitPage.isYaml(latest.text) && !netsplitPage.isYaml(text)) {
      const { names } = open;
      const id = show(mine.add(name, text));
      open.names = names.add(id);
      return id;
    }
    const base = latest.text === open.version.text ? latest : open.version;
    open.version = mine.withText(base, text);
    store.writeScenario(open.version, base);
    return open.version.id; // The write may have moved it.
  }

  /** @type {(from: string, to: OwnScenario) => void} */
  function move(from, to) {
    if (open?.version.id !== from || open.version.text !== to.text) return;
    const link = open.faults.base;
    open.faults.close();
    open = { version: to, names: open.names.add(to.id), faults: trackFaults(to.id) };
    open.faults.write(link);
    if (netsplitPage.isOpen(`mine/${from}`)) netsplitPage.moveTo(`mine/${to.id}`);
  }

  // Opening the scenario again would end a lesson, a figure, an incident or a film, and close a sheet.
  function isBusy() {
    const { reading, sheet, making } = netsplitPage.probe("state");
    return reading || making || sheet !== 0 || document.body.querySelector("dialog[open]:not(#shelf)") !== null ||
      Object.keys(netsplitPage.probe("widgets")).some((id) => /^(figure\.picture|incident\.)/.test(id));
  }

  /** @type {OpenOwn["follow"]} */
  function follow(renamed) {
    clearTimeout(timer);
    const latest = open && store.scenario(open.version.id);
    if (!open || !latest || latest.removed) return;
    const { version, names, faults } = open;
    const place = `mine/${latest.id}`;
    const hasNewText = latest.text !== version.text;
    const hasNewFaults = faults.latest() !== faults.base;
    if (!hasNewText && !hasNewFaults) return;
    const isShown = netsplitPage.isRunning() && netsplitPage.isOpen(place) && names.has(netsplitPage.probe("host").scenario);
    if (!isShown || netsplitPage.editor?.hasChanges() || (renamed !== latest.id && (location.hash || isBusy()))) {
      timer = window.setTimeout(() => follow(), retryAfter);
      return;
    }

    const { drawing, playing, commands, time_ns } = netsplitPage.probe("state");
    isFollowing = true;
    open.version = latest;
    // As an edit of the drawing, it keeps the panel, the selection and the moment. Only opening it brings the stored faults.
    const isWritten = drawing && hasNewText && netsplitPage.write(latest.text);
    const needsOpening = !isWritten || hasNewFaults || faults.base !== "";
    const isOpened = needsOpening && call("netsplit_named", place) === 1;
    isFollowing = false;
    if (!isWritten && !isOpened) open.version = version;
    if (!isOpened) return;
    if (netsplitPage.editor) netsplitPage.followText(latest.id, latest.text);
    if (netsplitPage.probe("host").commands > 0) return;
    // The other tab changed the system before it had seen these faults.
    if (commands > 0 && !hasNewFaults && faults.base) store.keepCopy(faultsOf(latest.id), faults.base);
    if (!playing) call("netsplit_seek", time_ns / 1e6);
  }

  store.listen((event) => {
    if (event.is === "moved") move(event.from.id, event.to);
    if (event.is === "scenarios") follow();
  });

  netsplitPage.openOwn = {
    keep, close, follow,
    expectNew() { isNewSystem = true; },
    version: () => open && { id: open.version.id, changed: open.version.changed, faults: open.lacksFaults ? null : open.faults.base },
    opened(id) {
      const stored = store.scenario(id);
      if (stored) show(stored);
    },
    isCalled: (name) => open?.names.has(name) ?? false,
    isNewerThan(earlier) {
      if (!open || !earlier) return false;
      const { version: { id, changed }, faults } = open;
      return id !== earlier.id || changed > earlier.changed || (changed === earlier.changed && faults.base !== (earlier.faults ?? faults.base));
    },
    noteRead(name) {
      if (name.startsWith(faultsOf(""))) faultsRead = name;
      if (name.startsWith("drawn/")) isNewSystem = true;
    },
    keepFaults(name, link) {
      if (!open || ![...open.names].some((id) => faultsOf(id) === name)) return false;
      if (!isNewSystem && changesAtOpening !== null && changesAtOpening !== changes()) open.lacksFaults = !open.faults.write(link);
      return true;
    },
  };
})();
