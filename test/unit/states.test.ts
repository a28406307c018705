import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { importedRecording } from '#test/kit/collector/importedRecording.ts';
import { codesOf, importCase, messagesOf } from '#test/truth/fieldCases/importCase.ts';
import type { TxState } from '#trace/states.ts';
import type { Trace } from '#trace/trace.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';
import { recordsOf, traceAll } from './assembleRecorded.ts';

const LONG_AFTER = Date.parse('2030-01-01T00:00:00Z') * 1000;

const STATES = {
  valid: 'valid',
  invalid: 'invalid',
  lost: 'lost',
  query: 'query',
  query_failed: 'rejected',
  not_endorsed: 'rejected',
  not_accepted: 'rejected',
} as const satisfies Record<string, TxState>;

interface Expected {
  readonly txId: string;
  readonly state: keyof typeof STATES;
  readonly code: string | null;
}

function expectedOf(recording: string): readonly Expected[] {
  const text = readFileSync(vectorPath(recording, 'expected.json'), 'utf8');
  return (JSON.parse(text) as { transactions: Expected[] }).transactions;
}

/** Counts the transactions whose state differs from the state that their client saw, keyed by both states. */
function differences(recording: string, find: (txId: string) => Pick<Trace, 'state' | 'code'> | undefined) {
  const counts: Record<string, number> = {};
  for (const { txId, state, code } of expectedOf(recording)) {
    const found = find(txId);
    if (found?.state !== STATES[state] || found.code !== code) {
      const key = `${state}: ${found?.state ?? 'no trace'}`;
      counts[key] = (counts[key] ?? 0) + 1;
    }
  }
  return counts;
}

// A call has no trace if no log has its ID, because the gateway was down or ran no chaincode for it.
describe.for<[string, Record<string, number>]>([
  ['fabric-incidents', { 'not_endorsed: no trace': 8 }],
  ['fabric-incidents-bft', { 'not_endorsed: no trace': 17, 'query_failed: no trace': 5 }],
  [
    'fabric-incidents-v2.5',
    {
      'not_endorsed: no trace': 36,
      'query_failed: no trace': 3,
      // The recording ends in an outage, so the orderer may still hold these transactions.
      'lost: unknown': 1,
      'not_accepted: unknown': 2,
      // This query ran in the same millisecond as other proposals.
      'query: unknown': 1,
    },
  ],
])('%s', ([recording, expected]) => {
  it('gives each transaction the state that its client saw, as far as the evidence shows it', async () => {
    const store = await importedRecording(recording);
    const { items: summaries } = await store.traces({ limit: 1000 });
    await store.close();
    expect(differences(recording, (txId) => summaries.find((one) => txId.startsWith(one.txId)))).toEqual(expected);
  });

  it('gives no wrong state without blocks', () => {
    const { traces } = traceAll(recordsOf(vectorPath(recording), 'info', false), LONG_AFTER);
    const found = differences(recording, (txId) => traces.find(({ trace }) => txId.startsWith(trace.txId))?.trace);
    expect(Object.keys(found).filter((key) => !/: (?:unknown|no trace)$/.test(key))).toEqual([]);
  });
});

describe('the traces of fabric-incidents', () => {
  const { traces } = traceAll(recordsOf(vectorPath('fabric-incidents'), 'info', true), LONG_AFTER);
  const traceOf = (id: string) => traces.find(({ trace }) => trace.txId.startsWith(id))!.trace;

  it('names the orderer that accepted a lost transaction after two others had rejected it', () => {
    const trace = traceOf('79915f57');
    const sent = trace.edges.filter(({ point }) => point === 'broadcast');
    expect(sent.map(({ to, status }) => `${to} ${status}`)).toEqual([
      'OrdererMSP/orderer3.example.com 503',
      'OrdererMSP/orderer2.example.com 503',
      'OrdererMSP/orderer1.example.com 200',
    ]);
    expect(codesOf(trace)).toEqual(['never_ordered']);
    expect(trace.endorsers).toHaveLength(2);
    expect(trace.policy.satisfied).toBe(true);
  });

  it('reports no orderer rejection after a successful failover', () => {
    const failedOver = traces
      .map(({ trace }) => trace)
      .filter(({ block, edges }) => block !== null && edges.some(({ point, error }) => point === 'broadcast' && error));
    expect(failedOver.length).toBeGreaterThan(10);
    expect(failedOver.flatMap(codesOf)).not.toContain('rejected_by_orderer');
  });

  it('evaluates a transaction that was endorsed before an upgrade against the policy at its commit', () => {
    const trace = traceOf('097b2129');
    expect(trace.policy).toMatchObject({ expression: "AND('Org1MSP.peer','Org2MSP.peer')", satisfied: false });
    expect(trace.policy.reason).not.toContain('key-level');
    expect(messagesOf(trace)).toContain("endorsed under the policy OR('Org1MSP.peer','Org2MSP.peer')");
  });
});

function brokenNetwork(name: string, { blocks = true } = {}) {
  const folder = vectorPath('broken-networks', name);
  const files = readdirSync(folder).filter((file) => file.endsWith('.log') || (blocks && file === 'blocks'));
  return importCase(files.map((file) => join(folder, file)));
}

describe('broken networks', () => {
  it('rejects both calls for which the gateway found no endorsers', async () => {
    const { trace } = await brokenNetwork('no-anchor-peers');
    for (const id of ['baaf06ff', '7d6db60d']) {
      expect(trace(id).state).toBe('rejected');
      expect(messagesOf(trace(id))).toContain('no peer combination can satisfy the endorsement policy');
    }
  });

  it('rejects the commit of a definition that differs from the approvals', async () => {
    const commit = (await brokenNetwork('definition-not-agreed')).trace('a1df9d7a');
    expect(commit.state).toBe('rejected');
    expect(messagesOf(commit)).toContain("org MillMSP's mismatch items are [ValidationInfo]");
  });

  it('says that a transaction was committed although too few BFT orderers had accepted it', async () => {
    const sent = (await brokenNetwork('bft-quorum-missed')).trace('be3fd7b1');
    expect(sent.state).toBe('valid');
    expect(messagesOf(sent)).toMatch(
      /2 of the orderers accepted it, and 3 are needed\..* block 6 36\.5 s later\. Do not send it again as a new transaction/,
    );
    const withoutBlock = (await brokenNetwork('bft-quorum-missed', { blocks: false })).trace('be3fd7b1');
    expect(withoutBlock.state).toBe('unknown');
    expect(messagesOf(sent) + messagesOf(withoutBlock)).not.toContain('response was lost');
  });

  it('times each endorser separately, and does not mistake a running call for a call over the concurrency limit', async () => {
    const { trace, summaries } = await brokenNetwork('concurrency-limit');
    expect(messagesOf(trace('8eef37df'))).toMatch(
      /Endorsement took 1\.67 s \(threshold.* peer0\.bakery\.example took 818 ms/,
    );
    expect(summaries.map(({ state }) => state)).toEqual(Array.from({ length: 5 }, () => 'unknown'));
    for (const { txId } of summaries) {
      expect(trace(txId).edges.find(({ point }) => point === 'broadcast')?.status).toBe(200);
    }
  });

  it('uses the first copy of a duplicate transaction, and names its block when blocks are not collected', async () => {
    expect((await brokenNetwork('submitted-twice')).trace('d47572d4')).toMatchObject({
      state: 'valid',
      block: { number: 7 },
    });
    const withoutBlocks = (await brokenNetwork('submitted-twice', { blocks: false })).trace('d47572d4');
    expect(messagesOf(withoutBlocks)).toMatch(/Only the first copy counts\..* fetch block 7 from a peer/);
  });

  it('lists a gateway peer and its rejection only once when it rejects the proposal itself', async () => {
    const rejected = (await brokenNetwork('private-data-not-handed-on')).trace('4a0e17e1');
    expect(rejected.state).toBe('rejected');
    expect(rejected.participants.filter(({ kind }) => kind === 'peer')).toHaveLength(1);
    expect(messagesOf(rejected).match(/rejected the proposal/g)).toHaveLength(1);
  });
});
