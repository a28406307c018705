import { z } from 'zod';

/** A peer, orderer or chaincode service, by its identity ID. Shown by its name. */
export interface NodeValue {
  readonly node: string;
}
/** A user or an application, by its identity ID. Shown by its name. */
export interface ClientValue {
  readonly client: string;
}
/** Words of a log or an error. `by` is the identity ID of the node that wrote them, if it is known. */
export interface QuoteValue {
  readonly quote: string;
  readonly by?: string;
  /** The words are contents of a transaction, such as a written value. */
  readonly isContents?: true;
}
/** A key of a chaincode's state. */
export interface KeyValue {
  readonly key: string;
}
/** ISO 8601. */
export interface TimeValue {
  readonly time: string;
}
export interface DurationValue {
  readonly durationUs: number;
}
/** Shown as `a, b and c`. */
export interface ListValue {
  readonly list: readonly TextValue[];
}
export interface JoinedValue {
  readonly parts: readonly TextValue[];
  readonly separator: Text;
}
/** Words in English and in Simplified Chinese. Use it as a value only for text that is already a sentence, such as a library's message. */
export interface Bilingual {
  readonly en: string;
  readonly zh: string;
}
export type Language = keyof Bilingual;
export interface SentencesValue {
  readonly sentences: readonly Text[];
}

/** Each value carries its type, so that a view can hide it before it becomes part of a sentence. */
export type TextValue =
  | string
  | number
  | Text
  | NodeValue
  | ClientValue
  | QuoteValue
  | KeyValue
  | TimeValue
  | DurationValue
  | ListValue
  | JoinedValue
  | Bilingual
  | SentencesValue;

/** A language-independent text. `render` turns it into a sentence. */
export interface Text {
  readonly id: string;
  readonly values: Readonly<Record<string, TextValue>>;
}

export const Text = z
  .object({ id: z.string(), values: z.record(z.string(), z.unknown()) })
  .describe('The ID of a text and its values, in no language') as unknown as z.ZodType<Text>;
