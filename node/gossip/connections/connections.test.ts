import { beforeEach, describe, expect, test } from 'vitest';
import { MemoryLinks } from '#test/kit/gossip/memoryLinks.ts';
import { SeededRandom } from '#test/kit/gossip/seededRandom.ts';
import { TestCrypto, testIdentity, testTrust } from '#test/kit/gossip/testIdentities.ts';
import { VirtualClock } from '#test/kit/gossip/virtualClock.ts';
import type { KnownIdentity } from '#node/gossip/gossipCrypto.ts';
import { IdentityStore } from '#node/gossip/identityStore.ts';
import { type GossipMessage, TAG } from '#node/gossip/message/gossipMessage.ts';
import type { Recipient } from '#node/gossip/messenger.ts';
import { Connections, type SignedGossip, unsigned } from './connections.ts';

const OPTIONS = { handshakeTimeoutMs: 2000, sendBuffer: 10, receiveBytes: { perConnection: 2 ** 27, total: Infinity } };

/** Creates a message that the test can recognise by its text. */
function message(text: string): GossipMessage {
  return { nonce: 0n, channel: text, tag: TAG.EMPTY, content: { kind: 'empty' } };
}

class Node {
  readonly received: string[] = [];
  readonly events: string[] = [];
  readonly counts = { sent: 0, received: 0, overflowed: 0 };
  readonly recipient: Recipient;
  readonly connections: Connections;
  onMessage: (received: SignedGossip) => void | Promise<void> = () => {};

  constructor(identity: KnownIdentity, endpoint: string, { clock, links, trust }: Network) {
    const crypto = new TestCrypto(identity, trust);
    this.recipient = { pkiId: identity.pkiId, endpoint };
    this.connections = new Connections(OPTIONS, {
      crypto,
      identities: new IdentityStore({ crypto, clock, onRemoved: () => {} }),
      network: links.from(endpoint),
      clock,
      random: new SeededRandom(1),
      counters: {
        sent: () => void this.counts.sent++,
        received: () => void this.counts.received++,
        overflowed: () => void this.counts.overflowed++,
        overBudget: () => {},
        evicted: () => {},
        overcommitted: () => {},
      },
      onMessage: async (received) => {
        this.received.push(received.message.channel);
        await this.onMessage(received);
      },
      onUnreachable: (_, error) => void this.events.push(`unreachable: ${(error as Error).message}`),
      onReplaced: (before, after) => void this.events.push(`${before} is ${after}`),
      onRefused: (_, reason) => void this.events.push(`refused: ${reason}`),
      onOverfull: (_, reason) => void this.events.push(`closed: ${reason}`),
      onDropped: (_, reason) => void this.events.push(`dropped: ${reason}`),
    });
    links.listen(endpoint, (link) => void this.connections.accept(link));
  }

  send(to: Node, text: string): void {
    this.connections.send(unsigned(message(text)), [to.recipient]);
  }
}

class Network {
  readonly clock = new VirtualClock();
  readonly links = new MemoryLinks(this.clock, new SeededRandom(1));
  readonly trust = testTrust(['Org1', 'Org2'], {});

  node(mspId: string, name: string, endpoint = name): Node {
    return new Node(testIdentity(mspId, name), endpoint, this);
  }
}

describe('connections', () => {
  let network: Network;
  let one: Node;
  let other: Node;
  beforeEach(() => {
    network = new Network();
    one = network.node('Org1', 'one');
    other = network.node('Org2', 'other');
  });

  test('carries messages in both directions and in order', async () => {
    ['a', 'b', 'c'].forEach((text) => one.send(other, text));
    await network.clock.run(100);
    other.send(one, 'd');
    await network.clock.run(100);
    expect([other.received, one.received]).toEqual([['a', 'b', 'c'], ['d']]);
    expect(network.links.size).toBe(1);
  });

  test('loses no message and keeps one connection when two peers connect to each other at the same time', async () => {
    for (let round = 0; round < 40; round++) {
      one.send(other, `${round}`);
      other.send(one, `${round}`);
      await network.clock.run(100);
    }
    const all = Array.from({ length: 40 }, (_, round) => `${round}`);
    expect(one.received.toSorted()).toEqual(all.toSorted());
    expect(other.received.toSorted()).toEqual(all.toSorted());
    expect(network.links.size).toBe(1);
  });

  test('switches to the newer connection when a peer restarts', async () => {
    one.send(other, 'before');
    await network.clock.run(10_000);
    // The old connection still looks open from here.
    const again = network.node('Org2', 'other');
    again.send(one, 'after');
    await network.clock.run(100);
    one.send(again, 'answer');
    await network.clock.run(5000);
    expect(again.received).toEqual(['answer']);
    expect(network.links.size).toBe(1);
  });

  test('reaches a peer that has renewed its certificate', async () => {
    one.send(other, 'before');
    await network.clock.run(100);
    other.connections.stop();
    const renewed = network.node('Org2', 'renewed', 'other');
    await network.clock.run(100);
    one.send(other, 'after');
    await network.clock.run(100);
    expect(renewed.received).toEqual(['after']);
    expect(one.events).toEqual([`${other.recipient.pkiId} is ${renewed.recipient.pkiId}`]);
  });

  test("does not send private data to another peer that answers at the recipient's address", async () => {
    const successor = network.node('Org2', 'successor', 'other');
    const options = { timeoutMs: 3000, required: 1 };
    const sent = one.connections.sendAcknowledged(message('private'), [other.recipient], options);
    await network.clock.run(5000);
    expect([successor.received, await sent]).toEqual([[], [{ recipient: other.recipient, error: 'no connection' }]]);
  });

  test('does not use a connection if the answering peer belongs to another organisation, or is this peer itself', async () => {
    one.send(other, 'before');
    await network.clock.run(100);
    other.connections.stop();
    const stranger = network.node('Org1', 'stranger', 'other');
    await network.clock.run(100);
    one.send(other, 'after');
    one.connections.send(unsigned(message('self')), [{ pkiId: 'ff', endpoint: 'one' }]);
    await network.clock.run(100);
    expect([stranger.received, one.received]).toEqual([[], []]);
    expect(one.events.toSorted()).toEqual([
      expect.stringContaining('unreachable: another peer answers there'),
      'unreachable: the address is that of this peer',
    ]);
  });

  test('drops and counts the messages that a slow peer does not read', async () => {
    other.onMessage = () => new Promise(() => {});
    one.send(other, 'first');
    await network.clock.run(100);
    for (let count = 0; count < 200; count++) {
      one.send(other, 'more');
      await network.clock.run(1);
    }
    expect(one.counts.sent + one.counts.overflowed).toBeGreaterThanOrEqual(190);
    expect(one.counts.overflowed).toBeGreaterThan(100);
  });

  test('buffers at most 64 MiB for a slow peer', async () => {
    other.onMessage = () => new Promise(() => {});
    for (let count = 0; count < 70; count++) {
      one.send(other, 'more');
      await network.clock.run(10);
    }
    const { overflowed } = one.counts;
    const large = new Uint8Array(30 * 1024 * 1024);
    for (let count = 0; count < 4; count++) {
      one.connections.send(large, [other.recipient]);
    }
    expect(one.counts.overflowed - overflowed).toBe(2);
  });

  test('reports messages that cannot be read or handled, and keeps the connection open', async () => {
    one.connections.send(Buffer.from('nothing'), [other.recipient]);
    other.onMessage = () => {
      throw new Error('a fault');
    };
    one.send(other, 'a');
    one.send(other, 'b');
    await network.clock.run(100);
    expect(other.events).toEqual(['dropped: it cannot be read', 'dropped: a fault', 'dropped: a fault']);
    expect(network.links.size).toBe(1);
  });

  test('refuses a connection that does not complete a valid handshake in time', async () => {
    const stranger = network.node('Org3', 'stranger');
    stranger.send(one, 'a');
    const link = await Promise.all([network.links.from('silent').connect('one'), network.clock.run(100)]);
    await network.clock.run(3000);
    const talker = await Promise.all([network.links.from('talker').connect('one'), network.clock.run(100)]);
    void talker[0].send(unsigned(message('no handshake')));
    await network.clock.run(100);
    expect(link[0].address).toBe('one');
    expect(one.events).toEqual([
      expect.stringContaining('refused: unacceptable identity'),
      'refused: the peer has not answered the handshake in time',
      'refused: expected a handshake, received a message of kind empty',
    ]);
    expect(one.received).toEqual([]);
    expect(network.links.size).toBe(0);
  });

  test('identifies the peer at an address, and then closes the connection', async () => {
    const [peer] = await Promise.all([one.connections.identify('other'), network.clock.run(100)]);
    expect(peer).toMatchObject({ pkiId: other.recipient.pkiId, mspId: 'Org2', address: 'other' });
    expect(network.links.size).toBe(0);
    expect(other.events).toEqual([]);
  });

  test('closes all connections on stop, and opens no new connection afterwards', async () => {
    one.send(other, 'a');
    await network.clock.run(100);
    one.connections.stop();
    one.send(other, 'b');
    other.send(one, 'c');
    await network.clock.run(10_000);
    expect([one.received, other.received]).toEqual([[], ['a']]);
    expect(network.links.size).toBe(0);
    expect(network.clock.pending).toBe(0);
  });
});

describe('messages with an acknowledgement', () => {
  test('reports which recipients acknowledged a message', async () => {
    const network = new Network();
    const one = network.node('Org1', 'one');
    const accepts = network.node('Org2', 'accepts');
    const refuses = network.node('Org2', 'refuses');
    const silent = network.node('Org2', 'silent');
    accepts.onMessage = (received) => received.acknowledge(null);
    refuses.onMessage = (received) => received.acknowledge('no');
    const recipients = [accepts, refuses, silent].map(({ recipient }) => recipient);
    const missing = { pkiId: 'ff', endpoint: 'missing' };
    const send = (required: number) =>
      one.connections.sendAcknowledged(message('a'), [...recipients, missing], { timeoutMs: 1000, required });
    const [results] = await Promise.all([send(2), network.clock.run(2000)]);
    expect(results.map(({ error }) => error)).toEqual([null, 'no', 'timed out', 'no connection']);
    const [early] = await Promise.all([send(1), network.clock.run(100)]);
    expect(early[0]?.error).toBe(null);
    expect(early[2]?.error).toBe('not answered yet');
  });

  test('waits for buffer space before sending a message that needs an acknowledgement, and gives up at the timeout', async () => {
    const network = new Network();
    const one = network.node('Org1', 'one');
    const slow = network.node('Org2', 'slow');
    slow.onMessage = () => new Promise(() => {});
    for (let count = 0; count < 100; count++) {
      one.send(slow, 'more');
      await network.clock.run(10);
    }
    const { sent } = one.counts;
    const large = { ...message('a'), channel: 'x'.repeat(1000) };
    const sends = Array.from({ length: 50 }, () =>
      one.connections.sendAcknowledged(large, [slow.recipient], { timeoutMs: 1000, required: 1 }),
    );
    const [results] = await Promise.all([Promise.all(sends), network.clock.run(2000)]);
    expect(results.flat().filter(({ error }) => error === 'timed out')).toHaveLength(50);
    expect(one.counts.sent).toBe(sent);
  });
});
