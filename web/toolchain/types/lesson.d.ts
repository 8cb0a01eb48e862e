// What the editor of lessons works on. It edits a lesson's JSON (scenarios/fields.md) in place, so fields that it has no form for stay.

/** An object of that JSON. The program validates it. */
type LessonPart = Record<string, any>;

/** Authoring::authoring_json */
interface Authoring {
  name: string;
  text: string;
  by_hand: LessonPart[];
}

/** `netsplit lesson fields --format json` */
interface LessonInventory {
  nodes: { name: string; fields: { path: string; value: string }[] }[];
  records: { record: string; label: string }[];
}

/** `netsplit lesson check --format json` */
interface LessonReport {
  passes: boolean;
  findings: { step: number; level: string; problem: string; change: string; solution?: LessonPart }[];
  answers: { step: number; answer: string }[];
}

/** Something that a question or a goal can measure. */
interface MeasureOffer {
  group: string;
  words: string;
  /** A value of the kind that it gives. */
  sample: string | number;
  /** The measure for this stretch of the run. A goal's has no end. */
  over(from: string, to?: string): LessonPart;
}

/** What the forms of a step can use. */
interface FormContext {
  nodes: string[];
  measures: MeasureOffer[];
  /** Makes a change that Undo takes back, and draws the forms again. */
  change(edit: () => void): void;
  /** Changes the step's moments, and lets its measures follow. */
  retime(step: LessonPart, edit: () => void): void;
  say(words: string): void;
}
