// What the editor of lessons asks of the program.
const { trf } = netsplitPage;

/** @type {() => Authoring} */
export const authoring = () => JSON.parse(netsplitPage.text("netsplit_authoring"));

/** Stores the lesson in the open scenario. Returns why it was refused, or "". @type {(draft: LessonPart, scriptsFaults: boolean) => string} */
export function writeLesson({ title, lesson }, scriptsFaults) {
  const json = lesson.steps.length > 0 ? JSON.stringify(lesson, null, 2).replaceAll("\n", "\n  ") : "";
  const error = netsplitPage.text("netsplit_write_lesson", title, json, Number(scriptsFaults));
  return error.replace(/\/lesson\/steps\/(\d+)([^:\s]*)/, (_, step, /** @type {string} */ rest) =>
    trf("Step {}", Number(step) + 1) + rest.replace(/s?\/(\d+)/g, (__, n) => ` ${Number(n) + 1}`).replaceAll("/", ", "));
}

/** Plays the scenario in a worker. A new request cancels the one that is under way. */
export class Reporter {
  /** @type {Worker | null} */
  #worker = null;
  #busy = false;

  /** @type {(fields: boolean, done: (report: any) => void, failed: (why: string) => void) => Promise<void>} */
  async ask(fields, done, failed) {
    const program = await window.netsplitLoader.compile("netsplit");
    if (this.#busy) this.stop();
    this.#busy = true;
    const worker = this.#worker ??= window.netsplitLoader.worker();
    worker.onerror = (event) => {
      event.preventDefault();
      failed(event.message);
    };
    worker.onmessage = ({ data }) => {
      if (data.failed) return failed(data.failed);
      this.#busy = false;
      return done(data.report);
    };
    worker.postMessage({ program, lesson: authoring().text, fields });
  }

  stop() {
    this.#worker?.terminate();
    this.#worker = null;
    this.#busy = false;
  }
}
