// What a test has found: a headline, and the story of the smallest run that fails.
import { button, make } from "../controls.mjs";

const { tr, trf } = netsplitPage;

/** @type {(test: CodeTest) => string} */
export function headline({ seeds, reports, failure, story, state }) {
  const failed = reports.filter(({ result }) => result.status !== "holds").length;
  if (seeds.length === 1) {
    if (reports.length === 0) return trf("Running with seed {}.", seeds[0]);
    return failure ? trf("The run with seed {} does not pass.", seeds[0]) : trf("Seed {} passes. That may be luck: press Test to try many.", seeds[0]);
  }
  if (state === "running")
    return trf("Tested {} of {} seeds; {} did not pass.", reports.length, seeds.length, failed) +
      (failure && story === undefined ? " " + tr("Looking for the smallest failing run.") : "");
  if (failure) return trf("{} of {} tested seeds failed.", failed, reports.length);
  return state === "done" ? trf("All {} seeds pass.", seeds.length) : trf("Stopped after {} of {} seeds.", reports.length, seeds.length);
}

/** As coverage_sentences in core/search/seed_result.cpp. @type {(reports: SeedReport[]) => string[]} */
function coverage(reports) {
  const kinds = new Set(reports.flatMap(({ result }) => Object.keys(result.reached)));
  const total = (/** @type {string} */ kind) => reports.reduce((sum, { result }) => sum + (result.reached[kind] ?? 0), 0);
  const missed = [...kinds].filter((kind) => total(kind) === 0);
  const warnings = reports.flatMap(({ result }) => result.warnings);
  const isCommon = (/** @type {string} */ warning) => 2 * warnings.filter((other) => other === warning).length >= reports.length;
  return [
    ...[...new Set(warnings)].filter(isCommon).map((warning) => trf("Warning: {}", warning)),
    trf("Reached: {}.", [...kinds].filter(total).map((kind) => `${kind} (${total(kind)})`).join(", ")),
    ...missed.length > 0 ? [trf("Not tested: {}.", missed.join(", "))] : [],
  ];
}

/** @type {(test: CodeTest, show: (step: StoryStep) => void) => HTMLElement[]} */
export function resultParts({ reports, failure, story }, show) {
  const report = failure ?? reports[0];
  if (!report) return [];
  if (!story)
    return [...failure ? [] : coverage(reports).map((sentence) => make("p", {}, sentence)),
      make("p", { className: failure ? "bad" : "" }, trf("Seed {}: {}.", report.result.seed, report.sentence)),
      ...report.result.line ? [] : [make("p", {}, report.figures + ".")]];
  const row = (/** @type {StoryStep} */ step) => {
    const told = button("", () => show(step));
    told.append(make("time", {}, `${(step.at_ns / 1e9).toFixed(3)} s`), make("span", {}, step.text));
    return make("li", {}, told);
  };
  return [
    make("p", { className: "bad" }, story.steps.at(-1)?.text ?? ""),
    make("p", {}, trf("The stage shows the smallest failing run that was found, made from seed {}. Click a step for its moment and its line.", report.result.seed),
      ...story.setting.map((line) => ` ${line}.`)),
    make("ol", {}, ...story.steps.map(row)),
  ];
}
