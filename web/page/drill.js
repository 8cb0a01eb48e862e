// The drill of dropped files: its workers, and the panel below the picture (web/manual/check/drill.md).
"use strict";

(() => {
  const { tr, trf } = netsplitPage;
  const { version } = document.querySelector("script[data-version]").dataset;
  const reportEvery = 500; // Milliseconds.
  const roomForBoth = 1000; // Pixels of height, for the run and the table.
  const style = Object.assign(document.createElement("link"), { rel: "stylesheet", href: `drill.css?v=${version}`, onload: resize });
  document.head.append(style);

  /** @type {Make} */
  const make = (tag, properties = {}, ...children) => {
    const element = Object.assign(document.createElement(tag), properties);
    element.append(...children);
    return element;
  };
  const summary = make("p", { id: "drill-summary" });
  summary.setAttribute("role", "status");
  const progress = make("progress", { id: "drill-progress", ariaLabel: tr("Progress of the drill") });
  const toggle = make("button", { id: "drill-toggle", type: "button", ariaExpanded: "false" }, tr("Show"));
  const cancel = make("button", { id: "drill-cancel", type: "button" }, tr("Cancel"));
  const close = make("button", { id: "drill-close", type: "button" }, tr("Close"));
  const details = make("div", { id: "drill-details", hidden: true, tabIndex: 0, ariaLabel: tr("Findings") });
  details.setAttribute("role", "region");
  const panel = make("aside", { id: "drill", hidden: true, ariaLabel: tr("Drill") },
    make("header", {}, make("h2", {}, tr("Drill")), summary, progress, toggle, cancel, close), details);
  document.body.append(panel);

  /** @type {DrillFile[]} */
  let files = [];
  /** @type {{ worker: Worker, busy: boolean, told: number }[]} */
  let workers = [];
  /** @type {DrillReport | null} */
  let shown = null;
  let waiting = 0;

  function resize() {
    document.body.classList.toggle("drilled", !panel.hidden);
    document.body.classList.toggle("drill-open", !details.hidden);
    window.dispatchEvent(new Event("resize"));
  }

  function expand(/** @type {boolean} */ open) {
    details.hidden = !open;
    toggle.ariaExpanded = String(open);
    toggle.textContent = open ? tr("Hide") : tr("Show");
    resize();
  }

  function stop() {
    for (const { worker } of workers) worker.terminate();
    workers = [];
    if (document.activeElement === cancel) toggle.focus();
    progress.hidden = cancel.hidden = true;
  }

  function fail(/** @type {string} */ why) {
    stop();
    summary.className = "unknown";
    summary.textContent = trf("The drill could not be done: {}", why);
    details.prepend(make("p", {}, summary.textContent));
  }

  function replay(/** @type {string} */ link) {
    netsplitPage.arriving(() => netsplitPage.call("netsplit_hash", link.slice(1)));
    if (window.innerHeight < roomForBoth) {
      expand(false);
      toggle.focus();
    }
    cancelAnimationFrame(waiting);
    playOnArrival();
  }

  // Playing would interrupt the link's replay on its way to the fault.
  function playOnArrival() {
    if (netsplitPage.probe("moment").seeking) waiting = requestAnimationFrame(playOnArrival);
    else netsplitPage.call("netsplit_play", 1);
  }

  // "6 min 13 s" stays on one line.
  const withWholeDurations = (/** @type {string} */ text) =>
    text.split(/((?:\d+ min )?[\d.]+ s\b)/).map((part, i) => i % 2 ? make("span", { className: "duration" }, part) : part);

  function rowOf(/** @type {DrillFinding} */ finding) {
    const cell = (/** @type {string} */ text, note = "") => make("td", {}, ...withWholeDurations(text), ...note ? [make("small", {}, note)] : []);
    const fault = finding.link ? make("button", { type: "button", ariaLabel: trf("Replay: {}", finding.fault) }, `\u25b6\ufe0e ${finding.fault}`) : finding.fault;
    const row = make("tr", { className: finding.severity === "degraded" ? "degraded" : "down" },
      make("th", { scope: "row" }, fault), cell(finding.harm, finding.page),
      cell(finding.cause, finding.file && (finding.line ? `${finding.file}:${finding.line}` : finding.file)), cell(finding.fix.text, finding.fix.costs));
    const help = make("a", { href: `manual/reference/rules.html#${encodeURIComponent(finding.rule)}`, target: "_blank" }, tr("About this rule"));
    row.lastElementChild?.append(make("small", {}, help));
    if (finding.link) row.addEventListener("click", (event) => event.target !== help && replay(finding.link));
    return row;
  }

  /** @type {(heading: string, lines: string[]) => HTMLElement[]} */
  const section = (heading, lines) => lines.length ? [make("h3", {}, heading), make("ul", {}, ...lines.map((line) => make("li", {}, line)))] : [];

  function show(/** @type {DrillReport} */ report) {
    // Elements that are replaced lose the focus, and a click that is under way.
    const same = shown && !report.complete && JSON.stringify(shown.findings) === JSON.stringify(report.findings);
    shown = report;
    if (same) return;
    summary.className = report.complete || report.findings.length ? report.verdict : "";
    const count = report.complete ? report.summary : trf("Findings so far: {}", report.findings.length);
    summary.textContent = report.findings.length ? trf("{}. Worst, in a run of its own: {}", count, report.findings[0].text) : report.complete ? count : tr("Trying every ordinary fault on your files");
    const headings = [tr("Fault"), tr("Who is hurt"), tr("Cause"), tr("Fix")].map((name) => make("th", { scope: "col" }, name));
    const table = make("table", {}, make("thead", {}, make("tr", {}, ...headings)), make("tbody", {}, ...report.findings.map(rowOf)));
    const save = make("button", { id: "drill-save", type: "button" }, tr("Save the patches as a diff"));
    save.addEventListener("click", () => netsplitPage.download("drill.diff", "text/x-diff", new TextEncoder().encode(report.diff)));
    details.replaceChildren(make("p", {}, trf("{}. The drill has its own runs, which may have more nodes than the stage. Press a fault to see its run.", report.summary)), ...report.complete && report.diff ? [save] : [], ...report.findings.length ? [table] : [],
      ...section(tr("Could change the answer"), report.unknown), ...section(tr("Warnings"), report.warnings),
      ...section(tr("Advice on your files"), report.advice),
      ...section(tr("Faults in this drill"), report.tried.map(({ kind, faults }) => `${kind}: ${faults.length}`)),
      ...section(tr("Assumed"), report.assumed), ...section(tr("Files"), files.map(({ name }) => name).filter(Boolean)));
  }

  // Hands out the runs of one round after the other. Results are passed on to all workers in the order of their runs.
  function work(/** @type {WebAssembly.Module} */ program) {
    /** @type {string[]} */
    const results = [];
    let round = { first: 0, tasks: 0, next: 0, asked: false };
    let inOrder = 0;
    let reported = 0;

    function handOut() {
      while (results[inOrder] !== undefined) ++inOrder;
      for (const each of workers.filter(({ busy }) => !busy)) {
        const between = inOrder === round.first + round.tasks;
        if (between ? round.asked : round.next === round.tasks) return;
        const report = between || (inOrder > each.told && (!shown?.findings.length || performance.now() - reported > reportEvery));
        if (report) reported = performance.now();
        round.asked = between;
        each.busy = true;
        each.worker.postMessage({ drill: { lines: results.slice(each.told, inOrder).join("\n"), task: between ? -1 : round.next++, report } });
        each.told = inOrder;
      }
    }

    workers = Array.from({ length: netsplitPage.workers() }, () => {
      const hired = { worker: new Worker(`netsplit-worker.js?v=${version}`), busy: false, told: 0 };
      hired.worker.onmessage = ({ data }) => {
        if (!workers.includes(hired)) return;
        if (data.failed) return fail(data.failed);
        if (data.report) return data.report.runs >= (shown?.runs ?? 0) ? show(data.report) : undefined;
        hired.busy = false;
        if (data.task >= 0) results[round.first + data.task] = data.line;
        else round = { first: inOrder, tasks: data.tasks, next: 0, asked: false };
        if (round.tasks === 0) return stop();
        Object.assign(progress, { max: round.tasks, value: inOrder - round.first, title: data.activity });
        handOut();
      };
      hired.worker.onerror = (event) => {
        event.preventDefault();
        if (workers.includes(hired)) fail(event.message ? netsplitPage.reasonOf(event) : tr("the program for it could not be loaded"));
      };
      hired.worker.postMessage({ drill: { files }, script: `netsplit.js?v=${version}`, program });
      return hired;
    });
    handOut();
  }

  // Files of the same group add up, as they do in the run on the screen.
  netsplitPage.beginDrill = async (added) => {
    const group = added.find((file) => file.group !== "*")?.group;
    const stays = (/** @type {DrillFile} */ file) => (!group || file.group === group || file.group === "*") && !added.some(({ name }) => name === file.name);
    const all = [...files.filter(stays), ...added];
    if (all.every((file) => file.group === "*")) return;
    files = all;
    const program = await window.netsplitProgram;
    if (files !== all) return;
    stop();
    shown = null;
    details.replaceChildren();
    Object.assign(summary, { className: "", textContent: tr("Trying every ordinary fault on your files") });
    progress.removeAttribute("value");
    panel.hidden = progress.hidden = cancel.hidden = false;
    resize();
    work(program);
  };

  toggle.addEventListener("click", () => expand(Boolean(details.hidden)));
  cancel.addEventListener("click", () => {
    stop();
    summary.className = "unknown";
    summary.textContent = trf("Cancelled, so more may be wrong. Findings so far: {}", shown?.findings.length ?? 0);
  });
  close.addEventListener("click", () => {
    stop();
    files = [];
    panel.hidden = true;
    expand(false);
    document.getElementById("canvas").focus({ preventScroll: true });
  });
})();
