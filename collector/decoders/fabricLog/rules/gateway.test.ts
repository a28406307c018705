import { common } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { entries, ftlOf, ID } from '#test/kit/logs/entries.ts';
import { fieldCase } from '#test/kit/logs/fieldCases.ts';
import { decodeFabric } from '#test/kit/logs/recordedLogs.ts';

const self = { name: 'node', kind: 'peer' };

/** Returns the identities that a log file of this name reveals about its writer. */
const identitiesIn = (file: string) =>
  decodeFabric(fieldCase('private-data-missing/peer1-kaiser.log'), file)
    .records.map(({ ftl }) => ftl)
    .filter(({ point }) => point === 'node.identity');

describe('gateway', () => {
  it('reads the ID for the first endorser too in 2.4.0', () => {
    const about = { channel: 'c', chaincode: 'cc', txID: ID, MSPID: 'Org1MSP', endpoint: 'p:1' };
    expect(
      ftlOf(
        entries('gateway', [
          ['Sending to first endorser:', about],
          ['Sending to first endorser:', { MSPID: 'Org1MSP', endpoint: 'p:1' }],
        ]),
      ),
    ).toEqual([
      {
        point: 'endorse.caller',
        channel: 'c',
        tx_id: ID,
        chaincode: 'cc',
        sender: self,
        receiver: { kind: 'peer', address: 'p:1', msp: 'Org1MSP' },
      },
    ]);
  });

  it("identifies the endorser as the log's own node if both ran the transaction and have the same name", () => {
    expect(identitiesIn('peer1-kaiser')).toMatchObject([
      { sender: { name: 'peer1-kaiser', msp: 'KaiserMSP', address: 'peer1.kaiser.example:7051' } },
    ]);
    expect(identitiesIn('peer0-kaiser')).toEqual([]);
    expect(identitiesIn('peer')).toEqual([]);
  });

  it('reads success and failure with the field names of either release', () => {
    const lines = entries('gateway', [
      [
        'Endorse call to endorser returned success',
        {
          channel: 'c',
          txID: ID,
          numEndorsers: 2,
          endorserAddress: 'p:1',
          endorserMspid: 'Org1MSP',
          status: 200,
          message: '',
        },
      ],
      [
        'Endorse call to endorser failed',
        {
          channel: 'c',
          chaincode: 'cc',
          txID: ID,
          MSPID: 'Org2MSP',
          endpoint: 'q:1',
          error: 'rpc error: code = Unavailable',
        },
      ],
      [
        'Endorse call timed out while collecting endorsements',
        { channel: 'c', chaincode: 'cc', txID: ID, numEndorsers: 2 },
      ],
    ]);
    expect(ftlOf(lines)).toEqual([
      {
        point: 'endorse.result',
        channel: 'c',
        tx_id: ID,
        sender: self,
        receiver: { kind: 'peer', address: 'p:1', msp: 'Org1MSP' },
        status: 200,
      },
      {
        point: 'endorse.result',
        channel: 'c',
        chaincode: 'cc',
        tx_id: ID,
        sender: self,
        receiver: { kind: 'peer', address: 'q:1', msp: 'Org2MSP' },
        error: 'rpc error: code = Unavailable',
      },
      {
        point: 'gateway.endorse',
        channel: 'c',
        chaincode: 'cc',
        tx_id: ID,
        receiver: self,
        stage: 'failed',
        error: 'Endorse call timed out while collecting endorsements',
      },
    ]);
  });

  it('counts a BFT orderer that already has the transaction as having accepted it', () => {
    const lines = ftlOf(fieldCase('bft-gateway/gateway-bft.log'));
    const orderers = [1, 2, 3, 4].map((n) => `bft${n}.example.com:7050`);
    const told = lines.map(({ point, receiver, stage, status, error }) => [
      point,
      receiver?.address,
      stage,
      status,
      error,
    ]);
    expect(told).toEqual([
      ...orderers.map((address) => ['gateway.submit', address, undefined, undefined, undefined]),
      ...orderers.map((address) => ['gateway.submit', address, 'response', 200, undefined]),
    ]);
  });

  it('records how a submission failed', () => {
    const lines = entries('gateway', [
      [
        'Unsuccessful response sending transaction to orderer',
        { txID: ID, endpoint: 'o:1', status: 'FORBIDDEN', info: 'permission denied' },
      ],
      ['Submit call timed out while broadcasting to ordering service', { txID: ID }],
      [
        'Insufficient number of orderers could successfully process transaction to satisfy quorum requirement',
        { txID: ID, successes: 1, quorum: 3 },
      ],
    ]);
    expect(ftlOf(lines)).toEqual([
      {
        point: 'gateway.submit',
        tx_id: ID,
        sender: self,
        receiver: { kind: 'orderer', address: 'o:1' },
        stage: 'failed',
        status: 403,
        error: 'permission denied',
      },
      {
        point: 'gateway.submit',
        tx_id: ID,
        sender: self,
        stage: 'failed',
        error: 'Submit call timed out while broadcasting to ordering service',
      },
      {
        point: 'gateway.submit',
        tx_id: ID,
        sender: self,
        stage: 'failed',
        error: 'Insufficient number of orderers could successfully process transaction to satisfy quorum requirement',
        consensus: { quorum: 3 },
      },
    ]);
  });

  it('records a query that failed', () => {
    const about = { chaincode: 'cc', channel: 'c', txID: ID, endorserAddress: 'p:1', endorserMspid: 'Org1MSP' };
    expect(
      ftlOf(
        entries('gateway', [['Evaluate call to endorser failed', { ...about, error: 'chaincode response 404, none' }]]),
      ),
    ).toEqual([
      {
        point: 'gateway.evaluate',
        channel: 'c',
        tx_id: ID,
        chaincode: 'cc',
        sender: self,
        receiver: { kind: 'peer', address: 'p:1', msp: 'Org1MSP' },
        stage: 'response',
        status: 404,
        error: 'chaincode response 404, none',
      },
    ]);
  });
});

it('reads every error status with which an orderer can respond', () => {
  const statuses = Object.entries(common.Status).filter(([name]) => !['UNKNOWN', 'SUCCESS'].includes(name));
  const lines = entries(
    'gateway',
    statuses.map(([status]) => [
      'Unsuccessful response sending transaction to orderer',
      { txID: ID, endpoint: 'o:1', status, info: 'no' },
    ]),
  );
  expect(ftlOf(lines).map(({ status }) => status)).toEqual(statuses.map(([, code]) => code));
});
