import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { cannotTell } from '../wording/certainty.ts';
import { periodText } from '../wording/periodText.ts';
import type { StateTable } from './stateAnswers.ts';

const TEXTS = defineTexts('stateText', {
  moreColumns: [
    'The most deeply nested fields have no columns. The history of a key shows its whole value.',
    '嵌套最深的字段没有对应的列。可在键的历史中查看完整的值。',
  ],
});

export const moreColumnsText = TEXTS.moreColumns;

type Head = Omit<StateTable, 'items'>;

/** What a table without keys says instead of a count of 0. Null if it has keys, or if nothing is missing. */
export const unknownStateText = ({ count, omissions }: Head): Text | null =>
  count === 0 ? cannotTell({ omissions }) : null;

/** Says how a time chose the block. Null for a question by block. */
export const stateDatingText = ({ block, dating }: Head, formatTime: (iso: string) => string): Text | null =>
  dating === undefined ? null : periodText({ firstBlock: 0, lastBlock: block, dating }, formatTime);
