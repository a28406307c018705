import type { StoredRecord } from '#trace/record/record.ts';
import type { RecordedTrace } from '#test/unit/assembleRecorded.ts';
import type { Contradiction } from './contradictions.ts';
import { blocksIn, type Cut, type Range, timesOf } from './cut.ts';
import { CUT_LEVELS, readRecording, type Recording } from './recording.ts';

/** The maximum number of records to print. */
const MAX_RECORDS = 15;

export interface FalseStatement extends Contradiction {
  readonly trace: RecordedTrace['trace'];
  /** All records on which the trace is based. */
  readonly evidence: readonly StoredRecord[];
}

/** Describes a false statement: the cut, the statement, the truth, and the records behind the statement. */
export function describeContradiction(cut: Cut, statement: FalseStatement): string {
  const { kind, said, truth, trace, records, evidence } = statement;
  const named = evidence.filter(({ id }) => records.includes(id));
  const shown = (named.length === 0 ? evidence : named).toSorted((a, b) => (timeOf(a) < timeOf(b) ? -1 : 1));
  return [
    `FTL states what the whole recording ${cut.recording} contradicts.`,
    '',
    ...describeCut(cut),
    '',
    `transaction ${trace.channel} ${trace.txId}`,
    `${kind}: ${said}`,
    `true: ${truth}`,
    '',
    'records behind it:',
    ...shown.slice(0, MAX_RECORDS).map(describeRecord),
    ...(shown.length > MAX_RECORDS ? [`  and ${shown.length - MAX_RECORDS} more`] : []),
  ].join('\n');
}

function describeCut(cut: Cut): string[] {
  const recording = readRecording(cut.recording);
  const logs = cut.logs.map(({ log, level, range, hole }) => {
    const gap = hole === null ? '' : `, without ${describeTimes(recording, hole)}`;
    return `log ${log} (${CUT_LEVELS[level]}): ${describeTimes(recording, range)}${gap}`;
  });
  const blocks = (['peer', 'orderer'] as const).flatMap((copy) => {
    const range = cut.blocks[copy];
    const some = range === null ? [] : blocksIn(recording, range);
    if (some.length === 0) {
      return [];
    }
    return [`blocks from a${copy === 'peer' ? '' : 'n'} ${copy}: ${describeBlocks(some)}`];
  });
  return [...(logs.length === 0 ? ['no logs'] : logs), ...(blocks.length === 0 ? ['no blocks'] : blocks)];
}

function describeTimes(recording: Recording, range: Range): string {
  const [from, to] = timesOf(recording, range).map((time) =>
    Number.isFinite(time) ? new Date(time).toISOString().slice(11, 23) : null,
  );
  return `${from ?? 'the beginning'} to ${to ?? 'the end'}`;
}

function describeBlocks(blocks: Recording['blocks']): string {
  const channels = Map.groupBy(blocks, ({ channel }) => channel);
  return [...channels].map(([channel, some]) => `${channel} ${some[0]!.number} to ${some.at(-1)!.number}`).join(', ');
}

const timeOf = ({ record }: StoredRecord) => record['@timestamp'];

function describeRecord({ record }: StoredRecord): string {
  const { version: _version, point, source: _source, ...fields } = record.ftl;
  const text = JSON.stringify(fields);
  const writer = record['service.node.name'] ?? 'block';
  return `  ${record['@timestamp'].slice(11, 23)} ${writer} ${point} ${text.length > 300 ? `${text.slice(0, 300)}…` : text}`;
}
