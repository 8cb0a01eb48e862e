// Whether a file is JavaScript or TypeScript. core/script/typescript.h has the rule.
import { javascriptLanguage, typescriptLanguage } from "@codemirror/lang-javascript";

const marker = "//# language=TypeScript";

export const hasTypeScriptName = (/** @type {string} */ name) => /\.[cm]?ts$/i.test(name);

export const isTypeScript = (/** @type {SourceFile} */ { name, text }) => hasTypeScriptName(name) || text.trimEnd().endsWith(marker);

/** @type {(name: string, isTyped: boolean) => string} */
export const nameInLanguage = (name, isTyped) => name.replace(/(\.[cm]?)[jt]s$/i, isTyped ? "$1ts" : "$1js");

/** As script::text_with_language. The marker comes last, so no line moves. */
export const textToHandIn = (/** @type {SourceFile} */ { name, text }) => (hasTypeScriptName(name) ? `${text}\n${marker}` : text);

/** Infinity if there is none. @type {(language: typeof javascriptLanguage, text: string) => number} */
function lineOfFirstError({ parser }, text) {
  for (const cursor = parser.parse(text).cursor(); cursor.next();)
    if (cursor.type.isError) return text.slice(0, cursor.from).split("\n").length;
  return Infinity;
}

/** Whether a file that is named as JavaScript can be read further as TypeScript. */
export const looksTyped = (/** @type {SourceFile} */ file) => /\.[cm]?js$/.test(file.name) && !isTypeScript(file) &&
  lineOfFirstError(typescriptLanguage, file.text) > lineOfFirstError(javascriptLanguage, file.text);
