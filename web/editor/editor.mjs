// The scenario editor of the page: CodeMirror in a side sheet, loaded only when it is opened. What is typed is checked by
// the program itself (the loader that every scenario goes through), never by a second set of rules; the schema only
// offers fields and explains them. Drafts are kept on this machine, and nothing but the reader throws one away.
import { autocompletion } from "@codemirror/autocomplete";
import { history, redo, redoDepth, undo, undoDepth } from "@codemirror/commands";
import { json } from "@codemirror/lang-json";
import { syntaxTree } from "@codemirror/language";
import { forceLinting, linter } from "@codemirror/lint";
import { Compartment, EditorState } from "@codemirror/state";
import { EditorView, hoverTooltip, keymap } from "@codemirror/view";
import { commonExtensions, commonKeys, shadowRootOf } from "./common.mjs";
import { completeWith, explanationAt } from "./complete.mjs";
import { placeComplaint } from "./places.mjs";

/** @import { Command } from "@codemirror/view" */
/** @import { Schema } from "./schema.mjs" */

/**
 * What the editor is opened with.
 * @typedef {object} Edited
 * @property {string} name
 * @property {string} text
 * @property {Schema} schema
 * @property {(text: string) => string} check a line of complaint, or ""
 * @property {(text: string) => boolean} run true when the text was opened
 * @property {(text: string) => boolean} write true when the text is that of the system that is drawn, which runs it at once
 * @property {() => void} undo of what was drawn
 * @property {() => void} redo
 * @property {(text: string) => void} save as a file
 * @property {(changed: () => void) => TrackedText} trackDraft
 * @property {() => void} closed
 */

/** @type {<Name extends keyof HTMLElementTagNameMap>(is: Name, text: string, attributes?: Record<string, string>) => HTMLElementTagNameMap[Name]} */
const element = (is, text, attributes = {}) => {
  const made = document.createElement(is);
  made.textContent = text;
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  return made;
};

const explanations = (/** @type {Schema} */ schema) => hoverTooltip((view, position) => {
  const found = explanationAt(schema, view.state, position);
  return found && { pos: found.from, end: found.to, above: true, create: () => ({ dom: element("div", found.words, { class: "words" }) }) };
});

/**
 * host: an empty element.
 * @type {(host: HTMLElement, of: Edited) => OpenEditor}
 */
export function openEditor(host, of) {
  const root = shadowRootOf(host);

  const head = element("header", "");
  const title = element("h2", of.name);
  const run = element("button", "Run", { type: "button", class: "first", title: "Ctrl+Enter" });
  const save = element("button", "Save as a file", { type: "button" });
  const close = element("button", "Close", { type: "button", title: "Esc" });
  const status = element("p", "", { role: "status", class: "status" });
  const draft = element("p", "", { class: "draft" });
  head.append(title, run, save, close);
  root.replaceChildren(head, draft, status);

  // What is drawn is written here, too. Both have one undo: here only what was typed and doesn't run yet is taken back.
  const typed = new Compartment();
  /** @type {string | null} */
  let drawn = null; // The text that runs, where that is so at once.
  /** @type {string | null} */
  let followed = null; // The draft as another tab has typed it. That tab runs it.
  const stored = of.trackDraft(() => followDraft());
  let isOfDraft = stored.latest() === of.text; // Opened with the draft itself, which then stays when all typing is undone.
  if (isOfDraft) stored.take();
  const dropDraft = (/** @type {string} */ text) => {
    of.text = text;
    isOfDraft = false;
    stored.write("");
  };
  const settle = (/** @type {string} */ text) => {
    drawn = text;
    dropDraft(text);
    view.dispatch({ effects: typed.reconfigure([]) });
    view.dispatch({ effects: typed.reconfigure(history()) });
  };
  /** @type {(depth: (state: EditorState) => number, here: Command, there: () => void) => Command} */
  const takeBack = (depth, here, there) => (view) => {
    if (depth(view.state) > 0 || drawn === null) return here(view);
    there();
    return true;
  };

  const complaint = linter((view) => {
    const text = view.state.doc.toString();
    const line = of.check(text);
    if (!line && text !== drawn && text !== followed && of.write(text)) settle(text);
    run.disabled = line !== "";
    status.classList.toggle("bad", line !== "");
    status.textContent = line || (text === drawn ? "This is what runs." : "Ready to run.");
    if (!line) return [];
    const { from, to, message } = placeComplaint(syntaxTree(view.state), text, line);
    return [{ from, to, severity: "error", message }];
  }, { delay: 250 });

  const text = () => view.state.doc.toString();
  const start = () => {
    if (of.check(text()) !== "") forceLinting(view);
    else if (of.run(text())) dropDraft(text());
    return true;
  };
  const leave = () => {
    stored.close();
    view.destroy();
    root.replaceChildren();
    of.closed();
    return true;
  };
  const keeping = EditorView.updateListener.of((update) => {
    if (!update.docChanged || text() === followed) return;
    followed = null;
    stored.write(text() === of.text && !isOfDraft ? "" : text());
    if (stored.base) draft.replaceChildren();
  });

  const view = new EditorView({
    root,
    parent: root,
    state: EditorState.create({
      doc: of.text,
      extensions: [
        commonExtensions(), typed.of(history()), json(),
        autocompletion({ override: [completeWith(of.schema)] }), explanations(of.schema), complaint, keeping,
        EditorView.contentAttributes.of({ "aria-label": "The scenario as JSON" }),
        keymap.of([
          { key: "Mod-Enter", run: start }, { key: "Mod-s", run: start, preventDefault: true },
          { key: "Mod-z", run: takeBack(undoDepth, undo, of.undo), preventDefault: true },
          { key: "Mod-y", mac: "Mod-Shift-z", run: takeBack(redoDepth, redo, of.redo), preventDefault: true },
          ...commonKeys,
          { key: "Escape", run: leave },
        ]),
      ],
    }),
  });

  // Only what differs is replaced: the cursor and the scroll bar stay where they are.
  const put = (/** @type {string} */ words) => {
    const before = text();
    let from = 0;
    while (from < before.length && before[from] === words[from]) from++;
    let end = 0;
    while (end < Math.min(before.length, words.length) - from && before.at(-1 - end) === words.at(-1 - end)) end++;
    view.dispatch({ changes: { from, to: before.length - end, insert: words.slice(from, words.length - end) } });
  };
  const offerDraft = (/** @type {string} */ words) => {
    draft.replaceChildren();
    if (!stored.latest() || stored.latest() === text()) return;
    const go = element("button", "Continue with it", { type: "button" });
    const drop = element("button", "Discard it", { type: "button" });
    draft.append(words, " ", go, " ", drop);
    go.addEventListener("click", () => { put(stored.take() || of.text); draft.replaceChildren(); view.focus(); });
    drop.addEventListener("click", () => { stored.take(); stored.write(""); draft.replaceChildren(); view.focus(); });
  };
  // An editor that shows the draft goes on showing it. Any other offers it.
  const followDraft = () => {
    if (!stored.base) return offerDraft("Another tab has a draft of this scenario.");
    followed = stored.take() || text();
    put(followed);
  };
  offerDraft("There is a draft of this scenario from an earlier visit.");
  run.addEventListener("click", start);
  save.addEventListener("click", () => of.save(text()));
  close.addEventListener("click", leave);
  const follow = (/** @type {string} */ name, /** @type {string} */ words) => {
    title.textContent = name;
    if (words === text() && words !== followed) return;
    followed = words; // It is no draft.
    put(words);
    followed = null;
    settle(words);
  };
  // Another run has begun, such as one with a cure: what is written here isn't that. Where nothing is lost by it, the picture gets
  // the room.
  const runs = (/** @type {string} */ words) => {
    if (drawn === null || drawn === words) return;
    drawn = null;
    status.textContent = "Ready to run.";
  };
  view.focus();
  return { close: leave, text, follow, runs, hasChanges: () => stored.base !== "" };
}
