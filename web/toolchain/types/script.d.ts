// What the built-in modules of scripts (core/script/runtime) get from the interpreter and from boot.js.

declare const host: {
  /** The kinds of script::Output. */
  readonly [kind in "LINE" | "LOG" | "ARM" | "CANCEL" | "STORE" | "CLAIM" | "STANDING" | "REPORT"]: number;
} & {
  readonly main: string;
  output(kind: number, text: string, id?: number, afterMs?: number): void;
  source(file: string): string | null;
  /** The file as a function of `exports`, `require`, `module`, `__filename` and `__dirname`. */
  compile(file: string): Function;
  import(file: string): Promise<unknown>;
  /** Milliseconds since the run began. */
  elapsed(): number;
  /** The user's line that is running, as a stack trace has it. */
  caller(): string;
  fail(what: string): never;

  // The modules share these among themselves.
  disk: string;
  pid: number;
  /** Lines of standard input that came while nobody was reading. */
  unread: string[];
  /** An error that says nothing about the program. If it is not caught, the verdict is unknown. */
  unsupported(text: string): Error;
  receive?(line: string): unknown;
  write?(text: string): unknown;
  synced?(id: number): void;
  report?(): void;
};

declare const exports: any;
declare function require(name: string): any;
declare function setTimeout(callback: Function, ms: number, ...values: unknown[]): unknown;
declare function clearTimeout(timer: unknown): void;
declare function queueMicrotask(callback: () => unknown): void;
