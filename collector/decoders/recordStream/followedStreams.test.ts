import { describe, expect, it } from 'vitest';
import { chainStart } from '#trace/record/recordChain.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import { chainAfter } from './chain.ts';
import { RecordStreams } from './recordStreams.ts';

interface Written {
  readonly node?: string;
  readonly stream?: string;
  readonly seq: number;
  readonly minute: number;
  readonly dropped?: number;
  /** Whether the record directly follows the start of the stream, because all earlier records were dropped. */
  readonly isFirst?: boolean;
}

/** Returns the findings for a record whose stream is otherwise unknown. Each record is written separately. */
function check(streams: RecordStreams, { node = 'p', stream = 's', seq, minute, dropped, isFirst = false }: Written) {
  const seal = dropped === undefined ? { point: 'tx.seen' } : { point: 'seal', stage: 'dropped', dropped };
  const at = `2026-11-21T00:${String(minute).padStart(2, '0')}:00Z`;
  const record = { '@timestamp': at, 'service.node.name': node, ftl: { version: 1, ...seal, stream, seq } };
  const body = JSON.stringify(record).slice(0, -2);
  const chain = isFirst ? chainAfter(chainStart(node, stream), body + '.'.repeat(77)) : 'a'.repeat(64);
  const line = `${body},"chain":"${chain}"}}`;
  return streams.check(JSON.parse(line) as TraceRecord, line).map(({ ftl }) => {
    const { from, to, told, since } = ftl.check!;
    return `${ftl.stage} ${from}-${to}${told === true ? ' told' : ''} since ${Number(since.slice(14, 16))}`;
  });
}

describe('a stream that begins late', () => {
  it.each<readonly [what: string, line: Partial<Written>, isFollowed: boolean, told: string[]]>([
    ['reports no gap before the first record if the collector also began there', {}, false, []],
    ['reports the first records as missing if the node was already followed', {}, true, ['missing 0-2 since 10']],
    [
      'reports the first records as dropped if the chain links the record to the start of the stream',
      { isFirst: true },
      false,
      ['missing 0-2 told since 20'],
    ],
    [
      'reports the first records as dropped if the node counted all of them as dropped',
      { dropped: 3 },
      false,
      ['missing 0-2 told since 20'],
    ],
    ['reports no gap if more of the first records are absent than the node dropped', { dropped: 2 }, false, []],
    ['reports no gap before the first record of an older file', { minute: 5 }, true, []],
  ])('%s', (_, line, isFollowed, told) => {
    const streams = new RecordStreams();
    if (isFollowed) {
      check(streams, { stream: 'before', seq: 0, minute: 10, isFirst: true });
    }
    expect(check(streams, { seq: 3, minute: 20, ...line })).toEqual(told);
  });

  it("links a stream to its node's latest earlier stream", () => {
    const streams = new RecordStreams();
    for (const [stream, seq, minute] of [
      ['a', 3, 10],
      ['b', 3, 20],
      ['a', 4, 11],
    ] as const) {
      check(streams, { stream, seq, minute });
    }
    expect(check(streams, { seq: 1, minute: 30 })).toEqual(['missing 0-0 since 20']);
  });
});

it('follows at most 32 streams', () => {
  for (const [others, told] of [
    [31, ['missing 4-4 since 10']],
    [32, []],
  ] as const) {
    const streams = new RecordStreams();
    check(streams, { seq: 3, minute: 10 });
    for (let other = 0; other < others; other++) {
      check(streams, { node: `${other}`, seq: 3, minute: 10 });
    }
    expect(check(streams, { seq: 5, minute: 20 })).toEqual(told);
  }
});

it('does not follow streams with overlong names', () => {
  const told = [
    [512, 64],
    [513, 64],
    [512, 65],
  ].map(([node = 0, stream = 0]) => {
    const streams = new RecordStreams();
    const names = { node: 'n'.repeat(node), stream: 's'.repeat(stream) };
    return [3, 5].flatMap((seq) => check(streams, { ...names, seq, minute: seq }));
  });
  expect(told).toEqual([['missing 4-4 since 3'], [], []]);
});
