import type { Bilingual } from '#trace/texts/text.ts';
import type { TableEngine } from './tableEngine.ts';

export type EngineMethod = Exclude<keyof TableEngine, 'db'>;

export interface EngineRequest {
  readonly method: EngineMethod;
  readonly input: readonly unknown[];
}

/** A refusal is rendered by the child, because the parent has not loaded its texts. */
export type EngineReply = { readonly result: unknown } | { readonly refusal: Bilingual } | { readonly failure: string };
