// A line over the page, with what can be done about it, and the words for what store.js reports.
"use strict";

(() => {
  const { store, tr, trf } = netsplitPage;
  const week = 7 * 24 * 3600 * 1000; // Milliseconds.

  /** @type {typeof netsplitPage.tell} */
  function tell(text, ...buttons) {
    document.getElementById("told")?.remove();
    const notice = document.createElement("aside");
    const line = document.createElement("p");
    Object.assign(notice, { id: "told", className: "notice" });
    notice.setAttribute("role", "status");
    notice.append(line);
    for (const [words, act] of [...buttons, /** @type {const} */ ([tr("Close"), () => {}])]) {
      const button = document.createElement("button");
      Object.assign(button, { type: "button", textContent: words });
      button.addEventListener("click", () => { notice.remove(); act(); });
      notice.append(button);
    }
    // Outside an open dialog it could be neither pressed nor read out.
    const dialog = document.body.querySelector("dialog[open]");
    dialog?.addEventListener("close", () => notice.isConnected && document.body.append(notice), { once: true });
    (dialog ?? document.body).append(notice);
    line.textContent = text; // What changes in a status is read out.
  }

  function describe(/** @type {string} */ name) {
    const kind = store.kindOf(name);
    const of = name.slice(kind.length + 1).replace(/^mine\//, "");
    const title = store.scenario(of)?.name ?? of;
    if (kind === "code") return of.includes("/") ? trf("your code for “{}”", title) : tr("your code");
    if (kind === "faults") return trf("your faults in “{}”", title);
    if (kind === "draft") return trf("your draft of “{}”", title);
    if (kind === "lesson_draft") return trf("your draft of the lesson for “{}”", title);
    return kind === "sessions" ? tr("your SQL session script") : tr("your progress and settings");
  }

  store.listen((event) => {
    /** @type {[string, () => void]} */
    const shelf = [tr("My scenarios"), () => netsplitPage.manageOwn()];
    switch (event.is) {
      case "moved":
        if (event.isCopy) tell(trf("“{}” was also changed in another tab, so the version of this tab is kept as “{}”.", event.from.name, event.to.name), shelf);
        break;
      case "copied":
        tell(trf("There were two versions of {}. The other one is kept under My scenarios.", describe(event.name)), shelf);
        break;
      case "notRemoved":
        tell(trf("“{}” was not removed, because another tab has just changed it.", event.scenario.name));
        break;
      case "scenarioFailed": {
        const { id, name } = event.scenario;
        tell(event.full ? trf("The browser's storage is full, so “{}” is here only until this page is closed. Remove other scenarios, or save this one as a file.", name)
          : trf("“{}” is here only until this page is closed ({}). Save it as a file to keep it.", name, event.why),
          [tr("Save as a file"), () => netsplitPage.mine.save(store.scenario(id) ?? event.scenario)]);
        break;
      }
      case "textFailed":
        if (event.full) tell(trf("The browser's storage is full, so {} will be lost when this page is closed.", describe(event.name)), shelf);
        else tell(trf("This browser's storage is turned off, so {} will be lost when this page is closed.", describe(event.name)));
        break;
      case "erasable":
        // Other browsers erase only when the disk is full, which the list of one's own scenarios says.
        if (!navigator.vendor.startsWith("Apple") || Date.now() - Number(store.read("export offered")) < week) break;
        if (document.getElementById("told")) break; // That matters more, and the next visit asks again.
        store.set("export offered", String(Date.now()));
        tell(tr("This browser erases your work after seven days without a visit. To be safe, save it in a file."),
          [tr("Save all in one file"), () => netsplitPage.mine?.saveAll()]);
        break;
      case "newer":
        tell(event.kind === "code"
          ? tr("A newer Netsplit saved your code, so this page does not open it or save changes. Reload the page to update it.")
          : tr("A newer Netsplit saved your faults, so this page does not open them or save changes. Reload the page to update it."));
        break;
    }
  });

  netsplitPage.tell = tell;
  netsplitPage.describeStored = describe;
})();
