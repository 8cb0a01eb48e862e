// CodeMirror for the files of a program. Each file keeps its own cursor and undo history.
import { autocompletion, completeFromList } from "@codemirror/autocomplete";
import { history, indentWithTab } from "@codemirror/commands";
import { javascript, javascriptLanguage } from "@codemirror/lang-javascript";
import { setDiagnostics } from "@codemirror/lint";
import { Compartment, EditorState } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { commonExtensions, commonKeys } from "../common.mjs";
import { isTypeScript } from "./language.mjs";
import { library } from "./task.mjs";

/** @import { KeyBinding } from "@codemirror/view" */

const language = new Compartment();
const languageOf = (/** @type {SourceFile} */ file) => javascript({ typescript: isTypeScript(file) });

export class Source {
  shown = 0;

  /** @param {ShadowRoot} root @param {SourceFile[]} files @param {KeyBinding[]} keys @param {() => void} edited */
  constructor(root, files, keys, edited) {
    const calls = library().map(([call, info]) => ({ label: call.replace(/\W.*/, ""), detail: call.replace(/^\w+/, ""), info: info.replaceAll("`", "") }));
    const extensions = [
      commonExtensions(), history(), autocompletion(), javascriptLanguage.data.of({ autocomplete: completeFromList(calls) }),
      EditorView.contentAttributes.of({ "aria-label": netsplitPage.tr("Your code. Press Escape and then Tab to leave it") }),
      EditorView.updateListener.of((update) => (update.docChanged || update.transactions.some((change) => change.isUserEvent("rename"))) && edited()),
      keymap.of([...keys, ...commonKeys, indentWithTab]),
    ];
    this.names = files.map(({ name }) => name);
    this.states = files.map((file) => EditorState.create({ doc: file.text, extensions: [language.of(languageOf(file)), extensions] }));
    this.view = new EditorView({ root, state: this.states[0] });
  }

  /** @returns {SourceFile[]} */
  get files() {
    return this.names.map((name, i) => ({ name, text: (i === this.shown ? this.view.state : this.states[i]).doc.toString() }));
  }

  showFile(/** @type {number} */ index) {
    if (index === this.shown) return;
    this.states[this.shown] = this.view.state;
    this.view.setState(this.states[this.shown = index]);
  }

  /** Takes the names too. Undo brings the old text back. */
  replace(/** @type {SourceFile[]} */ files) {
    const { shown } = this;
    this.files.forEach(({ name, text }, i) => {
      const file = files[i];
      if (!file || (file.name === name && file.text === text)) return;
      this.showFile(i);
      this.names[i] = file.name;
      const change = file.text === text ? { userEvent: "rename" } : { changes: { from: 0, to: text.length, insert: file.text } };
      this.view.dispatch({ ...change, effects: language.reconfigure(languageOf(file)) });
    });
    this.showFile(shown);
  }

  /** Null unless it is a line of the file that is shown. */
  #lineAt(/** @type {CodePlace} */ { file, line = 0 }) {
    const { doc } = this.view.state;
    return file === this.names[this.shown] && line > 0 ? doc.line(Math.min(line, doc.lines)) : null;
  }

  goTo(/** @type {CodePlace} */ place) {
    if (place.file && this.names.includes(place.file)) this.showFile(this.names.indexOf(place.file));
    const line = this.#lineAt(place);
    if (line) this.view.dispatch({ selection: { anchor: line.to }, effects: EditorView.scrollIntoView(line.from, { y: "center" }) });
  }

  /** A place without a line clears the mark. */
  markError(/** @type {CodePlace} */ place) {
    const line = this.#lineAt(place);
    this.view.dispatch(setDiagnostics(this.view.state,
      line ? [{ from: line.to - line.text.trimStart().length, to: line.to, severity: "error", message: place.why ?? "" }] : []));
  }
}
