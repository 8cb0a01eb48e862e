// Two edits of one text, put together: what was typed, and what the picture has changed meanwhile.

/** The one stretch of `before` that `after` has replaced. @type {(before: string, after: string) => { from: number, to: number, insert: string }} */
export function difference(before, after) {
  let from = 0;
  while (from < before.length && before[from] === after[from]) from++;
  let end = 0;
  while (end < Math.min(before.length, after.length) - from && before.at(-1 - end) === after.at(-1 - end)) end++;
  return { from, to: before.length - end, insert: after.slice(from, after.length - end) };
}

/** Null if the two stretches touch. @type {(base: string, one: string, other: string) => string | null} */
export function merged(base, one, other) {
  if (one === base || other === base) return one === base ? other : one;
  const [first, second] = [difference(base, one), difference(base, other)].sort((a, b) => a.from - b.from);
  if (first.to >= second.from) return null;
  return base.slice(0, first.from) + first.insert + base.slice(first.to, second.from) + second.insert + base.slice(second.to);
}
