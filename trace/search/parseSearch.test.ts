import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { mapTerms, MAX_DEPTH, MAX_OPERANDS } from './expression.ts';
import { parseExpression, parseSearch, searchParameters } from './parseSearch.ts';
import { predicateOf } from './predicate.ts';
import { problemText } from './problems.ts';
import { isCombinedSearch, tokenValue, withToken } from './tokens.ts';
import { queryCondition, type SearchTerm } from './traceQuery.ts';

const UTC = { timeZone: 'UTC' };

function parameters(text: string, timeZone = 'UTC') {
  const parsed = parseSearch(text, { timeZone });
  expect(parsed.problems).toEqual([]);
  return searchParameters(parsed, Date.parse('2026-11-21T01:00:00Z'), timeZone);
}

test.each([
  ['state:lost AND block:3', { state: ['lost'], block: 3 }],
  ['key:a key:b', { key: ['a', 'b'] }],
  ['key:a AND key:b', { key: ['a'], q: 'key:b' }],
  ['incident:x AND(a OR b)', { incident: 'x', q: 'a OR b' }],
  ['(state:lost)', { state: ['lost'] }],
  ['-(key:a key:b)', { q: 'NOT (key:a key:b)' }],
  ['state:lost or not Value > 5', { q: 'state:lost OR NOT Value>5' }],
  ['（state： lost 或 block：３）　ＡＮＤ key:a', { key: ['a'], q: 'state:lost OR block:3' }],
  ['(key:f(1) OR key:"a) OR b")', { q: 'key:f(1) OR key:"a) OR b"' }],
  ['a "OR" b', { text: 'a OR b' }],
  ['asset (7) does not exist or is gone :)', { text: 'asset (7) does not exist or is gone :)' }],
  ['key:a)', { key: ['a)'] }],
  ['state： lost', { state: ['lost'] }],
  ['state ：lost', { state: ['lost'] }],
  ['duration： ＞＝２s', { minDurationUs: 2e6 }],
  ['function：“a b”', { function: ['a b'] }],
  ['state:in\u00a0progress\u200b', { state: ['in_progress'] }],
  ['block:1\u202f234', { block: 1234 }],
  ['key:"a\u00a0b"', { key: ['a\u00a0b'] }],
  ['YWI= state:valid', { text: 'YWI=', state: ['valid'] }],
  ['YQ== Size>5', { text: 'YQ== Size>5' }],
  ['YQ== OR YWI=', { q: 'YQ== OR YWI=' }],
  ['Hash = YQ==', { text: 'Hash=YQ==' }],
  ['key:12 345', { key: ['12'], text: '345' }],
  ['rpc error: code = Unknown but not fatal', { text: 'rpc error: code = Unknown but not fatal' }],
  ['Owner = "a = b" OR Size > 1 000', { q: '"Owner=""a = b""" OR Size>1000' }],
  ["key:'O''Brien'", { key: ["O'Brien"] }],
  ['用户：42', { text: '用户：42' }],
])('reads the search %s as the parameters %j', (text, expected) => {
  expect(parameters(text)).toEqual(expected);
});

test("sends the times inside an operator as absolute times, parsed in the user's time zone", () => {
  expect(parameters('since:1h OR until:2026/9/1', 'Asia/Shanghai')).toEqual({
    q: 'since:2026-11-21T00:00:00.000Z OR until:2026-09-01T16:00:00.000Z',
  });
});

test.each([
  ...['2026/09/01', '2026-9-1', '2026.9.1', '20260901', '2026年9月1日', '1.9.2026', '1 Sep 2026', '01-SEP-2026']
    .concat('September 1st, 2026', '"Sep 1, 2026"', 'Sep 2026', '2026年9月', '２０２６－０９－０１')
    .map((date) => [date, '2026-09-01T00:00']),
  ['13/09/2026', '2026-09-13T00:00'],
  ['9/13/2026 12:30 AM', '2026-09-13T00:30'],
  ['Sep 1, 2026, 3:05\u202fPM', '2026-09-01T15:05'],
  ['2026-09-01\u00a010:00', '2026-09-01T10:00'],
  ['2026年9月1日 9：30', '2026-09-01T09:30'],
  ['2026-09-01 10:00:00.000 UTC', '2026-09-01T10:00'],
  ['2026/09/01 10:00 +0800', '2026-09-01T02:00'],
])('reads since:%s as %s', (date, time) => {
  expect(parameters(`since:${date} word`)).toEqual({ from: `${time}:00.000Z`, text: 'word' });
});

const nested = (depth: number) => `${'NOT (a '.repeat(depth)}b${')'.repeat(depth)}`;
const alternatives = (count: number) => Array.from({ length: count }, (_, n) => `block:${n}`).join(' OR ');

test.each([
  ['a OR', 'A condition is missing at “OR”'],
  ['a AND OR b', 'A condition is missing at “AND OR”'],
  ['a OR ()', 'A condition is missing at “( )”'],
  ['a OR ,', 'A condition is missing'],
  ['(a OR b', 'The bracket “(” is unmatched'],
  ['state:(valid OR NOT lost)', 'Put brackets around whole filters'],
  ['a OR state:gone', 'this state does not exist'],
  ['a OR incident:x', 'applies to the whole search'],
  ['since:01/09/2026', 'the day or the month could come first'],
  ['since:6M', 'since:15min, since:6mo'],
  ['since:2026/2/30', 'The day must exist'],
  ['since:2026/2/30 10:00 UTC', 'The day must exist'],
  ['since:2026-09-01 10:00 SGT', 'a time zone is Z or an offset'],
  ['since:2026-09-01 10:00 CST', 'a time zone is Z or an offset'],
])('says what is wrong with the search %s', (text, message) => {
  expect(parseSearch(text, UTC).problems.map((one) => problemText(one, 'en'))).toEqual([
    expect.stringContaining(message),
  ]);
});

test('accepts a search up to the limits of nesting and size, and refuses a larger one', () => {
  const texts = [
    nested(MAX_DEPTH),
    alternatives(MAX_OPERANDS),
    nested(MAX_DEPTH + 1),
    nested(5000),
    alternatives(MAX_OPERANDS + 1),
  ];
  expect(texts.map((text) => parseSearch(text, UTC).problems[0]?.kind)).toEqual([
    undefined,
    undefined,
    'tooDeep',
    'tooDeep',
    'tooLarge',
  ]);
});

test('follows Boolean logic for random searches, also after the page has added a filter', () => {
  const KEYS = ['a', 'b', 'c'];
  type Case = readonly [text: string, holds: boolean];
  const cases = (keys: readonly string[], depth: number): fc.Arbitrary<Case> => {
    const key = fc.constantFrom(...KEYS).map((one): Case => [`key:${one}`, keys.includes(one)]);
    const operand =
      depth === 0
        ? key
        : fc.oneof(
            key,
            cases(keys, depth - 1).map(([text, holds]): Case => [`(${text})`, holds]),
          );
    const negated = fc.oneof(
      operand,
      operand.map(([text, holds]): Case => [`NOT ${text}`, !holds]),
    );
    const two = { minLength: 1, maxLength: 2 };
    return fc
      .array(fc.array(negated, two), two)
      .map((any) => [
        any.map((all) => all.map(([text]) => text).join(' AND ')).join(' OR '),
        any.some((all) => all.every(([, holds]) => holds)),
      ]);
  };
  const searches = fc.subarray(KEYS).chain((keys) => fc.tuple(fc.constant(keys), cases(keys, 1)));
  fc.assert(
    fc.property(searches, ([keys, [text, holds]]) => {
      const selects = (search: string) => {
        const { q = '', ...others } = parameters(search);
        const where = mapTerms(parseExpression(q, UTC).expression, ({ filter }) => filter as SearchTerm);
        return predicateOf(queryCondition({ ...(others as SearchTerm), where }))({ keys, channel: 'here' });
      };
      const narrowed = ['here', 'there'].map((channel) => withToken(text, 'channel', channel));
      expect([text, ...narrowed].map(selects)).toEqual([holds, holds, false]);
    }),
  );
});

test('sets and reads only the filters that apply to the whole search', () => {
  expect(withToken('org:A OR state:lost', 'org', 'B')).toBe('(org:A OR state:lost) org:B');
  expect(withToken('(a OR b) AND org:B', 'org', null)).toBe('a OR b');
  expect(withToken('not', 'org', 'B')).toBe('"not" org:B');
  expect(withToken('a OR b', 'key', 'x)')).toBe('(a OR b) key:"x)"');
  expect(['org:A OR b', 'NOT org:A', 'b AND org:A'].map((text) => tokenValue(text, 'org'))).toEqual([
    undefined,
    undefined,
    'A',
  ]);
});

test('distinguishes a search with operators from a message that contains them', () => {
  expect(isCombinedSearch('asset1 OR asset2 OR asset3 OR asset4')).toBe(true);
  expect(isCombinedSearch("signature set did not satisfy policy AND('Org1MSP.peer')")).toBe(false);
});

test.for([
  ['since:2026-09-01 10:00:00,123', 'since:2026-09-01T10:00:00.123'],
  ['since:2026-09-01 10:00:00 +0000 UTC', 'since:2026-09-01T10:00Z'],
  ['since:2026-09-01 10:00:00.5 +0800 CST', 'since:2026-09-01T02:00:00.5Z'],
  ['since:2 mo ago', 'since:62d'],
  ['since:1y', 'since:366d'],
  ['since:2026-09-01 3pm', 'since:2026-09-01T15:00'],
  ['since:2026年9月1日 下午3:05', 'since:2026-09-01T15:05'],
  ['since:2026年9月1日上午9点', 'since:2026-09-01T09:00'],
  ['since:2026年9月1日 10时30分5秒', 'since:2026-09-01T10:30:05'],
  ['since:2026-09-01 3', '3 since:2026-09-01'],
  ['state:(valid OR lost) cc:basic', '(state:valid OR state:lost) cc:basic'],
  ['-state：（valid or lost）', 'NOT (state:valid OR state:lost)'],
  ['Owner:(Max OR "Zoe OR Ann")', 'Owner:Max OR Owner:"Zoe OR Ann"'],
  ['key:(a AND b)', 'key:a AND key:b'],
  ['cc:basic not', 'cc:basic "not"'],
  ['or state:valid', '"or" state:valid'],
  ['fn: and', 'fn:and'],
  ['state:valid but not org:Org2', 'state:valid AND NOT org:Org2'],
  ['state:valid EXCEPT org:Org2 since:1h', 'state:valid AND NOT org:Org2 since:1h'],
  ['cc:a or cc:b without (org:A or org:B)', '(cc:a OR cc:b) AND NOT (org:A OR org:B)'],
  ['cc:a & !(org:A | org:B)', 'cc:a AND NOT (org:A OR org:B)'],
  ['block:1 234', 'block:1234'],
  ["fn:'a b'", 'fn:"a b"'],
] as const)('reads %s as %s', ([written, plain]) => {
  const zone = { timeZone: 'Asia/Shanghai' };
  expect(parseSearch(written, zone)).toEqual({ ...parseSearch(plain, zone), problems: [] });
});
