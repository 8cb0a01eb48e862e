// The gallery as a list of links, for screen readers and keyboards: Tab walks through it, and the picture shows where that is. What is in
// it, and in which order, the program says (web/model/gallery/gallery_list.cpp).
"use strict";

(() => {
  const { call, tr, trf } = netsplitPage;
  const section = document.getElementById("gallery");
  const list = document.getElementById("gallery-list");
  const begin = document.getElementById("gallery-begin");
  const found = document.getElementById("gallery-found");
  let greeted = false;

  /** @type {Make} */
  const make = (tag, properties = {}, ...children) => {
    const element = Object.assign(document.createElement(tag), properties);
    element.append(...children);
    return element;
  };
  /**
   * What web/model/gallery/gallery_list.cpp tells.
   * @typedef {{ name: string, title: string, words: string }} Link
   * @typedef {{ id: string, title: string, words: string, chosen: boolean }} Path
   * @typedef {{ name: string, title: string, why: string, step: number }} Lead
   * @typedef {{ lead?: Lead, paths: Path[], sections: { title: string, links: Link[] }[], query: string }} Gallery
   */
  const linkTo = (/** @type {Link} */ { name, title, words }) => make("li", {}, make("a", { href: netsplitPage.addressOf(name), textContent: title }), ` ${words}`);

  /** @type {(name: string, step?: number) => void} */
  function open(name, step) {
    if (!call("netsplit_named", name) || step === undefined) return;
    call("netsplit_learn", `go.${step}`, "");
    document.getElementById("lesson").focus();
  }

  netsplitPage.setGallery = (json) => {
    netsplitPage.gallery = json;
    const focused = /** @type {HTMLElement} */ (document.activeElement);
    const inside = section.contains(focused) ? focused.getAttribute("href") ?? focused.dataset.path : null;
    section.hidden = !json;
    document.title = json && !new URLSearchParams(location.search).get("scenario") && !location.hash
      ? tr("Netsplit: learn distributed systems by breaking them") : netsplitPage.title ?? document.title;
    if (!json) return list.replaceChildren();
    /** @type {Gallery} */
    const { lead, paths, sections, query } = JSON.parse(json);
    begin.hidden = !lead;
    if (lead) {
      begin.textContent = `${lead.why}: ${lead.title}`;
      begin.href = netsplitPage.addressOf(lead.name);
      begin.onclick = (event) => { event.preventDefault(); open(lead.name, lead.step); };
    }
    const ways = paths.map(({ id, title, words, chosen }) => {
      const button = make("button", { type: "button", textContent: `${title}: ${words}` });
      button.dataset.path = id;
      button.setAttribute("aria-pressed", String(chosen));
      return make("li", {}, button);
    });
    const count = sections.reduce((sum, { links }) => sum + links.length, 0);
    found.textContent = query ? trf("{} found for “{}”", count, query) : "";
    list.replaceChildren(...(query ? [] : [make("h2", { textContent: tr("Paths") }), make("ul", {}, ...ways)]),
      ...sections.flatMap(({ title, links }) => [make("h2", { textContent: title }), make("ul", {}, ...links.map(linkTo))]));
    const all = /** @type {NodeListOf<HTMLElement>} */ (section.querySelectorAll("a, button"));
    if (inside !== null) ([...all].find((one) => one.getAttribute("href") === inside || one.dataset.path === inside) ?? begin).focus();
    if (!greeted && lead)
      netsplitPage.setStatus(trf("Netsplit: learn distributed systems by breaking them. Press Tab, then Enter, to begin. {}: {}", lead.why, lead.title));
    greeted = true;
  };

  const nameOf = (/** @type {HTMLAnchorElement} */ link) => new URL(link.href).searchParams.get("scenario") ?? "";
  section.addEventListener("focusin", (event) => {
    const target = /** @type {HTMLAnchorElement} */ (event.target); // Or a button.
    const place = target === begin ? "lead" : target.href ? nameOf(target) : `path.${target.dataset.path}`;
    call("netsplit_ask", `point.${place}`);
  });
  list.addEventListener("click", (event) => {
    const target = /** @type {HTMLElement} */ (event.target);
    const path = /** @type {HTMLElement | null} */ (target.closest("[data-path]"))?.dataset.path;
    if (path) call("netsplit_ask", `path.${path}`);
    const link = target.closest("a");
    if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    open(nameOf(link));
    document.getElementById("lesson").focus();
  });
})();
