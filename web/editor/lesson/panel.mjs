// The editor of lessons, beside the stage. Each change is stored as a draft at once, and in the scenario as soon as that accepts it.
import { button, make, momentShown, row, textField } from "../controls.mjs";
import css from "./lesson.css";
import { measureOffers, retime, stopOf } from "./measures.mjs";
import { authoring, Reporter, writeLesson } from "./program.mjs";
import { stepForm } from "./step.mjs";

const { tr, trf } = netsplitPage;
const typingPause = 600; // Milliseconds.
const pressPause = 50;
const mostSteps = 30;
const focusable = "input, textarea, select, button";

class LessonEditor {
  name = authoring().name;
  stored = this.trackDraft();
  /** @type {LessonPart} */
  draft = this.load();
  selected = 0;
  /** The draft as its last edit left it, those before it, and those that were undone. */
  latest = this.snapshot();
  /** @type {{ text: string, selected: number }[]} */
  earlier = [];
  /** @type {{ text: string, selected: number }[]} */
  later = [];
  /** Typing in one field is one edit, until it pauses. @type {EventTarget | null} */
  typedIn = null;
  /** @type {LessonInventory | null} */
  inventory = null;
  /** @type {LessonReport | null} */
  report = null;
  /** @type {Set<string>} */
  standings = new Set();
  timer = 0;
  body = make("div", { className: "body" });
  status = make("div", { className: "status", role: "status" });
  root = make("section", { id: "lesson-editor", ariaLabel: tr("Write a lesson") });

  constructor(/** @type {() => void} */ closed) {
    this.closed = closed;
    this.checker = new Reporter();
    this.lister = new Reporter();
    this.undo = button(tr("Undo"), () => this.takeBack(this.earlier, this.later));
    this.redo = button(tr("Redo"), () => this.takeBack(this.later, this.earlier));
    /** @type {(words: string, act: () => void) => HTMLElement} */
    const withLesson = (words, act) => button(words, () => (this.steps.length === 0 ? this.say(tr("Add a step first.")) : this.save() && act()));
    this.root.append(
      make("header", {}, make("h2", {}, tr("Write a lesson")), this.undo, this.redo, button(tr("Close"), () => this.close())), this.body, this.status,
      make("footer", {}, withLesson(tr("Preview"), () => this.preview(this.selected)),
        withLesson(tr("Share or embed"), () => { this.preview(0); netsplitPage.ask("share"); }),
        withLesson(tr("Set as homework"), () => netsplitPage.ask("set_homework"))));
    this.body.addEventListener("input", ({ target }) => this.edited(target));
    // A field's own undo ends when the form is drawn again.
    this.root.addEventListener("keydown", (event) => {
      const key = event.key.toLowerCase();
      if (!(event.ctrlKey || event.metaKey) || event.altKey || !/^[yz]$/.test(key)) return;
      event.preventDefault();
      (key === "z" && !event.shiftKey ? this.undo : this.redo).click();
    });
    this.draw();
    this.listMeasures();
    if (this.stored.base) this.say(tr("This is your draft, which is not saved in the scenario yet."));
    else this.check();
  }

  /** @returns {TrackedText} */
  trackDraft() {
    return netsplitPage.store.track(`lesson_draft/${this.name}`, () => this.reload());
  }

  /** @type {LessonPart[]} */
  get steps() { return this.draft.lesson.steps; }

  load() {
    const { title = "", lesson = { steps: [] } } = JSON.parse(this.stored.take() || authoring().text);
    return { title, lesson };
  }

  /** Takes what another tab has made of the draft or of the scenario, unless an edit is about to be saved here. */
  reload() {
    if (this.timer || authoring().name !== this.name) return;
    const draft = this.load();
    if (JSON.stringify(draft) === JSON.stringify(this.draft)) return;
    this.draft = draft;
    this.record(null);
    this.say(tr("The lesson was changed elsewhere. This is its latest version."));
    this.draw();
  }

  hasChanges() {
    return this.timer !== 0 || this.stored.base !== "";
  }

  say(/** @type {string} */ words, className = "") {
    this.status.replaceChildren(make("p", { className }, words));
  }

  snapshot() {
    return { text: JSON.stringify(this.draft), selected: this.selected };
  }

  /** Makes what has changed in the draft a step of Undo. */
  record(/** @type {EventTarget | null} */ field) {
    const now = this.snapshot();
    if (now.text === this.latest.text) return;
    if (!field || field !== this.typedIn || !this.timer) this.earlier.push(this.latest);
    Object.assign(this, { latest: now, later: [], typedIn: field, report: null });
    this.showUndo();
    this.showAnswer();
  }

  showUndo() {
    this.undo.disabled = this.earlier.length === 0;
    this.redo.disabled = this.later.length === 0;
  }

  /** @param {EventTarget | null} field the one that was typed in */
  edited(field = null) {
    this.record(field);
    this.stored.write(this.latest.text);
    clearTimeout(this.timer);
    this.timer = window.setTimeout(() => this.save(), typingPause);
    this.say(tr("Saving …"));
  }

  change(/** @type {() => void} */ edit) {
    edit();
    this.edited();
    this.draw();
  }

  /** Undoes or redoes. @type {(from: LessonEditor["earlier"], to: LessonEditor["earlier"]) => void} */
  takeBack(from, to) {
    const wanted = from.pop();
    if (!wanted) return;
    to.push(this.latest);
    Object.assign(this, { latest: wanted, draft: JSON.parse(wanted.text), selected: wanted.selected, typedIn: null, report: null });
    this.edited();
    this.draw();
  }

  save(scriptsFaults = false) {
    clearTimeout(this.timer);
    this.timer = 0;
    const error = writeLesson(this.draft, scriptsFaults);
    if (error) {
      this.checker.stop();
      this.say(trf("Kept as a draft only. {}", error), "bad");
      return false;
    }
    this.stored.write("");
    this.stored.close();
    this.name = authoring().name;
    this.stored = this.trackDraft();
    this.check();
    if (scriptsFaults) this.listMeasures();
    return true;
  }

  /**
   * Holds a worker's answer back while something in the editor is pressed: a button that is replaced or moved then loses its click.
   * @type {(take: (answer: any) => void) => (answer: any) => void}
   */
  afterPress(take) {
    const attempt = (/** @type {unknown} */ answer) => {
      if (this.root.querySelector(":active")) window.setTimeout(attempt, pressPause, answer);
      else take(answer);
    };
    return attempt;
  }

  listMeasures() {
    this.lister.ask(true, this.afterPress((inventory) => {
      this.inventory = inventory;
      if (!document.activeElement?.matches("input, textarea, select")) this.draw();
    }), (why) => this.say(why, "bad"));
  }

  check() {
    if (this.steps.length === 0) return this.say("");
    this.say(tr("Checking the lesson …"));
    const { text } = this.latest;
    return this.checker.ask(false, this.afterPress((/** @type {LessonReport | null} */ report) => {
      if (this.timer || !report || text !== this.latest.text) return;
      this.report = report;
      this.say(report.passes ? tr("The lesson passes its check.") : tr("The check has found problems:"), report.passes ? "good" : "bad");
      for (const { step, level, problem, change, solution } of report.findings) {
        const words = trf("Step {}: {}", step, [problem, change].filter(Boolean).join("; "));
        this.status.append(Object.assign(button(words, () => this.select(step - 1)), { className: level }));
        if (solution) this.status.append(button(tr("That is a real solution: list it"), () => this.listSolution(step - 1, solution)));
      }
      if (authoring().by_hand.length > 0 && !netsplitPage.probe("state").reading)
        this.status.append(button(tr("Your faults on the stage are not in the lesson. Add them"), () => this.save(true)));
      this.showAnswer();
    }), (why) => this.say(trf("The lesson could not be checked: {}", why), "bad"));
  }

  /** @param {number} step @param {LessonPart} solution */
  listSolution(step, solution) {
    this.change(() => (this.steps[step].goal.solutions ??= []).push(solution));
    this.select(step);
  }

  showAnswer() {
    const measured = this.report?.answers.find(({ step }) => step === this.selected + 1);
    this.body.querySelector(".measured")?.replaceChildren(measured ? trf("In this run it is {}.", measured.answer) : "");
  }

  preview(/** @type {number} */ step) {
    for (const action of ["again", `go.${step}`]) netsplitPage.call("netsplit_learn", action, "");
  }

  select(/** @type {number} */ step) {
    const [, amount, unit] = /^([\d.]+) ?(ms|s)$/.exec(stopOf(this.steps[step] ?? {})) ?? [];
    if (netsplitPage.probe("state").reading) this.preview(step);
    else if (amount) netsplitPage.call("netsplit_seek", Number(amount) * (unit === "s" ? 1000 : 1));
    this.selected = this.latest.selected = step;
    this.draw();
  }

  /** The step is about the run on the stage, so faults that were given by hand become part of the scenario. */
  addStep() {
    const { speed, commands, reading } = netsplitPage.probe("state");
    netsplitPage.call("netsplit_play", 0);
    const byHand = commands > 0 && !reading;
    const at = momentShown(byHand);
    if (byHand && !this.save(true)) return;
    this.change(() => {
      this.selected = Math.min(this.selected + 1, this.steps.length);
      this.steps.splice(this.selected, 0, { title: "", text: "", at, speed: Math.max(0.001, Number(speed.toPrecision(2))) });
    });
    this.body.querySelector("textarea")?.focus();
  }

  stepButtons() {
    const move = (/** @type {number} */ by) => this.change(() => {
      this.steps.splice(this.selected + by, 0, ...this.steps.splice(this.selected, 1));
      this.selected += by;
    });
    return row(button(tr("Move earlier"), () => move(-1), this.selected > 0), button(tr("Move later"), () => move(1), this.selected + 1 < this.steps.length),
      button(tr("Remove this step"), () => this.change(() => this.steps.splice(this.selected, 1))));
  }

  /** @type {() => FormContext} */
  context() {
    const nodes = netsplitPage.probe("nodes");
    for (const { standing } of Object.values(nodes)) this.standings.add(standing);
    const measures = measureOffers([...this.standings], this.inventory);
    return { nodes: Object.keys(nodes).slice(0, 40), measures, change: (edit) => this.change(edit),
      retime: (step, edit) => retime(measures, step, edit), say: (words) => this.say(words) };
  }

  draw() {
    const { lesson } = this.draft;
    const controls = () => /** @type {HTMLElement[]} */ ([...this.body.querySelectorAll(focusable)]);
    const focused = controls().findIndex((control) => control === document.activeElement);
    const { scrollTop } = this.body;
    this.selected = Math.max(0, Math.min(this.selected, this.steps.length - 1));
    const step = this.steps[this.selected];
    const tabs = this.steps.map((_, i) => Object.assign(button(String(i + 1), () => this.select(i)),
      { ariaLabel: trf("Step {}", i + 1), ariaPressed: String(i === this.selected) }));
    const anew = () => this.change(() => { this.draft.lesson = { picture: lesson.picture, steps: [] }; });
    this.body.replaceChildren(
      row(textField(tr("Title of the lesson"), this.draft, "title"), button(tr("Remove all steps"), anew, Boolean(step))),
      row(...tabs, Object.assign(button(tr("Add a step at this moment"), () => this.addStep(), this.steps.length < mostSteps), { className: "main" })),
      ...step ? [...stepForm(lesson, step, this.context()), this.stepButtons(), make("hr"), textField(tr("Summary at the end of the lesson"), lesson, "verdict", 2)]
        : [make("p", {}, tr("Play the run, pause where there is something to say, and add a step. Faults that you have caused by then become part of the lesson. It is saved in My scenarios as you type."))]);
    this.showUndo();
    this.showAnswer();
    this.body.scrollTop = scrollTop;
    controls()[focused]?.focus({ preventScroll: true });
  }

  /** Another scenario must not get this lesson. The draft stays for the next time. */
  runs() {
    queueMicrotask(() => {
      if (!this.root.isConnected || authoring().name === this.name) return;
      clearTimeout(this.timer);
      this.timer = 0;
      this.close();
    });
  }

  follow() {
    this.reload();
    this.runs();
  }

  close() {
    if (this.timer) this.save();
    this.stored.close();
    this.checker.stop();
    this.lister.stop();
    this.root.remove();
    this.closed();
  }
}

/** @type {CSSStyleSheet | undefined} */
let sheet;

/** @type {(host: HTMLElement, closed: () => void) => SideEditor} */
export function openLessonEditor(host, closed) {
  if (!sheet) {
    sheet = new CSSStyleSheet();
    sheet.replaceSync(css);
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  }
  const editor = new LessonEditor(closed);
  host.shadowRoot?.replaceChildren(make("slot")); // The editor of JSON leaves one behind.
  host.append(editor.root);
  editor.root.querySelector("input")?.focus();
  return editor;
}
