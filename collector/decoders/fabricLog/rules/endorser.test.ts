import { describe, expect, it } from 'vitest';
import { entries, ftlOf } from '#test/kit/logs/entries.ts';
import { decodeFabric } from '#test/kit/logs/recordedLogs.ts';

const self = { name: 'node', kind: 'peer' };

const accepted = (txID: string) => ['signature is valid', { channel: 'c', txID, mspID: 'Org1MSP' }] as const;
const known = (txID: string) => ['creator is valid', { channel: 'c', txID, mspID: 'Org1MSP' }] as const;
const addresses = (lines: readonly string[]) => ftlOf(lines).map(({ sender }) => sender?.address);
const access = (subject?: string) =>
  entries('comm.grpc.server', [
    [
      'unary call completed',
      {
        'grpc.service': 'protos.Endorser',
        'grpc.peer_address': '1.1.1.1:1',
        ...(subject === undefined ? {} : { 'grpc.peer_subject': subject }),
        'grpc.code': 'OK',
      },
    ],
  ]);

const times = (lines: readonly string[]) =>
  decodeFabric(lines).records.map((record) => record['@timestamp'].slice(17, 26));

describe('endorser', () => {
  it("pairs a proposal with its sender's address only if that is unambiguous", () => {
    expect(
      addresses(
        entries('endorser', [
          ['request from 1.1.1.1:1'],
          accepted('aaaa0001'),
          ['request from 2.2.2.2:2'],
          accepted('aaaa0002'),
        ]),
      ),
    ).toEqual(['1.1.1.1:1', '2.2.2.2:2']);
    // Two concurrent proposals from two addresses cannot be matched with their senders.
    expect(
      addresses(
        entries('endorser', [
          ['request from 1.1.1.1:1'],
          ['request from 2.2.2.2:2'],
          accepted('aaaa0001'),
          accepted('aaaa0002'),
          ['request from 3.3.3.3:3'],
          accepted('aaaa0003'),
        ]),
      ),
    ).toEqual([undefined, undefined, '3.3.3.3:3']);
    // The next proposal arrives while the first proposal's signature is being checked.
    expect(
      addresses(
        entries('endorser', [
          ['request from 1.1.1.1:1'],
          known('aaaa0001'),
          ['request from 2.2.2.2:2'],
          known('aaaa0002'),
          accepted('aaaa0002'),
          accepted('aaaa0001'),
        ]),
      ),
    ).toEqual(['2.2.2.2:2', '1.1.1.1:1']);
    // Two concurrent proposals over one connection.
    expect(
      addresses(
        entries('endorser', [
          ['request from 1.1.1.1:1'],
          ['request from 1.1.1.1:1'],
          accepted('aaaa0001'),
          accepted('aaaa0002'),
        ]),
      ),
    ).toEqual(['1.1.1.1:1', '1.1.1.1:1']);
  });

  it('recognises a repeated transaction by its ID', () => {
    const id = 'ab'.repeat(32);
    const error = `duplicate transaction found [${id}]`;
    const line = ['Failed to preProcess proposal', { error: `${error}. Creator [0a07]` }] as const;
    expect(ftlOf(entries('endorser', [line]))).toEqual([
      { point: 'endorse.response', tx_id: id, status: 500, error, receiver: { name: 'node', kind: 'peer' } },
    ]);
  });

  it('forgets a refused proposal, whether or not the refusal is logged', () => {
    const unpacked = [['request from 1.1.1.1:1'], ['Failed to unpack proposal', { error: 'bad' }]] as const;
    const next = [['request from 2.2.2.2:2'], known('aaaa0002'), accepted('aaaa0002')] as const;
    expect(addresses(entries('endorser', [...unpacked, ...next]))).toEqual(['2.2.2.2:2']);
    // After an early or late refusal, no sender is named until all waiting proposals have expired.
    const refused = [
      ['request from 1.1.1.1:1'],
      ['Failed to preProcess proposal', { error: 'error validating proposal: access denied' }],
    ] as const;
    expect(addresses(entries('endorser', [...refused, ...next]))).toEqual([undefined]);
    const silent = entries('endorser', [['request from 1.1.1.1:1']]);
    const later = entries('endorser', next).map((line) => line.replace('"ts":17952204', '"ts":17952205'));
    expect(addresses([...silent, ...later])).toEqual(['2.2.2.2:2']);
    expect(addresses([...entries('endorser', refused), ...later])).toEqual(['2.2.2.2:2']);
  });

  it("names the caller once the access log has shown the connection's certificate", () => {
    const call = entries('endorser', [['request from 1.1.1.1:1'], accepted('aaaa0001')]);
    const senders = ftlOf([
      ...call,
      ...access('CN=peer0.org2.example.com,L=San Francisco,C=US'),
      ...call,
      ...access(),
      ...call,
    ]).map(({ sender }) => sender);
    expect(senders).toEqual([
      { address: '1.1.1.1:1' },
      { address: '1.1.1.1:1', name: 'peer0.org2.example.com' },
      { address: '1.1.1.1:1' },
    ]);
  });

  it('records the time of arrival only if it is certain', () => {
    const one = entries('endorser', [['request from 1.1.1.1:1'], known('aaaa0001'), accepted('aaaa0001')]);
    expect(times(one)).toEqual(['18.000000']);
    const two = entries('endorser', [
      ['request from 1.1.1.1:1'],
      ['request from 1.1.1.1:1'],
      known('aaaa0001'),
      accepted('aaaa0001'),
    ]);
    expect(times(two)).toEqual(['18.003000']);
  });

  it('records a refusal by the chaincode, and ignores calls without a channel', () => {
    const lines = entries('endorser', [
      ['chaincode error 404', { channel: 'c', txID: 'aaaa0001' }],
      ['finished chaincode: cscc duration: 46ms', { channel: '', txID: 'aaaa0001' }],
      ['request from 1.1.1.1:1'],
      ['signature is valid', { channel: '', txID: 'aaaa0001', mspID: 'Org1MSP' }],
    ]);
    expect(ftlOf(lines)).toEqual([
      { point: 'endorse.response', channel: 'c', tx_id_prefix: 'aaaa0001', status: 404, receiver: self },
    ]);
  });
});
