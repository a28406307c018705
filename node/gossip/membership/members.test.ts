import { describe, expect, test } from 'vitest';
import { ScriptedMember } from '#test/kit/gossip/scriptedMember.ts';
import type { SimulatedPeer } from '#test/kit/gossip/simulatedPeer.ts';
import { Simulation } from '#test/kit/gossip/simulation.ts';
import { encodeGossip } from '#node/gossip/message/encodeGossip.ts';
import { readGossip } from '#node/gossip/message/readGossip.ts';
import { type GossipMessage, TAG } from '#node/gossip/message/gossipMessage.ts';
import { encodeEnvelope } from '#node/gossip/message/gossipEnvelope.ts';

type Told = Readonly<Record<'alive' | 'dead', readonly AliveMessage[]>>;

interface AliveMessage {
  readonly pkiId: string;
  readonly hasSecret: boolean;
}

function aliveMessages(envelopes: readonly Uint8Array[]): readonly AliveMessage[] {
  return envelopes.flatMap((bytes) => {
    const read = readGossip(bytes);
    const content = read?.message.content;
    return content?.kind === 'alive' ? { pkiId: content.pkiId, hasSecret: read?.envelope.secret !== null } : [];
  });
}

/** The content of the last membership response that a member has received. */
function told(member: ScriptedMember): Told {
  const answer = member.received.findLast(({ content }) => content.kind === 'membershipResponse')?.content;
  return answer?.kind === 'membershipResponse'
    ? { alive: aliveMessages(answer.alive), dead: aliveMessages(answer.dead) }
    : { alive: [], dead: [] };
}

function idsOf(messages: readonly AliveMessage[]): readonly string[] {
  return messages.map(({ pkiId }) => pkiId).toSorted();
}

function idsOfPeers(peers: readonly SimulatedPeer[]): readonly string[] {
  return peers.map(({ identity }) => identity.pkiId).toSorted();
}

/** Makes a member send a membership request to a peer. */
async function ask(
  network: Simulation,
  member: ScriptedMember,
  peer: SimulatedPeer,
  self = member.alive(),
): Promise<Told> {
  const message: GossipMessage = {
    nonce: 7n,
    channel: '',
    tag: TAG.EMPTY,
    content: { kind: 'membershipRequest', self },
  };
  const envelope = encodeEnvelope({ payload: encodeGossip(message), signature: new Uint8Array(0), secret: null });
  member.received.length = 0;
  if (!member.isConnected(peer.address)) {
    await Promise.all([member.connect(peer.address), network.clock.run(100)]);
  }
  member.send(peer.address, envelope);
  await network.clock.run(100);
  return told(member);
}

describe('members', () => {
  test('marks a member as dead after 25 seconds of silence, and forgets it after 500 seconds', async () => {
    const network = await Simulation.start({ peers: [2] });
    const [first] = network.peers as [SimulatedPeer];
    const observer = new ScriptedMember('Org1', 'observer', network.links);
    const silent = new ScriptedMember('Org1', 'silent', network.links);
    const { pkiId } = silent.identity;
    await ask(network, silent, first);
    await network.clock.run(23_000);
    expect(first.others).toContain(pkiId);
    await network.clock.run(5000);
    expect(first.others).not.toContain(pkiId);
    // A peer asks dead members whether they are back, but this member does not answer.
    expect(idsOf((await ask(network, observer, first)).dead)).toEqual([pkiId]);
    await network.clock.run(480_000);
    expect((await ask(network, observer, first)).dead).toEqual([]);
    expect(first.log).toContainEqual(expect.stringMatching(/^Removing member: Endpoint: silent/));
    network.stop();
  });

  test('marks a member as dead at once when it is unreachable', async () => {
    const network = await Simulation.start({ peers: [3] });
    const [first, second, third] = network.peers as [SimulatedPeer, SimulatedPeer, SimulatedPeer];
    third.stop();
    await network.clock.run(15_000);
    expect(first.others).toEqual([second.identity.pkiId]);
    network.stop();
  });

  test('marks a dead member as alive again when a newer message arrives', async () => {
    const network = await Simulation.start({ peers: [3] });
    const [first, , third] = network.peers as [SimulatedPeer, SimulatedPeer, SimulatedPeer];
    third.stop();
    await network.clock.run(60_000);
    await third.start();
    await network.clock.run(10_000);
    expect(first.others).toContain(third.identity.pkiId);
    network.stop();
  });

  test('never forgets members that the configuration names, so that peers reconnect after a long partition', async () => {
    const network = await Simulation.start({ peers: [2] });
    const [first, second] = network.peers as [SimulatedPeer, SimulatedPeer];
    network.links.cut(() => true);
    await network.clock.run(1.5 * 3_600_000);
    expect([first.others, second.others]).toEqual([[], []]);
    expect(second.log.filter((line) => line.includes(first.address))).toEqual([
      `Membership view has changed. peers went online: [${first.address}]`,
      `Membership view has changed. peers went offline: [${first.address}]`,
    ]);
    network.links.heal();
    await network.clock.run(60_000);
    expect([first.others.length, second.others.length]).toEqual([1, 1]);
    network.stop();
  });

  test("does not pass on a member that it knows only from another peer's list of dead members", async () => {
    const network = await Simulation.start({ peers: [2] });
    const [first] = network.peers as [SimulatedPeer];
    const liar = new ScriptedMember('Org1', 'liar', network.links);
    const ghost = new ScriptedMember('Org1', 'ghost', network.links).alive({ endpoint: 'nowhere:1' });
    liar.onMessage = ({ nonce, content }, respond) => {
      if (content.kind === 'membershipRequest') {
        const answer = { kind: 'membershipResponse', alive: [], dead: [ghost] } as const;
        respond(liar.sign({ nonce, channel: '', tag: TAG.EMPTY, content: answer }));
      }
    };
    for (let round = 0; round < 5; round++) {
      await ask(network, liar, first);
      await network.clock.run(5000);
    }
    expect(liar.received.length).toBeGreaterThan(0);
    expect((await ask(network, new ScriptedMember('Org1', 'observer', network.links), first)).dead).toEqual([]);
    network.stop();
  });

  test('lets a peer that starts late quickly discover all members that it is allowed to know', async () => {
    const network = new Simulation({ peers: [7, 1] });
    const [late, ...others] = network.peers.toReversed() as [SimulatedPeer, ...SimulatedPeer[]];
    await Promise.all(others.map((peer) => peer.start()));
    await network.clock.run(40_000);
    await late.start();
    await network.clock.run(20_000);
    expect(late.others).toHaveLength(7);
    network.stop();
  });

  test('does not disclose members of a third organisation, or members without an external address, to other organisations', async () => {
    const network = new Simulation({ peers: [2, 1, 1] });
    const hidden = new Simulation({ peers: [2], settings: { externalEndpoint: '' } });
    await Promise.all([...network.peers, ...hidden.peers].map((peer) => peer.start()));
    await Promise.all([network.clock.run(60_000), hidden.clock.run(60_000)]);
    const [first, second] = network.peers as [SimulatedPeer, SimulatedPeer];
    const stranger = new ScriptedMember('Org2', 'stranger', network.links);
    const known = await ask(network, stranger, first);
    expect(idsOf(known.alive)).toEqual(idsOfPeers([first, second, ...network.of('Org2')]));
    // A peer without an external endpoint learns only of its own organisation.
    const unreachable = new ScriptedMember('Org2', 'unreachable', network.links);
    const self = unreachable.alive({ endpoint: '' });
    expect((await ask(network, unreachable, first, self)).alive).toEqual([]);
    const [hiddenPeer] = hidden.peers as [SimulatedPeer];
    const own = new ScriptedMember('Org1', 'own', hidden.links);
    expect(idsOf((await ask(hidden, own, hiddenPeer)).alive)).toEqual(idsOfPeers(hidden.peers));
    hidden.trust.organizations.add('Org2');
    expect((await ask(hidden, new ScriptedMember('Org2', 'other', hidden.links), hiddenPeer)).alive).toEqual([]);
    network.stop();
    hidden.stop();
  });

  test('sends the internal address only to members of the same organisation', async () => {
    const network = await Simulation.start({ peers: [2, 1] });
    const [first] = network.peers as [SimulatedPeer];
    const own = await ask(network, new ScriptedMember('Org1', 'own', network.links), first);
    const other = await ask(network, new ScriptedMember('Org2', 'other', network.links), first);
    expect(own.alive.some(({ hasSecret }) => hasSecret)).toBe(true);
    expect(other.alive.length).toBeGreaterThan(0);
    expect(other.alive.some(({ hasSecret }) => hasSecret)).toBe(false);
    network.stop();
  });
});
