import { describe, expect, test } from 'vitest';
import { GO_SETTINGS } from '#test/kit/gossip/goSettings.ts';
import { liveBytes } from '#test/kit/gossip/liveBytes.ts';
import { ScriptedMember } from '#test/kit/gossip/scriptedMember.ts';
import type { SimulatedPeer } from '#test/kit/gossip/simulatedPeer.ts';
import { CHANNEL, Simulation } from '#test/kit/gossip/simulation.ts';
import { orderedBlock } from '#test/kit/gossip/testBlocks.ts';
import { testIdentity, testSignature } from '#test/kit/gossip/testIdentities.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { decodeEnvelope, encodeEnvelope } from './message/gossipEnvelope.ts';
import { type GossipContent, type GossipMessage, PULL, TAG } from './message/gossipMessage.ts';
import { channelMac } from './channel/stateInfos.ts';
import { unsigned } from './connections/connections.ts';

const NOTHING = new Uint8Array(0);

/** Creates peers of one organisation, and a member of it that can send arbitrary messages. */
async function withMember(peers = 3, mspId = 'Org1', properties = {}) {
  const network = await Simulation.start({ peers: [peers, 1] });
  const [victim] = network.peers as [SimulatedPeer];
  const member = new ScriptedMember(mspId, 'hostile', network.links);
  await Promise.all([member.join(victim.address, CHANNEL, properties), network.clock.run(100)]);
  expect(member.isConnected(victim.address)).toBe(true);
  return { network, victim, member };
}

/** Creates one message of each kind. They differ from the messages of earlier calls. */
function flooding(member: ScriptedMember, count: number): readonly Uint8Array[] {
  const nonce = BigInt(count);
  const id = testIdentity('Org1', `invented ${count}`);
  const digests = Array.from({ length: 20 }, (_, index) => Buffer.from(String(1000 * count + index)));
  const payload = { number: count, block: Buffer.from('no block'), privateData: [] };
  const contents: readonly [GossipContent, number?][] = [
    [{ kind: 'hello', nonce, pull: PULL.BLOCK }],
    [{ kind: 'digest', nonce, pull: PULL.BLOCK, digests }],
    [{ kind: 'request', nonce, pull: PULL.BLOCK, digests }],
    [{ kind: 'update', nonce, pull: PULL.BLOCK, data: digests }],
    [{ kind: 'block', payload }],
    [{ kind: 'stateRequest', first: 0, last: 5 }, TAG.CHAN_OR_ORG],
    [{ kind: 'stateResponse', payloads: [payload] }, TAG.CHAN_OR_ORG],
    [{ kind: 'stateInfoRequest', channelMac: channelMac(member.identity.pkiId, CHANNEL) }, TAG.CHAN_OR_ORG],
    [{ kind: 'stateInfoSnapshot', elements: digests }, TAG.CHAN_OR_ORG],
    [{ kind: 'acknowledgement', error: 'nothing' }],
    [{ kind: 'membershipResponse', alive: digests, dead: digests }, TAG.EMPTY],
  ];
  const hello: GossipContent = { kind: 'hello', nonce, pull: PULL.IDENTITY };
  return [
    ...contents.map(([content, tag]) => unsigned(inChannel(content, tag, nonce))),
    unsigned({ nonce, channel: '', tag: TAG.EMPTY, content: hello }),
    member.alive(),
    member.alive({ pkiId: id.pkiId, identity: id.bytes }, id.bytes),
    member.stateInfo(CHANNEL, { ledgerHeight: count }),
    member.leadership(CHANNEL, { isDeclaration: false }),
    Buffer.from(`not a message ${count}`),
  ];
}

/** A state transfer of blocks that the orderers have not signed. */
function answerWithWrongBlocks(message: GossipMessage, respond: (bytes: Uint8Array) => void): void {
  const { content, nonce } = message;
  if (content.kind === 'stateRequest') {
    const payloads = Array.from({ length: content.last - content.first + 1 }, (_, index) => {
      const number = content.first + index;
      const before = BlockView.fromParts({
        number: number - 1,
        previousHash: NOTHING,
        dataHash: NOTHING,
        data: [],
        metadata: [],
      });
      const block = orderedBlock('otherchannel', before, Buffer.from('wrong')).bytes;
      return { number, block, privateData: [] };
    });
    respond(unsigned(inChannel({ kind: 'stateResponse', payloads }, TAG.CHAN_OR_ORG, nonce)));
  }
}

function inChannel(content: GossipContent, tag: number = TAG.CHAN_AND_ORG, nonce = 0n): GossipMessage {
  return { nonce, channel: CHANNEL, tag, content };
}

/** Whether honest peers still get the orderers' blocks, each once. Ends the network. */
async function goesOn(network: Simulation): Promise<boolean> {
  await network.order(3);
  await network.clock.until(() => network.isComplete);
  network.stop();
  return network.peers.every(({ chain }) => chain.faults.length === 0);
}

describe('alive messages', () => {
  test('accepts an alive message only if the peer that it describes has signed it', async () => {
    const { network, victim, member } = await withMember();
    const other = testIdentity('Org1', 'invented');
    const timestamp = { incarnation: 9n, sequence: 1n };
    const claims = { pkiId: other.pkiId, identity: other.bytes, timestamp };
    member.send(victim.address, member.alive(claims));
    // Claim that an existing peer is at the sender's address.
    const { pkiId } = network.peers[1]!.identity;
    const later = { incarnation: 2n ** 63n, sequence: 1n };
    member.send(victim.address, member.alive({ pkiId, identity: NOTHING, endpoint: 'elsewhere:1', timestamp: later }));
    await network.clock.run(1000);
    expect(victim.others).not.toContain(other.pkiId);
    expect(victim.gossip.peers().find((peer) => peer.pkiId === pkiId)?.endpoint).toBe('peer1.Org1:7051');
    expect(await goesOn(network)).toBe(true);
  });

  test('does not revive a dead peer when its alive messages are replayed', async () => {
    const { network, victim, member } = await withMember();
    const dead = new ScriptedMember('Org1', 'dead', network.links);
    const last = dead.alive();
    member.send(victim.address, last);
    await network.clock.run(100);
    expect(victim.others).toContain(dead.identity.pkiId);
    for (let round = 0; round < 10; round++) {
      await network.clock.run(5000);
      member.send(victim.address, last);
      member.send(victim.address, member.alive());
    }
    expect(victim.others).toContain(member.identity.pkiId);
    expect(victim.others).not.toContain(dead.identity.pkiId);
    network.stop();
  });

  test('does not connect to itself when an alive message names its own address', async () => {
    const { network, victim, member } = await withMember();
    const liar = new ScriptedMember('Org1', 'liar', network.links);
    member.send(victim.address, liar.alive({ endpoint: victim.address }));
    await network.clock.run(20_000);
    expect(victim.gossip.peers().filter(({ pkiId }) => pkiId === victim.identity.pkiId)).toHaveLength(1);
    expect(await goesOn(network)).toBe(true);
  });
});

describe('leadership messages', () => {
  test('accepts leadership messages only if a peer of the organisation has signed them', async () => {
    const { network, member } = await withMember();
    const leader = network.of('Org1').find(({ leads }) => leads)!;
    const follower = network.of('Org1').find(({ leads }) => !leads)!;
    const stranger = new ScriptedMember('Org2', 'stranger', network.links);
    await Promise.all([
      member.join(leader.address, CHANNEL),
      stranger.join(leader.address, CHANNEL),
      network.clock.run(100),
    ]);
    const timestamp = { incarnation: 2n ** 62n, sequence: 1n };
    for (let round = 0; round < 10; round++) {
      // Send leadership messages in the name of other peers, and from another organisation.
      member.send(leader.address, member.leadership(CHANNEL, { pkiId: follower.identity.pkiId, timestamp }));
      member.send(leader.address, member.leadership(CHANNEL, { pkiId: '00', timestamp }));
      stranger.send(leader.address, stranger.leadership(CHANNEL));
      await network.clock.run(1000);
      expect(leader.leads).toBe(true);
    }
    expect(await goesOn(network)).toBe(true);
  });

  test('does not keep a silent peer as leader when its leadership messages are replayed', async () => {
    const { network, member } = await withMember();
    const peers = network.of('Org1');
    await Promise.all([...peers.slice(1).map(({ address }) => member.join(address, CHANNEL)), network.clock.run(100)]);
    const declaration = member.leadership(CHANNEL);
    for (let round = 0; round < 8; round++) {
      for (const { address } of peers) {
        member.send(address, declaration);
        member.send(address, member.alive());
      }
      await network.clock.run(5000);
    }
    expect(peers.filter(({ leads }) => leads)).toHaveLength(1);
    expect(await goesOn(network)).toBe(true);
  });
});

describe('blocks', () => {
  test('drops blocks that have a wrong signature or number, or are for another channel', async () => {
    const { network, victim, member } = await withMember();
    const next = network.orderer.blocks.at(-1)!;
    const forged = orderedBlock('otherchannel', next, Buffer.from('forged'));
    const far = orderedBlock(CHANNEL, next, Buffer.from('far'));
    for (const payload of [
      { number: forged.number, block: forged.bytes, privateData: [] },
      { number: 1_000_000, block: far.bytes, privateData: [] },
      { number: forged.number, block: NOTHING, privateData: [] },
    ]) {
      member.send(victim.address, unsigned(inChannel({ kind: 'block', payload })));
    }
    member.send(victim.address, unsigned(inChannel({ kind: 'block', payload: null })));
    await network.clock.run(5000);
    expect(victim.chain.height).toBe(1);
    expect(await goesOn(network)).toBe(true);
  });

  test('does not let blocks that the orderers signed for a different chain displace the correct blocks', async () => {
    // State transfer is disabled, so that blocks can arrive only by push and pull.
    const state = { ...GO_SETTINGS.state, enabled: false };
    const network = await Simulation.start({ peers: [3], settings: { state } });
    const member = new ScriptedMember('Org1', 'hostile', network.links);
    const other = orderedBlock(CHANNEL, orderedBlock(CHANNEL, null, Buffer.from('other')), Buffer.from('fork'));
    const payload = { number: other.number, block: other.bytes, privateData: [] };
    for (const { address } of network.peers) {
      await Promise.all([member.join(address, CHANNEL), network.clock.run(50)]);
      member.send(address, unsigned(inChannel({ kind: 'block', payload })));
    }
    await network.clock.run(1000);
    expect(await goesOn(network)).toBe(true);
  });

  test('fetches blocks from other peers if the first peer sends wrong blocks in a state transfer', async () => {
    const { network, victim, member } = await withMember(3, 'Org1', { ledgerHeight: 1_000_000 });
    member.onMessage = answerWithWrongBlocks;
    victim.stop();
    await network.order(50, 100);
    await victim.start();
    for (let round = 0; round < 60 && !network.isComplete; round++) {
      if (!member.isConnected(victim.address)) {
        void member.connect(victim.address);
        await network.clock.run(50);
      }
      member.send(victim.address, member.alive());
      member.send(victim.address, member.stateInfo(CHANNEL, { ledgerHeight: 1_000_000 }));
      await network.clock.run(5000);
    }
    expect(member.received.some(({ content }) => content.kind === 'stateRequest')).toBe(true);
    expect(await goesOn(network)).toBe(true);
  });
});

describe('bytes that cannot be read', () => {
  test("does not disconnect a peer that forwards another peer's unreadable bytes", async () => {
    const { network, victim, member } = await withMember();
    // Go accepts and forwards both: a secret that is not a message, and a height above 2^53.
    const { payload, signature } = decodeEnvelope(member.alive());
    const secret = {
      payload: Buffer.from([0xff]),
      signature: testSignature(member.identity.bytes, Buffer.from([0xff])),
    };
    const alive = encodeEnvelope({ payload, signature, secret });
    const info = member.stateInfo(CHANNEL, { ledgerHeight: 2 ** 60 });
    const valid = member.stateInfo(CHANNEL, { ledgerHeight: 7 });
    const elements = [Buffer.from('nothing'), info, valid];
    member.send(victim.address, alive);
    member.send(victim.address, info);
    member.send(victim.address, unsigned(inChannel({ kind: 'stateInfoSnapshot', elements }, TAG.CHAN_OR_ORG)));
    await network.clock.run(100);
    expect(member.isConnected(victim.address)).toBe(true);
    const found = victim.gossip.channelPeers(CHANNEL).find(({ pkiId }) => pkiId === member.identity.pkiId);
    expect(found?.ledgerHeight).toBe(7);
    expect(await goesOn(network)).toBe(true);
  });
});

describe('pull answers', () => {
  test('drops unsolicited pull responses', async () => {
    const { network, victim, member } = await withMember();
    const block = orderedBlock(CHANNEL, network.orderer.blocks[0]!, Buffer.from('unasked'));
    const data = [unsigned(inChannel({ kind: 'block', payload: { number: 1, block: block.bytes, privateData: [] } }))];
    for (let nonce = 0n; nonce < 50n; nonce++) {
      member.send(victim.address, unsigned(inChannel({ kind: 'update', nonce, pull: PULL.BLOCK, data })));
      member.send(victim.address, unsigned(inChannel({ kind: 'digest', nonce, pull: PULL.BLOCK, digests: [NOTHING] })));
    }
    await network.clock.run(5000);
    expect(victim.chain.height).toBe(1);
    expect(await goesOn(network)).toBe(true);
  });
});

describe('floods', () => {
  test('leaks no memory under a flood of every kind of message', async () => {
    const network = await Simulation.start({ peers: [1] });
    const [victim] = network.peers as [SimulatedPeer];
    const member = new ScriptedMember('Org1', 'hostile', network.links);
    const flood = async (from: number, to: number): Promise<void> => {
      await Promise.all([member.join(victim.address, CHANNEL), network.clock.run(100)]);
      for (let count = from; count < to; count++) {
        flooding(member, count).forEach((bytes) => member.send(victim.address, bytes));
        await network.clock.run(20);
      }
      expect(member.isConnected(victim.address)).toBe(true);
      // Identities are remembered for an hour.
      await network.clock.run(2 * 3_600_000);
      member.received.length = 0;
      victim.problems.length = 0;
    };
    await flood(0, 200);
    // The process caches the last 2000 identities that it has parsed, for any caller.
    for (let number = 0; number < 2000; number++) {
      IdentityView.fromBytes(testIdentity('Org1', `known ${number}`).bytes);
    }
    const before = { bytes: liveBytes(), timers: network.clock.pending };
    await flood(200, 800);
    expect(liveBytes() - before.bytes).toBeLessThan(500_000);
    expect(network.clock.pending).toBeLessThanOrEqual(before.timers + 5);
    expect(await goesOn(network)).toBe(true);
  });
});
