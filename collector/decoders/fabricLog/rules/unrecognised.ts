import { hash } from 'node:crypto';
import { EXACT_LINE_COUNT, wordsWithoutNumbers } from '#trace/record/nodeEvents.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import type { Decoded } from '../../decoder.ts';
import type { Entry } from '../entry.ts';
import { makeRecord } from '../record.ts';
import type { FabricState } from '../state.ts';
import { eventMessage } from './eventRule.ts';

/**
 * Reports the warnings and errors that no rule knows. Each record makes the stores rebuild the network, so lines with the same words form
 * a group, which gives a record for its first lines, then when its count doubles, and otherwise once a minute.
 */

/** The limit applies separately to warnings and errors, so that a flood of warnings hides no error. */
const MAX_GROUPS = 8;
const REPORT_MS = 60_000;
/** After this much silence, a group ends and makes room for another. */
const SILENCE_MS = 5 * 60_000;
/** The group for lines that arrive after the limit of groups is reached. */
const OTHERS = 'others';

export function unrecognised(entry: Entry, state: FabricState): Decoded {
  const level = entry.level === 'warn' ? 'WARN' : 'ERRO';
  const error = `${level} [${entry.logger}] ${eventMessage(entry)}`;
  const channel = entry.field('channel') ?? '';
  const now = Date.parse(entry.time);
  const record = (count: number): TraceRecord =>
    makeRecord(entry, state, 'node.event', {
      ...(channel !== '' && { channel }),
      sender: state.self(),
      event: 'unrecognised',
      stage: count === 1 ? 'began' : 'lasts',
      error,
      ...(count > 1 && { duplicates: count - 1 }),
    });

  const groups = state.unrecognised.filter(({ last }) => Math.abs(now - last) <= SILENCE_MS);
  const own = `${level} ${hash('sha256', `${channel} ${wordsWithoutNumbers(error)}`).slice(0, 12)}`;
  const others = `${level} ${OTHERS}`;
  const hasPlace =
    groups.some(({ key }) => key === own) ||
    groups.filter(({ key }) => key.startsWith(level) && key !== others).length < MAX_GROUPS;
  const key = hasPlace ? own : others;
  const known = groups.find((group) => group.key === key);
  const count = hasPlace ? (known?.count ?? 0) + 1 : 1;
  const isDue =
    known === undefined ||
    now - known.told >= REPORT_MS ||
    (hasPlace && (count <= EXACT_LINE_COUNT || Number.isInteger(Math.log2(count))));
  state.unrecognised = [
    ...groups.filter((group) => group !== known),
    { key, count, last: now, told: isDue ? now : known.told },
  ];
  return isDue ? { records: [record(count)] } : { records: [], repeated: record(count) };
}
