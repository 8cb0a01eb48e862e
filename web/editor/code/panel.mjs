// The screen "Write code": the task, the editor and the results, beside the stage.
import { shadowRootOf } from "../common.mjs";
import { button, make } from "../controls.mjs";
import css from "./code.css";
import { hasTypeScriptName, isTypeScript, looksTyped, nameInLanguage, textToHandIn } from "./language.mjs";
import { filesOf, isOneRun, runningFiles, runningScenario, sameFiles, scenarioToEdit, Tester, textWith, trackFiles } from "./program.mjs";
import { headline, resultParts } from "./results.mjs";
import { Source } from "./source.mjs";
import { libraryParts, taskParts } from "./task.mjs";

const { call, tr, trf } = netsplitPage;
const placeOfSolved = (/** @type {string} */ exercise) => `solved/${exercise}`;
const checkAfterMs = 700;

export class CodeEditor {
  /** @type {CodeTest | null} */
  test = null;
  /** The files of the runs that this editor has put on the stage. @type {SourceFile[] | null} */
  staged = runningFiles();
  stagedLink = "";
  timer = 0;
  isFollowing = false;
  status = make("p", { role: "status", className: "status" });
  results = make("div", {}, make("p", {}, tr("Run plays one seed on the stage. Test tries many, and shows the smallest run that fails.")));
  outdated = make("p", { hidden: true }, tr("You have changed the code since. Press Run or Test."));
  pane = make("section", { className: "pane", tabIndex: 0 });
  tabs = make("nav");
  languageList = make("select", { ariaLabel: tr("Language"), onchange: () => this.setLanguage(this.languageList.value === "TypeScript") },
    make("option", {}, "JavaScript"), make("option", {}, "TypeScript"));
  testButton = Object.assign(button(tr("Test"), () => this.toggleTest()), { className: "first", title: "Ctrl+Shift+Enter" });

  /** @param {HTMLElement} host @param {CodeScenario} scenario @param {() => void} closed */
  constructor(host, scenario, closed) {
    this.scenario = scenario;
    this.seed = scenario.seed;
    this.closed = closed;
    this.tester = new Tester();
    this.checker = new Tester();
    this.root = shadowRootOf(host, css);
    const key = (/** @type {string} */ name, /** @type {() => void} */ act) => ({ key: name, run: () => (act(), true), preventDefault: true });
    const keys = [key("Mod-Enter", () => this.run()), key("Mod-s", () => this.run()), key("Mod-Shift-Enter", () => this.toggleTest())];
    this.stored = trackFiles(scenario, () => this.followOtherTab());
    this.source = new Source(this.root, filesOf(this.stored.take()) ?? scenario.files, keys, () => this.edited());
    this.fileList = make("select", { ariaLabel: tr("File"), hidden: this.source.names.length === 1, onchange: () => this.source.showFile(this.fileList.selectedIndex) });
    this.showNames();
    this.panes = new Map([[tr("Task"), taskParts(scenario)], [tr("Results"), [this.outdated, this.results]], [tr("Library"), libraryParts()], [tr("More"), this.moreParts()]]);
    for (const name of this.panes.keys()) this.tabs.append(button(name, () => this.showPane(this.pane.ariaLabel === name ? "" : name)));
    this.root.replaceChildren(
      make("header", {}, this.exerciseList(), this.fileList, Object.assign(button(tr("Run"), () => this.run()), { title: "Ctrl+Enter" }), this.testButton,
        button(tr("Close"), () => this.close())),
      this.source.view.dom, this.status, this.tabs, this.pane);
    this.showPane(tr("Task"));
    const isEdited = !sameFiles(this.source.files, scenario.files);
    this.say(scenario.name !== "link" ? tr("Your code is saved in this browser as you type.")
      : isEdited ? tr("These are your changes to the code of a link. Its own code is under More.")
        : tr("This code came with a link. Your own solutions are kept apart from it."));
    if (!isEdited) return;
    this.detectLanguage();
    this.handIn(false);
    if (sameFiles(this.staged, scenario.files)) this.stage(this.source.files);
  }

  followOtherTab() {
    const files = filesOf(this.stored.take());
    if (!files || sameFiles(files, this.source.files)) return;
    clearTimeout(this.timer);
    this.isFollowing = true;
    this.source.replace(files);
    this.isFollowing = false;
    this.source.markError({});
  }

  /** The code of one's own scenario is stored under a hash of its text, so it would be out of reach after a change to that. */
  hasChanges() {
    return !sameFiles(this.source.files, this.scenario.files);
  }

  exerciseList() {
    const { key, title, exercises, workloads } = this.scenario;
    const option = (/** @type {string} */ value, /** @type {string} */ words) => make("option", { value, selected: value === key }, words);
    const list = make("select", { ariaLabel: tr("Exercise"), className: "title", onchange: () => call("netsplit_code_open", list.value) },
      ...exercises.some(({ name }) => name === key) ? [] : [option(key, title)],
      make("optgroup", { label: tr("Exercises") }, ...exercises.map((each, i) => option(each.name, `${i + 1}. ${each.title}${netsplitPage.store.read(placeOfSolved(each.name)) ? " \u2713" : ""}`))),
      make("optgroup", { label: tr("Start from nothing") }, ...workloads.map((name) => option(name, name))));
    return list;
  }

  /** Ticks the exercise in the list, and offers the next one. */
  markSolved() {
    const { key, exercises } = this.scenario;
    const place = exercises.findIndex(({ name }) => name === key);
    if (place < 0) return;
    netsplitPage.store.set(placeOfSolved(key), "1");
    this.root.querySelector("select.title")?.replaceWith(this.exerciseList());
    const next = exercises[place + 1];
    if (next) this.status.append(" ", button(trf("Next: {}", next.title), () => call("netsplit_code_open", next.name)));
  }

  showNames() {
    const { names, shown } = this.source;
    this.fileList.replaceChildren(...names.map((name, i) => make("option", { selected: i === shown }, name)));
    this.languageList.value = names.some(hasTypeScriptName) ? "TypeScript" : "JavaScript";
  }

  /** Changes the endings of the files' names, except where another file has that name. */
  setLanguage(/** @type {boolean} */ isTyped) {
    this.source.replace(this.source.files.map(({ name, text }) => {
      const wanted = nameInLanguage(name, isTyped);
      return { name: this.source.names.includes(wanted) ? name : wanted, text };
    }));
    this.showNames();
  }

  /** The error with which the program fails at its start, if any. @returns {CodePlace} */
  check() {
    return JSON.parse(netsplitPage.text("netsplit_code_check", textWith(this.scenario, this.source.files)));
  }

  /** Code with types becomes TypeScript. Code that works as JavaScript never does. */
  detectLanguage() {
    if (this.source.files.some(looksTyped) && this.check().why) this.setLanguage(true);
  }

  moreParts() {
    const { link, files, is_homework: isHomework } = this.scenario;
    const save = () => {
      const { name, text } = this.source.files[this.source.shown];
      netsplitPage.download(name.replace(/.*\//, ""), hasTypeScriptName(name) ? "application/typescript" : "text/javascript", new TextEncoder().encode(text));
    };
    const reset = () => {
      if (!confirm(tr("Replace your code? Ctrl+Z brings it back only until you leave this exercise."))) return;
      this.source.replace(files);
      this.source.view.focus();
    };
    const copy = () => navigator.clipboard.writeText(netsplitPage.baseUrl() + link).then(
      () => this.say(tr("The link is copied. It has the task, and none of your code.")), () => this.say(netsplitPage.baseUrl() + link));
    return [
      make("div", { className: "row" }, this.languageList, button(tr("Save as a file"), save), button(tr("Back to the starter code"), reset),
        button(tr("Save all my work in one file"), () => netsplitPage.mine?.saveAll()),
        button(tr("Copy a link without my code"), copy, link !== ""), ...isHomework ? [button(tr("Your homework list"), () => netsplitPage.ask("homework"))] : []),
      make("p", {}, tr("Share, at the top of the page, makes a link to the run on the stage. That one has your code.")),
    ];
  }

  /** Without a name, the code gets all the room. */
  showPane(/** @type {string} */ name) {
    Object.assign(this.pane, { ariaLabel: name, hidden: !name }).replaceChildren(...this.panes.get(name) ?? []);
    this.pane.scrollTop = 0;
    for (const tab of this.tabs.children) tab.ariaPressed = String(tab.textContent === name);
  }

  say(/** @type {string} */ words, tone = "") {
    Object.assign(this.status, { textContent: words, className: `status ${tone}` });
  }

  handIn(/** @type {boolean} */ passes) {
    call("netsplit_code_hand_in", this.scenario.key, textToHandIn(this.source.files[0]), Number(passes));
  }

  /** A result belongs to the code that was tested. A failure stays in sight, marked, since it is what the reader is repairing. */
  outdateTest() {
    const { test } = this;
    if (!test) return;
    const isOutdated = !sameFiles(test.files, this.source.files);
    if (isOutdated && test.state === "running") {
      this.tester.cancel();
      this.report(Object.assign(test, { state: "stopped" }));
    }
    if (isOutdated && this.outdated.hidden) this.say(tr("The code has changed since it was tested."));
    this.outdated.hidden = !isOutdated;
    this.results.hidden = isOutdated && !test.failure;
  }

  edited() {
    queueMicrotask(() => this.showNames()); // Source.replace shows each file in turn.
    this.outdateTest();
    if (this.isFollowing) return;
    const isSaved = this.stored.write(JSON.stringify(this.source.files));
    this.handIn(false);
    if (this.scenario.name !== "link") netsplitPage.setHash(""); // A reload must not bring back the code that was shared.
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.checkEdit(isSaved), checkAfterMs);
  }

  /** Stripping types would hold up the typing, so a worker checks TypeScript. */
  async checkEdit(/** @type {boolean} */ isSaved) {
    this.detectLanguage();
    clearTimeout(this.timer); // A new name is an edit, which this check covers.
    this.checker.cancel();
    const { test, source: { files } } = this;
    const isTyped = files.some(isTypeScript);
    const error = isTyped ? await this.checker.check(textWith(this.scenario, files)) : this.check();
    if (test !== this.test || !sameFiles(files, this.source.files)) return;
    this.source.markError(error);
    const saved = isTyped ? tr("Saved as TypeScript. Press Run or Test.") : tr("Saved. Press Run or Test.");
    const trouble = isSaved ? error.why : tr("This browser does not store your code. Save it as a file, under More.");
    if (trouble || this.test?.state !== "running") this.say(trouble ?? saved, trouble ? "bad" : "");
  }

  /** Plays the files on the stage. */
  stage(/** @type {SourceFile[]} */ files, scenario = this.scenario) {
    this.staged = files;
    call("netsplit_code_run", this.scenario.name, textWith(scenario, files), this.seed);
  }

  /** Keeps the seed and the settings that the reader chose on the stage. Test does not. */
  run() {
    this.detectLanguage();
    const running = runningScenario();
    const scenario = running?.title === this.scenario.title ? running : this.scenario;
    if (scenario === running) this.seed = running.seed;
    this.stage(this.source.files, scenario);
    this.begin([this.seed], scenario);
  }

  toggleTest() {
    if (this.test?.state !== "running" || this.test.seeds.length === 1) {
      this.detectLanguage();
      return this.begin(Array.from({ length: this.scenario.seeds }, (_, i) => i + 1));
    }
    this.tester.cancel();
    return this.report(Object.assign(this.test, { state: "stopped" }));
  }

  async begin(/** @type {number[]} */ seeds, scenario = this.scenario) {
    clearTimeout(this.timer);
    this.tester.cancel();
    /** @type {CodeTest} */
    const test = this.test = { files: this.source.files, seeds, reports: [], state: "running" };
    this.source.markError({});
    this.results.replaceChildren();
    this.outdateTest();
    this.showPane(tr("Results"));
    this.report(test);
    try {
      await this.tester.test(textWith(scenario, test.files), test, () => this.report(test));
      this.report(Object.assign(test, { state: "done" }));
      if (!test.failure && isOneRun(scenario))
        return this.say(tr("These few requests pass now. They are one shrunk run: test your code in the whole exercise, too."));
      if (test.failure || scenario !== this.scenario || seeds.length < this.scenario.seeds || !sameFiles(test.files, this.source.files)) return;
      this.handIn(true);
      this.markSolved();
      if (scenario.is_homework) this.status.append(" ", button(tr("Hand it in"), () => netsplitPage.ask("homework")));
      if (!sameFiles(this.staged, test.files)) this.stage(test.files);
    } catch (error) {
      this.tester.cancel();
      this.report(Object.assign(test, { state: "stopped" }));
      this.say(trf("The test could not go on: {}", /** @type {Error} */ (error).message), "bad");
    }
  }

  report(/** @type {CodeTest} */ test) {
    const isTesting = test.state === "running" && test.seeds.length > 1;
    this.status.ariaBusy = String(isTesting);
    this.say(headline(test), test.failure ? "bad" : test.state === "done" ? "good" : "");
    this.testButton.textContent = isTesting ? tr("Stop") : tr("Test");
    // What was reached is a sum over all seeds, so a pass is shown again at its end.
    const passed = test.state === "running" ? test.reports[0] : test.reports;
    const news = test.story !== undefined ? test.story : test.failure ?? passed;
    if (test.shown === news) return;
    test.shown = news;
    this.results.replaceChildren(...resultParts(test, (step) => this.showStep(test, step)));
    if (!test.failure) return;
    this.seed = test.failure.result.seed;
    if (sameFiles(test.files, this.source.files)) this.point(test.failure.result);
    if (test.story?.link) this.openStory(test);
    else if (test.story !== undefined) this.stage(test.files);
  }

  openStory(/** @type {CodeTest} */ { story, files }) {
    if (!story?.link || this.stagedLink === story.link) return;
    this.staged = files;
    call("netsplit_code_failure", this.scenario.name, story.link);
    this.stagedLink = story.link;
  }

  /** @type {(test: CodeTest, step: StoryStep) => void} */
  showStep(test, step) {
    this.openStory(test);
    call("netsplit_seek", step.at_ns / 1e6 + 0.05);
    this.point(step);
  }

  point(/** @type {CodePlace} */ place) {
    this.source.goTo(place);
    this.fileList.selectedIndex = this.source.shown;
    if (place.why) this.source.markError(place);
  }

  /** The stage has an error, or the reader has selected a message. Its line may have moved since. */
  showLine(/** @type {CodePlace} */ place) {
    if (!place.why || sameFiles(this.staged, this.source.files)) this.point(place);
  }

  /** Another seed and a shrunk run are still this code. Anything else gets its own editor, or none. */
  runs() {
    this.stagedLink = "";
    queueMicrotask(() => {
      if (netsplitPage.editor !== this) return;
      const next = scenarioToEdit();
      const isOtherExercise = next && next.key === next.name && next.key !== this.scenario.key;
      if (!isOtherExercise && sameFiles(runningFiles(), this.staged)) return;
      this.close();
      if (next) netsplitPage.editCode(true);
    });
  }

  follow() {
    this.runs();
  }

  close() {
    clearTimeout(this.timer);
    this.stored.close();
    this.tester.close();
    this.checker.close();
    this.source.view.destroy();
    this.root.replaceChildren();
    this.closed();
  }
}
