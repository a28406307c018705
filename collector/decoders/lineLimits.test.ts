import { afterEach, expect, it, vi } from 'vitest';
import { readEvent } from '../beats/shippedLine.ts';
import { createStreamDecoder } from './registry.ts';

const WIDE = `[${'{},'.repeat(700_000)}{}]`;
const ENTRY = '{"level":"info","ts":1,"name":"endorser","msg":"x"}';

afterEach(() => vi.restoreAllMocks());

it('turns an event with more than a million values into a dead letter', () => {
  expect(readEvent(`{"message":"x","other":${WIDE}}`)).toEqual({
    dead: { code: 'bad_event', reason: 'the event has more than 1000000 JSON values' },
  });
});

it('reads an event whose long line only looks like JSON', () => {
  expect(readEvent(JSON.stringify({ message: WIDE }))).toMatchObject({ rebuilt: false });
});

it.for([
  ['Docker', `{"log":"x","other":${WIDE}}`],
  ['another shipper', `{"message":"x","other":${WIDE}}`],
  ['a node', `{"level":"info","other":${WIDE}}`],
] as const)('does not parse a line of %s with more than a million values', ([, line]) => {
  const decoder = createStreamDecoder('auto', { fallbackName: 'node' });
  const parse = vi.spyOn(JSON, 'parse');
  for (const one of [line, ENTRY, line]) {
    decoder.line(one);
  }
  expect(parse.mock.calls.map(([text]) => text.length).filter((length) => length > WIDE.length)).toEqual([]);
});
