import { EXACT_LINE_COUNT } from '#trace/record/nodeEvents.ts';
import type { Decoded } from '../../decoder.ts';
import type { Entry } from '../entry.ts';
import { countLine, countSilently } from '../lineGroups.ts';
import type { Rule } from '../rule.ts';
import type { FabricState } from '../state.ts';
import { eventMessage } from './eventRule.ts';

const isMilestone = (count: number): boolean => count <= EXACT_LINE_COUNT || Number.isInteger(Math.log2(count));

/** Reports a warning or an error that no rule knows: the first lines with its words, and then whenever their count doubles. */
export function unrecognised(entry: Entry, state: FabricState): Decoded {
  const level = entry.level === 'warn' ? 'WARN' : 'ERRO';
  const error = `${level} [${entry.logger}] ${eventMessage(entry)}`;
  const { record, isDue } = countLine(state, level, { entry, channel: entry.field('channel'), error }, isMilestone);
  return isDue ? { records: [record] } : { records: [], repeated: record };
}

export const countingRule: Rule = {
  starts: '',
  apply: (entry, state) => countSilently(state, { entry, channel: entry.field('channel'), error: eventMessage(entry) }),
};
