// The drill's report as elements: one row for each cause, beside a picture of the user's workloads.
"use strict";

(() => {
  const { tr, trf } = netsplitPage;
  const kinds = ["unknown", "stateless", "singleton", "leader-elected", "quorum-member", "primary-with-replicas", "store", "tool"];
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
      ...fixes, make("a", { href: `manual/reference/findings.html#${encodeURIComponent(worst.rule)}`, target: "_blank" }, tr("About this rule")));
  }

  /** @type {(curve: number[]) => SVGElement} */
  function arrowOf(curve) {
    const [x0, y0, x, y] = curve.slice(4);
    const barb = (/** @type {number} */ turn) => {
      const angle = Math.atan2(y0 - y, x0 - x) + turn;
      return `${x + 9 * Math.cos(angle)} ${y + 9 * Math.sin(angle)}`;
    };
    const path = document.createElementNS("http://www.w3.org/2000/svg", "path");
    path.setAttribute("d", `M${curve.slice(0, 2)}C${curve.slice(2)}M${barb(0.5)}L${x} ${y}L${barb(-0.5)}`);
    return path;
  }

  /** @type {(report: DrillReport, actions: DrillActions) => HTMLElement[]} */
  function pictureOf({ application: { workloads, services, volumes }, layout, findings }, actions) {
    if (!workloads.length) return [];
    const entries = new Set(services.filter(({ purpose }) => purpose === "entry").flatMap((service) => service.workloads));
    const arrows = layout.calls.map(({ curve }) => arrowOf(curve));
    const lines = document.createElementNS("http://www.w3.org/2000/svg", "svg");
    lines.ariaHidden = "true";
    lines.append(...arrows);
    const cards = workloads.map(({ name, kind, basis, evidence, replicas, calls }, index) => {
      const worst = findings.find(({ victim }) => victim === name);
      const select = make("select", { id: `drill-kind-${name}`, ariaLabel: trf("Kind of {}", name), title: evidence },
        ...basis === "guessed" ? [make("option", { selected: true, disabled: true }, trf("{} (a guess)", kind))] : [],
        ...kinds.map((each) => make("option", { selected: each === kind && basis !== "guessed" }, each)));
      select.addEventListener("change", () => actions.setKind(name, select.value));
      const facts = [entries.has(name) && tr("Entry"), replicas ? `\u00d7${replicas}` : tr("On every node"),
        volumes.some((volume) => volume.workloads.includes(name)) && tr("Volume"), worst && standingWord(worst)];
      const isUnique = workloads.every((other) => other.name === name || shortName(other.name) !== shortName(name));
      const card = make("div", { className: `drill-card ${worst ? standing(worst) : ""}`, role: "group", title: name,
        ariaLabel: calls.length ? trf("{}, which calls {}", name, calls.join(", ")) : name },
      make("strong", {}, isUnique ? shortName(name) : name), ...small(facts.filter(Boolean).join(" \u00b7 ")), select);
      const [left, top, right, bottom] = layout.boxes[index];
      Object.assign(card.style, { left: `${left}px`, top: `${top}px`, width: `${right - left}px`, minHeight: `${bottom - top}px` });
      const choose = () => layout.calls.forEach(({ from, to }, i) => arrows[i].classList.toggle("chosen", from === index || to === index));
      for (const event of ["pointerenter", "focusin"]) card.addEventListener(event, choose);
      return card;
    });
    const graph = make("div", { id: "drill-graph" }, lines, ...cards);
    Object.assign(graph.style, { width: `${layout.size[0]}px`, height: `${layout.size[1]}px` });
    const picture = make("section", { id: "drill-picture" }, make("h3", {}, tr("Your workloads")),
      ...small(tr("Arrows are calls, from traces or guessed from settings. Correct a kind, and the drill runs again.")),
      make("div", { id: "drill-graph-frame" }, graph));
    picture.style.flexBasis = `${Math.max(440, layout.size[0])}px`;
    return [picture];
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
      ...gaps.length ? [make("article", { className: "warning" }, make("h3", {}, tr("Could change the answer")), make("ul", { className: "drill-lines" }, ...gaps))] : [],
      ...shown.causes.map((cause) => causeOf(cause.map((i) => shown.findings[i]), actions)),
      ...section(tr("Warnings"), shown.warnings, true), ...section(tr("Excused"), shown.excuses.lines, true),
      ...section(tr("Depends on your programs"), shown.thresholds.map(({ text }) => text), shown.complete && !shown.findings.length),
      ...section(tr("Advice on your files"), shown.advice),
      ...section(tr("Faults in this drill"), shown.tried.flatMap(({ faults }) => faults)),
      ...section(tr("Assumed"), shown.assumed, shown.complete && !shown.findings.length), ...section(tr("Files"), files)), ...pictureOf(shown, actions)];
  }

  netsplitPage.drillView = { make, report };
})();
