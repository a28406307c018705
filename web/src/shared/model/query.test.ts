import * as fc from 'fast-check';
import { afterEach, expect, test } from 'vitest';
import { parseInput } from '../../../../server/http/parseInput.ts';
import { TraceListQuery } from '../../../../server/traces/schemas.ts';
import { addressOf } from '../api/client.ts';
import { apiQuery, parseQuery } from './parseQuery.ts';
import { tokenise, tokenValue, tokenValues, withToken } from './query.ts';
import { showTimeZone } from './timeZone.ts';

afterEach(() => showTimeZone(null));

const ID = 'be8ab01d0afab9121a7de06e94f71f70767c7842172d1c8920f20747bc844ff7';
const OTHER = '7558df0d56b8ebd1a809753ece0982bb1f4f656fe7b02d3a04c5e21e0c535251';
const NOW = Date.parse('2026-11-21T01:00:00Z');

test('converts every kind of search filter into a query that the API accepts', () => {
  const parsed = parseQuery(
    'channel:mychannel code:mvcc_read_conflict peer:peer0.org3 duration:>2s chaincode:basic.CreateAsset since:1h finding:mvcc_conflict block:17 be8ab01d some words',
  );
  expect(parsed.problems).toEqual([]);
  const query = apiQuery(parsed, NOW);
  expect(query).toEqual({
    channel: ['mychannel'],
    code: ['MVCC_READ_CONFLICT'],
    participant: ['peer0.org3'],
    minDurationUs: 2_000_000,
    chaincode: ['basic'],
    function: ['CreateAsset'],
    finding: ['mvcc_conflict'],
    block: 17,
    txId: ['be8ab01d'],
    text: 'some words',
    from: '2026-11-21T00:00:00.000Z',
  });
  expect(received(query)).toEqual(query);
});

/** The query that the server parses from the URL that the page requests. */
function received(query: ReturnType<typeof apiQuery>): unknown {
  const parameters = new URL(addressOf('searchTraces', query), 'http://ftl').searchParams;
  const given = Object.fromEntries([...new Set(parameters.keys())].map((name) => [name, parameters.getAll(name)]));
  const read = parseInput(
    TraceListQuery,
    Object.fromEntries(Object.entries(given).map(([name, values]) => [name, values.length === 1 ? values[0] : values])),
  );
  return 'data' in read ? read.data : read.issues;
}

test.each([
  `${ID} ${OTHER}`,
  `${ID},${OTHER}`,
  `${ID}, ${OTHER.toUpperCase()};`,
  `tx:${ID},${OTHER}`,
  `"${ID}","${OTHER}"`,
  `"${ID}"\n"${OTHER}"`,
  `["${ID}", "${OTHER}"]`,
  `[\n  "${ID}",\n  "${OTHER}"\n]`,
])('parses a list of transaction IDs: %s', (text) => {
  const query = apiQuery(parseQuery(text), NOW);
  expect(query).toEqual({ txId: [ID, OTHER] });
  expect(received(query)).toEqual(query);
});

test('parses a list of shortened IDs as logs write them', () => {
  expect(parseQuery('[be8ab01d] 47c673c8, BFDA939F').filter).toEqual({ txId: ['be8ab01d', '47c673c8', 'bfda939f'] });
  expect(parseQuery('be8ab01d 4ff7 asset7').filter).toEqual({ txId: ['be8ab01d'], text: '4ff7 asset7' });
});

test('several values, exclusions and organisations reach the API', () => {
  const text =
    '-code:VALID,MVCC_READ_CONFLICT org:org2,Org1MSP endorsedby:Org3 is:wrong function:"a,b" function:c state:failed';
  const parsed = parseQuery(text, { organizations: ['Org1MSP', 'Org2MSP', 'Org3MSP', 'Org31MSP'] });
  expect(parsed.problems).toEqual([]);
  const query = apiQuery(parsed, NOW);
  expect(query).toEqual({
    'not.code': ['VALID', 'MVCC_READ_CONFLICT'],
    startedBy: ['Org2MSP', 'Org1MSP'],
    endorsedBy: ['Org3MSP'],
    hasProblem: true,
    function: ['a,b', 'c'],
    state: ['invalid', 'rejected', 'lost'],
  });
  expect(received(query)).toEqual(query);
});

test.each([
  ['alpha', 'AlphaMSP'],
  ['alp', 'alp'],
  ['bet', 'Beta'],
  ['gamma', 'gamma'],
])('completes the organisation %s only if exactly one matches', (typed, expected) => {
  const { filter } = parseQuery(`org:${typed}`, { organizations: ['AlphaMSP', 'AlphaTwoMSP', 'Beta'] });
  expect(filter).toEqual({ startedBy: [expected] });
});

test.each([
  ['state:rejected', { state: ['rejected'] }],
  ['state:invalid,Rejected', { state: ['invalid', 'rejected'] }],
  ['state:"in progress"', { state: ['in_progress'] }],
  ['state:in progress', { state: ['in_progress'] }],
  ['outcome:failed', { state: ['invalid', 'rejected', 'lost'] }],
  ['-is:wrong', { hasProblem: false }],
  ['is:purge -is:wrong', { isPurge: true, hasProblem: false }],
  ['-some -words', { text: '-some -words' }],
  ['outcome:unknown', { state: ['unknown'] }],
  ['code:valid', { code: ['VALID'] }],
  ['severity:error', { minSeverity: 'error' }],
  ['duration:<500ms', { maxDurationUs: 500_000 }],
  ['duration:>=2s', { minDurationUs: 2_000_000 }],
  ['duration:1s..2.5s', { minDurationUs: 1_000_000, maxDurationUs: 2_500_000 }],
  ['until:2026-11-21T00:20:00Z', { to: '2026-11-21T00:20:00.000Z' }],
  ['chaincode:"my chaincode"', { chaincode: ['my chaincode'] }],
  ['localhost:7051', { text: 'localhost:7051' }],
  ['block:1,234', { block: 1234 }],
  ['state: failed block: 12', { state: ['invalid', 'rejected', 'lost'], block: 12 }],
  ['state：in progress　－code：VALID，NONE', { state: ['in_progress'], 'not.code': ['VALID', 'NONE'] }],
  ['function:转账（一）', { function: ['转账（一）'] }],
  ['duration:> 2 s', { minDurationUs: 2_000_000 }],
  ['since:2 h ago', { from: '2026-11-20T23:00:00.000Z' }],
  ['until:2026-11-21 00:20', { to: '2026-11-21T00:20:00.000Z' }],
  ['function:"state: failed"', { function: ['state: failed'] }],
  ['block:4:0', {}],
  ['', {}],
])('converts “%s” into an API query', (text, filter) => {
  expect(apiQuery(parseQuery(text), NOW)).toEqual(filter);
});

test('reports invalid filters as problems, and omits them from the API query', () => {
  const text =
    'duration:fast since:yesterday until:2026-02-30 block:x channel: finding:nonsense state:gone severity:bad is:odd -since:1h -chaincode:a.b code:,';
  const parsed = parseQuery(text, { findings: ['mvcc_conflict'] });
  expect(parsed.problems.map(({ kind, token }) => `${kind} ${token}`)).toEqual([
    'duration duration:fast',
    'time since:yesterday',
    'time until:2026-02-30',
    'block block:x',
    'value channel:',
    'finding finding:nonsense',
    'state state:gone',
    'severity severity:bad',
    'is is:odd',
    'notExcludable -since:1h',
    'notCalled -chaincode:a.b',
    'value code:,',
  ]);
  expect(apiQuery(parsed, NOW)).toEqual({});
  expect(() => parseQuery('"open quote : :: "" \u0000')).not.toThrow();
});

test.each([
  // Summer time begins on 29 March 2026 in Berlin and ends on 25 October, so that these days have 23 and 25 hours.
  ['Europe/Berlin', 'since:2026-03-29 until:2026-03-29', '2026-03-28T23:00:00.000Z', '2026-03-29T22:00:00.000Z'],
  ['Europe/Berlin', 'from:2026-10-25 to:2026-10-25', '2026-10-24T22:00:00.000Z', '2026-10-25T23:00:00.000Z'],
  [
    'Europe/Berlin',
    'since:2026-10-25T02:30 until:"2026-10-25 03:30:15"',
    '2026-10-25T00:30:00.000Z',
    '2026-10-25T02:30:15.000Z',
  ],
  ['Asia/Kathmandu', 'since:2026-09-01 until:2026-09', '2026-08-31T18:15:00.000Z', '2026-09-30T18:15:00.000Z'],
  ['America/Los_Angeles', 'since:today until:today', '2026-11-20T08:00:00.000Z', '2026-11-21T08:00:00.000Z'],
  ['Asia/Shanghai', 'since:today until:today', '2026-11-20T16:00:00.000Z', '2026-11-21T16:00:00.000Z'],
  [
    'Asia/Shanghai',
    'since:2026-09-01T00:00:00+02:00 until:2026-09-01T00:00:00Z',
    '2026-08-31T22:00:00.000Z',
    '2026-09-01T00:00:00.000Z',
  ],
])('in %s, %s is read in that zone', (zone, text, from, to) => {
  showTimeZone(zone);
  expect(apiQuery(parseQuery(text), NOW)).toEqual({ from, to });
});

test('quotes any channel name so that its filter parses back unchanged', () => {
  fc.assert(
    fc.property(fc.string({ minLength: 1 }), (value) => {
      expect(parseQuery(withToken('some words', 'channel', value)).filter).toEqual({
        channel: [value],
        text: 'some words',
      });
    }),
  );
  expect(withToken('', 'channel', 'a"b c')).toBe('channel:"a""b c"');
});

test('sets and removes a filter without changing the rest of the query', () => {
  expect(withToken('some words code:VALID', 'code', 'NONE')).toBe('some words code:NONE');
  expect(withToken('outcome:VALID x', 'code', null)).toBe('x');
  expect(withToken('', 'chaincode', 'my chaincode')).toBe('chaincode:"my chaincode"');
  expect(withToken('-code:VALID "a b"', 'code', ['A', 'B'])).toBe('-code:VALID "a b" code:A,B');
  expect(withToken('', 'function', ['a,b', 'c'])).toBe('function:"a,b" function:c');
  expect(tokenValues('code:A,B -code:C outcome:D', 'code')).toEqual(['A', 'B', 'D']);
  expect(tokenValue('since:1h peer:a', 'since')).toBe('1h');
  expect(tokenise('peer:"a b" c')).toEqual([
    { key: 'peer', value: 'a b', isQuoted: true },
    { key: null, value: 'c' },
  ]);
});

test.each([
  ['duration:2s..1s', 'duration:2s..1s'],
  ['duration:>2s took:<1s', 'duration:>2s duration:<1s'],
  ['since:2026-11-22 until:2026-11-21', 'since:2026-11-22 until:2026-11-21'],
  ['since:1h until:2h', 'since:1h until:2h'],
  ['since:2026-11-21 until:2026-11-21', null],
  ['since:2h until:1h', null],
  ['since:today until:today', null],
])('checks %s for a reversed range: %s', (text, token) => {
  expect(parseQuery(text).problems).toEqual(token === null ? [] : [{ kind: 'reversed', token }]);
});
