import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Trace } from '#trace/trace.ts';
import { beforeAll, describe, expect, test } from 'vitest';
import { type Measured, traceRecording } from '../truth/measure.ts';

/** A network that was not used to develop FTL. It has two channels with different peers, and unusual names. */
const FOLDER = join(import.meta.dirname, '../vectors/field-two-channels');

interface Sent {
  readonly step: string;
  readonly channel: string;
  readonly txId: string;
  readonly kind?: 'evaluate';
  readonly via: 'gateway' | 'cli';
  readonly creator: string;
  readonly gateway?: string;
  readonly expected: string;
  readonly observed: string;
  readonly block?: number;
}

interface Block {
  readonly channel: string;
  readonly number: number;
  /** Peer → time of its commit, milliseconds. */
  readonly commits: Readonly<Record<string, string>>;
  readonly transactions: readonly {
    readonly txId: string;
    readonly code: string;
    readonly index: number;
    readonly creator?: string;
    readonly endorsers?: readonly string[];
  }[];
}

const scenario = JSON.parse(readFileSync(join(FOLDER, 'scenario.json'), 'utf8')) as {
  readonly nodes: Readonly<Record<string, string>>;
  readonly channels: Readonly<Record<string, readonly string[]>>;
  readonly transactions: readonly Sent[];
  readonly blocks: readonly Block[];
};
const CHANNELS = Object.keys(scenario.channels);

let measured: Measured;
beforeAll(async () => {
  measured = await traceRecording(FOLDER, { logs: 'all', blocks: true });
});

const tracesOf = (channel: string) => measured.traces.filter((trace) => trace.channel === channel);

/** Returns the trace of a transaction that a client sent. If it was never ordered, the log has only a prefix of its ID. */
function traceOf({ channel, txId }: Pick<Sent, 'channel' | 'txId'>): Trace {
  const found = tracesOf(channel).filter(
    (trace) => trace.txId === txId || (trace.txIdPrefix !== undefined && txId.startsWith(trace.txIdPrefix)),
  );
  expect(found, `${channel} ${txId}`).toHaveLength(1);
  return found[0] as Trace;
}

const byId = (a: { txId: string }, b: { txId: string }) => (a.txId < b.txId ? -1 : 1);

describe.each(CHANNELS)('channel %s', (channel) => {
  const blocks = scenario.blocks.filter((block) => block.channel === channel);

  test('reports each transaction’s outcome, position, creator, endorsers and commits', () => {
    const seen = new Set<string>();
    const truth = blocks.flatMap(({ number, commits, transactions }) =>
      transactions.flatMap(({ txId, code, index, creator = null, endorsers = [] }) => {
        if (seen.has(txId)) {
          return [];
        }
        seen.add(txId);
        return [{ txId, code, block: number, index, creator, endorsers, commits }];
      }),
    );
    const traced = tracesOf(channel)
      .filter(({ block }) => block !== null)
      .map((trace) => ({
        txId: trace.txId,
        code: trace.code,
        block: trace.block?.number,
        index: trace.block?.index,
        // The signer of a configuration is not one of the scenario's clients.
        creator: trace.type === 'CONFIG' ? null : trace.creator,
        endorsers: trace.endorsers.toSorted(),
        // The console log format has only millisecond precision.
        commits: Object.fromEntries(
          trace.commits.map(({ peer, at, rawAt }) => [peer, `${(rawAt ?? at)?.slice(0, 23)}Z`]),
        ),
      }));
    expect(traced.toSorted(byId)).toEqual(truth.toSorted(byId));
  });

  test("the channel's peers have committed everything, and no other peers are named", () => {
    for (const { number, commits } of blocks) {
      expect(Object.keys(commits).toSorted(), `block ${number}`).toEqual(scenario.channels[channel]);
    }
    for (const { txId, missing, unobserved } of tracesOf(channel)) {
      expect({ txId, missing, unobserved }).toEqual({ txId, missing: [], unobserved: [] });
    }
  });

  test('a transaction that was ordered again is one trace', () => {
    for (const { txId, duplicates } of tracesOf(channel)) {
      const places = blocks.filter(({ transactions }) => transactions.some((tx) => tx.txId === txId));
      const copies = blocks.flatMap(({ number, transactions }) =>
        transactions.filter((tx) => tx.txId === txId).map(({ code }) => ({ block: number, code })),
      );
      expect(duplicates, txId).toEqual(copies.slice(1));
      expect(places.length <= 1 || duplicates.length > 0).toBe(true);
    }
  });
});

test('the traces match what the clients saw', () => {
  for (const sent of scenario.transactions) {
    const { code, block } = traceOf(sent);
    expect({ txId: sent.txId, code: code ?? 'NOT_ORDERED' }).toEqual({ txId: sent.txId, code: sent.observed });
    expect(sent.observed).toBe(sent.expected);
    expect(sent.block === undefined || sent.block === block?.number, sent.txId).toBe(true);
  }
});

test('names the gateway that was called, and an orderer for each submitted transaction', () => {
  for (const sent of scenario.transactions.filter(({ via, kind }) => via === 'gateway' && kind === undefined)) {
    const { edges, block } = traceOf(sent);
    const from = edges.filter(({ point, to }) => (point === 'endorse' || point === 'gateway') && to === sent.gateway);
    expect(from.length, `${sent.step} ${sent.txId}`).toBeGreaterThan(0);
    const submitted = edges.filter(({ point }) => point === 'broadcast');
    expect(submitted.length > 0, sent.txId).toBe(block !== null);
    for (const edge of submitted) {
      expect(edge.from).toBe(sent.gateway);
    }
  }
});

test('every participant is named by MSP and certificate, and none appears twice', () => {
  const nodes = new Set(Object.values(scenario.nodes));
  const named = new Set(
    measured.traces.flatMap(({ participants }) =>
      participants.filter(({ kind }) => kind === 'peer' || kind === 'orderer').map(({ id }) => id),
    ),
  );
  expect([...named].toSorted()).toEqual([...nodes].toSorted());
  const leaders = new Set(measured.leaders.map(({ node }) => node));
  expect([...leaders].filter((node) => !nodes.has(node))).toEqual([]);
  expect(
    measured.leaders.filter(({ kind }) => kind === 'consensus').map(({ channel, node }) => `${channel} ${node}`),
  ).toEqual(['claims.2024 ClearingMSP/sort2.clearing.test', 'loans ClearingMSP/sort2.clearing.test']);
});

test('each block’s path is known, except for the genesis block, with which peers join', () => {
  for (const { txId, block, edges } of measured.traces) {
    const unknown = edges.filter(({ point, from }) => point === 'commit' && from === null);
    expect({ txId, unknown: unknown.length > 0 }).toEqual({ txId, unknown: block?.number === 0 });
  }
});

/** The findings that each step's transactions may have. The transactions of all other steps must have none. */
const FINDINGS: Readonly<Record<string, readonly string[]>> = {
  mvcc: ['mvcc_conflict'],
  phantom: ['phantom_read'],
  policy: ['policy_failed'],
  'chaincode error': ['endorsement_failed'],
  'duplicate txid': ['duplicate_txid'],
  // If a peer other than the gateway ran the query, no info-level log has both its ID and its result.
  evaluate: ['outcome_unknown'],
  // The peer committed these blocks after its restart.
  'peer down': ['late_commit'],
};

test('healthy transactions have no findings, and faulty transactions have the right findings', () => {
  for (const sent of scenario.transactions) {
    const found = traceOf(sent).findings.map(({ code }) => code);
    const allowed = FINDINGS[sent.step] ?? [];
    expect({ step: sent.step, found: found.filter((code) => !allowed.includes(code)) }).toEqual({
      step: sent.step,
      found: [],
    });
    expect(
      sent.observed === 'VALID' || traceOf(sent).state === 'query' || found.length > 0,
      `${sent.step} ${sent.txId}`,
    ).toBe(true);
  }
});
