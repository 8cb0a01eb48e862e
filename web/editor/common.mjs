// What the editors of JSON and of code share.
import { closeBrackets, closeBracketsKeymap, completionKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, historyKeymap } from "@codemirror/commands";
import { HighlightStyle, bracketMatching, indentOnInput, syntaxHighlighting } from "@codemirror/language";
import { lintGutter, lintKeymap } from "@codemirror/lint";
import { highlightSelectionMatches, searchKeymap } from "@codemirror/search";
import { EditorView, drawSelection, highlightActiveLine, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import commonCss from "./editor.css";

const highlighting = HighlightStyle.define([
  { tag: tags.propertyName, class: "tok-name" },
  { tag: tags.string, class: "tok-text" },
  { tag: [tags.number, tags.bool, tags.null, tags.keyword], class: "tok-value" },
  { tag: [tags.separator, tags.bracket, tags.comment], class: "tok-mark" },
]);

export const commonExtensions = () => [
  lineNumbers(), lintGutter(), drawSelection(), indentOnInput(), bracketMatching(), closeBrackets(), highlightActiveLine(),
  highlightSelectionMatches(), syntaxHighlighting(highlighting), EditorView.lineWrapping,
];

export const commonKeys = [...closeBracketsKeymap, ...completionKeymap, ...searchKeymap, ...lintKeymap, ...historyKeymap, ...defaultKeymap];

/** In a shadow tree CodeMirror adopts its style sheets, which a strict content policy allows. */
export function shadowRootOf(/** @type {HTMLElement} */ host, css = "") {
  const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
  const style = new CSSStyleSheet();
  style.replaceSync(commonCss + css);
  root.adoptedStyleSheets = [style];
  return root;
}
