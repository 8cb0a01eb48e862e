// What a page can do and the program cannot: fetch lessons, copy, save files, show an editor, make films, run workers. page.js loads this
// with the rest of the program, which asks for none of it before.
"use strict";

(() => {
  const { call, load, tr, trf } = netsplitPage;
  const { version } = document.querySelector("script[data-version]").dataset;
  const canvas = document.getElementById("canvas");
  const pixels = document.getElementById("pixels");
  /** @type {boolean | undefined} */
  let emulated;
  const encoder = new TextEncoder();

  /**
   * Whole texts by name: of one built-in scenario, or without a name of all that have a lesson.
   * @type {(scenario: string) => Promise<Record<string, string>>}
   */
  async function textsOf(scenario) {
    if (window.netsplitLessons) return window.netsplitLessons;
    const answer = await fetch(`${scenario ? `scenarios/${scenario}` : "lessons"}.json?v=${version}`);
    if (!answer.ok) throw new Error(`status ${answer.status}`);
    return scenario ? { [scenario]: await answer.text() } : answer.json();
  }

  /**
   * Hands them to the program. Result: what went wrong, in words; empty when nothing did.
   * @type {(scenario: string) => Promise<string>}
   */
  async function bring(scenario) {
    try {
      // The program opens a whole text without asking again, so its families come first.
      const { families } = netsplitPage;
      const [texts] = await Promise.all([textsOf(scenario), scenario ? families?.bring(scenario) : families?.bringAll().catch(() => {})]);
      const taken = Object.entries(texts).filter(([name, text]) => !families?.lacking(name).length && call("netsplit_whole", name, text));
      if (taken.some(([name]) => !scenario || name === scenario)) return "";
      return tr("found the lesson of another version of Netsplit; load the page again");
    } catch (error) {
      return trf("its lesson could not be loaded ({}); check the connection, and open it again", /** @type {Error} */ (error).message);
    }
  }

  const patience = 400; // Milliseconds that a lesson may take without a word.
  let opening = Promise.resolve(false); // What came of the last run that waited for its lesson.
  let searchable = false; // All lessons are there, or on their way.

  /** @type {Lent} */
  const lent = {
    // Calls an export that opens a run, and waits for its families and its lesson if the run does. Result: whether it is open.
    opens: async (name, ...values) => Boolean(await netsplitPage.prepared([name, ...values], () => {
      const before = opening;
      return call(name, ...values) === 1 && (opening === before || opening);
    })),
    // The program has built-in scenarios without the prose of their lessons. Without a name all are fetched, to be searched.
    async fetchLesson(scenario) {
      if (!scenario) {
        if (searchable) return;
        searchable = true;
        if (await bring("")) searchable = false;
        else call("netsplit_fetched", "", "");
        return;
      }
      const line = document.getElementById("lesson-coming");
      const slow = setTimeout(() => { if (opening === mine) line.hidden = false; }, patience);
      const mine = bring(scenario).then((trouble) => {
        clearTimeout(slow);
        if (opening === mine) line.hidden = true;
        return call("netsplit_fetched", scenario, trouble) === 1;
      });
      opening = mine;
    },
    // Asked once, because the answer comes from another process.
    lacksGraphicsCard() {
      if (emulated === undefined) {
        const gl = canvas.getContext("webgl2");
        const about = gl?.getExtension("WEBGL_debug_renderer_info");
        emulated = /SwiftShader/.test(about && gl?.getParameter(about.UNMASKED_RENDERER_WEBGL));
      }
      return emulated;
    },
    showPixels(frame) {
      const { width, height } = frame;
      if (pixels.hidden || pixels.width !== width || pixels.height !== height) Object.assign(pixels, { width, height, hidden: false });
      pixels.getContext("2d", { alpha: false, willReadFrequently: true })?.putImageData(frame, 0, 0);
    },
    async copyText(text) {
      let ok = false;
      try {
        await navigator.clipboard.writeText(text);
        ok = true;
      } catch {
        const area = document.createElement("textarea");
        area.value = text;
        area.className = "unseen";
        document.body.append(area);
        area.select();
        try {
          ok = document.execCommand("copy");
        } catch { /* Old browsers throw instead of answering no. */ }
        area.remove();
        canvas.focus({ preventScroll: true });
      }
      call("netsplit_copied", ok ? 1 : 0);
    },
    // The scenario as text, to be changed. False where that isn't offered: in somebody's page, or opened as a file.
    edit(name, text, quiet = false) {
      if (window.parent !== window || location.protocol === "file:") return false;
      netsplitPage.edited = { name, text };
      import(`./editor.js?v=${version}`).then((editor) => editor.edit(netsplitPage, document.getElementById("editor"), { version, quiet }))
        .catch((error) => call("netsplit_refused", tr("The editor"), trf("could not be loaded ({}); check the connection", error.message)));
      return true;
    },
    // The system that is drawn has another text.
    followText(name, text, open) {
      if (netsplitPage.editor) {
        netsplitPage.edited = { name, text };
        netsplitPage.editor.follow(name, text);
      } else if (open) netsplitPage.edit(name, text, true);
    },
    // The editor lies beside the picture, which gets narrower, or on a phone lower.
    setBeside(on) {
      document.body.classList.toggle("beside", on);
      window.dispatchEvent(new Event("resize"));
    },
    write: (text) => call("netsplit_write", text) === 1,
    ask: (action) => call("netsplit_ask", action),
    // Runs a scenario's text; true when it could be read.
    give(name, text) {
      const bytes = encoder.encode(text);
      return call("netsplit_file", name, bytes, bytes.length) === 1;
    },
    openFile() {
      const chooser = document.getElementById("file");
      chooser.value = "";
      chooser.click();
    },
    // bytes may be a view of the program's memory: it is copied here.
    download(name, mime, bytes) {
      const address = URL.createObjectURL(new Blob([bytes.slice()], { type: mime }));
      const link = document.createElement("a");
      link.href = address;
      link.download = name;
      link.click();
      setTimeout(() => URL.revokeObjectURL(address), 10000);
    },
    // Films what is drawn from now on; export.js does it, and is loaded when it is first asked for.
    async beginFilm(name) {
      try {
        await (netsplitPage.film || load("export.js")); // Later than the call in any case.
        netsplitPage.film?.begin(name);
      } catch (error) {
        call("netsplit_film", "refused", trf("{}. The run stays as it is.", /** @type {Error} */ (error).message));
      }
    },
    // Runs trials of a sweep in workers, one for each share; sweep.js does it, and is loaded when it is first asked for.
    async beginSweep(shares) {
      netsplitPage.shares = shares;
      try {
        await (netsplitPage.sweeps || load("sweep.js"));
        if (netsplitPage.shares === shares) netsplitPage.sweeps?.begin(shares);
      } catch (error) {
        call("netsplit_sweep_failed", /** @type {Error} */ (error).message);
      }
    },
    endSweep() {
      netsplitPage.shares = null;
      netsplitPage.sweeps?.end();
    },
  };
  Object.assign(netsplitPage, lent);
})();
