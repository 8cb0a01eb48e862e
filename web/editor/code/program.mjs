// What the editor of code asks of the program, and where it keeps the reader's files.

/** The open scenario, or the exercise of this name. @type {(name: string) => CodeScenario | null} */
const scenarioNamed = (name) => JSON.parse(netsplitPage.text("netsplit_code_scenario", name));

/** @type {(a: SourceFile[] | null, b: SourceFile[] | null) => boolean} */
export const sameFiles = (a, b) => JSON.stringify(a) === JSON.stringify(b);

export const runningScenario = () => scenarioNamed("");

/** Whether it lists its requests, so that more seeds try little else. */
export const isOneRun = (/** @type {CodeScenario} */ { text }) => JSON.parse(text).nodes.some((/** @type {any} */ node) => node.config?.rate === 0);

/** Null if no program runs on the stage. */
export const runningFiles = () => scenarioNamed("")?.files ?? null;

/** Null unless the stored text holds files. @type {(text: string) => SourceFile[] | null} */
export function filesOf(text) {
  try {
    const files = JSON.parse(text);
    return typeof files[0].text === "string" ? files : null;
  } catch {
    return null;
  }
}

/** @type {(scenario: CodeScenario, changed: () => void) => TrackedText} */
export const trackFiles = ({ key }, changed) => netsplitPage.store.track(`code/${key}`, changed);

const savedFiles = (/** @type {string} */ key) => filesOf(netsplitPage.store.read(`code/${key}`));

/**
 * The scenario whose code is edited. Code that comes in a link is kept apart from the reader's own solution, unless it is that.
 * @returns {CodeScenario | null}
 */
export function scenarioToEdit() {
  const open = scenarioNamed("");
  if (!open || open.key === open.name) return open;
  const own = open.exercises.find(({ name, title }) => title === open.title && sameFiles(savedFiles(name), open.files));
  return scenarioNamed(own?.name ?? open.name) ?? scenarioNamed(location.hash ? "" : netsplitPage.kept("place")) ?? open;
}

/** @type {(scenario: CodeScenario, files: SourceFile[]) => string} */
export function textWith(scenario, files) {
  const json = { ...JSON.parse(scenario.text), program: files };
  if (!sameFiles(files, scenario.files)) delete json.expect?.broken;
  return JSON.stringify(json, null, 2);
}

/** Tests seeds in workers. A new test cancels the one that is under way. */
export class Tester {
  /** @type {Worker[]} */
  #idle = [];
  /** @type {Set<Worker>} */
  #busy = new Set();
  #round = 0;

  /** @type {(text: string, seed: number, shrinks?: string) => Promise<any>} */
  ask(text, seed, shrinks = "") {
    return this.#work({ code: text, seed, shrinks });
  }

  /** The error with which the program fails at its start, if any. @type {(text: string) => Promise<CodePlace>} */
  check(text) {
    return this.#work({ check: text }).catch((error) => ({ why: error.message }));
  }

  /** Never settles once it is cancelled. @type {(task: object) => Promise<any>} */
  async #work(task) {
    const round = this.#round;
    const program = await window.netsplitLoader.compile("netsplit");
    return new Promise((resolve, reject) => {
      if (round !== this.#round) return;
      const worker = this.#idle.pop() ?? window.netsplitLoader.worker();
      this.#busy.add(worker);
      worker.onerror = (event) => {
        event.preventDefault();
        reject(new Error(event.message));
      };
      worker.onmessage = ({ data }) => {
        if (data.failed || data.report?.error) return reject(new Error(data.failed ?? data.report.error));
        this.#busy.delete(worker);
        this.#idle.push(worker);
        return resolve(data.report);
      };
      worker.postMessage({ program, ...task });
    });
  }

  /**
   * Shrinks the first failure while the other seeds go on. After an error at a line, more seeds would tell nothing new.
   * @type {(text: string, test: CodeTest, changed: () => void) => Promise<void>}
   */
  async test(text, test, changed) {
    let next = 0;
    /** Results are taken in the order of their seeds, so that the same one is shrunk each time. @type {Promise<any>} */
    let previous = Promise.resolve();
    const work = async () => {
      while (next < test.seeds.length && !test.failure?.result.line) {
        previous = Promise.all([this.ask(text, test.seeds[next++]), previous]);
        /** @type {SeedReport} */
        const report = (await previous)[0];
        test.reports.push(report);
        if (report.result.status !== "holds") test.failure ??= report;
        changed();
        if (test.failure !== report || test.seeds.length === 1) continue;
        test.story = report.can_shrink ? await this.ask(text, report.result.seed, report.result.claim) : null;
        changed();
      }
    };
    await Promise.all(Array.from({ length: Math.max(2, netsplitPage.workers()) }, work));
  }

  cancel() {
    ++this.#round;
    for (const worker of this.#busy) worker.terminate();
    this.#busy.clear();
  }

  close() {
    this.cancel();
    for (const worker of this.#idle.splice(0)) worker.terminate();
  }
}
