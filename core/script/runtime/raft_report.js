// reportRaft(): after each event, tells the judge what has changed in a node's Raft state.

/** @typedef {{ term: number }} Entry */

/** The log as it was last reported. @type {{ entry: Entry, term: number, text: string }[]} */
const known = [];
let lastFields = "";
let lastCommitIndex = 0;

/** How many entries are unchanged. Of the committed ones it looks only at the last, so an event costs no more as the log grows.
 * @param {Entry[]} log @param {number} first */
function countKept(log, first) {
  const both = Math.min(known.length, log.length - first);
  const isKept = (/** @type {number} */ i) => {
    const entry = log[first + i];
    return entry === known[i].entry ? entry.term === known[i].term : JSON.stringify(entry) === known[i].text;
  };
  let kept = Math.min(both, lastCommitIndex);
  if (kept > 0 && !isKept(kept - 1)) kept = 0;
  while (kept < both && isKept(kept)) kept++;
  return kept;
}

/** @param {any} state */
function report(state) {
  const { term, votedFor, role, commitIndex = 0, log = [] } = state ?? {};
  const first = log?.length > 0 && !(log[0]?.term > 0) ? 1 : 0;
  const kept = Array.isArray(log) ? countKept(log, first) : 0;
  const fields = `${term} ${votedFor} ${role} ${commitIndex}`;
  if (fields === lastFields && kept === known.length && kept === log?.length - first) return;
  lastFields = fields;
  lastCommitIndex = commitIndex;
  const entries = Array.isArray(log) ? log.slice(first + kept) : null;
  known.length = kept;
  for (const entry of entries ?? []) known.push({ entry, term: entry?.term, text: JSON.stringify(entry) });
  const vote = "votedFor" in Object(state) ? votedFor ?? null : undefined;
  host.output(host.REPORT, JSON.stringify({ term, votedFor: vote, role, commitIndex, kept, entries }));
}

/** @param {() => any} state */
exports.start = (state) => {
  if (typeof state !== "function")
    throw new TypeError("reportRaft() needs a function, as in reportRaft(() => ({ term, votedFor, role, commitIndex, log }))");
  host.report = () => report(state());
  host.output(host.REPORT, "");
};
