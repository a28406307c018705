import { defineTexts } from './templates.ts';
import type { JoinedValue, Text, TextValue } from './text.ts';

const TEXTS = defineTexts('text', {
  and: [' and ', ' 和 '],
  comma: [', ', '，'],
  listComma: [', ', '、'],
  semicolon: ['; ', '；'],
  verbatim: ['{words}', '{words}'],
  sentence: ['{clauses}.', '{clauses}。'],
});

export const AND = TEXTS.and();
export const COMMA = TEXTS.comma();
/** Between the parts of an enumeration. */
export const LIST_COMMA = TEXTS.listComma();
export const SEMICOLON = TEXTS.semicolon();

export const joined = (parts: readonly TextValue[], separator: Text): JoinedValue => ({ parts, separator });

/** Wraps a value as a text. */
export const verbatim = (words: TextValue): Text => TEXTS.verbatim({ words });

/** One sentence of clauses that begin without a capital, or with a name. */
export const sentenceOf = (clauses: readonly Text[]): Text => TEXTS.sentence({ clauses: joined(clauses, SEMICOLON) });
