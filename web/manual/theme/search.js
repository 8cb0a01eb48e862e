// The manual's search. Lunr and the text of all sections (sections.js) are loaded when the field is first used.
"use strict";

(() => {
  const MAX_RESULTS = 20;
  const base = /** @type {HTMLScriptElement} */ (document.currentScript).src;
  const field = /** @type {HTMLInputElement} */ (document.getElementById("manual-query"));
  const results = /** @type {HTMLElement} */ (document.getElementById("manual-results"));
  const [status, list] = results.children;
  /** @type {Promise<LunrIndex> | undefined} */
  let loading;

  /** @type {() => Promise<LunrIndex>} */
  async function load() {
    await new Promise((onload, onerror) => {
      document.head.append(Object.assign(document.createElement("script"), { src: new URL("sections.js", base), onload, onerror }));
    });
    const { lunr, manualSections } = window;
    lunr.tokenizer.separator = /[^\p{L}\p{N}]/u; // "insync" finds min.insync.replicas.
    // Lunr merges the nodes of its word graph by this key. Its own has no separators, so digits collide and searches throw.
    lunr.TokenSet.prototype.toString = function () {
      return [this.final, ...Object.keys(this.edges).sort().map((label) => label + this.edges[label].id)].join();
    };
    const builder = new lunr.Builder(); // Without stop words: `why`, `may` and `who` are commands.
    builder.pipeline.add(lunr.stemmer);
    builder.searchPipeline.add(lunr.stemmer);
    builder.field("title", { boost: 5 });
    builder.field("page", { boost: 2 });
    builder.field("text");
    for (const [id, section] of manualSections.entries()) {
      builder.add({ id, ...section }, { boost: section.address.startsWith("reference/") ? 1 : 2 });
      if (id % 50 === 0) await new Promise((done) => setTimeout(done)); // Typing goes on meanwhile.
    }
    return builder.build();
  }

  /**
   * Sections with all words; or else with the last one unfinished; or else with any of them. A command of that name comes first.
   * @type {(index: LunrIndex, words: string[]) => ManualSection[]}
   */
  function find(index, words) {
    if (words.length === 0) return [];
    const all = words.map((word) => `+${word}`).join(" ");
    const hits = [all, `${all}*`, words.join(" ")].map((query) => index.search(query)).find((found) => found.length > 0);
    const sections = (hits ?? []).map((hit) => window.manualSections[Number(hit.ref)]);
    const command = `netsplit ${words.join(" ")}`;
    return sections.sort((a, b) => Number(b.title === command) - Number(a.title === command));
  }

  /** @type {(section: ManualSection, words: string[]) => HTMLElement} */
  function row({ address, page, title, text }, words) {
    const link = document.createElement("a");
    link.href = new URL(address, base).href;
    link.textContent = page === title ? title : `${page} › ${title}`;
    const start = text.lastIndexOf(" ", text.toLowerCase().indexOf(words[0]) - 50) + 1;
    const excerpt = document.createElement("p");
    excerpt.textContent = (start > 0 ? "… " : "") + text.slice(start).replace(/^(.{170}\S*) .*/, "$1 …");
    const item = document.createElement("li");
    item.append(link, excerpt);
    return item;
  }

  async function search() {
    results.hidden = field.value.trim() === "";
    if (results.hidden) return;
    scrollTo(0, 0);
    status.textContent = "Searching…";
    const index = await (loading ??= load()).catch(() => { loading = undefined; });
    if (!index) {
      status.textContent = "The search could not be loaded. Check your connection, and type again.";
      return;
    }
    const words = window.lunr.tokenizer(field.value).map(String);
    const found = find(index, words);
    list.replaceChildren(...found.slice(0, MAX_RESULTS).map((section) => row(section, words)));
    const count = found.length === 1 ? "1 result" : `${found.length || "No"} results`;
    status.textContent = `${found.length > MAX_RESULTS ? `The best ${MAX_RESULTS} of ` : ""}${count} for “${field.value.trim()}”`;
  }

  field.addEventListener("input", search);
  field.addEventListener("keydown", async (event) => {
    if (event.key === "Escape") results.hidden = true;
    if (event.key !== "Enter" || event.isComposing) return;
    await search();
    if (!results.hidden) list.querySelector("a")?.click();
  });
  // A result may be on this very page, which must be visible before the browser scrolls to it.
  list.addEventListener("click", (event) => { if (event.target instanceof HTMLAnchorElement) results.hidden = true; });
})();
