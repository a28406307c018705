import { describe, expect, it } from 'vitest';
import { assemble, configRequestId, FORGED_REQUEST, signProposal, signViewData } from '#test/kit/bft/modelBlocks.ts';
import { OPTIONS } from '#test/kit/bft/bftSimulation.ts';
import { ScriptedCluster } from '#test/kit/bft/scriptedCluster.ts';
import { commitOf, firstProposal, prePrepareOf, viewDataOf } from '#test/kit/bft/scriptedMessages.ts';
import { commitSignaturesDigest, proposalDigest } from './digests.ts';
import { maxProposalBytes, proposalBytes } from './limits.ts';
import type { NewView, Proposal, SignedViewData } from './messages.ts';
import { NO_METADATA } from './proposals.ts';
import { decodeViewData, encodeViewMetadata } from './wire.ts';

const newViewOf = (...signedViewData: SignedViewData[]): NewView => ({ type: 'newView', signedViewData });

function signedDigests(cluster: ScriptedCluster, signer: number): Set<string> {
  return new Set(
    cluster.sent.flatMap(({ from, message }) => (from === signer && message.type === 'commit' ? [message.digest] : [])),
  );
}

/** A request that makes the proposal as large as allowed. */
const spare = (proposal: Proposal) => 'x'.repeat(maxProposalBytes(OPTIONS) - proposalBytes(proposal));

/** The test sends the messages of all other consenters. */
function alone(id: number): ScriptedCluster {
  const cluster = new ScriptedCluster();
  [1, 2, 3, 4].filter((other) => other !== id).forEach((other) => cluster.silent.add(other));
  return cluster;
}

describe('a BFT view change', () => {
  it('replaces a silent leader, and passes over a silent successor', () => {
    const cluster = new ScriptedCluster(7);
    cluster.silent.add(1).add(2);
    cluster.submit('a');
    cluster.run(4500);
    expect(cluster.events(4, 'complained').map(({ reason }) => reason)).toEqual([
      'heartbeatTimeout',
      'viewChangeTimeout',
    ]);
    expect(cluster.events(4, 'decided')).toMatchObject([{ view: 2, leader: 3 }]);
  });

  it('decides a proposal that one consenter has locked, even if all consenters restart after leaving the view', () => {
    const cluster = new ScriptedCluster();
    cluster.loses = ({ to, message }) => message.type === 'viewData' || (message.type === 'prepare' && to !== 3);
    cluster.submit('a', [1]);
    cluster.run(100);
    cluster.silent.add(1);
    cluster.run(2000);
    [2, 3, 4].forEach((id) => cluster.restart(id));
    expect(cluster.node(4).status().phase).toBe('viewChange');
    cluster.loses = () => false;
    cluster.run(1000);
    expect(cluster.chain(4)).toEqual(['a']);
    expect(cluster.events(4, 'viewChangeEnded')).toMatchObject([{ view: 1, inFlight: true }]);
  });

  it('decides the locked proposal when a leader sends two proposals and then stays silent', () => {
    const cluster = new ScriptedCluster();
    cluster.silent.add(1);
    cluster.inject(1, [2], prePrepareOf(firstProposal('b')));
    cluster.inject(1, [3, 4], prePrepareOf(firstProposal('a')));
    const { digest } = commitOf(1, firstProposal('a'));
    cluster.inject(1, [3], { type: 'prepare', view: 0, seq: 1, digest, assist: false });
    cluster.run(2500);
    expect([2, 3, 4].map((id) => cluster.chain(id))).toEqual([['a'], ['a'], ['a']]);
  });

  it('waits for more view data rather than announce only the invalid proposal of a lying consenter', () => {
    const cluster = new ScriptedCluster();
    cluster.silent.add(1);
    cluster.loses = ({ from, message }) => from === 4 && message.type === 'viewData';
    const lie = viewDataOf(1, { inFlightProposal: firstProposal(FORGED_REQUEST), inFlightPrepared: true });
    cluster.inject(1, [2], { type: 'viewData', ...lie });
    cluster.run(OPTIONS.leaderHeartbeatTimeout + 2 * OPTIONS.collectTimeout);
    cluster.loses = () => false;
    cluster.run(OPTIONS.viewChangeResendInterval + 100);
    expect(cluster.events(3, 'viewChangeEnded')).toMatchObject([{ view: 1, inFlight: false }]);
  });

  it('requires view data from the new consenters after a view change has decided a configuration block', () => {
    const cluster = new ScriptedCluster();
    const config = firstProposal(configRequestId(0, [1, 2, 3, 5]));
    const inFlight = { inFlightProposal: config, inFlightPrepared: true };
    const last = { lastDecision: config, lastDecisionSignatures: [1, 2, 3].map((id) => signProposal(id, config)) };
    [1, 2, 4].forEach((id) => cluster.silent.add(id));
    cluster.inject(2, [3], newViewOf(viewDataOf(2, inFlight), viewDataOf(3), viewDataOf(4, inFlight)));
    [1, 2].forEach((from) => cluster.inject(from, [3], commitOf(from, config)));
    expect(cluster.node(3).status()).toMatchObject({ seq: 2, phase: 'viewChange' });
    cluster.inject(2, [3], newViewOf(...[2, 3, 5].map((id) => viewDataOf(id, last))));
    expect(cluster.node(3).status()).toMatchObject({ view: 1, phase: 'idle' });
  });

  it('ignores view data signed with a key that a configuration in the same new-view message has replaced', () => {
    const cluster = alone(3);
    const config = firstProposal(configRequestId(0, [1, 2, 3, 4]));
    const last = { lastDecision: config, lastDecisionSignatures: [1, 2, 4].map((id) => signProposal(id, config)) };
    cluster.rekeyed.add(4);
    cluster.inject(2, [3], newViewOf(viewDataOf(2, last), viewDataOf(3), viewDataOf(4)));
    expect(cluster.node(3).status()).toMatchObject({ view: 0, seq: 2 });
  });

  it('no longer vouches for a view once a configuration from an earlier view is decided, even after a restart', () => {
    const cluster = alone(4);
    const config = firstProposal(configRequestId(0, [1, 2, 3, 4]));
    const inFlight = { nextView: 2, inFlightProposal: config, inFlightPrepared: true };
    cluster.inject(2, [4], newViewOf(...[2, 3, 4].map((id) => viewDataOf(id))));
    cluster.inject(3, [4], newViewOf(viewDataOf(2, inFlight), viewDataOf(3, inFlight), viewDataOf(4, { nextView: 2 })));
    [2, 3].forEach((from) => cluster.inject(from, [4], commitOf(from, config)));
    expect(cluster.node(4).status()).toMatchObject({ view: 0, currentView: 2, seq: 2 });
    cluster.restart(4);
    expect(cluster.node(4).status()).toMatchObject({ view: 0, currentView: 2, seq: 2 });
  });

  it('remembers after a restart that it has left a view, even if it learned of the next view only from a block', () => {
    const cluster = alone(1);
    const one = firstProposal('a', { viewId: 1 });
    const metadata = encodeViewMetadata({ ...NO_METADATA, latestSequence: 2 });
    const two = assemble(one, ['b'], metadata, { nodes: [], options: OPTIONS, verificationSequence: 0 });
    for (const lastDecision of [one, two]) {
      const lastDecisionSignatures = [2, 3, 4].map((id) => signProposal(id, lastDecision));
      cluster.inject(3, [1], newViewOf(viewDataOf(3, { nextView: 2, lastDecision, lastDecisionSignatures })));
    }
    cluster.restart(1);
    expect(cluster.node(1).status()).toMatchObject({ seq: 3, view: 0, currentView: 1 });
  });

  it.each([
    { padding: 'unsigned bytes', bytes: 1e6, count: 0, size: 0 },
    { padding: 'a large signature', bytes: 0, count: 1, size: 1e6 },
    { padding: 'many invalid signatures', bytes: 0, count: 2000, size: 1 },
  ])('replaces a leader that has served its last block with $padding', ({ bytes, count, size }) => {
    const cluster = new ScriptedCluster(4, { decisionsPerLeader: 3 });
    const proposal = firstProposal('a');
    const invalid = Array.from({ length: count }, () => ({
      ...signProposal(1, proposal),
      value: new Uint8Array(size),
    }));
    const signatures = [...[1, 2, 3].map((id) => signProposal(id, proposal)), ...invalid];
    const payload = Buffer.concat([proposal.payload, Buffer.alloc(bytes, 9)]);
    cluster.silent.add(1);
    [2, 3, 4].forEach((id) => cluster.pulled(id, { proposal: { ...proposal, payload }, signatures }));
    cluster.submit('b');
    cluster.run(3000);
    expect(cluster.events(3, 'decided')).toMatchObject([{ view: 1, seq: 2 }]);
  });

  it('replaces a leader whose last block and next proposal are both as large as allowed', () => {
    const cluster = new ScriptedCluster();
    const one = firstProposal(spare(firstProposal('')));
    const metadata = encodeViewMetadata({ ...NO_METADATA, latestSequence: 2, decisionsInView: 1 });
    const next = (id: string) =>
      assemble(one, [id], metadata, { nodes: [], options: OPTIONS, verificationSequence: 0 });
    cluster.silent.add(1);
    cluster.inject(1, [2, 3, 4], prePrepareOf(one));
    cluster.inject(1, [3], { ...prePrepareOf(next(spare(next('')))), seq: 2 });
    expect(cluster.events(3, 'proposed')).toHaveLength(2);
    cluster.run(2500);
    expect(cluster.node(3).status().view).toBe(1);
  });

  it("sends the new leader's commit to the consenters that signed the proposal in the old view", () => {
    const cluster = new ScriptedCluster();
    // Node 2 misses the proposal, and node 1 fails when its commit has reached only node 2.
    cluster.loses = ({ from, to, message: { type } }) =>
      (type === 'prePrepare' && to === 2) || (type === 'commit' && from === 1 && to !== 2);
    cluster.submit('a', [1]);
    cluster.run(150);
    cluster.silent.add(1);
    cluster.run(2000);
    expect(cluster.events(3, 'decided')).toMatchObject([{ signers: [2, 3, 4] }]);
  });

  it('starts the new view without waiting for a timeout after a view change has decided a configuration block', () => {
    const cluster = new ScriptedCluster();
    cluster.loses = ({ message }) => message.type === 'lock';
    cluster.submit(configRequestId(0, [1, 2, 3, 4]));
    cluster.run(200);
    cluster.silent.add(1);
    cluster.loses = ({ message }) => message.type === 'lock' && message.view === 0;
    cluster.run(3000);
    expect(cluster.node(4).status()).toMatchObject({ view: 1, seq: 2, phase: 'idle' });
  });

  it('decides a locked proposal whose blacklist dates from before the channel shrank', () => {
    const blackList = [6, 7];
    const config = firstProposal(configRequestId(0, [1, 2, 3, 4]), { blackList });
    const signatures = [1, 2, 3, 4, 5].map((id) => signProposal(id, config));
    const cluster = new ScriptedCluster(4, { decisionsPerLeader: 3 }, { proposal: config, signatures });
    const prevCommitSignatureDigest = commitSignaturesDigest(signatures);
    const metadata = encodeViewMetadata({
      viewId: 0,
      latestSequence: 2,
      decisionsInView: 1,
      blackList,
      prevCommitSignatureDigest,
    });
    const propose = (to: readonly number[], id: string): string => {
      const proposal = assemble(config, [id], metadata, { nodes: [], options: OPTIONS, verificationSequence: 1 });
      cluster.inject(1, to, { type: 'prePrepare', view: 0, seq: 2, proposal, prevCommitSignatures: signatures });
      return proposalDigest(proposal);
    };
    cluster.silent.add(1);
    propose([2], 'b');
    cluster.inject(1, [3], { type: 'prepare', view: 0, seq: 2, digest: propose([3, 4], 'a'), assist: false });
    cluster.run(3000);
    expect(cluster.chain(2).slice(1)).toEqual(['a']);
  });

  it("signs view data that names the channel and ends in zeros, so that it cannot end in a block's data hash", () => {
    const cluster = new ScriptedCluster();
    cluster.silent.add(1);
    cluster.run(2000);
    const signed = cluster.sent.flatMap(({ message }) => (message.type === 'viewData' ? [message.rawViewData] : []));
    expect(signed.map((raw) => [decodeViewData(raw).channel, [...raw.subarray(-32)]])).toEqual(
      [3, 4].map(() => ['trade', [...new Uint8Array(32)]]),
    );
  });

  it('spreads a decision that only one consenter has, without a sync', () => {
    const cluster = new ScriptedCluster();
    cluster.loses = ({ to, message }) => message.type === 'commit' && to !== 3;
    cluster.submit('a');
    cluster.run(100);
    cluster.silent.add(1);
    cluster.run(2000);
    expect(cluster.node(4).status()).toMatchObject({ view: 1, seq: 2, poolCount: 0 });
    expect([...cluster.events(2, 'syncBegun'), ...cluster.events(4, 'syncBegun')]).toEqual([]);
  });

  it('lets a consenter that missed a view change learn of it, although no block follows', () => {
    const cluster = new ScriptedCluster();
    cluster.silent.add(1);
    cluster.run(2000);
    cluster.silent.clear();
    cluster.run(1000);
    expect(cluster.events(1, 'viewChangeEnded')).toMatchObject([{ view: 1, leader: 2, bySync: true }]);
  });

  it('does not change the view for a single consenter, whichever views it requests', () => {
    const cluster = new ScriptedCluster();
    [1, 2, 1e9].forEach((nextView) => cluster.inject(4, [1, 2, 3], { type: 'viewChange', nextView, reason: '' }));
    cluster.run(3000);
    expect(cluster.node(2).status()).toMatchObject({ view: 0, nextView: 0 });
  });
});

describe('BFT consenters that have locked different proposals for one block', () => {
  it.each([false, true])(
    'decides the later proposal while the fourth consenter is down (all restart: %s)',
    (restarts) => {
      const cluster = new ScriptedCluster();
      // Only node 4 locks the proposal of view 0, and view 1 starts without its view data. Only node 3 locks the proposal of view 1.
      cluster.loses = ({ from, to, message }) => {
        if (message.type === 'prepare') {
          return message.view === 0 ? to !== 4 : to !== 3;
        }
        return (
          message.type === 'lock' ||
          (to === 4 && message.type === 'prePrepare' && message.view > 0) ||
          (from === 4 && message.type === 'viewData')
        );
      };
      cluster.submit('a');
      cluster.run(4000);
      expect([2, 3, 4].map((id) => cluster.events(id, 'prepared').map(({ view }) => view))).toEqual([[], [1], [0]]);
      cluster.silent.add(1);
      if (restarts) {
        [2, 3, 4].forEach((id) => cluster.restart(id));
      }
      cluster.loses = ({ message }) =>
        message.type !== 'heartBeat' && 'view' in message && message.view === 1 && message.type !== 'commit';
      cluster.run(10_000);
      expect(cluster.events(4, 'decided')).toMatchObject([{ view: 1, signers: [2, 3, 4] }]);
      expect(cluster.events(4, 'viewChangeEnded').at(-1)).toMatchObject({ view: 2, inFlight: true });
    },
  );
});

describe("a BFT node among Go's consenters", () => {
  const proposal = firstProposal('a');

  it("repeats its prepare after it has signed, because Go's consenters do not count a commit as a prepare", () => {
    const cluster = alone(2);
    cluster.inject(1, [2], prePrepareOf(proposal));
    cluster.inject(1, [2], { type: 'lock', view: 0, seq: 1, digest: proposalDigest(proposal) });
    cluster.inject(4, [2], commitOf(4, proposal));
    cluster.sent.length = 0;
    cluster.run(600);
    const repeated = cluster.sent.filter(({ to }) => to === 3).map(({ message }) => message.type);
    expect(repeated).toEqual(['prepare', 'commit']);
  });

  it("as the new leader, sends no commit for the old view once Go's consenters can decide the proposal without it", () => {
    const cluster = alone(2);
    for (const id of [3, 4]) {
      cluster.inject(id, [2], { type: 'viewChange', nextView: 1, reason: '' });
      cluster.inject(id, [2], {
        type: 'viewData',
        ...viewDataOf(id, { inFlightProposal: proposal, inFlightPrepared: true }),
      });
    }
    [1, 3, 4].forEach((id) => cluster.node(2).step(id, commitOf(id, proposal)));
    cluster.run(50);
    expect([cluster.chain(2), signedDigests(cluster, 2).size]).toEqual([['a'], 0]);
  });

  it("accepts a new view in which a lying consenter's vote history is malformed, as Go's consenters do", () => {
    const cluster = alone(3);
    const malformed = signViewData(4, Buffer.concat([viewDataOf(4).rawViewData, Buffer.of(0xa2, 0x06, 1, 0xff)]));
    cluster.inject(2, [3], newViewOf(viewDataOf(1), viewDataOf(2), malformed));
    expect(cluster.node(3).status().view).toBe(1);
  });
});

describe('a BFT node with a lying next leader', () => {
  const [one, other] = [firstProposal('a'), firstProposal('b', { viewId: 1 })];

  it.each([
    { flaw: 'too little view data', from: 2, third: [] },
    { flaw: 'the view data of one consenter twice', from: 2, third: [viewDataOf(2)] },
    { flaw: 'a forged signature', from: 2, third: [{ ...viewDataOf(2), signer: 4 }] },
    { flaw: 'view data of a stranger', from: 2, third: [viewDataOf(9)] },
    { flaw: 'view data for another view', from: 2, third: [viewDataOf(4, { nextView: 5 })] },
    { flaw: 'view data of another channel', from: 2, third: [viewDataOf(4, { channel: 'other' })] },
    {
      flaw: 'a decision without a quorum',
      from: 2,
      third: [
        viewDataOf(4, { lastDecision: one, lastDecisionSignatures: [2, 2, 2].map((id) => signProposal(id, one)) }),
      ],
    },
    {
      flaw: 'a signed decision with other requests',
      from: 2,
      third: [
        viewDataOf(4, {
          lastDecision: { ...one, payload: other.payload },
          lastDecisionSignatures: [1, 2, 4].map((id) => signProposal(id, one)),
        }),
      ],
    },
    { flaw: 'another sender than the leader', from: 4, third: [viewDataOf(4)] },
  ])('ignores a new view with $flaw, and accepts a valid one', ({ from, third }) => {
    const cluster = new ScriptedCluster();
    cluster.inject(from, [3], newViewOf(viewDataOf(1), viewDataOf(2), ...third));
    expect(cluster.node(3).status()).toMatchObject({ currentView: 0, seq: 1 });
    cluster.inject(2, [3], newViewOf(viewDataOf(1), viewDataOf(2), viewDataOf(4)));
    expect(cluster.node(3).status().view).toBe(1);
  });

  it('signs no second proposal for a sequence, even after a restart, but accepts the decision of a quorum', () => {
    const cluster = new ScriptedCluster();
    cluster.silent.add(1).add(2).add(4);
    cluster.inject(1, [3], prePrepareOf(one));
    [1, 2].forEach((from) =>
      cluster.inject(from, [3], { type: 'lock', view: 0, seq: 1, digest: commitOf(1, one).digest }),
    );
    cluster.inject(2, [3], newViewOf(viewDataOf(1), viewDataOf(2), viewDataOf(4)));
    cluster.restart(3);
    cluster.inject(2, [3], prePrepareOf(other, 1));
    [1, 2, 4].forEach((from) => cluster.inject(from, [3], commitOf(from, other, 1)));
    expect(signedDigests(cluster, 3)).toEqual(new Set([commitOf(3, one).digest]));
    expect(cluster.chain(3)).toEqual(['b']);
  });

  it('does not blame the previous leader after a restart for an in-flight proposal that the next leader invented', () => {
    const cluster = new ScriptedCluster();
    cluster.silent.add(1).add(2).add(4);
    const invented = viewDataOf(2, { inFlightProposal: firstProposal('b'), inFlightPrepared: true });
    cluster.inject(2, [3], newViewOf(invented, viewDataOf(1), viewDataOf(4)));
    cluster.restart(3);
    cluster.inject(1, [3], prePrepareOf(one));
    cluster.inject(4, [3], commitOf(4, one));
    expect([...cluster.events(3, 'secondProposal'), ...cluster.events(3, 'digestMismatch')]).toEqual([]);
  });

  it.each([
    {
      flaw: 'more metadata than a commit can repeat',
      proposal: firstProposal('a', { prevCommitSignatureDigest: new Uint8Array(9000) }),
    },
    { flaw: 'more requests than view data can repeat', proposal: firstProposal('x'.repeat(maxProposalBytes(OPTIONS))) },
    {
      flaw: 'a count of decisions that cannot grow',
      proposal: firstProposal('a', { decisionsInView: Number.MAX_SAFE_INTEGER }),
    },
    { flaw: 'a blacklist of all honest consenters', proposal: firstProposal('a', { blackList: [1, 3, 4] }) },
  ])('votes for no proposal with $flaw, whether it is in flight or proposed', ({ proposal }) => {
    const cluster = alone(3);
    cluster.inject(1, [3], prePrepareOf(proposal));
    const invented = viewDataOf(2, { inFlightProposal: proposal, inFlightPrepared: true });
    cluster.inject(2, [3], newViewOf(invented, viewDataOf(3), viewDataOf(4)));
    expect(cluster.node(3).status().currentView).toBe(1);
    expect(cluster.sent.filter(({ message }) => message.type === 'prepare')).toEqual([]);
  });

  it('does not sign an in-flight proposal that the leader has shown only to this node', () => {
    const cluster = new ScriptedCluster();
    cluster.silent.add(2);
    const invented = viewDataOf(2, { inFlightProposal: one, inFlightPrepared: true });
    cluster.inject(2, [3], newViewOf(invented, viewDataOf(1), viewDataOf(3)));
    expect(cluster.node(3).status().phase).toBe('viewChange');
    expect(signedDigests(cluster, 3)).toEqual(new Set());
  });
});
