// What the page imports when the editor is opened: it fetches the schema, keeps drafts, and talks with the program.
import { CodeEditor } from "./code/panel.mjs";
import { scenarioToEdit } from "./code/program.mjs";
import { openEditor } from "./editor.mjs";
import { openLessonEditor } from "./lesson/panel.mjs";

/** @type {SideEditor | null} */
let open = null;

/**
 * host: the element that holds the editor. version: for addresses.
 * @type {(page: NetsplitPage, host: HTMLElement, options: { version: string }) => Promise<void>}
 */
export async function edit(page, host, { version }) {
  const answer = await fetch(`schema.json?v=${version}`);
  if (!answer.ok) throw new Error("schema.json could not be loaded");
  const schema = await answer.json();
  open?.close();
  if (!page.edited) return;
  const { name, text } = page.edited; // It may have changed meanwhile.
  const file = `${name.split("/").pop() || "scenario"}.json`;
  host.hidden = false;
  page.setBeside(true);
  open = openEditor(host, {
    name: file, text, schema,
    check: (/** @type {string} */ words) => page.text("netsplit_check", words),
    run: (/** @type {string} */ words) => page.give(file, words),
    write: (/** @type {string} */ words) => page.write(words),
    undo: () => page.ask("undo"),
    redo: () => page.ask("redo"),
    save: (/** @type {string} */ words) => page.download(file, "application/json", new TextEncoder().encode(words)),
    trackDraft: (/** @type {() => void} */ changed) => page.store.track(`draft/${name}`, changed),
    closed: () => hide(page, host),
  });
  page.editor = open;
}

/** @type {(page: NetsplitPage, host: HTMLElement, options: { version: string }) => void} */
export function editLesson(page, host, { version }) {
  open?.close();
  host.hidden = false;
  page.setBeside(true);
  open = page.editor = openLessonEditor(host, version, () => hide(page, host));
}

/** @type {(page: NetsplitPage, host: HTMLElement, options: { version: string }) => void} */
export function editCode(page, host, { version }) {
  const scenario = scenarioToEdit();
  if (!scenario || open instanceof CodeEditor) return;
  open?.close();
  host.hidden = false;
  document.body.classList.add("coding");
  page.setBeside(true);
  open = page.editor = new CodeEditor(host, scenario, version, () => hide(page, host));
}

/** @type {(page: NetsplitPage, host: HTMLElement) => void} */
function hide(page, host) {
  open = page.editor = null;
  host.hidden = true;
  document.body.classList.remove("coding");
  page.setBeside(false);
  document.getElementById("canvas").focus({ preventScroll: true });
}
