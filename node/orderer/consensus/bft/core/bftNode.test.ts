import { describe, expect, it } from 'vitest';
import { OPTIONS } from '#test/kit/bft/bftSimulation.ts';
import { configRequestId, FORGED_REQUEST, GENESIS } from '#test/kit/bft/modelBlocks.ts';
import { ScriptedCluster } from '#test/kit/bft/scriptedCluster.ts';
import { commitOf, firstProposal, prePrepareOf } from '#test/kit/bft/scriptedMessages.ts';
import { BftNode } from './bftNode.ts';
import type { Request } from './nodeTypes.ts';
import { decodeViewData } from './wire.ts';

const ALL = [1, 2, 3, 4];
const OVERDUE_MS = OPTIONS.requestForwardTimeout + OPTIONS.requestComplainTimeout + 200;

const requestOf = (id: string, size = 1): Request => ({
  id,
  bytes: new Uint8Array(size),
  isolated: false,
  verificationSequence: 0,
});

describe('a BFT channel with an honest leader', () => {
  it('decides a full batch at once and the rest after the batch interval, each with a quorum of signatures', () => {
    const cluster = new ScriptedCluster(4, { requestBatchMaxCount: 2 });
    ['a', 'b', 'c'].forEach((id) => cluster.submit(id));
    expect(cluster.chain(4)).toEqual(['a,b']);
    expect(cluster.node(1).batchDueAt()).toBe(OPTIONS.requestBatchMaxInterval);
    cluster.run(OPTIONS.requestBatchMaxInterval);
    for (const id of ALL) {
      expect(cluster.chain(id)).toEqual(['a,b', 'c']);
      expect(cluster.last(id).signatures).toHaveLength(3);
      expect(cluster.node(id).status()).toMatchObject({ seq: 3, poolCount: 0, phase: 'idle' });
    }
  });

  it("signs only a proposal that a quorum has locked, and counts a Go consenter's commit as a lock", () => {
    const cluster = new ScriptedCluster();
    const proposal = firstProposal('a');
    const vote = { view: 0, seq: 1, digest: commitOf(1, proposal).digest };
    [1, 2, 4].forEach((id) => cluster.silent.add(id));
    cluster.inject(1, [3], prePrepareOf(proposal));
    [1, 2, 4].forEach((from) => cluster.inject(from, [3], { type: 'prepare', ...vote, assist: false }));
    cluster.inject(1, [3], { type: 'lock', ...vote });
    cluster.inject(2, [3], { type: 'lock', ...vote, view: 1 });
    expect([cluster.events(3, 'prepared').length, cluster.events(3, 'committed').length]).toEqual([1, 0]);
    cluster.inject(4, [3], commitOf(4, proposal));
    expect(cluster.events(3, 'committed')).toHaveLength(1);
  });

  it('orders with a single consenter', () => {
    const cluster = new ScriptedCluster(1);
    cluster.submit('a');
    cluster.run(200);
    expect(cluster.chain(1)).toEqual(['a']);
  });

  it('neither complains nor syncs while it is idle', () => {
    const cluster = new ScriptedCluster();
    cluster.submit('a');
    cluster.run(10_000);
    expect(ALL.flatMap((id) => [...cluster.events(id, 'complained'), ...cluster.events(id, 'syncBegun')])).toEqual([]);
  });

  it('orders a request that only a follower has, although the first attempt to forward it is lost', () => {
    const cluster = new ScriptedCluster();
    cluster.loses = ({ message }) => message.type === 'forward';
    cluster.submit('a', [3]);
    cluster.run(1000);
    cluster.loses = () => false;
    cluster.run(OVERDUE_MS);
    expect(cluster.chain(3)).toEqual(['a']);
    expect(cluster.events(3, 'complained')).toEqual([]);
  });

  it.each(['prePrepare', 'prepare', 'lock', 'commit'])(
    'decides in the same view after each %s was lost and all have restarted',
    (lost) => {
      const cluster = new ScriptedCluster();
      cluster.loses = ({ message }) => message.type === lost;
      cluster.submit('a');
      cluster.run(200);
      expect(cluster.chain(1)).toEqual([]);
      ALL.forEach((id) => cluster.restart(id));
      cluster.loses = () => false;
      cluster.run(1200);
      expect(ALL.map((id) => [cluster.chain(id), cluster.node(id).status().view])).toEqual(ALL.map(() => [['a'], 0]));
    },
  );

  it('lets a consenter that missed the last block pull it after a heartbeat', () => {
    const cluster = new ScriptedCluster();
    cluster.submit('a');
    cluster.run(200);
    cluster.loses = ({ to }) => to === 4;
    cluster.submit('b');
    cluster.run(200);
    cluster.loses = () => false;
    cluster.run(1200);
    expect(cluster.events(4, 'syncEnded')).toMatchObject([{ decisions: 1 }]);
    expect(cluster.node(4).status()).toMatchObject({ seq: 3, poolCount: 0 });
  });

  it.each([
    [1, { seq: 2 }, { seq: 3 }],
    [0, { seq: 1, isVersion0: true }, { seq: 2, isVersion0: true }],
  ] as const)('lets a follower ask for nothing until a heartbeat of version %d shows a gap', (_, level, ahead) => {
    const cluster = new ScriptedCluster();
    cluster.submit('a');
    cluster.run(1200);
    let questions = 0;
    let isScripted = false;
    cluster.loses = ({ from, message }) => {
      questions += Number(from === 4 && message.type === 'stateTransferRequest');
      return from === 1 && message.type === 'heartBeat' && !isScripted;
    };
    const beat = (heartbeat: typeof level | typeof ahead): void => {
      for (let round = 0; round < 6; round++) {
        isScripted = true;
        cluster.inject(1, [2, 3, 4], { type: 'heartBeat', view: 0, ...heartbeat });
        isScripted = false;
        cluster.run(300);
      }
    };
    beat(level);
    expect([questions, cluster.events(4, 'syncBegun')]).toEqual([0, []]);
    beat(ahead);
    expect(cluster.events(4, 'syncBegun')).not.toEqual([]);
  });

  it('rotates the leader, and skips a blacklisted one', () => {
    const cluster = new ScriptedCluster(4, { decisionsPerLeader: 1, requestBatchMaxCount: 1 });
    cluster.silent.add(1);
    cluster.run(2000);
    ['a', 'b', 'c', 'd', 'e'].forEach((id) => cluster.submit(id));
    expect(cluster.events(3, 'decided').map(({ leader }) => leader)).toEqual([2, 3, 4, 2, 2]);
    expect(cluster.events(3, 'blacklistChanged')).toMatchObject([{ blacklist: [1] }]);
  });

  it('puts a configuration in its own block, drops the requests that it invalidates, and continues without the removed leader', () => {
    const cluster = new ScriptedCluster(5);
    const [removal, rival] = [configRequestId(0, [2, 3, 4, 5]), configRequestId(0, [1, 2, 3, 4])];
    cluster.submit('a');
    cluster.submit(rival, [2]);
    cluster.submit('b', [2]);
    cluster.submit(removal, [1]);
    cluster.run(200);
    expect(cluster.chain(5)).toEqual(['a', removal, 'b']);
    expect(cluster.events(2, 'requestDropped')).toMatchObject([{ reason: 'revoked', request: { id: rival } }]);
    expect(cluster.node(1).status().phase).toBe('removed');
  });
});

describe('a BFT node whose log has a commit without a lock, as in its first format', () => {
  it('repeats the commit, and reports the proposal as prepared in its view data', () => {
    const proposal = firstProposal('a');
    const commit = commitOf(3, proposal);
    const config = { nodes: ALL, options: OPTIONS, verificationSequence: 0 };
    const node = new BftNode({
      channel: 'trade',
      id: 3,
      config,
      last: GENESIS,
      saved: [prePrepareOf(proposal), commit],
      now: 0,
    });
    node.tick(500);
    expect(node.ready()?.messages.map(({ message }) => message)).toContainEqual(commit);
    [2, 4].forEach((from) => node.step(from, { type: 'viewChange', nextView: 1, reason: '' }));
    const task = node.ready()?.tasks.find((one) => one.kind === 'signViewData');
    expect(decodeViewData(task!.rawViewData).inFlightPrepared).toBe(true);
  });
});

describe('the request pool of a BFT node', () => {
  it('refuses a request that is already pending, already ordered or too large', () => {
    const cluster = new ScriptedCluster();
    cluster.submit('a');
    expect(cluster.node(2).submit(requestOf('a'))).toBe('exists');
    cluster.run(200);
    expect(cluster.node(2).submit(requestOf('a'))).toBe('processed');
    expect(cluster.node(2).submit(requestOf('b', OPTIONS.requestMaxBytes + 1))).toBe('tooLarge');
  });

  it('has room for clients and other consenters when one consenter has filled its share', () => {
    const node = new ScriptedCluster(4, { requestPoolSize: 2 }).node(1);
    expect(['a', 'b', 'c'].map((id) => node.submit(requestOf(id), 4))).toEqual(['accepted', 'accepted', 'full']);
    expect([node.submit(requestOf('d'), 3), node.submit(requestOf('e'))]).toEqual(['accepted', 'accepted']);
  });

  it('drops a request after the auto-remove timeout, and keeps voting although no other node complained', () => {
    const cluster = new ScriptedCluster(4, { requestAutoRemoveTimeout: 3000 });
    cluster.loses = ({ message }) => message.type === 'forward';
    cluster.submit('a', [3]);
    cluster.run(OVERDUE_MS + 3000);
    expect(cluster.events(3, 'requestDropped')).toMatchObject([{ reason: 'timeout', request: { id: 'a' } }]);
    cluster.silent.add(4);
    cluster.submit('b');
    cluster.run(200);
    expect(cluster.events(1, 'decided')).toMatchObject([{ view: 0, signers: [1, 2, 3] }]);
  });
});

describe('a BFT follower', () => {
  it('replaces a leader that leaves out a request, and reports it as active', () => {
    const cluster = new ScriptedCluster();
    cluster.loses = ({ message }) => message.type === 'forward';
    cluster.submit('censored', [2, 3, 4]);
    cluster.run(1000);
    cluster.submit('other');
    cluster.run(OVERDUE_MS);
    expect(cluster.events(3, 'complained')).toMatchObject([
      { reason: 'requestTimeout', leader: 1, request: { id: 'censored' }, leaderActive: true, overtaken: true },
    ]);
    expect(cluster.chain(1)).toEqual(['other', 'censored']);
  });

  it('does not report a leader as active if it may still be waiting for a full batch', () => {
    const cluster = new ScriptedCluster(4, { requestBatchMaxInterval: 10 * OVERDUE_MS });
    cluster.submit('a');
    cluster.run(1000 + OVERDUE_MS);
    expect(cluster.events(3, 'complained')[0]).toMatchObject({ reason: 'requestTimeout', leaderActive: false });
  });

  it('does not report a leader as active if it was down both times the request was forwarded, and has since returned', () => {
    const cluster = new ScriptedCluster(4, { leaderHeartbeatTimeout: 10_000, leaderHeartbeatCount: 50 });
    cluster.silent.add(1);
    cluster.submit('a', [2, 3, 4]);
    cluster.run(2000);
    cluster.silent.clear();
    cluster.restart(1);
    cluster.run(1200);
    expect(cluster.events(3, 'complained')).toMatchObject([{ reason: 'requestTimeout', leaderActive: false }]);
  });

  it.each([
    { proposal: firstProposal(FORGED_REQUEST), reason: 'a request is invalid' },
    { proposal: firstProposal('a', { viewId: 1 }), reason: 'expected view 0' },
    { proposal: firstProposal('a', { latestSequence: 2 }), reason: 'expected sequence 1' },
    { proposal: firstProposal('a', { decisionsInView: 1 }), reason: 'expected 0 decisions' },
    { proposal: firstProposal('a', { blackList: [2] }), reason: 'expected the blacklist []' },
    {
      proposal: firstProposal('a', { prevCommitSignatureDigest: Uint8Array.of(1) }),
      reason: 'do not match their digest',
    },
    { proposal: { ...firstProposal('a'), verificationSequence: 1 }, reason: 'expected verification sequence 0' },
    { proposal: { ...firstProposal('a'), metadata: Uint8Array.of(255) }, reason: 'malformed' },
  ])('refuses a proposal with "$reason" and changes the view', ({ proposal, reason }) => {
    const cluster = new ScriptedCluster(4, { decisionsPerLeader: 3 });
    cluster.silent.add(1);
    cluster.inject(1, [2, 3, 4], prePrepareOf(proposal));
    cluster.run(100);
    expect(cluster.events(3, 'proposalRefused').map((event) => event.reason)).toEqual([
      expect.stringContaining(reason),
    ]);
    expect(cluster.node(3).status()).toMatchObject({ view: 1, seq: 1 });
  });

  it('ignores a proposal from a consenter that is not the leader', () => {
    const cluster = new ScriptedCluster();
    cluster.inject(2, [3, 4], prePrepareOf(firstProposal('a')));
    expect(cluster.node(3).status().phase).toBe('idle');
  });

  it('does not count a commit whose signature is for another block', () => {
    const cluster = new ScriptedCluster();
    const proposal = firstProposal('a');
    cluster.silent.add(1).add(4);
    cluster.inject(1, [2, 3], prePrepareOf(proposal));
    cluster.inject(1, [2, 3], { ...commitOf(1, proposal), signature: commitOf(1, firstProposal('b')).signature });
    expect(cluster.node(2).status()).toMatchObject({ phase: 'prepared', seq: 1 });
  });

  it('reports a second proposal once, and keeps the first proposal even after a restart', () => {
    const cluster = new ScriptedCluster();
    cluster.silent.add(1);
    ['a', 'b', 'c'].forEach((id) => cluster.inject(1, [2], prePrepareOf(firstProposal(id))));
    expect(cluster.events(2, 'secondProposal')).toHaveLength(1);
    cluster.restart(2);
    cluster.inject(1, [2], prePrepareOf(firstProposal('b')));
    cluster.run(1000);
    const digests = cluster.sent.flatMap(({ message }) => (message.type === 'prepare' ? [message.digest] : []));
    expect(new Set(digests)).toEqual(new Set([commitOf(1, firstProposal('a')).digest]));
  });

  it("proves the leader's equivocation from a received commit and the leader's signature in a pulled block", () => {
    const cluster = new ScriptedCluster();
    const [one, other] = [firstProposal('a'), firstProposal('b')];
    cluster.silent.add(1);
    cluster.inject(1, [4], prePrepareOf(other));
    cluster.inject(1, [4], commitOf(1, other));
    cluster.inject(1, [2, 3], prePrepareOf(one));
    cluster.inject(1, [2, 3], commitOf(1, one));
    cluster.run(1000);
    expect(cluster.chain(4)).toEqual(['a']);
    expect(cluster.events(4, 'conflictingCommits')).toMatchObject([
      { signer: 1, view: 0, seq: 1, signatures: [commitOf(1, one).signature, commitOf(1, other).signature] },
    ]);
  });
});
