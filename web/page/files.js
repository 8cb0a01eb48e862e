// Takes what is chosen, dropped or pasted, gives it to the program, and starts its drill.
"use strict";

(() => {
  const { call, tr, trf } = netsplitPage;
  const chooser = document.getElementById("file");
  const isEmbed = new URLSearchParams(location.search).get("embed") === "1";
  const largestFile = 16 * 1024 * 1024;
  const largestTraces = 400 * 1024 * 1024; // 100,000 spans with many attributes.
  const mostFilesOfFolder = 1000;
  const deepestFolder = 4;

  let pastes = 0;
  /** @type {(name: string, text: string) => DrillFile} */
  const forDrill = (name, text) => ({ name, text, group: netsplitPage.text("netsplit_drill_group", text) });
  // Patches must fit the file on disk, and `file.text()` would drop a byte-order mark.
  const exactText = async (/** @type {File} */ file) => new TextDecoder("utf-8", { ignoreBOM: true }).decode(await file.arrayBuffer());
  const readForDrill = (/** @type {File[]} */ files) =>
    Promise.all(files.map(async (file) => forDrill(file.name, file.size > largestFile ? "" : await exactText(file).catch(() => ""))));

  function drill(/** @type {DrillFile[]} */ files) {
    if (isEmbed || netsplitPage.workers() === 0 || !files.every((file) => file.group)) return;
    netsplitPage.drilling ??= netsplitPage.load("drill-report.js").then(() => netsplitPage.load("drill.js"));
    netsplitPage.drilling.then(() => netsplitPage.beginDrill?.(files), (error) => {
      netsplitPage.drilling = undefined;
      netsplitPage.tellNotLoaded(tr("The drill"), error);
    });
  }

  // Traces are drilled as the scenario that they have become.
  const drillOpenRun = () => drill([{ name: "", text: netsplitPage.text("netsplit_link"), group: "traces" }]);

  // Returns whether the file was opened.
  function openBytes(/** @type {string} */ name, /** @type {Uint8Array} */ bytes) {
    let opened = false;
    netsplitPage.arriving(() => opened = call("netsplit_file", name, bytes, bytes.length) === 1);
    return opened;
  }

  // Only a first look, which decides how much the program is given. The program reads the file for itself.
  async function mayBeTraces(/** @type {File} */ file) {
    const head = await file.slice(0, 1024 * 1024).text().catch(() => "");
    return /^\s*[[{]/.test(head) && /"trace_?id"\s*:/i.test(head);
  }

  // Several files of traces are one text, because the program reads one JSON value after the other.
  async function giveTraces(/** @type {File[]} */ files) {
    const name = files.length === 1 ? files[0].name : trf("{} files", files.length);
    const all = new Blob(files.flatMap((file) => [file, "\n"]));
    if (all.size > largestTraces) {
      const size = Math.round(all.size / (1024 * 1024));
      call("netsplit_refused", name, trf("found {} MiB of traces, expected at most 400 MiB; on the command line, netsplit import makes a scenario of any amount, which you can open here", size));
      return;
    }
    if (openBytes(name, new Uint8Array(await all.arrayBuffer()))) drillOpenRun();
  }

  // Several manifests are one text, in the order of their names. Null if a file is something else.
  async function joinManifests(/** @type {File[]} */ files) {
    if (files.reduce((size, file) => size + file.size, 0) > largestFile) return null;
    const sorted = [...files].sort((a, b) => a.name.localeCompare(b.name, "en"));
    const texts = await Promise.all(sorted.map((file) => file.text().catch(() => "")));
    if (!texts.every((text) => /^apiVersion:/m.test(text))) return null;
    return new File([texts.join("\n---\n")], trf("{} files", files.length));
  }

  // `names`: their paths, if they are from a folder.
  async function giveSeveral(/** @type {File[]} */ files, names = files.map((file) => file.name)) {
    const refuse = (/** @type {string} */ why) => void call("netsplit_refused", trf("{} files", files.length), why);
    if (files.reduce((size, file) => size + file.size, 0) > largestFile) return refuse(tr("found more than 16 MiB, expected less"));
    const all = await Promise.all(files.map((file) => file.arrayBuffer())).catch(() => null);
    if (!all) return refuse(tr("found something that cannot be read, perhaps a folder; expected a file"));
    let opened = false;
    netsplitPage.arriving(() => all.forEach((bytes, i) => {
      opened = call("netsplit_one_of", files.length, names[i], new Uint8Array(bytes), bytes.byteLength) === 1;
    }));
    if (!opened) return;
    const drilled = (await readForDrill(files)).map((file, i) => ({ ...file, name: names[i] })).filter(({ group }) => group === "application");
    if (drilled.length) drill(drilled);
  }

  // The files of folders that may describe a system, by their paths, the nearest first. Hidden files such as .env count.
  // With `all`, it is every file that is not hidden. It stops at one more than mostFilesOfFolder.
  async function filesIn(/** @type {FileSystemEntry[]} */ entries, all = false) {
    const wanted = /\.(ya?ml|env|conf|cfg|template|toml)$|^\.env|^(Dockerfile|Caddyfile)/;
    /** @type {Map<string, File>} */
    const found = new Map();
    const waiting = entries.map((entry) => ({ entry, depth: 0 }));
    for (const { entry, depth } of waiting) {
      if (found.size > mostFilesOfFolder) break;
      if (entry.isFile && (all ? !entry.name.startsWith(".") : wanted.test(entry.name) || (depth <= 1 && entry.name.endsWith(".json")))) {
        /** @type {File} */
        const file = await new Promise((resolve, reject) => /** @type {FileSystemFileEntry} */ (entry).file(resolve, reject));
        if (all || depth === 0 || file.size <= largestFile / 4) found.set(entry.fullPath.replace(/^\//, ""), file);
      }
      if (!entry.isDirectory || (depth > deepestFolder && !all) || (depth > 0 && /^(\.git|node_modules$|vendor$|\.venv$)/.test(entry.name))) continue;
      const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
      // A reader returns some entries at a time, and then none.
      for (;;) {
        /** @type {FileSystemEntry[]} */
        const more = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
        if (!more.length) break;
        for (const inner of more) waiting.push({ entry: inner, depth: depth + 1 });
      }
    }
    return found;
  }

  async function hasHomework(/** @type {Map<string, File> | null} */ found, orZip = false) {
    const heads = await Promise.all([...found?.values() ?? []].map((file) => file.slice(0, 200).text().catch(() => "")));
    return heads.some((head) => head.includes('"netsplit_homework"') || (orZip && head.startsWith("PK\x03\x04")));
  }

  async function giveFolders(/** @type {FileSystemEntry[]} */ entries) {
    let found = await filesIn(entries).catch(() => null);
    // Of homework, every file is graded or named, whatever it is called.
    if (!found?.size || await hasHomework(found)) {
      const all = await filesIn(entries, true).catch(() => null);
      found = await hasHomework(all, true) ? all : found;
    }
    // A Compose project names the files that it needs, and a missing one is reported.
    const isProject = [...found?.keys() ?? []].some((path) => /^[^/]*\/(docker-)?compose\.ya?ml$/.test(path));
    if (found && found.size > mostFilesOfFolder && !isProject) return call("netsplit_refused", entries[0].name, tr("found more than 1,000 files, expected fewer; drop the folders that matter, or use the command line"));
    if (!found?.size) return call("netsplit_refused", entries[0].name, tr("found a folder without a Compose file or manifests, expected one of those; render a Helm chart first"));
    await giveSeveral([...found.values()], [...found.keys()]);
  }

  // Files that were chosen, dropped or pasted: one is opened, or several of traces, manifests, Compose, settings or AWS. Anything else is answered in words.
  async function give(/** @type {File[]} */ files) {
    const [file, another] = files;
    if (!file) return;
    if ((another || file.size > largestFile) && (await Promise.all(files.map(mayBeTraces))).every(Boolean)) {
      await giveTraces(files).catch(() => call("netsplit_refused", file.name, tr("found traces that could not be loaded; on the command line, netsplit import reads them")));
      return;
    }
    if (another) {
      const manifests = await joinManifests(files);
      const drilled = await readForDrill(files);
      if (!manifests && !drilled.every(({ group }) => group)) return giveSeveral(files);
      // Rules need a system, so they come last.
      const inTurn = manifests ? [manifests] : [false, true].flatMap((last) => files.filter((_, i) => (drilled[i].group === "*") === last));
      for (const each of inTurn) if (!openBytes(each.name, new Uint8Array(await each.arrayBuffer()))) return;
      return drill(drilled);
    }
    if (file.size > largestFile) {
      const size = Math.round(file.size / (1024 * 1024));
      call("netsplit_refused", file.name, trf("found a file of {} MiB, expected a scenario of at most 2 MiB, or another file of at most 16 MiB", size));
      return;
    }
    try {
      const bytes = new Uint8Array(await file.arrayBuffer());
      if (netsplitPage.mine?.takeAll(bytes)) return;
      if (!openBytes(file.name, bytes)) return;
      if (await mayBeTraces(file)) drillOpenRun();
      else drill(await readForDrill(files));
    } catch {
      call("netsplit_refused", file.name, tr("found something that cannot be read, perhaps a folder; expected a file"));
    }
  }

  // What was dropped or pasted: files, or text such as a link dragged from another page.
  function take(/** @type {DataTransfer | null} */ transfer) {
    if (!transfer) return;
    const text = transfer.getData("text/plain");
    // Entries can be asked for only during the event.
    const entries = [...transfer.items].flatMap((item) => item.webkitGetAsEntry?.() ?? []);
    if (entries.some((entry) => entry.isDirectory)) netsplitPage.withWorkbench(() => giveFolders(entries));
    else if (transfer.files.length) takeFiles([...transfer.files]);
    else if (text) netsplitPage.withWorkbench(() => takeText(text));
  }

  function takeFiles(/** @type {File[]} */ files) {
    if (files.length) netsplitPage.withWorkbench(() => give(files));
  }

  function takeText(/** @type {string} */ text) {
    if (netsplitPage.follow?.(text)) return;
    netsplitPage.arriving(() => call("netsplit_paste", text) === 1 && drill([forDrill(`pasted-${++pastes}`, text)]));
  }

  chooser.addEventListener("change", () => takeFiles([...chooser.files ?? []]));
  addEventListener("dragover", (event) => event.preventDefault());
  addEventListener("drop", (event) => {
    event.preventDefault();
    take(event.dataTransfer);
  });
  addEventListener("paste", (event) => take(event.clipboardData));
})();
