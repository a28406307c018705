import type { Text } from '#trace/texts/text.ts';
import { cannotTell } from '../wording/certainty.ts';
import { periodText } from '../wording/periodText.ts';
import type { StateTable } from './stateAnswers.ts';

type Head = Omit<StateTable, 'items'>;

/** What a table without keys says instead of a count of 0. Null if it has keys, or if nothing is missing. */
export const unknownStateText = ({ count, omissions }: Head): Text | null =>
  count === 0 ? cannotTell({ omissions }) : null;

/** Says how a time chose the block. Null for a question by block. */
export const stateDatingText = ({ block, dating }: Head, formatTime: (iso: string) => string): Text | null =>
  dating === undefined ? null : periodText({ firstBlock: 0, lastBlock: block, dating }, formatTime);
