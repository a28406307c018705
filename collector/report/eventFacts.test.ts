import { expect, it } from 'vitest';
import type { NodeEventKind } from '#trace/record/nodeEvents.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import { EventFacts } from './eventFacts.ts';

type Told = readonly [second: number, kind: NodeEventKind, stage: string, fields?: object];

function sentences(...told: readonly Told[]): string[] {
  const facts = new EventFacts();
  for (const [second, event, stage, fields] of told) {
    const ftl = { version: 1, point: 'node.event', event, stage, ...fields };
    const record = { '@timestamp': `2026-11-21T00:20:${second}.000000Z`, ftl } as TraceRecord;
    facts.add('p0', event, record);
  }
  return facts.sentences().map((text) => text.replace(/^.*Reported /, '').replaceAll('2026-11-21T00:', ''));
}

const refused = (second: number, error: string): Told => [second, 'request_refused', 'began', { error }];
const lost = (channel: string): object => ({ channel, error: 'EOF' });

it('groups reasons that differ only in numbers, and separates other reasons', () => {
  expect(
    sentences(refused(10, 'payload is 12 bytes'), refused(11, 'permission denied'), refused(12, 'payload is 13 bytes')),
  ).toEqual(['2 times from 20:10Z to 20:12Z: payload is 13 bytes', 'at 20:11Z: permission denied']);
});

it('lists a limited number of reasons, and counts the rest', () => {
  const words = 'a b c d e f g h i j k l'
    .split(' ')
    .map((error, at): Told => [10 + at, 'request_refused', 'began', { error }]);
  const told = sentences(...words);
  expect(told).toHaveLength(9);
  expect(told.at(-1)).toBe('4 times from 20:18Z to 20:21Z, with other messages');
});

it('uses the times of the records, not their order', () => {
  expect(sentences([40, 'panic', 'began', { error: 'b' }], [20, 'panic', 'began', { error: 'b' }])).toEqual([
    '2 times from 20:20Z to 20:40Z: b',
  ]);
});

it('reports a problem as ended only once it has ended on every channel', () => {
  const began: Told[] = [
    [10, 'orderer_unreachable', 'began', lost('a')],
    [11, 'orderer_unreachable', 'began', lost('b')],
    [12, 'orderer_unreachable', 'ended', { channel: 'a' }],
  ];
  expect(sentences(...began)).toEqual(['2 times from 20:10Z to 20:11Z: EOF']);
  expect(sentences(...began, [13, 'orderer_unreachable', 'ended', { channel: 'b' }])).toEqual([
    '2 times from 20:10Z to 20:11Z (resolved at 20:13Z): EOF',
  ]);
});
