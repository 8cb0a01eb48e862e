// The list of one's own scenarios, to be renamed, saved as files, removed and put back. mine.js keeps them.
"use strict";

(() => {
  const { call, tr, trf, mine } = netsplitPage;
  const drafts = "netsplit/draft/";
  const sheet = Object.assign(document.createElement("link"), { rel: "stylesheet", href: "shelf.css" });
  document.head.append(sheet);

  /** @type {Make} */
  const make = (tag, properties = {}, ...children) => {
    const element = Object.assign(document.createElement(tag), properties);
    element.append(...children);
    return element;
  };
  /** @type {(words: string, act: () => void, label?: string) => HTMLButtonElement} */
  const button = (words, act, label = words) => {
    const element = make("button", { type: "button", textContent: words, ariaLabel: label });
    element.addEventListener("click", act);
    return element;
  };
  const day = (/** @type {number} */ time) => new Date(time).toLocaleString(document.documentElement.lang, { dateStyle: "medium", timeStyle: "short" });

  const dialog = make("dialog", { id: "shelf" });
  dialog.setAttribute("aria-labelledby", "shelf-title");
  document.body.append(dialog);

  function open(/** @type {string} */ place) {
    dialog.close();
    call("netsplit_named", place);
  }

  /** @type {(name: HTMLElement, words: string, ...buttons: HTMLButtonElement[]) => HTMLLIElement} */
  const line = (name, words, ...buttons) => make("li", {}, make("div", {}, name, make("span", { textContent: words })), make("div", {}, ...buttons));

  function row(/** @type {OwnScenario} */ one) {
    const name = make("input", { value: one.name, maxLength: 80, ariaLabel: trf("Name of “{}”", one.name) });
    name.addEventListener("change", async () => {
      const wanted = name.value.trim();
      if (wanted && wanted !== one.name) await mine.rename(one, wanted);
      if (netsplitPage.isOpen(`mine/${one.id}`)) call("netsplit_named", `mine/${one.id}`); // Its title stands at the top.
      draw();
    });
    return line(name, trf("changed {}", day(one.changed)),
      button(tr("Open"), () => open(`mine/${one.id}`), trf("Open “{}”", one.name)),
      button(tr("Save"), () => mine.save(one), trf("Save “{}” as a file", one.name)),
      button(tr("Remove"), async () => {
        await mine.remove(one);
        draw();
        /** @type {HTMLElement | null} */ (dialog.querySelector(`[data-back="${CSS.escape(one.id)}"]`))?.focus();
      }, trf("Remove “{}”", one.name)));
  }
  function removed(/** @type {OwnScenario} */ one) {
    const back = button(tr("Restore"), async () => { await mine.putBack(one); draw(); }, trf("Restore “{}”", one.name));
    back.dataset.back = one.id;
    return line(make("b", { textContent: one.name }), trf("removed {}", day(one.removed)), back);
  }
  // What was typed into the editor and never run.
  function draft(/** @type {string} */ place) {
    const name = place.slice(drafts.length);
    return line(make("b", { textContent: name }), "", button(tr("Continue editing"), () => {
      dialog.close();
      netsplitPage.edit(name, localStorage.getItem(place) ?? "");
    }, trf("Continue editing “{}”", name)));
  }
  function draftPlaces() {
    try {
      return Object.keys(localStorage).filter((place) => place.startsWith(drafts) && localStorage.getItem(place));
    } catch {
      return []; // Storage is off.
    }
  }
  /** @type {(title: string, items: HTMLLIElement[]) => HTMLElement[]} */
  const part = (title, items) => items.length ? [make("h3", { textContent: title }), make("ul", {}, ...items)] : [];

  function draw() {
    const all = mine.there();
    const head = make("header", {}, make("h2", { id: "shelf-title", textContent: tr("My scenarios") }), button(tr("Close"), () => dialog.close()));
    const nothing = tr("Scenarios that you write, drop or change are kept in this browser and listed here.");
    const saveAll = button(tr("Save all in one file"), () => mine.saveAll());
    const foot = make("footer", {}, saveAll, button(tr("Open a file …"), () => { dialog.close(); netsplitPage.openFile(); }));
    saveAll.disabled = !all.length && !mine.writtenCode().length;
    dialog.replaceChildren(head, all.length ? make("ul", {}, ...all.map(row)) : make("p", { textContent: nothing }),
      ...part(tr("Drafts that were never run"), draftPlaces().map(draft)),
      ...part(tr("Removed in the last 30 days"), mine.removed().map(removed)), foot);
  }

  dialog.addEventListener("close", () => {
    document.getElementById("canvas").focus({ preventScroll: true });
    if (netsplitPage.gallery) call("netsplit_ask", "gallery"); // Names may have changed.
  });
  dialog.addEventListener("click", (event) => { if (event.target === dialog) dialog.close(); });
  netsplitPage.showShelf = () => {
    draw();
    dialog.showModal();
  };
})();
