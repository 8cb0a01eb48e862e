// What the manual's sections.js defines, as far as its search uses it.
interface ManualSection { address: string; page: string; title: string; text: string }
interface LunrIndex { search(query: string): { ref: string }[] }

interface LunrTokenSet { id: number; final: boolean; edges: Record<string, LunrTokenSet>; toString(this: LunrTokenSet): string }

interface LunrBuilder {
  pipeline: { add(step: unknown): void };
  searchPipeline: { add(step: unknown): void };
  field(name: keyof ManualSection, options?: { boost: number }): void;
  add(section: ManualSection & { id: number }, options: { boost: number }): void;
  build(): LunrIndex;
}

interface Window {
  manualSections: ManualSection[];
  lunr: {
    Builder: new () => LunrBuilder;
    TokenSet: { prototype: LunrTokenSet };
    stemmer: unknown;
    tokenizer: { (text: string): object[]; separator: RegExp };
  };
}
