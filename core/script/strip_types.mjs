// A script that turns TypeScript into JavaScript on the same lines. It reads a JSON array of texts, and logs the JavaScript of each.
// A text that cannot be used becomes one that throws at the line of the mistake.
/* global console, process */
import { createInterface } from "node:readline";
import { transform } from "sucrase";
import { IdentifierRole } from "sucrase/dist/esm/parser/tokenizer/index.js";
import State from "sucrase/dist/esm/parser/tokenizer/state.js";
import { TokenType } from "sucrase/dist/esm/parser/tokenizer/types.js";
import { state } from "sucrase/dist/esm/parser/traverser/base.js";

/** @typedef {{ at: number, message: string, unsupported?: boolean }} Mistake */
/** @typedef {Error & { pos?: number }} ParseError */

/** The attempt to parse that came furthest before it failed, with its tokens. @type {Mistake & { tokens: typeof state.tokens }} */
let furthest;

/** @type {(error: ParseError, firstToken: number) => void} */
function noteFailure({ message, pos: at = 0 }, firstToken) {
  if (at > furthest.at) furthest = { at, message: message.replace(/\.?( \(\d+:\d+\))?$/, ""), tokens: state.tokens.slice(firstToken) };
}

// After a mistake within an arrow function, Sucrase backtracks and would blame the function's first line.
const { restoreFromSnapshot } = State.prototype;
State.prototype.restoreFromSnapshot = function (snapshot) {
  if (this.error) noteFailure(this.error, snapshot.tokensLength);
  restoreFromSnapshot.call(this, snapshot);
};

/** Sucrase lets a string go on in the next line. @type {(text: string, tokens: typeof state.tokens) => Mistake | undefined} */
function unterminatedString(text, tokens) {
  const found = tokens.find(({ type, start, end }) => type === TokenType.string && /[^\\\r]\r?\n/.test(text.slice(start, end)));
  return found && { at: found.start, message: "Unterminated string constant" };
}

/** Whether the namespace that begins at this token has more than types. @type {(text: string, first: number) => boolean} */
function holdsCode(text, first) {
  const wordAt = (/** @type {number} */ i) => text.slice(state.tokens[i]?.start ?? 0, state.tokens[i]?.end ?? 0);
  for (let i = first, depth = 0; state.tokens[i]?.isType; ++i) {
    const word = wordAt(i);
    if (word === "{" || word === "${") ++depth;
    if (word === "}" && --depth === 0) break;
    if (depth === 1 && /^(const|let|var|function|class|enum)$/.test(word) && /^[\w$*{[]/.test(wordAt(i + 1))) return true;
  }
  return false;
}

/**
 * Sucrase expects text that a compiler has checked. These are the mistakes that it would drop silently.
 * @type {(text: string) => Mistake | undefined}
 */
function overlookedMistake(text) {
  const { tokens } = state;
  let isAmbient = false;
  for (let i = 0; i < tokens.length; ++i) {
    const { start: at, end, isType } = tokens[i];
    isAmbient &&= isType;
    if (!isType) continue;
    const word = text.slice(at, end);
    isAmbient ||= word === "declare";
    if (word === ":" && !tokens[i - 1].isType && tokens[i - 1].identifierRole === IdentifierRole.Access)
      return { at, message: 'Unexpected ":" after a value' };
    if (!isAmbient && (word === "namespace" || word === "module") && tokens[i + 1]?.type === TokenType.name && holdsCode(text, i))
      return { at, message: "A namespace can hold only types. Put its code into an object or a file of its own", unsupported: true };
  }
  return undefined;
}

/** @type {(text: string, mistake: Mistake) => string} */
function throwing(text, { at, message, unsupported }) {
  const lines = text.slice(0, at).split("\n");
  const column = lines[lines.length - 1].length + 1;
  const fields = unsupported ? { name: "Not supported", message, unsupported } : { message: `${message} (column ${column})` };
  return `${"\n".repeat(lines.length - 1)}throw Object.assign(new SyntaxError(), ${JSON.stringify(fields)});`;
}

/** @type {(text: string) => string} */
function stripTypes(text) {
  furthest = { at: -1, message: "", tokens: [] };
  try {
    const { code } = transform(text, { transforms: ["typescript"], disableESTransforms: true });
    const mistake = unterminatedString(text, state.tokens) ?? overlookedMistake(text);
    if (mistake) return throwing(text, mistake);
    // boot.js knows a module by a word at the very start of a line, where a removed type may have left a space.
    return /^[ \t]*(import|export)[\s{"']+[\w{*.]/m.test(code) ? `${code}\nexport {};` : code;
  } catch (error) {
    noteFailure(/** @type {ParseError} */ (error), 0);
    return throwing(text, unterminatedString(text, [...state.tokens, ...furthest.tokens]) ?? furthest);
  }
}

createInterface({ input: process.stdin }).on("line", (line) => {
  for (const text of JSON.parse(line)) console.error(stripTypes(text));
});
