import { expect, test } from 'vitest';
import { ftlOf } from '#test/kit/logs/entries.ts';

/** Times are in milliseconds. */
type Line = readonly [ms: number, logger: string, message: string, fields: object];

const idOf = (name: string) => name.repeat(8).padEnd(64, 'f');
const call = (method: string, from: number, to: number, client: string, code = 'OK', error = 'no'): Line => [
  to,
  'comm.grpc.server',
  'unary call completed',
  {
    'grpc.method': method,
    'grpc.peer_address': client,
    'grpc.code': code,
    ...(code !== 'OK' && { error: `rpc error: code = ${code} desc = ${error}` }),
    'grpc.call_duration': (to - from) / 1000,
  },
];
const endorsed = (name: string, at: number, client = 'x:1'): Line[] => [
  [at + 5, 'endorser', 'finished chaincode: cc duration: 2ms', { channel: 'c', txID: idOf(name).slice(0, 8) }],
  call('Endorse', at, at + 10, client),
];
const sent = (name: string, at: number): Line => [
  at,
  'gateway',
  'Sending transaction to orderer',
  { txID: idOf(name), endpoint: 'o:1' },
];
const refused = (at: number, client = 'x:1', code = 'PermissionDenied', error = 'no') =>
  call('Submit', at, at + 10, client, code, error);

const decode = (lines: readonly Line[]) =>
  ftlOf(
    lines
      .toSorted(([a], [b]) => a - b)
      .map(([ms, name, msg, fields]) => {
        const level = name === 'policy' || name.startsWith('orderer') ? 'warn' : 'info';
        return JSON.stringify({ level, ts: 1795220418 + (ms + 0.1) / 1000, name, caller: 'x/y.go:1', msg, ...fields });
      }),
  );

/** The transactions that count as refused, and the number of calls that are only counted. */
function resultOf(lines: readonly Line[]) {
  const records = decode(lines);
  const counted = records.findLast(({ event }) => event === 'call_failed');
  const failed = records.filter(({ stage }) => stage === 'refused' || stage === 'gave_up');
  return [failed.map((one) => (one.tx_id_prefix ?? one.tx_id)![0]).join(''), counted ? counted.duplicates! + 1 : 0];
}

test.for<[string, Line[], string, number]>([
  ['ties a refusal to the only unsent transaction', [...endorsed('a', 0), refused(20)], 'a', 0],
  ['does so for any reason', [...endorsed('a', 0), refused(20, 'x:1', 'Internal')], 'a', 0],
  [
    'does so without orderers',
    [...endorsed('a', 0), refused(20, 'x:1', 'Unavailable', 'no orderer nodes available')],
    'a',
    0,
  ],
  ['skips the transactions of other clients', [...endorsed('a', 0), ...endorsed('b', 20, 'y:1'), refused(40)], 'a', 0],
  [
    'waits until the other candidate is sent',
    [...endorsed('a', 0), ...endorsed('b', 20), refused(40), sent('a', 90)],
    'b',
    0,
  ],
  [
    'ties as many refusals as candidates',
    [...endorsed('a', 0), ...endorsed('b', 20), refused(40), refused(60)],
    'ab',
    0,
  ],
  ['ties concurrent endorsements', [...endorsed('a', 0), ...endorsed('b', 1), refused(40), refused(60)], 'ab', 0],
  ['only counts a refusal with two candidates', [...endorsed('a', 0), ...endorsed('b', 20), refused(40)], '', 1],
  ['only counts refusals without a candidate', [refused(0), refused(20), refused(40)], '', 3],
  ['does not tie an old endorsement', [...endorsed('a', 0), refused(31_000)], '', 1],
  ['does not blame a transaction that another call sent meanwhile', [refused(20), sent('b', 25)], '', 1],
  [
    'ties again after a refusal that had two candidates',
    [...endorsed('a', 0), ...endorsed('b', 20), refused(40), ...endorsed('c', 6000), refused(6020)],
    'c',
    1,
  ],
  ['takes a cancelled call for no refusal', [...endorsed('a', 0), refused(20, 'x:1', 'Canceled')], '', 0],
])('%s', ([, lines, tied, counted]) => {
  expect(resultOf(lines)).toEqual([tied, counted]);
});

const denied = (at: number, name: string, serial: number): Line => [
  at,
  'policy',
  'Failed evaluating policy on signed data',
  { identities: `(mspid=A subject=CN=${name},OU=client issuer=CN=ca serialnumber=${serial})` },
];
const clientOf = (...lines: Line[]) =>
  decode([...endorsed('a', 0), ...lines, refused(20)]).find(({ stage }) => stage === 'refused')!.refused_certificate;

test('names the refused client only if no other one was denied during the call', () => {
  expect(clientOf(denied(12, 'Bo', 2), denied(29, 'Ann', 1))).toEqual({ msp: 'A', name: 'Ann', serial: '01' });
  expect(clientOf(denied(28, 'Bo', 2), denied(29, 'Ann', 1))).toBeUndefined();
});

test.for([
  ['because of error: permission denied', 2],
  ['with SERVICE_UNAVAILABLE: rejected by Order: no Raft leader', 0],
] as const)('an orderer’s two rejections “%s” count as %i failed calls', ([reason, count]) => {
  const message = `[channel: c] Rejecting broadcast of normal message from 10.0.0.1:4 ${reason}`;
  expect(resultOf([0, 20].map((at) => [at, 'orderer.common.broadcast', message, {}]))).toEqual(['', count]);
});
