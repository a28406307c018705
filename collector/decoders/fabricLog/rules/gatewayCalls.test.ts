import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ftlOf } from '#test/kit/logs/entries.ts';

/** Tests submitCalls.ts and proposalCalls.ts with whole logs. Times are in milliseconds. */

type Line = readonly [ms: number, logger: string, message: string, fields: object];

const idOf = (name: string | number) => `${name}`.padStart(8, '0').padEnd(64, 'f');
const ran = (name: string | number, from: number, to: number): Line => [
  to,
  'endorser',
  `finished chaincode: cc duration: ${to - from}ms`,
  { channel: 'c', txID: idOf(name).slice(0, 8) },
];
const gateway =
  (message: string) =>
  (name: string | number, ms: number, endpoint = 'o:1') =>
    [ms, 'gateway', message, { txID: idOf(name), endpoint }] as const satisfies Line;
const sent = gateway('Sending transaction to orderer');
const refused = gateway('Error sending transaction to orderer');
const call = (method: string, from: number, to: number, error?: string): Line => [
  to,
  'comm.grpc.server',
  'unary call completed',
  { 'grpc.method': method, ...(error !== undefined && { error }), 'grpc.call_duration': (to - from) / 1000 },
];

function decode(lines: readonly Line[]) {
  const log = lines
    .toSorted(([a], [b]) => a - b)
    .map(([ms, name, msg, fields]) =>
      JSON.stringify({ level: 'info', ts: 1795220418 + (ms + 0.1) / 1000, name, caller: 'x/y.go:1', msg, ...fields }),
    );
  return ftlOf(log);
}

const isWait = ({ stage }: { readonly stage?: string | undefined }) => stage?.endsWith('_call') === true;

/** The results that come from the access log, as `name point stage`. */
function resultsOf(lines: readonly Line[]): string[] {
  return decode(lines)
    .filter((one) => !isWait(one))
    .filter(({ point, stage }) => point === 'gateway.forward' || (stage !== undefined && point !== 'node.event'))
    .filter(({ point, stage }) => point !== 'gateway.submit' || stage !== 'failed')
    .map(({ point, stage = '', tx_id: id, tx_id_prefix: prefix = id?.slice(0, 8) }) =>
      `${prefix?.replace(/^0+/, '') ?? ''} ${point} ${stage}`.trim(),
    )
    .toSorted();
}

describe('Submit calls', () => {
  it.for<[string, Line[], string[]]>([
    ['a single call', [sent('a', 1), call('Submit', 0, 5)], ['a gateway.submit response']],
    [
      'a call during one that hangs',
      [sent('a', 1), sent('b', 100), call('Submit', 99, 105)],
      ['b gateway.submit response'],
    ],
    ['no call that may belong to either of two', [sent('a', 1), sent('b', 1), call('Submit', 0, 5)], []],
    [
      'concurrent calls that all succeed, without their times',
      [sent('a', 1), sent('b', 1), call('Submit', 0, 5), call('Submit', 0, 9)],
      ['a gateway.submit accepted', 'b gateway.submit accepted'],
    ],
    [
      'concurrent calls of which one fails',
      [sent('a', 1), sent('b', 1), call('Submit', 0, 5), refused('a', 7), call('Submit', 0, 9, 'anything')],
      ['a gateway.submit gave_up', 'b gateway.submit accepted'],
    ],
    ['no call that began before the log', [sent('b', 3000), call('Submit', 0, 3005)], []],
  ])('pairs %s', ([, lines, results]) => {
    expect(resultsOf(lines)).toEqual(results);
  });

  it('finds the result of every call under any load', () => {
    const anyCall = fc.record({ from: fc.nat(300), took: fc.integer({ min: 4, max: 200 }), fails: fc.boolean() });
    fc.assert(
      fc.property(fc.array(anyCall, { maxLength: 60, size: 'max' }), (calls) => {
        const lines = calls.flatMap(({ from, took, fails }, n) => [
          sent(n + 1, from + 1),
          ...(fails ? [refused(n + 1, from + took - 1)] : []),
          call('Submit', from, from + took, fails ? 'no orderers' : undefined),
        ]);
        expect(resultsOf(lines).map((one) => one.replace('response', 'accepted'))).toEqual(
          calls.map(({ fails }, n) => `${n + 1} gateway.submit ${fails ? 'gave_up' : 'accepted'}`).toSorted(),
        );
      }),
      { numRuns: 50 },
    );
  });
});

describe('calls with a proposal', () => {
  const both = [ran('a', 1, 5), ran('b', 1, 5)];
  it.for<[string, Line[], string[]]>([
    ['a query', [ran('a', 1, 5), call('Evaluate', 0, 6)], ['a gateway.evaluate response']],
    ['a failed query', [ran('a', 1, 5), call('Evaluate', 0, 6, 'no')], ['a gateway.evaluate failed']],
    ['any error of Endorse', [ran('a', 1, 5), call('Endorse', 0, 6, 'anything')], ['a gateway.endorse failed']],
    ['a query that another peer ran', [ran('a', 1, 5), call('Evaluate', 20, 26)], ['gateway.forward']],
    ['no call that a limit rejected', [ran('a', 5, 5), call('Endorse', 5, 5, 'too many requests for /x')], []],
    [
      'concurrent queries',
      [...both, call('Evaluate', 0, 6), call('Evaluate', 0, 7)],
      ['a gateway.evaluate response', 'b gateway.evaluate response'],
    ],
    [
      'a query beside a transaction that is submitted',
      [...both, call('Evaluate', 0, 6), call('Endorse', 0, 7), sent('a', 20)],
      ['b gateway.evaluate response'],
    ],
    [
      'a query and a failed call as ambiguous',
      [...both, call('Evaluate', 0, 6), call('Endorse', 0, 7, 'no')],
      ['a tx.seen ambiguous', 'b tx.seen ambiguous'],
    ],
  ])('records %s', ([, lines, results]) => {
    expect(resultsOf(lines)).toEqual(results);
  });

  it('gives each query and failed call its own result or says that it is ambiguous, under any load', () => {
    const RESULTS = { query: 'gateway.evaluate response', failed: 'gateway.endorse failed', submitted: '', direct: '' };
    const anyCall = fc.record({
      from: fc.nat(300),
      took: fc.nat(30),
      after: fc.nat(20),
      kind: fc.constantFrom('query', 'failed', 'submitted', 'direct'),
    });
    fc.assert(
      fc.property(fc.array(anyCall, { maxLength: 50, size: 'max' }), (calls) => {
        const lines = calls.flatMap(({ from, took, after, kind }, n) => {
          const end = from + took + after + 1;
          const method = kind === 'query' ? 'Evaluate' : kind === 'direct' ? 'ProcessProposal' : 'Endorse';
          return [
            ran(n + 1, from, from + took),
            call(method, from, end, kind === 'failed' ? 'no' : undefined),
            ...(kind === 'submitted' ? [sent(n + 1, end + 10)] : []),
          ];
        });
        const results = resultsOf(lines);
        for (const [n, { kind }] of calls.entries()) {
          const own = results.find((one) => one.startsWith(`${n + 1} `))?.slice(`${n + 1} `.length) ?? '';
          expect([RESULTS[kind], 'tx.seen ambiguous']).toContain(own);
        }
      }),
      { numRuns: 100 },
    );
  });
});

describe('waits around the chaincode', () => {
  it.for<[string, Line[], string[]]>([
    ['an endorser that waits for its ledger', [ran('a', 3000, 3010), call('ProcessProposal', 0, 3011)], ['a 3011']],
    ['a slow chaincode', [ran('a', 1, 3000), call('Evaluate', 0, 3001)], []],
    [
      'overlapping calls that wait for another endorser',
      [
        ran('a', 1, 5),
        ran('b', 1001, 1005),
        call('Endorse', 0, 3000),
        sent('a', 3005),
        call('Endorse', 1000, 4500),
        sent('b', 4505),
      ],
      ['a 3000', 'b 3500'],
    ],
    [
      'queries that cannot be told apart',
      [ran('a', 3000, 3005), ran('b', 3000, 3006), call('Evaluate', 0, 3010), call('Evaluate', 2000, 3020)],
      ['a 1010', 'b 1010'],
    ],
    [
      'a fast call that ends before a slow one',
      [
        ran('a', 3000, 3005),
        ran('b', 3000, 3006),
        call('Endorse', 2999, 3010),
        call('Endorse', 0, 3020),
        sent('a', 3030),
        sent('b', 3031),
      ],
      [],
    ],
    [
      'a slow call that ran no chaincode here and ends during a fast one',
      [ran('a', 3000, 3005), call('Endorse', 0, 3010), call('Endorse', 2999, 3020), sent('a', 3030)],
      [],
    ],
  ])('records only the wait that is certain for %s', ([, lines, expected]) => {
    const waits = decode(lines).filter(isWait);
    expect(waits.map((one) => `${one.tx_id_prefix!.at(-1)} ${one.duration_us! / 1000}`)).toEqual(expected);
  });

  it('puts a wait record after the other records of its line, because record IDs depend on the position', () => {
    const records = decode([ran('a', 3000, 3005), call('Endorse', 0, 3010), sent('a', 3030)]);
    expect(records.slice(-2).map(({ point }) => point)).toEqual(['gateway.submit', 'tx.seen']);
  });
});

function ended(method: string, from: number, to: number, code: string): Line {
  const [, logger, message, fields] = call(method, from, to, code === 'OK' ? undefined : 'some error');
  return [to, logger, message, { ...fields, 'grpc.code': code }];
}

it('counts the failed and slow calls that match no proposal, unless the client left', () => {
  const events = decode([
    ...[60_000, 60_001, 60_002].map((to) => ended('CommitStatus', 0, to, 'DeadlineExceeded')),
    ended('CommitStatus', 0, 9000, 'OK'),
    ended('CommitStatus', 0, 10, 'Canceled'),
    ended('Evaluate', 0, 20, 'Unknown'),
    ended('Endorse', 0, 6000, 'OK'),
    ran('a', 7001, 7002),
    ended('Endorse', 7000, 7010, 'Unavailable'),
  ]).filter(({ event }) => event !== undefined);
  expect(events.map(({ event, error, duplicates }) => [event, error, duplicates])).toEqual([
    ['call_failed', 'Evaluate returned Unknown after 20 ms: some error', 0],
    ['call_slow', 'Endorse took at least 5 s', 0],
    ['call_failed', 'CommitStatus returned DeadlineExceeded after 60000 ms: some error', 0],
    ['call_failed', 'CommitStatus returned DeadlineExceeded after 60002 ms: some error', 2],
  ]);
});

it.for([
  ['unary', 'CommitStatus', 'Canceled', 'context canceled', 1],
  ['unary', 'CommitStatus', 'NotFound', 'no such channel', 1],
  ['unary', 'Evaluate', 'Unknown', 'chaincode response 500, secret', 0],
  ['streaming', 'ChaincodeEvents', 'PermissionDenied', 'access denied', 1],
  ['streaming', 'ChaincodeEvents', 'Unknown', 'context canceled', 0],
] as const)('counts an overdue %s call of %s with %s and "%s" %i times', ([type, method, code, error, count]) => {
  const fields = {
    'grpc.service': 'gateway.Gateway',
    'grpc.method': method,
    'grpc.request_deadline': '2000-01-01T00:00:00Z',
    error,
    'grpc.code': code,
  };
  const records = decode([[10, 'comm.grpc.server', `${type} call completed`, fields]]);
  expect(records.filter(({ event }) => event === 'call_failed')).toHaveLength(count);
});
