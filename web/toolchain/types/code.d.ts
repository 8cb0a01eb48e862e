// The values of the editor of code (web/editor/code).

interface SourceFile { name: string; text: string }

/** A line of a program, with the error there if it has one. */
interface CodePlace { file?: string; line?: number; why?: string }

/** OwnCode::code_scenario */
interface CodeScenario {
  name: string;
  /** Under which the reader's version of the files is stored. For an exercise, its name. */
  key: string;
  title: string;
  text: string;
  files: SourceFile[];
  seed: number;
  seeds: number;
  task: string;
  hints: string[];
  /** To the scenario without a solution. */
  link: string;
  is_homework: boolean;
  exercises: { name: string; title: string }[];
  workloads: string[];
}

/** web/platform/worker/code.cpp */
interface SeedReport {
  result: CodePlace & { seed: number; status: "holds" | "unknown" | "violated"; claim: string; reached: Record<string, number>; warnings: string[] };
  sentence: string;
  figures: string;
  can_shrink: boolean;
}

interface StoryStep extends CodePlace { at_ns: number; text: string }

interface CodeTest {
  files: SourceFile[];
  seeds: number[];
  state: string;
  reports: SeedReport[];
  failure?: SeedReport;
  /** Null if the failure cannot be shrunk. */
  story?: { link: string; setting: string[]; steps: StoryStep[] } | null;
  /** The report or the story that is on the screen. */
  shown?: unknown;
}
