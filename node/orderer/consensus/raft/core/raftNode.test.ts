import { describe, expect, it } from 'vitest';
import { type ConfChange, type Entry, type MessageFields, messageOf, NO_DATA, NO_NODE } from './messages.ts';
import type { RaftOptions, Ready, Restored } from './nodeTypes.ts';
import { RaftLogError } from './raftLog.ts';
import { RaftNode } from './raftNode.ts';
import { decodeConfChange, encodeConfChange, encodeEntry } from './wire.ts';

const OPTIONS = {
  id: 1,
  electionTick: 10,
  heartbeatTick: 1,
  maxBytesPerMessage: 1000,
  maxInflightMessages: 5,
  random: () => 0.5,
};
const DATA = Buffer.from('block');

const entry = (term: number, index: number): Entry => ({ term, index, type: 'normal', data: NO_DATA });
const change = (index: number, confChange: ConfChange): Entry => ({
  term: 1,
  index,
  type: 'confChange',
  data: encodeConfChange(confChange),
});
const snapshotAt = (index: number, term = 1, voters = [1, 2, 3]) => ({ index, term, voters, data: DATA });
const indexes = (entries: readonly Entry[] = []) => entries.map(({ index }) => index);

/** Node 1 of three, in term 1, with a snapshot at entry 10. */
function follower(restored: Partial<Restored> = {}, options: Partial<RaftOptions> = {}): RaftNode {
  const hardState = { term: 1, vote: NO_NODE, commit: 10 };
  return new RaftNode({ ...OPTIONS, ...options }, { hardState, snapshot: snapshotAt(10), entries: [], ...restored });
}

function receive(node: RaftNode, fields: Omit<MessageFields, 'to'>): void {
  node.step(messageOf({ to: 1, from: 2, term: node.term, ...fields }));
}

function finish(node: RaftNode, ready: Ready | null): void {
  for (const { data } of ready?.committed.filter(({ type }) => type === 'confChange') ?? []) {
    node.applyConfChange(decodeConfChange(data));
  }
  node.advance();
}

/** Handles every `Ready`, and returns the messages. */
function drain(node: RaftNode): Ready['messages'] {
  const ready = node.ready();
  if (ready === null) {
    return [];
  }
  finish(node, ready);
  return [...ready.messages, ...drain(node)];
}

function elect(node: RaftNode): RaftNode {
  node.campaign();
  receive(node, { type: 'preVoteResponse', term: node.term + 1 });
  drain(node);
  receive(node, { type: 'voteResponse' });
  drain(node);
  return node;
}

/** Leads term 2. Its empty entry 11 is committed, and node 3 has not answered yet. */
function leader(options: Partial<RaftOptions> = {}): RaftNode {
  const node = elect(follower({}, options));
  receive(node, { type: 'appendResponse', index: 11 });
  drain(node);
  return node;
}

function tick(node: RaftNode, count: number): void {
  for (let done = 0; done < count; done++) {
    node.tick();
  }
}

describe('the start of a RaftNode', () => {
  it("bootstraps the same entries and hard state as Go's Raft", () => {
    const node = new RaftNode(OPTIONS, null);
    node.bootstrap([1, 2, 3]);
    const ready = node.ready();
    expect(ready?.entries.map((one) => Buffer.from(encodeEntry(one)).toString('hex'))).toEqual([
      '0801100118012206080010001801',
      '0801100118022206080010001802',
      '0801100118032206080010001803',
    ]);
    expect(ready).toMatchObject({
      hardState: { term: 1, vote: NO_NODE, commit: 3 },
      committed: ready?.entries,
      mustSync: true,
    });
    expect(() => node.bootstrap([1])).toThrow('already has a log');
  });

  it('does not campaign while it joins with an empty log', () => {
    const node = new RaftNode(OPTIONS, null);
    tick(node, 100);
    expect(node.ready()).toBeNull();
  });

  it('hands out the committed entries after the snapshot again, and campaigns only once their changes are applied', () => {
    const entries = [entry(1, 9), entry(1, 10), change(11, { type: 'remove', nodeId: 3 }), entry(1, 12)];
    const node = follower({ hardState: { term: 1, vote: 2, commit: 11 }, entries });
    const ready = node.ready();
    node.campaign();
    expect([node.role, indexes(ready?.committed), ready?.entries, ready?.mustSync]).toEqual([
      'follower',
      [11],
      [],
      true,
    ]);
    finish(node, ready);
    node.campaign();
    expect(drain(node)).toMatchObject([{ type: 'preVote', to: 2, index: 12 }]);
  });

  it('treats a membership change as committed if another change follows it, although the commit index was lost', () => {
    const node = follower({
      entries: [change(11, { type: 'add', nodeId: 4 }), change(12, { type: 'add', nodeId: 5 })],
    });
    drain(node);
    expect(node.voters).toEqual([1, 2, 3, 4]);
  });

  it('drops saved entries that contradict the snapshot', () => {
    expect(follower({ snapshot: snapshotAt(10, 2), entries: [entry(1, 10), entry(1, 11)] }).lastIndex).toBe(10);
  });

  it('refuses a log with a gap, or without a committed entry', () => {
    expect(() => follower({ entries: [entry(1, 12)] })).toThrow('entry 11 is missing');
    expect(() => follower({ hardState: { term: 1, vote: 0, commit: 11 } })).toThrow(
      'entry 11 is committed, but the log ends at entry 10',
    );
  });
});

describe('a RaftNode that follows', () => {
  it('campaigns after the random election timeout, without raising its term', () => {
    const node = follower();
    tick(node, 14);
    expect(node.role).toBe('follower');
    node.tick();
    expect([node.role, node.term]).toEqual(['preCandidate', 1]);
  });

  it('answers a heartbeat at once, but answers an append only in the Ready that saves it', () => {
    const node = follower();
    receive(node, { type: 'append', index: 10, logTerm: 1, entries: [entry(1, 11)] });
    receive(node, { type: 'heartbeat' });
    expect(node.takeEarlyMessages()).toMatchObject([{ type: 'heartbeatResponse' }]);
    expect(node.ready()).toMatchObject({
      entries: [{ index: 11 }],
      messages: [{ type: 'appendResponse', index: 11 }],
      mustSync: true,
    });
  });

  it('commits only as far as an append has shown its log to match', () => {
    const node = follower({ entries: [entry(1, 11), entry(1, 12)] });
    receive(node, { type: 'append', term: 2, index: 11, logTerm: 1, commit: 12 });
    expect(node.status.commit).toBe(11);
  });

  it('saves an entry again that a new leader replaced while it was being saved', () => {
    const node = follower();
    receive(node, { type: 'append', index: 10, logTerm: 1, entries: [entry(1, 11), entry(1, 12)] });
    node.ready();
    receive(node, { type: 'append', from: 3, term: 2, index: 11, logTerm: 1, entries: [entry(2, 12)] });
    expect(node.ready()).toBeNull();
    node.advance();
    expect(node.ready()?.entries).toEqual([entry(2, 12)]);
  });

  it('adopts the voters of a snapshot that arrives while it applies an older membership change', () => {
    const node = follower();
    receive(node, {
      type: 'append',
      index: 10,
      logTerm: 1,
      entries: [change(11, { type: 'add', nodeId: 4 })],
      commit: 11,
    });
    const ready = node.ready();
    receive(node, { type: 'snapshot', snapshot: snapshotAt(20, 1, [1, 2, 5]) });
    finish(node, ready);
    drain(node);
    expect(node.voters).toEqual([1, 2, 5]);
  });

  it('throws if the leader shows that it lost or contradicts committed entries', () => {
    expect(() => receive(follower(), { type: 'heartbeat', commit: 11 })).toThrow(RaftLogError);
    expect(() => receive(follower(), { type: 'append', term: 2, index: 10, logTerm: 2 })).toThrow(
      'committed entry 10 has term 1 here',
    );
  });

  it('ignores messages for another node, and refuses proposals instead of forwarding them', () => {
    const node = follower();
    node.step(messageOf({ type: 'heartbeat', to: 3, from: 2, term: 5 }));
    expect([node.propose(DATA), node.ready()]).toEqual([null, null]);
  });

  it('votes at once for the target of a transfer, although it has a leader', () => {
    const target = follower();
    receive(target, { type: 'timeoutNow' });
    const [vote] = drain(target);
    const voter = follower({}, { id: 2 });
    voter.step(messageOf({ type: 'heartbeat', to: 2, from: 3, term: 1 }));
    drain(voter);
    voter.step(messageOf({ ...vote, type: 'vote', to: 2, context: NO_DATA }));
    expect(drain(voter)).toEqual([]);
    voter.step(messageOf({ ...vote, type: 'vote', to: 2 }));
    expect(drain(voter)).toMatchObject([{ type: 'voteResponse', term: 2, reject: false }]);
  });
});

describe('a RaftNode that leads', () => {
  it('sends entries before it has saved them, but counts itself towards the quorum only afterwards', () => {
    const node = leader();
    expect(node.propose(DATA)).toBe(12);
    expect(node.takeEarlyMessages()).toMatchObject([{ type: 'append', to: 2, entries: [{ index: 12 }] }]);
    node.ready();
    receive(node, { type: 'appendResponse', index: 12 });
    expect(node.status.commit).toBe(11);
    node.advance();
    expect(node.status.commit).toBe(12);
  });

  it('commits an entry of an earlier term only together with an entry of its own term', () => {
    const node = elect(follower({ entries: [entry(1, 11)] }));
    receive(node, { type: 'appendResponse', index: 11 });
    expect(node.status.commit).toBe(10);
    receive(node, { type: 'appendResponse', index: 12 });
    expect(node.status.commit).toBe(12);
  });

  it('limits the bytes of an append and the appends in flight, but sends a larger entry alone', () => {
    const node = leader({ maxInflightMessages: 3 });
    for (const size of [2000, 400, 400, 400, 700, 700]) {
      node.propose(new Uint8Array(size));
    }
    drain(node);
    receive(node, { type: 'appendResponse', from: 3, index: 11 });
    expect(drain(node).map(({ entries }) => indexes(entries))).toEqual([[12], [13, 14], [15]]);
  });

  it('ignores answers from unknown nodes and for entries that it does not have', () => {
    const node = leader();
    node.propose(DATA);
    drain(node);
    receive(node, { type: 'appendResponse', from: 9, index: 12 });
    receive(node, { type: 'appendResponse', index: 13 });
    expect(node.status.commit).toBe(11);
  });

  it('accepts one membership change at a time, and never removes the last voter', () => {
    const node = leader();
    expect(node.proposeConfChange({ type: 'remove', nodeId: 3 })).toBe(12);
    receive(node, { type: 'appendResponse', index: 12 });
    expect(node.proposeConfChange({ type: 'remove', nodeId: 2 })).toBeNull();
    drain(node);
    expect(node.proposeConfChange({ type: 'remove', nodeId: 2 })).toBe(13);
    receive(node, { type: 'appendResponse', index: 13 });
    drain(node);
    expect(() => node.proposeConfChange({ type: 'remove', nodeId: 1 })).toThrow('it is the last voter');
  });

  it('includes a new voter in a snapshot that predates it, and sends the snapshot again after a failure', () => {
    const node = leader();
    node.proposeConfChange({ type: 'add', nodeId: 4 });
    receive(node, { type: 'appendResponse', index: 12 });
    drain(node);
    receive(node, { type: 'appendResponse', from: 4, index: 11, reject: true });
    const expected = [{ type: 'snapshot', to: 4, snapshot: { index: 10, voters: [1, 2, 3, 4] } }];
    expect(drain(node)).toMatchObject(expected);
    receive(node, { type: 'heartbeatResponse', from: 4 });
    expect(drain(node)).toEqual([]);
    node.reportSnapshot(4, 'failed');
    receive(node, { type: 'heartbeatResponse', from: 4 });
    expect(drain(node)).toMatchObject(expected);
  });

  it.each([
    [0, 'snapshot'],
    [1, 'append'],
  ])(
    'after a compaction that keeps %i entries, serves a follower that lacks one with a message of type %s',
    (keep, type) => {
      const node = leader();
      node.compact(snapshotAt(11, 2), keep);
      receive(node, { type: 'heartbeatResponse', from: 3 });
      expect(drain(node)).toMatchObject([{ type, to: 3 }]);
      expect(() => node.compact(snapshotAt(12, 2), keep)).toThrow('it was not applied');
    },
  );

  it('transfers leadership once the transferee has caught up, and repeats the request with each heartbeat', () => {
    const node = leader();
    node.transferLeadership(3);
    expect([node.propose(DATA), drain(node)]).toEqual([null, []]);
    receive(node, { type: 'appendResponse', from: 3, index: 11 });
    receive(node, { type: 'heartbeatResponse', from: 3 });
    expect(drain(node).map(({ type }) => type)).toEqual(['append', 'timeoutNow', 'timeoutNow']);
  });

  it('accepts proposals again if a transfer has not finished within an election timeout', () => {
    const node = leader();
    node.transferLeadership(3);
    tick(node, 9);
    expect(node.status.transferee).toBe(3);
    node.tick();
    expect(node.propose(DATA)).toBe(12);
  });

  it('steps down if no majority answers for an election timeout', () => {
    const node = leader();
    tick(node, 19);
    expect(node.role).toBe('leader');
    node.tick();
    expect([node.role, node.leader, node.term]).toEqual(['follower', NO_NODE, 2]);
  });
});
