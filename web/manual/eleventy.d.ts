/** Eleventy has no types. These are the parts that build.ts uses. */
declare module '@11ty/eleventy' {
  export interface Configuration {
    setUseGitIgnore(isUsed: boolean): void;
    setTemplateFormats(formats: string[]): void;
    addGlobalData(name: string, value: unknown): void;
    addExtension(name: string, engine: { compile(text: string, path: string): () => string }): void;
    addPassthroughCopy(targets: Record<string, string>): void;
  }

  export default class Eleventy {
    constructor(input: string, output: string, options: { config(configuration: Configuration): void });
    disableLogger(): void;
    write(): Promise<unknown>;
  }
}
