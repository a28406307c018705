import { expect, it } from 'vitest';
import { z } from 'zod';
import type { TraceStore } from '#store/traceStore.ts';
import { render } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { unknownNames } from '../names/knownNames.ts';
import { parseInput } from './parseInput.ts';
import { unknownText } from './unknownText.ts';

const TEXTS = defineTexts('unknownTextTest', {
  unknown: ['is unknown', '未知'],
});

// One letter in three may be wrong, and at most two letters in total.
it.each([
  ['channel', 'channel'],
  ['chanel', 'channel'],
  ['CHAN-NEL', 'channel'],
  ['chnel', undefined],
  ['chaincod', 'chaincode'],
  ['chincod', 'chaincode'],
  ['chncod', undefined],
  ['xy', undefined],
  ['too', 'to'],
  ['ao', undefined],
  ['', undefined],
  ['!?', undefined],
])('suggests a close match for the unknown name %s: %s', (given, meant) => {
  const what = TEXTS.unknown();
  const { en, zh } = render(unknownText(what, given, ['chaincode', 'channel', 'to']));
  const question = meant === undefined ? '' : `Did you mean ${meant}? `;
  expect(en).toBe(`is unknown. ${question}Known: chaincode, channel, to`);
  expect(zh).toBe(`未知。${meant === undefined ? '' : `您是指 ${meant} 吗？`}已知：chaincode、channel、to`);
  expect(unknownText(what, given, [])).toBe(what);
});

const storeOf = (count: number, found = 0): TraceStore =>
  ({
    channels: async () => Array.from({ length: count }, (_, n) => ({ channel: `c${n}` })),
    nodes: async () => Array.from({ length: count }, (_, n) => ({ id: `M/p${n}.a`, msp: 'M', kind: 'peer' })),
    traces: async () => ({ items: Array.from({ length: found }) }),
  }) as unknown as TraceStore;

it.each([
  [0, undefined],
  [1, 'c0'],
  [20, 'c18, c19'],
  [21, 'c18, c19, and 1 more'],
])('lists at most 20 known channels when there are %i', async (count, end) => {
  const [issue] = await unknownNames(storeOf(count), { channel: 'zzz' });
  expect(issue?.message.slice(-(end?.length ?? 0))).toBe(end);
  expect(await unknownNames(storeOf(count, 1), { channel: 'zzz', participant: 'zzz' })).toEqual([]);
  expect(await unknownNames(storeOf(count), { channel: '' })).toEqual([]);
});

const Input = z.object({
  count: z.coerce.number().int(),
  of: z.enum(['a', 'b']).optional(),
  list: z.array(z.string()).optional(),
});

const issuesOf = (given: object) => {
  const result = parseInput(Input.strict(), given);
  return 'issues' in result ? result.issues : [];
};

it('reports at most 20 validation errors, and truncates long names and values', () => {
  const many = Object.fromEntries(Array.from({ length: 25 }, (_, n) => [`x${n}`, '1']));
  expect(issuesOf({ count: '1', ...many })).toHaveLength(20);
  const [long] = issuesOf({ count: '1', ['y'.repeat(2000)]: '1' });
  expect([long?.path.length, long?.message]).toEqual([128, 'is unknown. Known: count, of, list']);
  const [value] = issuesOf({ count: '1', of: 'z'.repeat(100) });
  expect(value?.message).toBe(`“${'z'.repeat(64)}” is unknown. Known: a, b`);
  // An empty text is not a number, and is reported only once.
  expect(issuesOf({ count: '' })).toMatchObject([{ path: 'count', message: 'must not be empty' }]);
  expect(issuesOf({})).toHaveLength(1);
});

it('parses list parameters that are comma-separated, repeated, or both', () => {
  expect(parseInput(Input, { count: '1', list: 'a,b' })).toEqual({ data: { count: 1, list: ['a', 'b'] } });
  expect(parseInput(Input, { count: '1', list: ['a,b', 'c'] })).toEqual({ data: { count: 1, list: ['a', 'b', 'c'] } });
  expect(parseInput(Input, { count: '1' })).toEqual({ data: { count: 1 } });
  expect(parseInput(Input, { count: '1', list: [5] })).toMatchObject({ issues: [{ path: 'list' }] });
});
