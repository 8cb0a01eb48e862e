// The gallery as a list of links, for screen readers and keyboards: Tab walks through it, and the picture shows where that is. What is in
// it, and in which order, the program says (web/model/gallery/gallery_list.cpp).
"use strict";

(() => {
  const { call, tr, trf } = netsplitPage;
  const section = document.getElementById("gallery");
  const list = document.getElementById("gallery-list");
  const begin = document.getElementById("gallery-begin");
  const goOn = document.getElementById("gallery-lead");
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
   * @typedef {{ id: string, title: string, words: string, chosen: boolean | null }} Button A path is chosen or not; others are null.
   * @typedef {{ name: string, words: string, step: number }} Lead
   * @typedef {{ title: string, words: string, links: Link[] }} Section
   * @typedef {{ tour: Lead | null, lead: Lead | null, buttons: Button[], sections: Section[], query: string }} Gallery
   */
  const linkTo = (/** @type {Link} */ { name, title, words }) => make("li", {}, make("a", { href: netsplitPage.addressOf(name), textContent: title }), ` ${words}`);

  /** `action` is pressed in the lesson once that is open. @type {(name: string, action: string) => void} */
  function open(name, action) {
    netsplitPage.withScenario(name, () => {
      if (!call("netsplit_named", name)) return;
      if (action) call("netsplit_learn", action, "");
      document.getElementById("lesson").focus();
    });
  }

  function buttonFor(/** @type {Button} */ { id, title, words, chosen }) {
    const button = make("button", { type: "button", textContent: `${title}: ${words}` });
    button.dataset.place = id;
    if (chosen !== null) button.setAttribute("aria-pressed", String(chosen));
    return make("li", {}, button);
  }

  /** @type {(link: HTMLAnchorElement, place: string, lead: Lead | null) => void} */
  function leadTo(link, place, lead) {
    link.hidden = !lead;
    if (!lead) return;
    link.textContent = lead.words;
    link.href = netsplitPage.addressOf(lead.name);
    link.dataset.place = place;
    link.onclick = (event) => {
      event.preventDefault();
      call("netsplit_ask", `press.${place}`);
      open(lead.name, lead.step === undefined ? "" : `go.${lead.step}`);
    };
  }

  // The name by which the program knows a link or a button.
  const placeOf = (/** @type {HTMLElement} */ one) =>
    one.dataset.place ?? new URL(/** @type {HTMLAnchorElement} */ (one).href).searchParams.get("scenario") ?? "";

  netsplitPage.setGallery = (json) => {
    const isListed = json !== "" && json !== "null";
    netsplitPage.gallery = json;
    const focused = /** @type {HTMLElement} */ (document.activeElement);
    const inside = section.contains(focused) ? placeOf(focused) : null;
    section.hidden = !isListed;
    document.title = json && !new URLSearchParams(location.search).get("scenario") && !location.hash
      ? tr("Netsplit: learn distributed systems by breaking them") : netsplitPage.title ?? document.title;
    if (!isListed) return list.replaceChildren();
    /** @type {Gallery} */
    const { tour, lead, buttons, sections, query } = JSON.parse(json);
    leadTo(begin, "tour", tour);
    leadTo(goOn, "lead", lead);
    const count = sections.reduce((sum, { links }) => sum + links.length, 0);
    found.textContent = query ? trf("{} found for “{}”", count, query) : "";
    /** @type {(title: string, items: HTMLElement[]) => HTMLElement[]} */
    const under = (title, items) => [make("h2", { textContent: title }), make("ul", {}, ...items)];
    list.replaceChildren(
      ...(query ? [] : [...under(tr("Design, be on call, write code, or check your files"), buttons.filter(({ chosen }) => chosen === null).map(buttonFor)),
        ...under(tr("Paths through the course"), buttons.filter(({ chosen }) => chosen !== null).map(buttonFor))]),
      ...sections.flatMap(({ title, words, links }) => under(words ? `${title}: ${words}` : title, links.map(linkTo))));
    const all = /** @type {NodeListOf<HTMLElement>} */ (section.querySelectorAll("a:not([hidden]), button"));
    if (inside !== null) ([...all].find((one) => placeOf(one) === inside) ?? all[0])?.focus();
    if (!greeted && tour)
      netsplitPage.setStatus(trf("Netsplit: learn distributed systems by breaking them. Press Tab, then Enter, to begin. {}", tour.words));
    greeted = true;
  };

  netsplitPage.listHomeButton = (place, words) => {
    const row = /** @type {HTMLElement} */ (document.getElementById("gallery-figure-buttons"));
    const button = /** @type {HTMLElement} */ (row.querySelector(`[data-place="${place}"]`) ??
      row.appendChild(make("button", { onclick: () => call("netsplit_ask", `press.${place}`) })));
    button.dataset.place = place;
    if (button.textContent !== words) button.textContent = words;
  };

  section.addEventListener("focusin", (event) => call("netsplit_ask", `point.${placeOf(/** @type {HTMLElement} */ (event.target))}`));
  list.addEventListener("click", (event) => {
    const target = /** @type {HTMLElement} */ (event.target);
    const button = target.closest("button");
    if (button) {
      call("netsplit_ask", `press.${placeOf(button)}`);
      // All but a path lead out of this list.
      if (!button.hasAttribute("aria-pressed")) document.getElementById("canvas").focus();
    }
    const link = target.closest("a");
    if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    open(placeOf(link), placeOf(link).startsWith("on_call/") ? "resume" : "");
  });
})();
