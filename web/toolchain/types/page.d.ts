// What the page's scripts know of each other and of the program. page.js makes `netsplitPage`; other scripts add to it when they are
// loaded, which is why those parts may be missing.

/** An export of the program that may be missing while the program is old or not there: what it returned. */
type Answer = number | undefined;

/** What an export takes. Texts and bytes are copied into the program's memory. */
type Value = string | number | Uint8Array;

/** What can be done, as web/app/mirror.cpp tells it. */
interface Action {
  id: string;
  words: string;
  keys?: string;
}

interface SceneNode {
  id: string;
  name: string;
  role: string;
  standing: string;
  fields: string;
  chosen: boolean;
  actions: Action[];
}

interface SceneEvent {
  id: string;
  time: string;
  who: string;
  what: string;
}

/** All that the picture shows, from web/app/mirror.cpp. */
interface Scene {
  title: string;
  summary: string;
  verdict: string;
  notice: string;
  now: string;
  time: string;
  time_ns: number;
  span_ns: number;
  controls: Action[];
  nodes: SceneNode[];
  more_nodes: number;
  cuts: string[];
  heal: Action[];
  selection: string;
  links: Action[];
  settings: Action[];
  cures: Action[];
  futures: Action[];
  edges: string[];
  sweep: string[];
  sweep_runs: Action[];
  events: SceneEvent[];
  all_events: SceneEvent[];
}

/** One element of a lesson's step. `is`: heading, text, item, button, choice, number or slider. */
interface LessonElement {
  /** Of a slider's value. */
  name?: string;
  is: string;
  text: string;
  id: string;
  on?: boolean;
  at_least?: number;
  at_most?: number;
  value?: number;
}

/** A text field over the picture, in pixels of the page. */
interface PictureField {
  id: string;
  kind: "search" | "command" | "number" | "line" | "form" | "query" | "value";
  text: string;
  hint: string;
  ink: string;
  unit: number;
  place: number[];
  /** Of a form or a query: the program's keyboard navigation is on this field. */
  focused: boolean;
  /** Of a query: where the caret goes when the program changes the text, in bytes; and whether it offers completions. */
  caret: number;
  offers: boolean;
}

/** One of the reader's own scenarios, as mine.js keeps it. Times are milliseconds since 1970; `removed` is 0 while it is there. */
interface OwnScenario {
  id: string;
  name: string;
  text: string;
  changed: number;
  removed: number;
}

/** What mine.js does with them. */
interface Mine {
  keep(name: string, text: string): string;
  takeAll(bytes: Uint8Array): boolean;
  tell(text: string, ...buttons: [string, () => void][]): void;
  save(one: OwnScenario): void;
  there(): OwnScenario[];
  kept(place: string): string;
  rename(one: OwnScenario, name: string): Promise<void>;
  remove(one: OwnScenario): Promise<void>;
  putBack(one: OwnScenario): Promise<void>;
  removed(): OwnScenario[];
  writtenCode(): string[][];
  saveAll(): void;
  manage(): boolean;
  ready: Promise<void>;
}

/** What the program tells for the page around an embed: netsplitPage.probe("host"). */
interface HostState {
  scenario: string;
  title: string;
  time_ms: number;
  end_ms: number;
  playing: boolean;
  seeking: boolean;
  finished: boolean;
  commands: number;
  verdict: { tone: string; badge: string; text: string };
  height: number;
  changes: number;
  notice: string;
  answers: { step: number; given: string; right: boolean }[];
}

/** The parts of report_json (core/search/drill/report.h) that the page shows. */
interface DrillWorkload {
  name: string;
  kind: string;
  basis: string;
  evidence: string;
  replicas: number;
  calls: string[];
}
interface DrillActions {
  replay(link: string): void;
  setKind(name: string, kind: string): void;
  accept(id: string, accepted: boolean): void;
  isAcceptedHere(id: string): boolean;
  saveDiff(diff: string): void;
  saveRisks(): void;
  loadRisks(file: File): void;
}
interface DrillView {
  make: Make;
  report(shown: DrillReport, files: string[], actions: DrillActions): HTMLElement[];
}
interface DrillFinding {
  id: string;
  title: string;
  level: "error" | "warning" | "note";
  accepted: boolean;
  fails: boolean;
  victim: string;
  entries: string[];
  rule: string;
  text: string;
  fault: string;
  severity: string;
  harm: string;
  cause: string;
  file?: string;
  line?: number;
  page?: string;
  fix: { text: string; costs: string; needs_kind_of: string };
  link: string;
}
interface DrillReport {
  verdict: string;
  summary: string;
  complete: boolean;
  runs: number;
  findings: DrillFinding[];
  causes: number[][];
  not_judged: { id: string; text: string; accepted: boolean }[];
  application: { workloads: DrillWorkload[]; services: { purpose: string; workloads: string[] }[]; volumes: { workloads: string[] }[] };
  layout: { size: number[]; boxes: number[][]; calls: { from: number; to: number; curve: number[] }[] };
  thresholds: { text: string }[];
  tried: { kind: string; faults: string[] }[];
  assumed: string[];
  advice: string[];
  unknown: string[];
  warnings: string[];
  diff: string;
}

/** What a sweep's worker is told: web/page/netsplit-worker.js. */
interface SweepShare {
  header: string;
  from: number;
}

/** Any editor beside the picture. */
interface SideEditor {
  close(): void;
  showLine?(place: CodePlace): void;
  follow(name: string, text: string): void;
  runs(text: string): void;
}

/** The editor of JSON: web/editor/editor.mjs. */
interface OpenEditor {
  close(): boolean;
  text(): string;
  follow(name: string, text: string): void;
  runs(text: string): void;
}

/** A word or a line of the picture, in pixels from the corner of its pane's content. `spaced`: a space comes before it. */
interface TextSpan { text: string; spaced: boolean; x: number; y: number; width: number; height: number }
/** A pane with its paragraphs: TextLayer::json. It is scrolled by `scroll` of at `most` so many pixels. */
interface TextPane { id: number; scroll: number; most: number; x: number; y: number; width: number; height: number; blocks: TextSpan[][] }

/** What mirror.js, lesson.js, fields.js, text.js, pointer.js and frames.js add. */
interface Shown {
  setText(panes: TextPane[]): void;
  canScroll(x: number, y: number, down: boolean): boolean;
  paintGlyph(cluster: string, em: number, bold: boolean):
    { width: number; height: number; left: number; top: number; advance: number; alpha: Uint8Array };
  focusPicture(): void;
  requestFrame(later: boolean): void;
  /** The program was called, and may have something new to draw. */
  wake(): void;
  setMirror(scene: Scene): void;
  setLesson(elements: LessonElement[]): void;
  setFullScreen(full: boolean): void;
  setFields(fields: PictureField[]): void;
}

/** A session script that was played: page_json in core/sessions/report.h. With an error it has no table. */
interface SessionAnswers {
  example: string;
  products: { name: string; title: string; usual: boolean }[];
  error?: string;
  columns?: string[][];
  rows?: { line: number; session: string; statement: string; cells: { tone: string; lines: string[] }[] }[];
  notes?: string[];
}

/** What lend.js adds. */
interface Lent {
  copyText(text: string): Promise<void>;
  edit(name: string, text: string): boolean;
  editLesson(): boolean;
  /** Without `insists`, another editor that is open stays. */
  editCode(insists: boolean): boolean;
  followText(name: string, text: string): void;
  openSessions(script: string): void;
  setBeside(on: boolean): void;
  write(text: string): boolean;
  ask(action: string): Answer;
  give(name: string, text: string): boolean;
  openFile(): void;
  download(name: string, mime: string, bytes: Uint8Array): void;
  lacksGraphicsCard(): boolean;
  /** The types of resources of a less common AWS service, a tab, and its actions; empty if they cannot be loaded. */
  awsLists(service: string): string;
  showPixels(frame: ImageData): void;
  beginFilm(name: string): Promise<void>;
  beginSweep(shares: SweepShare[]): Promise<void>;
  endSweep(): void;
  runDesignJob(job: string): Promise<void>;
}

interface NetsplitPage extends Lent, Shown {
  words: string;
  tr(english: string): string;
  trf(english: string, ...values: unknown[]): string;
  setStatus(text: string): void;
  leave(direction: number): void;
  setGallery(list: string): void;
  manageOwn(): boolean;
  keep(name: string, text: string): void;
  kept(name: string): string;
  /** The version in which this page stores "code" and "faults". */
  formats: Record<string, number>;
  storedVersion(kind: string): number;
  setTitle(text: string): void;
  ready(): void;
  /** The program has drawn its first frame, and has not failed. */
  isRunning(): boolean;
  frame(): void;
  wantsFrame(): boolean;
  run: string;
  edited: { name: string; text: string } | null;
  editor: SideEditor | null;
  reasonOf(error: unknown): string;
  beginAnew(reason: string): void;
  workers(): number;
  setHash(fragment: string): void;
  readHash(): void;
  goTo(address: string, state: unknown): void;
  arriving(open: () => void): void;
  hash(): string;
  baseUrl(): string;
  query(): string;
  call(name: string, ...values: Value[]): Answer;
  load(name: string): Promise<unknown>;
  text(name: string, ...values: Value[]): string;
  drawn: (() => void) | null;
  prefersDark(): boolean;
  prefersReducedMotion(): boolean;

  // What was told last.
  scene?: Scene;
  gallery?: string;
  title?: string;
  arrives?: boolean;
  shares?: SweepShare[] | null;
  designJob?: string;

  // From the program, once it runs: web/platform/browser.
  probe?: { (what: "host"): HostState; (what: string): any };

  // From other scripts.
  showShelf?(): void; // shelf.js
  drilling?: Promise<unknown>; // While drill.js loads, and from then on.
  drillView?: DrillView; // drill-report.js
  beginDrill?(files: DrillFile[]): Promise<void>; // drill.js
  showSessions?(script: string): void; // sessions.js
  mine?: Mine; // mine.js
  film?: {
    begin(name: string): void;
    frame(share: number, x: number, y: number, width: number, height: number): void;
    end(keep: boolean): void;
  }; // export.js
  sweeps?: {
    begin(shares: SweepShare[], program: WebAssembly.Module): void;
    end(): void;
    beginDesign(job: string, program: WebAssembly.Module): void;
    endDesign(): void;
  }; // sweep.js
  follow?(text: string): boolean; // places.js
  restore?(): void;
  step?(name: string, text: string): void;
  keptHere?(name: string): string;
  isOpen?(place: string): boolean;
  addressOf?(name: string): string;
}

/** What a script finds that is loaded later than page.js. An embed has neither places.js nor mine.js, nor what needs them. */
declare const netsplitPage: NetsplitPage & Required<Pick<NetsplitPage, "probe" | "mine" | "isOpen" | "addressOf">>;

/** Makes an element with these properties. */
type Make = <K extends keyof HTMLElementTagNameMap>(
  tag: K, properties?: { text?: string, [property: string]: unknown }, ...children: (Node | string)[]) => HTMLElementTagNameMap[K];

/** The elements of index.html, by their ids. */
interface ElementsOfPage {
  canvas: HTMLCanvasElement;
  pixels: HTMLCanvasElement;
  editor: HTMLElement;
  fallback: HTMLElement;
  "fallback-choice": HTMLSelectElement;
  "fallback-download": HTMLAnchorElement;
  "fallback-reason": HTMLElement;
  "fallback-text": HTMLElement;
  file: HTMLInputElement;
  gallery: HTMLElement;
  "gallery-begin": HTMLAnchorElement;
  "gallery-found": HTMLElement;
  "gallery-lead": HTMLAnchorElement;
  "gallery-list": HTMLElement;
  lesson: HTMLElement;
  loading: HTMLElement;
  "loading-about": HTMLElement;
  "loading-picture": HTMLImageElement;
  "loading-lessons": HTMLElement;
  "loading-text": HTMLElement;
  mirror: HTMLElement;
  skip: HTMLElement;
  status: HTMLElement;
  text: HTMLElement;
  update: HTMLElement;
  "update-later": HTMLButtonElement;
  "update-now": HTMLButtonElement;
}
type ById = <K extends keyof ElementsOfPage>(id: K) => ElementsOfPage[K];

interface Document {
  getElementById<K extends keyof ElementsOfPage>(id: K): ElementsOfPage[K];
  querySelector(selector: "script[data-version]"): HTMLScriptElement;
}

/** The build makes a text of it. */
declare module "*.css" {
  const text: string;
  export default text;
}

interface Window {
  netsplitPage: NetsplitPage;
  /** The compiled program, from loading.js. */
  netsplitProgram: Promise<WebAssembly.Module>;
  /** Kept when the program is to start; and the requests to an embed until embed.js takes them. */
  netsplitWanted: Promise<void>;
  /** The compiled program, which other embeds in the same page may take. */
  netsplitModule?: Promise<WebAssembly.Module>;
  /** Of a running figure: frees its memory, if it is out of sight. */
  netsplitUnload?: () => void;
  netsplitEarly: MessageEvent[] | null;
  /** The program in base64, where the page was opened as a file. */
  netsplitWasm: string;
  /** The text of strip-types.js, for web/platform/worker/type_stripper.cpp. */
  netsplitTypeStripper?: string;
  netsplitAwsActions?: Record<string, string>;
}
