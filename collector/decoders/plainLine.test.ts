import { describe, expect, it } from 'vitest';
import { asConsole } from '#test/kit/logs/consoleFormat.ts';
import { recordedLogs } from '#test/kit/logs/recordedLogs.ts';
import { plainKind } from './plainLine.ts';
import { chooseDecoder } from './registry.ts';

const ENTRY = '2026-11-21 01:24:48.082 UTC 0001 INFO [endorser] callChaincode -> finished chaincode: a duration: 5ms';
const json = recordedLogs('fabric-v3.1.5')[0]!.lines.slice(0, 200);

/** The quick check lets nearly all lines skip the full parser, and must give the same result. */
describe("the quick check of a line's format", () => {
  it('recognises every default format of a node', () => {
    const printed = (['2.2', '2.5'] as const).flatMap((order) =>
      [true, false].flatMap((colour) => json.map((line) => asConsole(line, order, colour).split('\n', 1)[0]!)),
    );
    const all = [...json, ...printed, ...recordedLogs('fabric-v2.5.9')[0]!.lines.slice(0, 50)];
    const entries = all.filter((line) => chooseDecoder(line)?.name === 'fabric');
    expect(entries.length).toBeGreaterThan(500);
    expect(entries.filter((line) => plainKind(line) !== 'fabric')).toEqual([]);
  });

  it.each([
    ['info', '{"level":"info","ts":1795220418.1,"name":"a"}', 'fabric'],
    ['debug', '{"level":"debug","ts":1795220418.1,"name":"a"}', 'fabric'],
    ['dpanic', '{"level":"dpanic","ts":9,"name":"a"}', 'fabric'],
    ['a time in quotes', '{"level":"info","ts":"2026-11-21T01:24:48Z","name":"a"}', undefined],
    ['other members first', '{"level":"info","name":"a","ts":1795220418.1}', undefined],
    ['a record', '{"log.level":"info","@timestamp":"2026-11-21T00:20:18Z","ftl":{}}', 'ftl'],
    ['a record without a level', '{"@timestamp":"2026-11-21T00:20:18Z","ftl":{}}', 'ftl'],
    ['ECS of another program', '{"@timestamp":"2026-11-21T00:20:18Z","message":"x"}', undefined],
    ['another object', '{"ftl":{}}', undefined],
    ['nothing', '', undefined],
    ['a three-letter zone and a number', ENTRY, 'fabric'],
    ['a four-letter zone', ENTRY.replace('UTC', 'CEST'), 'fabric'],
    ['no number', ENTRY.replace(' 0001 INFO', ''), 'fabric'],
    ['a number of letters', ENTRY.replace('0001', 'fabc'), 'fabric'],
    ['a colour', `\u001b[34m${ENTRY}`, 'fabric'],
    ['a word that is no number', ENTRY.replace('0001', '00g1'), undefined],
    ['a second time', ENTRY.replace(/ UTC.*/, ' 2026-11-21 01:24:48.082 UTC 0001'), undefined],
    ['a second time behind a zone', `${ENTRY.slice(0, 23)} UTC 2026-11-21 01:24:48`, undefined],
    ['a zone of digits', ENTRY.replace('UTC', '+01'), undefined],
  ])('%s: %s', (_what, line, kind) => {
    expect(plainKind(line)).toBe(kind);
  });

  it('checks every character of the timestamp', () => {
    for (const at of [0, 4, 7, 10, 13, 16, 18, 19, 23]) {
      const line = `${ENTRY.slice(0, at)}x${ENTRY.slice(at + 1)}`;
      expect([line, plainKind(line)]).toEqual([line, undefined]);
    }
  });
});
