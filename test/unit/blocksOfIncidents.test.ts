import { readFileSync } from 'node:fs';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { importedRecording, importedVectors } from '#test/kit/collector/importedRecording.ts';
import { allTraces } from '#test/truth/measure.ts';
import { assemble } from '#test/kit/trace/assemble.ts';
import { compareLedgers } from '#diagnosis/ledgers/compareLedgers.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { VisibleStore } from '#store/visible/visibleStore.ts';
import type { Trace } from '#trace/trace.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';

interface Expected {
  readonly channel: string;
  readonly leaders: readonly { readonly node: string; readonly from: string }[];
  readonly transactions: readonly { readonly txId: string; readonly block: number | null }[];
  readonly blocks: readonly {
    readonly number: number;
    readonly cutBy: string | null;
    readonly proposals?: readonly { readonly by: string; readonly at: string }[];
    readonly signedBy: readonly string[];
    readonly committedAt: Readonly<Record<string, string>>;
  }[];
}

const read = (path: string): unknown => JSON.parse(readFileSync(vectorPath(path), 'utf8'));

const stores = new Map<string, Promise<TraceStore>>();
afterAll(() => Promise.all([...stores.values()].map(async (store) => (await store).close())));

/** Imports files of the vectors, once for all tests. */
function storeOf(...files: readonly string[]): Promise<TraceStore> {
  const store = stores.get(files.join()) ?? importedVectors(files.map((file) => vectorPath(file)));
  stores.set(files.join(), store);
  return store;
}

const secondsBetween = (from: string, to: string | null) => (Date.parse(to ?? '') - Date.parse(from)) / 1000;

function whole(recording = 'fabric-incidents'): Promise<TraceStore> {
  stores.set(recording, stores.get(recording) ?? importedRecording(recording));
  return stores.get(recording)!;
}

const traces = new Map<string, Promise<Trace[]>>();
function tracesOfAll(recording = 'fabric-incidents'): Promise<Trace[]> {
  const found = traces.get(recording) ?? whole(recording).then(allTraces);
  traces.set(recording, found);
  return found;
}

const lateOn = ({ committedAt }: Expected['blocks'][number]) => {
  const first = Object.values(committedAt).toSorted()[0]!;
  return Object.keys(committedAt)
    .filter((peer) => secondsBetween(first, committedAt[peer]!) >= 5)
    .toSorted();
};

/** When each leader ceased to lead, from `incidents.json` and the logs. */
const ENDS: Readonly<Record<string, readonly string[]>> = {
  'fabric-incidents': ['22:10:40.423', '22:12:19.527', '22:13:16.047', '22:17:07.936'],
  'fabric-incidents-bft': ['04:50:58.692', '04:52:04.023', '04:55:01.826'],
  'fabric-incidents-v2.5': ['04:45:08.911', '04:50:06.651'],
};

describe.for(['fabric-incidents', 'fabric-incidents-bft', 'fabric-incidents-v2.5'])('%s', (recording) => {
  const expected = read(`${recording}/expected.json`) as Expected;
  const { channel } = expected;

  it('names the orderer that created each block, and the orderers that signed the collected copy', async () => {
    const { items } = await (await whole(recording)).blocks({ channel, limit: 1000 });
    expect(
      items.toReversed().map(({ number, createdBy, signedBy }) => ({ number, cutBy: createdBy, signedBy })),
    ).toEqual(expected.blocks.map(({ number, cutBy, signedBy }) => ({ number, cutBy, signedBy: signedBy.toSorted() })));
  });

  it('reports every commit that was 5 s late, also after a restart or a reconnection', async () => {
    const ordered = (await tracesOfAll(recording)).filter(({ block }) => block !== null && block.number > 0);
    const reported = ordered.map(
      ({ findings }) => findings.find(({ code }) => code === 'late_commit')?.identities?.toSorted() ?? [],
    );
    expect(reported).toEqual(ordered.map(({ block }) => lateOn(expected.blocks[block!.number]!)));
    expect(reported.flat().length).toBeGreaterThan(10);
  });

  it('reports one term for each leader, which ends when the leader is killed, freezes, stalls or steps down', async () => {
    const terms = (await (await whole(recording)).leaders(channel)).filter(({ kind }) => kind === 'consensus');
    expect(terms.map(({ node }) => node)).toEqual(expected.leaders.map(({ node }) => node));
    for (const [n, { from, to }] of terms.entries()) {
      expect(Math.abs(secondsBetween(expected.leaders[n]!.from, from))).toBeLessThan(0.1);
      const end = ENDS[recording]?.[n];
      // Allow 1.5 s, because a leader's last heartbeat is a little before the end of its term.
      const isRight =
        end === undefined ? to === null : Math.abs(secondsBetween(`${from.slice(0, 11)}${end}Z`, to)) < 1.5;
      expect(isRight, `${from} to ${to}`).toBe(true);
    }
  });

  it('has no clock skew, because all nodes had one clock', async () => {
    const codes = (await tracesOfAll(recording)).flatMap(({ findings }) => findings.map(({ code }) => code));
    expect(codes).not.toContain('clock_skew');
  });
});

describe('the recording of Raft and CouchDB incidents', () => {
  const expected = read('fabric-incidents/expected.json') as Expected;
  const { channel } = expected;
  const replaced = expected.blocks.filter(({ proposals }) => proposals !== undefined);

  it('dates a block by its own creation, and lists the discarded block of the deposed leader separately', async () => {
    expect(replaced.map(({ number }) => number)).toEqual([63, 64, 65]);
    for (const { number, proposals: [lost, kept] = [] } of replaced) {
      const block = await (await whole()).block(channel, number);
      expect(secondsBetween(kept!.at, block!.firstSeenAt)).toBe(0);
      expect(block!.ordering.filter(({ stage }) => stage === 'created')).toMatchObject([{ orderer: kept!.by }]);
      expect(block!.discarded).toEqual([{ orderer: lost!.by, at: lost!.at.replace('Z', '000Z') }]);
    }
  });

  it("does not take a transaction's start time from a discarded block with the same number", async () => {
    const later = (await tracesOfAll()).filter(({ block }) => replaced.some(({ number }) => number === block?.number));
    expect(later).toHaveLength(6);
    for (const { durationUs, stages } of later) {
      expect(durationUs).toBeLessThan(3_000_000);
      expect(stages.order.durationUs).toBeGreaterThan(0);
    }
  });

  it("attributes no block to the wrong orderer when only the deposed leader's log or one follower's log is available", async () => {
    for (const log of ['orderer2', 'orderer1']) {
      const { items } = await (
        await storeOf(`fabric-incidents/logs/${log}.log.gz`, 'fabric-incidents/blocks/trade_0.block')
      ).blocks({ channel, limit: 200 });
      const named = items.filter(({ createdBy }) => createdBy !== null);
      expect(named.map(({ createdBy }) => createdBy)).toEqual(
        named.map(({ number }) => expected.blocks[number]?.cutBy),
      );
      expect(named.length).toBeGreaterThan(110);
    }
  });

  it('gives a revocation as the reason for refusals, and lists it in the configuration update that revoked the certificate', async () => {
    const messages = new Map(
      (await tracesOfAll()).map(({ txId, findings }) => [
        txId.slice(0, 8),
        findings.map(({ message }) => message).join(' '),
      ]),
    );
    const told = [...messages].filter(([, message]) => message.includes('revoked in block 107'));
    expect(told.map(([id]) => id).toSorted()).toEqual(['2805f3f0', '6cd281f4', '6ef59cee', '9d8dd3b7']);
    expect(messages.get('2805f3f0')).toContain('The certificate of User2@org1.example.com was revoked in block 107.');
    expect(messages.get('9d8dd3b7')).toContain('orderer1.example.com refused a transaction of User2@org1.example.com');
    const updates = (await tracesOfAll()).filter(({ configUpdate }) => configUpdate?.revoked !== undefined);
    expect(updates).toMatchObject([{ block: { number: 107 }, configUpdate: { revoked: [{ msp: 'Org1MSP' }] } }]);
  });

  it('shows the revocation only to accounts that see the channel', async () => {
    const store = await whole();
    const revokedFor = async (channels: readonly string[]) => {
      const visible = new VisibleStore(
        store,
        { organizations: ['Org1MSP'], channels },
        { shown: async () => [], check: async () => {} },
      );
      return (await visible.certificates()).find(({ name }) => name === 'User2@org1.example.com');
    };
    expect(await revokedFor([channel])).toMatchObject({ revoked: { channel, block: 107 } });
    expect(await revokedFor(['other'])).toEqual({ ...(await revokedFor([channel])), revoked: undefined });
  });

  it('hides the holder of a revoked certificate from other organisations', async () => {
    await tracesOfAll();
    const view = { organizations: ['Org2MSP'], channels: null };
    const visible = new VisibleStore(await whole(), view, { shown: async () => [], check: async () => {} });
    const [key] = await visible.find('9d8dd3b7');
    const trace = await visible.trace(key!);
    expect(trace?.state).toBe('rejected');
    expect(JSON.stringify([trace, await visible.records(key!)])).not.toContain('User2');
  });

  it('names the holder of a revoked certificate from a peer’s log alone', async () => {
    const store = await storeOf('fabric-incidents/logs/peer0.org1.log.gz');
    const [key] = await store.find('2805f3f0');
    expect((await store.trace(key!))?.findings[0]?.message).toContain(
      'The certificate of User2@org1.example.com has been revoked.',
    );
  });

  it('reports a median total latency above the ordering latency, and no median during an outage', async () => {
    await tracesOfAll();
    const { latency, states } = await (await whole()).statistics({});
    expect(latency.total.count).toBeLessThanOrEqual(states.valid! + states.invalid!);
    expect(latency.total.p50).toBeGreaterThan(latency.order.p50!);
    const outage = await (await whole()).statistics({ from: '2026-12-25T22:13:06Z', to: '2026-12-25T22:13:44Z' });
    expect(outage.latency.total).toMatchObject({ count: 0, p50: null });
  });

  it('reports no peer as behind while a leader without a quorum creates blocks', async () => {
    const { records } = await (await whole()).exportRecords(null, { limit: 5000 });
    const store = await openStore('sqlite::memory:');
    onTestFinished(() => store.close());
    const end = '2026-12-25T22:13:30Z';
    await store.append(records.filter(({ record }) => record['@timestamp'] < end));
    expect(await store.block(channel, 65)).toMatchObject({ missing: [], commits: [] });
    const current = { lastBlock: 62, progress: 'current', blocksBehind: 0 };
    expect(await compareLedgers(store)).toMatchObject([{ height: 63, peers: [current, current, current] }]);
  });
});

describe('blocks of BFT orderers', () => {
  it.for([
    ['logs', 'leader'],
    ['blocks', 'block'],
  ])('finds the proposer of each block from the %s alone', async ([part, source]) => {
    const { channel, blocks } = read('fabric-incidents-bft/expected.json') as Expected;
    const store = await storeOf(`fabric-incidents-bft/${part}`);
    const { items } = await store.blocks({ channel, limit: 1000 });
    const names = items.toReversed().map(({ createdBy }) => createdBy?.split('/').at(-1));
    expect(names).toEqual(blocks.map(({ cutBy }) => cutBy?.split('/').at(-1)));
    expect(await store.block(channel, 5)).toMatchObject({ createdBySource: source });
  });

  it('names the new leader as proposer after a view change, and the signers from the logs', async () => {
    const block = await (await storeOf('broken-networks/bft-quorum-missed')).block('grain', 6);
    expect(block).toMatchObject({
      createdBySource: 'leader',
      createdBy: expect.stringContaining('orderer2.harbour.example'),
    });
    expect(block?.signedBy).toHaveLength(3);
  });
});

it('finds no clock skew when a gossip leader sends a block again after its restart', () => {
  const { channel, txId, records } = read('broken-networks/false-clock-skew-trace.json') as Trace & {
    records: StoredRecord[];
  };
  const trace = assemble(records, { channel, txId });
  expect(trace.clockOffsets).toEqual({});
  expect(trace.findings.map(({ code }) => code)).toEqual(['late_commit']);
});
