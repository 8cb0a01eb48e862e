// What `import { run, embed } from "netsplit"` gives. In Node.js there are `serve` and `page`, too.

/** A claim, and whether the run kept it. More fields tell where it was broken, and why. */
export interface Claim {
  claim: string;
  /** null: its deadline is still to come, or the search for an answer was given up. */
  holds: boolean | null;
  why?: string;
  [more: string]: unknown;
}

/** What `netsplit run WHAT --format json` prints. */
export interface Report {
  scenario: string;
  seed: number;
  mutation: string;
  until: string;
  reached: string;
  /** Of the final state. The same for the same run on every machine, but another version of Netsplit may give another. */
  hash: string;
  /** Identifies the run, on every machine and in every version of Netsplit with the same `rules`. */
  records_hash: string;
  /** The version of the rules. */
  rules: number;
  /** Of a link made under other rules: which corrections change its run, or may. */
  warning?: string;
  steps: number;
  records: Record<string, number>;
  operations: { ok: number; fail: number; unknown: number; pending: number };
  claims: Claim[];
  nodes: { name: string; role: string; host: string; state: Record<string, unknown> }[];
  [more: string]: unknown;
}

export interface RunOptions {
  /** Another seed than the scenario's. */
  seed?: number | bigint;
  /** Another length than the scenario's, such as "90s". */
  until?: string;
  /** A mistake that is made on purpose; "none" for none. */
  mutation?: string;
  /** Other values of the scenario's fields, by their paths: { "/nodes/0/config/lease": "2s" }. */
  set?: Record<string, unknown>;
  /** Lets Node.js run a script that comes in the scenario or link. Only for authors whom you trust. A browser needs no permission. */
  allowCode?: boolean;
}

/**
 * Plays a scenario to its end and judges it. `what` is the name of a built-in one, such as "raft/leader_crash", a link, or a
 * scenario as an object or as JSON. Rejects with an Error that says what is wrong with it.
 */
export function run(what: string | object, options?: RunOptions): Promise<Report>;

export interface Verdict {
  tone: string;
  badge: string;
  text: string;
}

export interface State {
  scenario: string;
  title: string;
  time_ms: number;
  end_ms: number;
  playing: boolean;
  seeking: boolean;
  finished: boolean;
  commands: number;
  verdict: Verdict;
  height: number;
  /** Of `state()` alone, as are `records_hash` and `link`. */
  hash?: string;
  /** As in a Report, up to the moment that is shown. */
  records_hash?: string;
  /** Opens the very same run. */
  link?: string;
}

export interface Embed {
  iframe: HTMLIFrameElement;
  state(): Promise<State>;
  play(): Promise<State>;
  pause(): Promise<State>;
  seek(time_ms: number): Promise<State>;
  load(what: { scenario?: string; link?: string; text?: string }): Promise<State>;
  /** Events: ready, time, verdict, answer, changed, size. What it returns ends the listening. */
  on(name: string, listener: (event: any) => void): () => boolean;
  close(): void;
}

/** Speaks with an iframe that shows the page with `?embed=1`. */
export function embed(iframe: HTMLIFrameElement, options?: { autoHeight?: boolean; timeout?: number }): Promise<Embed>;

/** In Node.js: the folder with the page, a plain static folder that any web server can serve. */
export const page: string;

/** In Node.js: serves the page on this machine alone. Port 0, the default, is any free one. */
export function serve(options?: { port?: number }): Promise<{ address: string; close(): Promise<unknown> }>;
