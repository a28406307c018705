import { beforeEach, describe, expect, test } from 'vitest';
import { SeededRandom } from '#test/kit/gossip/seededRandom.ts';
import { testIdentity } from '#test/kit/gossip/testIdentities.ts';
import { VirtualClock } from '#test/kit/gossip/virtualClock.ts';
import { decodeGossip } from './message/decodeGossip.ts';
import { decodeEnvelope } from './message/gossipEnvelope.ts';
import { type GossipContent, type GossipMessage, PULL, type PkiId, TAG } from './message/gossipMessage.ts';
import type { ReceivedGossip } from './messenger.ts';
import { Puller, type PullModules } from './puller.ts';

const OPTIONS = {
  pull: PULL.BLOCK,
  channel: 'mychannel',
  tag: TAG.CHAN_AND_ORG,
  intervalMs: 4000,
  peers: 3,
  digestWaitMs: 1000,
  requestWaitMs: 1500,
  responseWaitMs: 2000,
};

/** Pullers that reach each other after 10 ms. */
class Pullers {
  readonly clock = new VirtualClock();
  readonly all = new Map<PkiId, Puller>();
  /** The items that each puller has received. */
  readonly items = new Map<PkiId, string[]>();
  readonly sent: { readonly from: PkiId; readonly to: PkiId; readonly content: GossipContent }[] = [];

  add(name: string, modules: Partial<PullModules> = {}): Puller {
    const items: string[] = [];
    const puller = new Puller(OPTIONS, {
      clock: this.clock,
      random: new SeededRandom(this.all.size),
      candidates: () => [...this.all.keys()].filter((one) => one !== name).map((pkiId) => ({ pkiId, endpoint: pkiId })),
      send: (envelope, recipients) => {
        const message = decodeGossip(decodeEnvelope(envelope).payload);
        recipients.forEach(({ pkiId }) => this.deliver(name, pkiId, message));
      },
      isWanted: () => true,
      isAllowed: () => true,
      onItems: async (data) => {
        for (const envelope of data) {
          const text = Buffer.from(envelope).toString();
          items.push(text);
          puller.add(text, envelope);
        }
      },
      onError: (error) => {
        throw error;
      },
      ...modules,
    });
    this.all.set(name, puller);
    this.items.set(name, items);
    return puller;
  }

  deliver(from: PkiId, to: PkiId, message: GossipMessage): void {
    this.sent.push({ from, to, content: message.content });
    const { mspId, bytes: identity } = testIdentity('Org1', from);
    const nothing = new Uint8Array(0);
    const received: ReceivedGossip = {
      message,
      sender: { pkiId: from, mspId, identity, address: from, proof: { data: nothing, signature: nothing } },
      respond: (answer) => this.deliver(to, from, answer),
      acknowledge: () => {},
    };
    this.clock.after(10, () => void this.all.get(to)?.handle(received));
  }

  /** Contents of one kind that were sent to a peer. */
  sentTo<Kind extends GossipContent['kind']>(to: PkiId, kind: Kind): Extract<GossipContent, { kind: Kind }>[] {
    return this.sent.flatMap((one) =>
      one.to === to && one.content.kind === kind ? [one.content as Extract<GossipContent, { kind: Kind }>] : [],
    );
  }
}

function add(puller: Puller, ...items: readonly string[]): void {
  items.forEach((item) => puller.add(item, Buffer.from(item)));
}

describe('pulling', () => {
  let pullers: Pullers;
  beforeEach(() => {
    pullers = new Pullers();
  });

  test('gets each item that is missing from one of the peers that have it', async () => {
    const one = pullers.add('one');
    add(one, 'a');
    add(pullers.add('two'), 'a', 'b', 'c');
    add(pullers.add('three'), 'b', 'c', 'd');
    one.start();
    await pullers.clock.run(6000);
    expect(pullers.items.get('one')?.toSorted()).toEqual(['b', 'c', 'd']);
    await pullers.clock.run(20_000);
    expect(pullers.items.get('one')).toHaveLength(3);
  });

  test('requests only wanted items, and sends only allowed items', async () => {
    pullers.add('one', { isWanted: (item) => item !== 'unwanted' }).start();
    add(pullers.add('two', { isAllowed: (item) => item !== 'secret' }), 'unwanted', 'secret', 'item');
    await pullers.clock.run(6000);
    expect(pullers.items.get('one')).toEqual(['item']);
    pullers.deliver('one', 'two', blockMessage({ kind: 'hello', nonce: 1n, pull: PULL.BLOCK }));
    const digests = [Buffer.from('secret')];
    pullers.deliver('one', 'two', blockMessage({ kind: 'request', nonce: 1n, pull: PULL.BLOCK, digests }));
    await pullers.clock.run(100);
    expect(pullers.sentTo('one', 'update')).toHaveLength(1);
  });

  test('ignores responses that are unsolicited, come from another peer or come too late', async () => {
    pullers.add('one').start();
    add(pullers.add('two'), 'item');
    await pullers.clock.run(4000);
    const [{ nonce }] = pullers.sentTo('two', 'hello') as unknown as [{ readonly nonce: bigint }];
    const update = (from: PkiId, to: bigint): void =>
      pullers.deliver(
        from,
        'one',
        blockMessage({ kind: 'update', nonce: to, pull: PULL.BLOCK, data: [Buffer.from('bad')] }),
      );
    // This response arrives before the request is sent.
    update('two', nonce);
    await pullers.clock.run(1020);
    update('three', nonce);
    update('two', nonce + 1n);
    await pullers.clock.run(2000);
    update('two', nonce);
    await pullers.clock.run(100);
    expect(pullers.items.get('one')).toEqual(['item']);
  });

  test('answers each request only once, and only within the time limit', async () => {
    add(pullers.add('two'), 'item');
    const ask = (nonce: bigint): void =>
      pullers.deliver('one', 'two', blockMessage({ kind: 'hello', nonce, pull: PULL.BLOCK }));
    const request = (from: PkiId, nonce: bigint): void =>
      pullers.deliver(
        from,
        'two',
        blockMessage({ kind: 'request', nonce, pull: PULL.BLOCK, digests: [Buffer.from('item')] }),
      );
    request('one', 1n);
    ask(1n);
    request('three', 1n);
    request('one', 1n);
    request('one', 1n);
    await pullers.clock.run(100);
    ask(2n);
    await pullers.clock.run(2000);
    request('one', 2n);
    await pullers.clock.run(100);
    expect(pullers.sentTo('one', 'update')).toHaveLength(1);
    expect(pullers.sentTo('three', 'update')).toHaveLength(0);
  });

  test('stops a response once it exceeds 32 MiB, and sends the remaining items later', async () => {
    const large = new Uint8Array(20 * 1024 * 1024);
    let items = 0;
    const one = pullers.add('one', {
      onItems: async (data) => {
        for (const _ of data) {
          one.add(`${items++}`, large);
        }
      },
    });
    const two = pullers.add('two');
    for (let number = 0; number < 5; number++) {
      two.add(`${number}`, large);
    }
    one.start();
    await pullers.clock.run(6000);
    expect(items).toBe(2);
    await pullers.clock.run(8000);
    expect(items).toBe(5);
  });

  test('accepts only one list of digests per hello, however many arrive', async () => {
    let asked = 0;
    const isWanted = (): boolean => ++asked > 0;
    pullers.add('one', { isWanted }).start();
    pullers.add('two');
    await pullers.clock.run(4000);
    const [{ nonce }] = pullers.sentTo('two', 'hello') as unknown as [{ readonly nonce: bigint }];
    const digests = Array.from({ length: 20_000 }, (_, number) => Buffer.from(`${number}`));
    for (let count = 0; count < 5; count++) {
      pullers.deliver('two', 'one', blockMessage({ kind: 'digest', nonce, pull: PULL.BLOCK, digests }));
    }
    await pullers.clock.run(1100);
    expect(asked).toBe(10_000);
    expect(pullers.sentTo('two', 'request').map((request) => request.digests.length)).toEqual([10_000]);
  });
});

function blockMessage(content: GossipContent): GossipMessage {
  return { nonce: 0n, channel: OPTIONS.channel, tag: OPTIONS.tag, content };
}
