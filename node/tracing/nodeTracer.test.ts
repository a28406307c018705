import { describe, expect, it } from 'vitest';
import type { CommittedBlock } from '#node/commit/blockStages.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { vendoredBlocks } from '#test/kit/blocks/recordedBlocks.ts';
import { traceIdOf } from '#trace/record/record.ts';
import { makeOrganization } from '#test/kit/channel/signedChannel.ts';
import type { LineSink } from './lineSink.ts';
import { openTracing } from './tracing.ts';
import { checkStream, recordsOf } from '#test/kit/trace/recordStream.ts';
import { NO_TRACER, type StepResult, type Tracer } from './tracer.ts';

const organization = makeOrganization('Org1MSP', 'peer');
const orderer = makeOrganization('OrdererMSP', 'orderer').node;
const user = IdentityView.fromBytes(organization.client.identity);
const fingerprintOf = (one: { readonly certificate: { readonly fingerprint: string } }) => one.certificate.fingerprint;

const self = {
  id: 'Org1MSP/peer0.Org1MSP',
  kind: 'peer',
  msp: 'Org1MSP',
  name: 'peer0.Org1MSP',
  fingerprint: fingerprintOf(organization.node),
};
const client = {
  id: 'Org1MSP/user1@Org1MSP',
  kind: 'client',
  msp: 'Org1MSP',
  name: 'user1@Org1MSP',
  address: '127.0.0.1:4711',
  fingerprint: fingerprintOf(organization.client),
};
const ordererParty = { identity: IdentityView.fromBytes(orderer.identity), address: '127.0.0.1:7050' };
const ordererIdentity = {
  id: 'OrdererMSP/orderer0.OrdererMSP',
  kind: 'orderer',
  msp: 'OrdererMSP',
  name: 'orderer0.OrdererMSP',
  address: '127.0.0.1:7050',
  fingerprint: fingerprintOf(orderer),
};

const traceparent = '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01';
const step: StepResult = {
  channelId: 'mychannel',
  txId: 'ab'.repeat(32),
  type: 'ENDORSER_TRANSACTION',
  caller: { identity: user, kind: 'client', address: '127.0.0.1:4711' },
  chaincode: 'basic',
  function: 'Put',
  traceparent,
  status: 200,
  durationUs: 1234,
};

class MemorySink implements LineSink {
  text = '';
  beginBatch(): void {}
  write(bytes: Uint8Array): Promise<number> {
    this.text += Buffer.from(bytes).toString('utf8');
    return Promise.resolve(bytes.length);
  }
  writeSync(_inFlight: Uint8Array, rest: Uint8Array): number {
    this.text += Buffer.from(rest).toString('utf8');
    return rest.length;
  }
  close(): Promise<void> {
    return Promise.resolve();
  }
}

/** Returns the fields of the records that the calls produce, without the fields that the writer adds. */
async function traced(work: (tracer: Tracer) => void) {
  const sink = new MemorySink();
  const tracing = openTracing(
    { enabled: true, serviceType: 'fabric-peer', destination: { kind: 'stdout' } },
    { signer: organization.node, sink },
  );
  work(tracing.tracer);
  await tracing.close();
  const records = recordsOf(sink.text);
  expect(checkStream(records).broken).toEqual([]);
  return records.map(({ record }) => {
    const { version: _version, seq: _seq, chain: _chain, stream: _stream, ...fields } = record.ftl;
    return Object.assign(fields, { traceId: record['trace.id'] });
  });
}

const block = BlockView.fromBytes(vendoredBlocks('v3.1.5').blocks[5]?.bytes as Uint8Array);
const blockFields = {
  number: 5,
  hash: Buffer.from(block.hash).toString('hex'),
  previous_hash: Buffer.from(block.previousHash).toString('hex'),
  data_hash: Buffer.from(block.dataHash).toString('hex'),
};

it('reports chaincode that keeps transactions waiting', async () => {
  const overdue = { channelId: 'mychannel', chaincode: 'basic', txId: step.txId, waitedMs: 5003 };
  const records = await traced((tracer) => {
    tracer.chaincodeOverdue({ ...overdue, stage: 'began' });
    tracer.chaincodeOverdue({ ...overdue, stage: 'ended' });
  });
  const event = {
    point: 'node.event',
    event: 'chaincode_overdue',
    channel: 'mychannel',
    sender: self,
    receiver: { kind: 'chaincode', name: 'basic' },
  };
  expect(records).toEqual([
    { ...event, stage: 'began', error: 'transaction abababab has waited for it for 5 s' },
    { ...event, stage: 'ended' },
  ]);
});

describe('records of a transaction', () => {
  const key = { traceId: traceIdOf('mychannel', step.txId), channel: 'mychannel', tx_id: step.txId };
  const request = {
    ...key,
    tx_type: 'ENDORSER_TRANSACTION',
    chaincode: 'basic',
    function: 'Put',
    traceparent,
    sender: client,
    receiver: self,
  };
  const response = { ...request, status: 200, duration_us: 1234 };

  it("names both sides of a call by their certificates, and keeps the application's trace context", async () => {
    const records = await traced((tracer) => {
      tracer.endorseRequest(step);
      tracer.endorseResponse(step);
      tracer.chaincodeInvoke({ ...step, packageId: 'basic:1' });
      tracer.broadcastRequest(step);
      tracer.broadcastResponse({ ...step, status: 403, error: 'no' });
    });
    expect(records).toEqual([
      { point: 'endorse.request', ...request },
      { point: 'endorse.response', ...response },
      {
        point: 'chaincode.invoke',
        ...response,
        sender: self,
        receiver: { kind: 'chaincode', name: 'basic' },
        package_id: 'basic:1',
      },
      { point: 'broadcast.request', ...request },
      { point: 'broadcast.response', ...response, status: 403, error: 'no' },
    ]);
  });

  it('marks an error message that comes from the chaincode itself', async () => {
    const failed = { ...step, packageId: 'basic:1', status: 500, error: 'too many open files' };
    const records = await traced((tracer) => {
      tracer.chaincodeInvoke({ ...failed, isReturned: true });
      tracer.chaincodeInvoke(failed);
    });
    expect(records[0]).toHaveProperty('stage', 'returned');
    expect(records[1]).not.toHaveProperty('stage');
  });

  it('records that a channel orders by ID', async () => {
    const records = await traced((tracer) => tracer.broadcastResponse({ ...step, orderById: true }));
    expect(records).toMatchObject([{ point: 'broadcast.response', order_by_id: true }]);
  });

  it('reports a refused configuration update as an event, because it has no transaction ID', async () => {
    const error = 'error authorizing update: policy not satisfied';
    const records = await traced((tracer) => {
      tracer.broadcastResponse({ ...step, txId: '', type: 'CONFIG_UPDATE', status: 400, error });
    });
    expect(records[1]).toMatchObject({ point: 'node.event', event: 'request_refused', channel: 'mychannel', error });
  });

  it('writes a record even without a channel, certificate or ID, or with hostile text', async () => {
    const nobody = IdentityView.of('Org9MSP', Buffer.from('no certificate'));
    const records = await traced((tracer) => {
      tracer.endorseRequest({ channelId: '', txId: 'x'.repeat(1000), caller: { identity: nobody, address: 'a:1' } });
      tracer.endorseResponse({ ...step, error: '"}}\n{"ftl":\u0000\ud800'.repeat(1000) });
      tracer.broadcastRequest({ ...step, txId: '', type: 'CONFIG_UPDATE' });
    });
    expect(records).toMatchObject([
      { traceId: undefined, tx_id: 'x'.repeat(256), sender: { msp: 'Org9MSP', address: 'a:1' } },
      { error: expect.stringMatching(/^"\}\}\n\{"ftl":/) },
      { point: 'broadcast.request', tx_type: 'CONFIG_UPDATE', traceId: undefined },
    ]);
    expect(records[0]).not.toHaveProperty('channel');
    expect(records[2]).not.toHaveProperty('tx_id');
  });
});

describe('records of blocks and of the node', () => {
  it('names the block, its sender and its receiver', async () => {
    const peer = {
      identity: IdentityView.fromBytes(organization.other.identity),
      kind: 'peer',
      address: 'b:1',
    } as const;
    const records = await traced((tracer) => {
      tracer.nodeStart('1.2.3');
      tracer.deliverSubscribe('mychannel', 5, ordererParty);
      tracer.deliverBlock('mychannel', block, ordererParty);
      tracer.deliverSend('mychannel', block, peer);
      tracer.orderBlock('mychannel', block, 'created', 7);
      tracer.orderBlock('mychannel', block, 'written', 8);
      tracer.configUpdate('mychannel', block, 4);
      tracer.leaderGossip('mychannel', 'elected');
      tracer.leaderConsensus('mychannel', 2, 1);
    });
    const about = { traceId: undefined, channel: 'mychannel' };
    const txs = block.envelopes.map(({ channelHeader: { txId, typeName } }) => ({ id: txId, type: typeName }));
    expect(records).toEqual([
      { traceId: undefined, point: 'node.start', sender: self, node_version: '1.2.3' },
      { ...about, point: 'deliver.subscribe', sender: ordererIdentity, receiver: self, block: { number: 5 } },
      { ...about, point: 'deliver.block', sender: ordererIdentity, receiver: self, block: blockFields },
      {
        ...about,
        point: 'deliver.send',
        sender: self,
        receiver: expect.objectContaining({ id: 'Org1MSP/peer1.Org1MSP', kind: 'peer', address: 'b:1' }),
        block: blockFields,
      },
      {
        ...about,
        point: 'order.block',
        stage: 'created',
        sender: self,
        block: blockFields,
        txs,
        tx_count: txs.length,
        duration_us: 7,
      },
      {
        ...about,
        point: 'order.block',
        stage: 'written',
        sender: self,
        block: blockFields,
        tx_count: txs.length,
        duration_us: 8,
      },
      { ...about, point: 'config.update', sender: self, block: blockFields, config_sequence: 4 },
      { ...about, point: 'leader.gossip', stage: 'elected', sender: self },
      { ...about, point: 'leader.consensus', sender: self, consensus: { node: 2, leader: 1 } },
    ]);
  });

  it('names the private data that was missing when a block was committed', async () => {
    const missing = ['few', 'some'].map((collection) => ({ tx: 0, namespace: 'basic', collection, eligible: true }));
    const [record, ...others] = await traced((tracer) => tracer.privateDataMissing('mychannel', block, missing));
    expect(record).toMatchObject({
      point: 'private_data.missing',
      channel: 'mychannel',
      tx_id: block.envelopes[0]?.channelHeader.txId,
      block: { number: block.number },
      tx_index: 0,
      collections: [
        { namespace: 'basic', collection: 'few' },
        { namespace: 'basic', collection: 'some' },
      ],
    });
    expect(others).toEqual([]);
  });

  it('records how a block travelled between peers, and which peers are alive', async () => {
    const other = { identity: IdentityView.fromBytes(organization.other.identity), address: 'b:1' };
    const records = await traced((tracer) => {
      tracer.gossipSend('mychannel', block, [other, { address: 'c:1' }]);
      tracer.gossipSend('mychannel', block, []);
      tracer.gossipReceive('mychannel', block, other, 'state_transfer');
      tracer.gossipDuplicates('mychannel', 5, 2);
      tracer.gossipDuplicates('mychannel', 6, 0);
      tracer.memberChange('mychannel', 'offline', other);
      tracer.leaderGossip('mychannel', 'static');
    });
    const about = { traceId: undefined, channel: 'mychannel' };
    const member = {
      id: 'Org1MSP/peer1.Org1MSP',
      msp: 'Org1MSP',
      name: 'peer1.Org1MSP',
      kind: 'peer',
      address: 'b:1',
      fingerprint: fingerprintOf(organization.other),
    };
    expect(records).toEqual([
      { ...about, point: 'gossip.send', sender: self, receiver: member, block: blockFields },
      { ...about, point: 'gossip.send', sender: self, receiver: { kind: 'peer', address: 'c:1' }, block: blockFields },
      {
        ...about,
        point: 'gossip.receive',
        method: 'state_transfer',
        sender: member,
        receiver: self,
        block: blockFields,
      },
      { ...about, point: 'gossip.duplicates', receiver: self, block: { number: 5 }, duplicates: 2 },
      { ...about, point: 'member.change', stage: 'offline', sender: self, receiver: member },
      { ...about, point: 'leader.gossip', stage: 'static', sender: self },
    ]);
  });

  it('records the block that a peer committed, and its sender', async () => {
    const committed: CommittedBlock = {
      channelId: 'mychannel',
      number: 5,
      hash: block.hash,
      previousHash: block.previousHash,
      dataHash: block.dataHash,
      commitHash: Buffer.alloc(32, 1),
      transactions: [
        { id: 'tx', type: 'ENDORSER_TRANSACTION', code: 11, codeName: 'MVCC_READ_CONFLICT', reason: 'key a' },
      ],
      isConfig: false,
      olderVerdicts: [],
      durations: { verify: 3, state: 4 },
      view: block,
      sender: null,
    };
    const [record, alone] = await traced((tracer) => {
      tracer.commit({ ...committed, sender: { ...ordererParty, kind: 'orderer' } });
      tracer.commit(committed);
    });
    expect(record).toMatchObject({
      point: 'gossip.commit',
      sender: ordererIdentity,
      receiver: self,
      block: blockFields,
      txs: [{ id: 'tx', code: 'MVCC_READ_CONFLICT', reason: 'key a' }],
      duration_us: 7,
    });
    expect(alone).not.toHaveProperty('sender');
  });

  it('never throws, and counts events that cannot be recorded', async () => {
    const records = await traced((tracer) => {
      const unreadable = {
        get hash(): never {
          throw new Error('unreadable');
        },
      };
      tracer.deliverBlock('mychannel', unreadable as unknown as BlockView, ordererParty);
    });
    expect(records).toMatchObject([{ point: 'seal', stage: 'dropped', dropped: 1 }]);
  });
});

describe('an orderer of a cluster', () => {
  it('records the leader known at the time of each broadcast response and each late forward', async () => {
    const records = await traced((tracer) => {
      tracer.leaderConsensus('mychannel', 1, 2, { term: 2, consenters: 3 });
      tracer.broadcastResponse(step);
      tracer.leaderConsensus('mychannel', 1, 3, { term: 3, consenters: 3 });
      tracer.orderForward({ channelId: 'mychannel', txId: step.txId, reason: 'leader_changed', waitedUs: 7.2 });
      tracer.orderDrop('mychannel', step.txId, 'too large');
    });
    expect(records.filter(({ tx_id: txId }) => txId === step.txId)).toMatchObject([
      { point: 'broadcast.response', consensus: { node: 1, leader: 2, term: 2 } },
      { point: 'order.forward', stage: 'leader_changed', duration_us: 7, consensus: { node: 1, leader: 3, term: 3 } },
      { point: 'order.forward', stage: 'dropped', error: 'too large' },
    ]);
  });

  it('lists the transactions of a block only when it writes it as the leader', async () => {
    const records = await traced((tracer) => {
      tracer.leaderConsensus('mychannel', 1, 1, { term: 2, consenters: 3 });
      tracer.orderBlock('mychannel', block, 'created', 7);
      tracer.orderBlock('mychannel', block, 'written', 8);
      tracer.leaderConsensus('mychannel', 1, 3, { term: 3, consenters: 3 });
      tracer.orderBlock('mychannel', block, 'written', 8);
    });
    expect(records.filter(({ point }) => point === 'order.block').map((one) => [one.block, one.txs?.length])).toEqual([
      [{ number: 5 }, undefined],
      [blockFields, block.envelopes.length],
      [blockFields, undefined],
    ]);
  });
});

describe('disabled tracing', () => {
  it('creates no tracer when tracing is disabled', async () => {
    const tracing = openTracing({ enabled: false }, { signer: organization.node });
    expect(tracing.tracer).toBe(NO_TRACER);
    expect(tracing.writer).toBeNull();
    expect(await tracing.flush()).toBe(true);
    await tracing.close();
  });
});
