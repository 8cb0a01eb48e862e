// The drill's report as elements: one row for each cause, beside a picture of the user's workloads.
"use strict";

(() => {
  const { tr, trf } = netsplitPage;
  const kinds = ["unknown", "stateless", "singleton", "leader-elected", "quorum-member", "primary-with-replicas", "store", "tool"];
  /** @type {ResizeObserver | null} */
  let observer = null;

  /** @type {Make} */
  const make = (tag, properties = {}, ...children) => {
    const element = Object.assign(document.createElement(tag), properties);
    element.append(...children);
    return element;
  };
  /** @type {(id: string, label: string, onclick: () => void, ariaLabel?: string) => HTMLElement} */
  const button = (id, label, onclick, ariaLabel) => make("button", { id, type: "button", onclick, ...ariaLabel ? { ariaLabel } : {} }, label);
  const small = (/** @type {(string | undefined)[]} */ ...texts) => texts.flatMap((text) => text ? [make("small", {}, text)] : []);
  const shortName = (/** @type {string} */ name) => name.slice(name.lastIndexOf("/") + 1);
  const standing = (/** @type {DrillFinding} */ finding) => finding.accepted ? "accepted" : finding.level;
  const standingWord = (/** @type {DrillFinding} */ finding) =>
    ({ error: tr("Error"), warning: tr("Warning"), note: tr("Note"), accepted: tr("Accepted") })[standing(finding)];
  /** @type {(heading: string, lines: string[], open?: boolean) => HTMLElement[]} */
  const section = (heading, lines, open = false) =>
    lines.length ? [make("details", { open }, make("summary", {}, `${heading} (${lines.length})`), make("ul", {}, ...lines.map((line) => make("li", {}, line))))] : [];

  /** @type {(id: string, accepted: boolean, actions: DrillActions) => HTMLElement[]} */
  function acceptButton(id, accepted, actions) {
    if (accepted && !actions.isAcceptedHere(id)) return [];
    const label = accepted ? tr("Undo") : tr("Accept risk");
    return [button(`drill-accept-${id}`, label, () => actions.accept(id, !accepted), `${label}: ${id}`)];
  }

  /** @type {(finding: DrillFinding, actions: DrillActions) => HTMLElement} */
  function lineOf(finding, actions) {
    const place = finding.file && (finding.line ? `${finding.file}:${finding.line}` : finding.file);
    return make("li", {}, make("span", {}, finding.harm, ...small(place, finding.page)),
      ...finding.link ? [button(`drill-replay-${finding.id}`, tr("Replay"), () => actions.replay(finding.link), trf("Replay: {}", finding.text))] : [],
      ...acceptButton(finding.id, finding.accepted, actions));
  }

  /** @type {(findings: DrillFinding[], actions: DrillActions) => HTMLElement} */
  function causeOf(findings, actions) {
    const [worst] = findings;
    const title = worst.title || worst.id;
    const fixes = [...new Set(findings.map(({ fix }) => fix.text))].flatMap((text) => {
      const own = findings.filter(({ fix }) => fix.text === text);
      const hint = own[0].fix.needs_kind_of && own[0].fails ? tr("For a patch, set its kind to stateless.") : "";
      const costs = own[0].fix.costs && trf("Its cost: {}", own[0].fix.costs);
      return [...worst.accepted ? [] : [make("p", {}, make("strong", {}, tr("Fix")), ` ${text}`, ...small(costs, hint))],
        make("ul", { className: "drill-lines" }, ...own.map((finding) => lineOf(finding, actions)))];
    });
    return make("article", { className: standing(worst) },
      make("h3", {}, make("span", { className: "drill-level" }, standingWord(worst)), " ", findings.length > 1 ? `${title} (${findings.length})` : title),
      make("p", {}, worst.text, ...small(worst.entries.length ? trf("The users of {} depend on it.", worst.entries.map(shortName).join(", ")) : "")),
      ...fixes, make("a", { href: `manual/reference/rules.html#${encodeURIComponent(worst.rule)}`, target: "_blank" }, tr("About this rule")));
  }

  /**
   * The callers of the entries, the entries, what they call, and so on. Workloads that no entry reaches come last.
   * @type {(workloads: DrillWorkload[], entries: Set<string>) => DrillWorkload[][]}
   */
  function layersOf(workloads, entries) {
    const called = new Set(workloads.flatMap(({ calls }) => calls));
    const above = workloads.filter(({ name, calls }) => !entries.has(name) && !called.has(name) && calls.some((callee) => entries.has(callee)));
    const layers = above.length ? [above] : [];
    let rest = workloads.filter((each) => !above.includes(each));
    let next = entries.size ? entries : new Set(workloads.filter(({ name, calls }) => calls.length && !called.has(name)).map(({ name }) => name));
    for (;;) {
      const layer = rest.filter(({ name }) => next.has(name));
      if (!layer.length) return rest.length ? [...layers, rest] : layers;
      layers.push(layer);
      rest = rest.filter((each) => !layer.includes(each));
      next = new Set(layer.flatMap(({ calls }) => calls));
    }
  }

  /** @type {(lines: SVGElement, workloads: DrillWorkload[], cards: Map<string, HTMLElement>, chosen?: string) => void} */
  function drawCalls(lines, workloads, cards, chosen) {
    lines.replaceChildren(...workloads.flatMap(({ name, calls }) => calls.flatMap((callee) => {
      const [from, to] = [cards.get(name), cards.get(callee)];
      if (!from || !to) return [];
      const [x1, x2] = [from, to].map((card) => card.offsetLeft + card.offsetWidth / 2);
      const [y1, y2] = [from.offsetTop + from.offsetHeight, to.offsetTop - 2];
      const path = document.createElementNS("http://www.w3.org/2000/svg", "path");
      path.setAttribute("d", `M${x1} ${y1}C${x1} ${y1 + 30} ${x2} ${y2 - 30} ${x2} ${y2}m-4 -6l4 6l4 -6`);
      path.classList.toggle("chosen", chosen === name || chosen === callee);
      return [path];
    })));
  }

  /** @type {(report: DrillReport, actions: DrillActions) => HTMLElement[]} */
  function pictureOf({ application: { workloads, services }, findings }, actions) {
    observer?.disconnect();
    if (!workloads.length) return [];
    const entries = new Set(services.filter(({ purpose }) => purpose === "entry").flatMap((service) => service.workloads));
    const lines = document.createElementNS("http://www.w3.org/2000/svg", "svg");
    lines.ariaHidden = "true";
    /** @type {Map<string, HTMLElement>} */
    const cards = new Map();
    const cardOf = (/** @type {DrillWorkload} */ { name, kind, evidence, replicas, calls }) => {
      const worst = findings.find(({ victim }) => victim === name);
      const select = make("select", { id: `drill-kind-${name}`, ariaLabel: trf("Kind of {}", name), title: evidence },
        ...kinds.map((each) => make("option", { selected: each === kind }, each)));
      select.addEventListener("change", () => actions.setKind(name, select.value));
      const facts = [entries.has(name) && tr("Entry"), replicas ? `\u00d7${replicas}` : tr("On every node"), worst && standingWord(worst)];
      const isUnique = workloads.every((other) => other.name === name || shortName(other.name) !== shortName(name));
      const card = make("div", { className: `drill-card ${worst ? standing(worst) : ""}`, role: "group", ariaLabel: calls.length ? trf("{}, which calls {}", name, calls.join(", ")) : name },
        make("strong", {}, isUnique ? shortName(name) : name), ...small(facts.filter(Boolean).join(" \u00b7 ")), select);
      for (const event of ["pointerenter", "focusin"]) card.addEventListener(event, () => drawCalls(lines, workloads, cards, name));
      cards.set(name, card);
      return card;
    };
    const graph = make("div", { id: "drill-graph" }, lines, ...layersOf(workloads, entries).map((layer) => make("div", { className: "drill-layer" }, ...layer.map(cardOf))));
    observer = new ResizeObserver(() => drawCalls(lines, workloads, cards));
    observer.observe(graph);
    return [make("section", { id: "drill-picture" }, make("h3", {}, tr("Your workloads")),
      ...small(tr("Arrows are calls, from traces or guessed from settings. Correct a kind, and the drill runs again.")), graph)];
  }

  /** @type {DrillView["report"]} */
  function report(shown, files, actions) {
    const chooser = make("input", { id: "drill-risks-file", type: "file", hidden: true });
    chooser.addEventListener("change", () => chooser.files?.[0] && actions.loadRisks(chooser.files[0]));
    const tools = make("div", { id: "drill-tools" },
      ...shown.complete && shown.diff ? [button("drill-save", tr("Save the patches as a diff"), () => actions.saveDiff(shown.diff))] : [],
      button("drill-save-risks", tr("Save kinds and risks"), actions.saveRisks), button("drill-load-risks", tr("Load kinds and risks"), () => chooser.click()), chooser);
    const gaps = shown.not_judged.map(({ id, text, accepted }) => make("li", {}, make("span", {}, text, ...small(accepted ? tr("Accepted") : "")), ...acceptButton(id, accepted, actions)));
    return [make("section", { id: "drill-findings" }, tools,
      ...shown.causes.map((cause) => causeOf(cause.map((i) => shown.findings[i]), actions)),
      ...gaps.length ? [make("article", { className: "warning" }, make("h3", {}, tr("Could change the answer")), make("ul", { className: "drill-lines" }, ...gaps))] : [],
      ...section(tr("Warnings"), shown.warnings, true), ...section(tr("Advice on your files"), shown.advice),
      ...section(tr("Faults in this drill"), shown.tried.flatMap(({ faults }) => faults)),
      ...section(tr("Assumed"), shown.assumed, shown.complete && !shown.findings.length), ...section(tr("Files"), files)), ...pictureOf(shown, actions)];
  }

  netsplitPage.drillView = { make, report };
})();
