// What Emscripten lends to the scripts of web/platform, which become a part of what it writes.

/** An address in the program's memory. */
type Address = number;

declare const Module: Record<string, any>;
declare function readyPromiseReject(reason: unknown): void;
declare function UTF8ToString(text: Address): string;
declare function allocateUTF8(text: string): Address;
declare function _free(memory: Address): void;
declare function _sweep_begin(header: Address, from: number): Address;
declare function _sweep_next(): Address;
declare function _run_to_end(what: Address, seed: Address, until: Address, mutation: Address, settings: Address): Address;

/** The program of the page, as it runs. */
interface Program {
  HEAPU8: Uint8Array;
  UTF8ToString(text: Address | undefined): string;
  callMain(words: string[]): number;
  /** Missing where the program is of one part. */
  loadRest?(): Promise<void>;
  /** The families that are parts of their own, and not there yet. */
  familiesApart?(): string[];
  loadFamily?(family: string): Promise<void>;
  _malloc(bytes: number): Address;
  _free(memory: Address): void;
  [exported: `_netsplit_${string}`]: ((...values: number[]) => number | undefined) | undefined;
}
declare function createNetsplit(options: object): Promise<Program>;
