import { describe, expect, it } from 'vitest';
import { entries, ftlOf, ftlOfAllFormats } from '#test/kit/logs/entries.ts';
import { fieldCase } from '#test/kit/logs/fieldCases.ts';

const self = { name: 'node', kind: 'peer' };
const who = { 'initial-endorser': 'p0.one:7051 (OneMSP)', 'invoked-endorser': 'p0.two:9051 (TwoMSP)' };
const endorsers = [
  { kind: 'peer', address: 'p0.one:7051', msp: 'OneMSP' },
  { kind: 'peer', address: 'p0.two:9051', msp: 'TwoMSP' },
];

const ran = (txID: string) => entries('endorser', [['finished chaincode: cc duration: 9ms', { channel: 'c', txID }]]);
const ended = (method: string) =>
  entries('comm.grpc.server', [
    [
      'unary call completed',
      { 'grpc.service': 's', 'grpc.method': method, 'grpc.peer_address': '1.1.1.1:1', 'grpc.code': 'OK' },
    ],
  ]);
const difference = {
  type: 'write value mismatch',
  namespace: 'cc',
  key: 'k',
  'initial-endorser-value': 'a "b"',
  'invoked-endorser-value': 'c',
};
const differ = entries('gateway.responsechecker', [
  ["Compared to the initial endorser's response, the following log entries detail the differences", who],
  ['Proposal response mismatch:', { ...who, ...difference }],
]);
const told = (lines: readonly string[]) =>
  ftlOf(lines).filter(({ point }) => point !== 'chaincode.invoke' && point !== 'gateway.evaluate');
const unknown = { point: 'node.event', event: 'endorsements_differ', stage: 'began', sender: self };
const ofTransaction = [{ point: 'endorse.mismatch', tx_id_prefix: 'aaaa0001' }];

describe("endorsers' results that differ", () => {
  it("assigns the difference to the only proposal that was open when the gateway's call ended", () => {
    const [, record] = ftlOfAllFormats([...ran('aaaa0001'), ...differ, ...ended('Endorse')]);
    expect(record).toEqual({
      point: 'endorse.mismatch',
      channel: 'c',
      tx_id_prefix: 'aaaa0001',
      sender: self,
      endorsers,
      difference: { type: 'write value mismatch', namespace: 'cc', key: 'k', initial: 'a "b"', invoked: 'c' },
    });
    // The earlier proposals have already finished.
    const before = [...ran('bbbb0001'), ...ended('ProcessProposal'), ...ran('bbbb0002'), ...ended('Evaluate')];
    expect(told([...before, ...ran('aaaa0001'), ...differ, ...ended('Endorse')])).toMatchObject(ofTransaction);
  });

  it('reports differing endorsements only for the gateway if the log does not identify the proposal', () => {
    const error = 'write value mismatch in cc, key k (p0.one:7051 and p0.two:9051)';
    for (const lines of [
      [...ran('aaaa0001'), ...ran('aaaa0002'), ...differ, ...ended('Endorse')],
      // The open proposal came from another gateway.
      [...ran('aaaa0001'), ...differ, ...ended('ProcessProposal'), ...ended('Endorse')],
      [...differ, ...ended('Endorse')],
      // Without an access log.
      [...ran('aaaa0001'), ...differ],
    ]) {
      expect(told(lines)).toEqual([{ ...unknown, error }]);
    }
  });

  it('reports each part of the responses that differs', () => {
    const parts = entries('gateway.responsechecker', [
      [
        'Proposal response mismatch:',
        {
          ...who,
          type: 'private collection hash mismatch',
          namespace: 'cc',
          collection: 'secret',
          'initial-endorser-hash': 'aa',
          'invoked-endorser-hash': '',
        },
      ],
      [
        'Proposal response mismatch:',
        {
          ...who,
          type: 'chaincode response mismatch',
          'initial-endorser-response': 'x',
          'invoked-endorser-response': 'y',
        },
      ],
      ['Failed to analyse response mismatch: bad', who],
    ]);
    expect(told([...ran('aaaa0001'), ...parts, ...ended('Endorse')]).map((one) => one.difference)).toEqual([
      { type: 'private collection hash mismatch', namespace: 'cc', collection: 'secret', initial: 'aa' },
      { type: 'chaincode response mismatch', initial: 'x', invoked: 'y' },
      undefined,
    ]);
  });

  it('reports the key and both values from a production log', () => {
    expect(told(fieldCase('responses-do-not-match/peer0-nordfracht.log'))).toMatchObject([
      {
        point: 'endorse.mismatch',
        tx_id_prefix: '938229d7',
        difference: {
          key: 'quote-81',
          initial: '{"at":"2025-09-03T08:00:00.004Z"}',
          invoked: '{"at":"2025-09-03T08:00:00.017Z"}',
        },
      },
      {
        point: 'gateway.endorse',
        tx_id_prefix: '938229d7',
        stage: 'failed',
        error: expect.stringContaining('failed to collect enough transaction endorsements') as string,
      },
    ]);
  });
});
