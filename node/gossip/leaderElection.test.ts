import { beforeEach, describe, expect, test } from 'vitest';
import { GO_SETTINGS } from '#test/kit/gossip/goSettings.ts';
import { VirtualClock } from '#test/kit/gossip/virtualClock.ts';
import { LeaderElection } from './leaderElection.ts';
import type { PkiId } from './message/gossipMessage.ts';

/** Candidates that receive each other's messages at once, unless they are partitioned. */
class Candidates {
  readonly clock = new VirtualClock();
  readonly all = new Map<PkiId, LeaderElection>();
  readonly leaders = new Set<PkiId>();
  /** Number of messages. */
  published = 0;
  apart: PkiId | null = null;

  add(self: PkiId): LeaderElection {
    const hears = (other: PkiId): boolean =>
      other !== self && (this.apart === null || ![self, other].includes(this.apart));
    const election = new LeaderElection(GO_SETTINGS.election, {
      clock: this.clock,
      self,
      peers: () => [...this.all.keys()].filter(hears),
      publish: async (message) => {
        this.published++;
        for (const [pkiId, other] of this.all) {
          if (hears(pkiId)) {
            other.heard(message);
          }
        }
      },
      onChange: (leads) => {
        this.leaders[leads ? 'add' : 'delete'](self);
      },
    });
    this.all.set(self, election);
    void election.run();
    return election;
  }

  remove(self: PkiId): void {
    this.all.get(self)?.stop();
    this.all.delete(self);
    this.leaders.delete(self);
  }
}

describe('leader election', () => {
  let peers: Candidates;
  beforeEach(() => {
    peers = new Candidates();
  });

  test('elects the peer with the lowest ID, once the membership is stable and all peers have proposed themselves', async () => {
    ['cc', 'aa', 'bb'].forEach((pkiId) => peers.add(pkiId));
    // Wait for two samples of the membership, and then for the proposals.
    await peers.clock.run(5900);
    expect([...peers.leaders]).toEqual([]);
    await peers.clock.run(1200);
    expect([...peers.leaders]).toEqual(['aa']);
    await peers.clock.run(600_000);
    expect([...peers.leaders]).toEqual(['aa']);
  });

  test('keeps the leader when a peer with a lower ID joins', async () => {
    peers.add('bb');
    await peers.clock.run(20_000);
    peers.add('aa');
    await peers.clock.run(60_000);
    expect([...peers.leaders]).toEqual(['bb']);
  });

  test('replaces a silent leader', async () => {
    ['aa', 'bb', 'cc'].forEach((pkiId) => peers.add(pkiId));
    await peers.clock.run(20_000);
    peers.remove('aa');
    // Wait for up to twice the leader-alive threshold, and then for the proposals.
    await peers.clock.run(26_000);
    expect([...peers.leaders]).toEqual(['bb']);
  });

  test('makes the leader with the higher ID resign when a partition ends', async () => {
    ['aa', 'bb', 'cc'].forEach((pkiId) => peers.add(pkiId));
    peers.apart = 'aa';
    await peers.clock.run(40_000);
    expect([...peers.leaders].toSorted()).toEqual(['aa', 'bb']);
    peers.apart = null;
    await peers.clock.run(6000);
    expect([...peers.leaders]).toEqual(['aa']);
  });

  test('keeps a leader that has resigned out of elections for six times the leader-alive threshold', async () => {
    const first = peers.add('aa');
    await peers.clock.run(20_000);
    first.yield();
    expect(first.leads).toBe(false);
    await peers.clock.run(55_000);
    expect(first.leads).toBe(false);
    await peers.clock.run(30_000);
    expect(first.leads).toBe(true);
    peers.add('bb');
    await peers.clock.run(20_000);
    first.yield();
    await peers.clock.run(30_000);
    expect([...peers.leaders]).toEqual(['bb']);
  });

  test('does not answer every declaration of a rival leader', async () => {
    const leader = peers.add('aa');
    await peers.clock.run(20_000);
    peers.add('bb').stop();
    peers.published = 0;
    for (let sequence = 0n; sequence < 100n; sequence++) {
      leader.heard({ kind: 'leadership', pkiId: 'bb', timestamp: { incarnation: 1n, sequence }, isDeclaration: true });
      await peers.clock.run(50);
    }
    expect(leader.leads).toBe(true);
    expect(peers.published).toBeLessThan(8);
  });

  test('ignores proposals and declarations of peers that are not members', async () => {
    const only = peers.add('bb');
    await peers.clock.run(3000);
    only.heard({ kind: 'leadership', pkiId: 'aa', timestamp: { incarnation: 1n, sequence: 1n }, isDeclaration: false });
    only.heard({ kind: 'leadership', pkiId: 'aa', timestamp: { incarnation: 1n, sequence: 2n }, isDeclaration: true });
    await peers.clock.run(10_000);
    expect(only.leads).toBe(true);
  });

  test('does nothing after it is stopped', async () => {
    const only = peers.add('aa');
    await peers.clock.run(20_000);
    only.stop();
    const { published } = peers;
    await peers.clock.run(60_000);
    expect(peers.published).toBe(published);
    expect(peers.clock.pending).toBe(0);
  });
});
