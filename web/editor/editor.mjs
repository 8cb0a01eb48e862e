// The scenario editor of the page: CodeMirror in a side sheet, loaded only when it is opened. What is typed is checked by
// the program itself (the loader that every scenario goes through), never by a second set of rules; the schema only
// offers fields and explains them. Drafts are kept on this machine, and nothing but the reader throws one away.
import { autocompletion } from "@codemirror/autocomplete";
import { history, isolateHistory, redo, redoDepth, undo, undoDepth } from "@codemirror/commands";
import { json } from "@codemirror/lang-json";
import { syntaxTree } from "@codemirror/language";
import { forceLinting, linter } from "@codemirror/lint";
import { Compartment, EditorState, Transaction } from "@codemirror/state";
import { EditorView, hoverTooltip, keymap } from "@codemirror/view";
import { commonExtensions, commonKeys, shadowRootOf } from "./common.mjs";
import { completeWith, explanationAt } from "./complete.mjs";
import { difference, merged } from "./merge.mjs";
import { placeComplaint } from "./places.mjs";

/** @import { Command } from "@codemirror/view" */
/** @import { Schema } from "./schema.mjs" */

/**
 * What the editor is opened with.
 * @typedef {object} Edited
 * @property {string} name of the scenario
 * @property {string} text
 * @property {Schema} schema
 * @property {(text: string) => string} check a line of complaint, or ""
 * @property {(name: string, text: string) => string} run the scenario's name from then on; "" if it was not opened
 * @property {(name: string, text: string) => boolean} write true when the text is that of the system that is drawn, which runs it at once
 * @property {() => void} undo of what was drawn
 * @property {() => void} redo
 * @property {(name: string, changed: () => void) => TrackedText} trackDraft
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
  const title = element("h2", "");
  const run = element("button", "Run", { type: "button", class: "first", title: "Ctrl+Enter" });
  const save = element("button", "Save as a file", { type: "button" });
  const close = element("button", "Close", { type: "button", title: "Esc" });
  const status = element("p", "", { role: "status", class: "status" });
  const draft = element("p", "", { class: "draft" });
  head.append(title, run, save, close);
  root.replaceChildren(head, draft, status);

  // What is drawn is written here, too. Both have one undo: here only what was typed and doesn't run yet is taken back.
  const typed = new Compartment();
  const language = new Compartment();
  const ofJson = [json(), autocompletion({ override: [completeWith(of.schema)] }), explanations(of.schema),
    EditorView.contentAttributes.of({ "aria-label": "The scenario as JSON" })];
  const ofYaml = EditorView.contentAttributes.of({ "aria-label": "The scenario as YAML" });
  const languageOf = (/** @type {string} */ words) => (netsplitPage.isYaml(words) ? ofYaml : ofJson);
  /** @type {string | null} */
  let drawn = null; // The text that runs, where that is so at once.
  /** @type {string | null} */
  let followed = null; // The draft as another tab has typed it. That tab runs it.
  let isWriting = false;
  let isInConflict = false; // What was typed lacks a change of the picture, so it runs only when the reader says so.
  /** States whose typing was undone, by their text. Redo finds them again after the picture's own undo. @type {Map<string, EditorState>} */
  const undone = new Map();
  let stored = of.trackDraft(of.name, () => followDraft());
  let isOfDraft = stored.latest() === of.text; // Opened with the draft itself, which then stays when all typing is undone.
  if (isOfDraft) stored.take();

  // CodeMirror has only "\n".
  const text = () => view.state.doc.sliceString(0, view.state.doc.length, of.text.includes("\r\n") ? "\r\n" : "\n");
  const dropDraft = (/** @type {string} */ words) => {
    of.text = words;
    isOfDraft = isInConflict = false;
    stored.write("");
  };
  const settle = (/** @type {string} */ words) => {
    drawn = words;
    if (isInConflict) draft.replaceChildren();
    dropDraft(words);
    view.dispatch({ effects: typed.reconfigure([]) });
    view.dispatch({ effects: typed.reconfigure(history()) });
  };
  const rename = (/** @type {string} */ name) => {
    if (name === of.name) return;
    of.name = name;
    stored.close();
    stored = of.trackDraft(name, () => followDraft());
    showKind();
  };
  const showKind = () => {
    title.textContent = netsplitPage.fileName(of.name, text());
    if (language.get(view.state) !== languageOf(text())) view.dispatch({ effects: language.reconfigure(languageOf(text())) });
  };
  /** @type {(depth: (state: EditorState) => number, here: Command, there: () => void) => Command} */
  const takeBack = (depth, here, there) => (view) => {
    if (depth(view.state) > 0 || drawn === null) return here(view);
    there();
    return true;
  };
  const write = () => {
    const words = text();
    isWriting = true;
    const isDrawn = of.write(of.name, words);
    isWriting = false;
    if (isDrawn) settle(words);
    return isDrawn;
  };

  const complaint = linter((view) => {
    showKind();
    const line = of.check(text());
    if (!line && !isInConflict && text() !== drawn && text() !== followed) write();
    run.disabled = line !== "";
    status.classList.toggle("bad", line !== "");
    status.textContent = line || (text() === drawn ? "This is what runs." : "Ready to run.");
    if (!line) return [];
    const { from, to, message } = placeComplaint(syntaxTree(view.state), view.state.doc.toString(), line);
    return [{ from, to, severity: "error", message }];
  }, { delay: 250 });

  const start = () => {
    if (of.check(text()) !== "") {
      forceLinting(view);
    } else if (isInConflict && write()) {
      status.textContent = "This is what runs.";
    } else {
      const name = of.run(of.name, text());
      if (!name) return true;
      dropDraft(text());
      rename(name);
    }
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
    if (stored.base && !isInConflict) draft.replaceChildren();
  });

  const view = new EditorView({
    root,
    parent: root,
    state: EditorState.create({
      doc: of.text,
      extensions: [
        commonExtensions(), typed.of(history()), language.of(languageOf(of.text)), complaint, keeping,
        keymap.of([
          { key: "Mod-Enter", run: start }, { key: "Mod-s", run: start, preventDefault: true },
          { key: "Mod-z", run: takeBack(undoDepth, undo, of.undo), preventDefault: true },
          ...["Mod-y", "Mod-Shift-z"].map((key) => ({ key, run: takeBack(redoDepth, redo, of.redo), preventDefault: true })),
          ...commonKeys,
          { key: "Escape", run: leave },
        ]),
      ],
    }),
  });

  // Only what differs is replaced: the cursor and the scroll bar stay where they are.
  const put = (/** @type {string} */ words, isUndoable = true) => view.dispatch({
    changes: difference(view.state.doc.toString(), words.replaceAll("\r\n", "\n")),
    annotations: isUndoable ? isolateHistory.of("full") : Transaction.addToHistory.of(false),
  });
  /** @type {(words: string, ...choices: [string, () => void][]) => void} */
  const offer = (words, ...choices) => draft.replaceChildren(words, ...choices.flatMap(([label, act]) => {
    const button = element("button", label, { type: "button" });
    button.addEventListener("click", () => { act(); draft.replaceChildren(); view.focus(); });
    return [" ", button];
  }));
  const offerDraft = (/** @type {string} */ words) => {
    draft.replaceChildren();
    if (!stored.latest() || stored.latest() === text()) return;
    offer(words, ["Continue with it", () => put(stored.take() || of.text)], ["Discard it", () => { stored.take(); stored.write(""); }]);
  };
  // An editor that shows the draft goes on showing it. Any other offers it.
  const followDraft = () => {
    if (!stored.base) return offerDraft("Another tab has a draft of this scenario.");
    followed = stored.take() || text();
    put(followed);
  };

  // The picture has changed while typed text does not run yet.
  const keepTyping = (/** @type {string} */ words) => {
    const both = isOfDraft || isInConflict ? null : merged(of.text, text(), words);
    drawn = of.text = words;
    if (both !== null) return put(both, false);
    isInConflict = true;
    offer("The picture has changed meanwhile. Run puts your text in place of that change.",
      ["Take the picture's text", () => { isOfDraft = isInConflict = false; put(words); }]);
  };
  const follow = (/** @type {string} */ name, /** @type {string} */ words) => {
    const isTyping = stored.base !== "" && !isWriting && words !== text();
    if (isTyping && name === of.name) return keepTyping(words);
    const earlier = of.name;
    if (isWriting) stored.write("");
    rename(name); // Any other draft stays under the earlier name.
    if (words === text() && words !== followed) return;
    if (redoDepth(view.state) > 0) undone.set(text(), view.state);
    of.text = words; // It is no draft.
    followed = words;
    put(words);
    followed = null;
    settle(words);
    const state = undone.get(words);
    if (state) view.setState(state);
    undone.delete(words);
    if (isTyping) offer(`What you typed is kept in My scenarios, as a draft of “${earlier}”.`);
  };
  // Another run has begun, such as one with a cure: what is written here isn't that. Where nothing is lost by it, the picture gets
  // the room.
  const runs = (/** @type {string} */ words) => {
    if (drawn === null || drawn === words) return;
    drawn = null;
    status.textContent = "Ready to run.";
  };

  showKind();
  offerDraft("There is a draft of this scenario from an earlier visit.");
  run.addEventListener("click", start);
  save.addEventListener("click", () => netsplitPage.saveScenario(of.name, text()));
  close.addEventListener("click", leave);
  view.focus();
  return { close: leave, text, follow, runs, hasChanges: () => stored.base !== "" };
}
