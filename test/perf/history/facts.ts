/** What an event costs after a long crash loop. Alone: `node test/perf/history/facts.ts RESTARTS`. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { median } from '#base/quantile.ts';
import { readVerdict } from '#diagnosis/verdict/readVerdict.ts';
import {
  at,
  blockRecords,
  type Given,
  O1,
  orderer,
  P1,
  P2,
  P3,
  peer,
  record,
  START,
  txIdOf,
} from '#store/conformance/exampleRecords.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { HEARTBEAT_PREFIX } from '#trace/checkpoints/heartbeats.ts';
import type { Figure } from './table.ts';

const TRANSACTIONS_PER_RESTART = 100;
const PAUSE_MS = 60_000;
/** The time between the earlier restarts. If restarts are rare, each is a separate incident. */
const HISTORIES = { 'in a crash loop': PAUSE_MS, 'after years of crashes': 720 * PAUSE_MS };
const ROUNDS = 15;
const channel = 'mychannel';
const O2 = 'orderer2.example.com';

/** One peer commits between its crashes, and another peer never does. */
function restart(ms: number): Given[] {
  const own = { node: P2, sender: peer(P2) };
  const seen = { node: P1, channel, point: 'member.change', sender: peer(P1), receiver: peer(P2) } as const;
  return [
    { ...own, ms, point: 'node.event', event: 'panic', stage: 'began', error: 'runtime error: index out of range' },
    { node: P3, sender: peer(P3), ms: ms + 8000, point: 'node.start', source: 'log' },
    { node: P3, ms: ms + 9000, point: 'node.event', event: 'panic', stage: 'began', error: 'invalid memory address' },
    { ...seen, ms: ms + 1000, stage: 'offline' },
    { ...own, ms: ms + 2000, point: 'node.start', source: 'log', node_version: 'v3.1.5' },
    { ...seen, ms: ms + 3000, stage: 'online' },
    { ...own, ms: ms + 4000, channel, point: 'leader.gossip', stage: 'static' },
    { node: P2, ms: ms + 4010, channel, point: 'deliver.subscribe', sender: orderer, receiver: peer(P2) },
  ];
}

function renewal(ms: number): Given[] {
  const fingerprint = txIdOf(`${ms}`);
  const holder = {
    msp: 'Org1MSP',
    name: P1,
    role: 'peer',
    use: 'identity',
    subject: `CN=${P1}`,
    issuer: 'CN=ca',
  } as const;
  const certificate = { ...holder, fingerprint, serial: `${ms}`, not_before: at(ms), not_after: at(ms + 3e10) };
  return [
    { ms, point: 'node.identity', source: 'block', sender: { ...peer(P1), fingerprint } },
    { ms, point: 'certificate.seen', source: 'block', certificate },
  ];
}

const election = (ms: number, round: number): Given[] =>
  [O1, O2].map((name, n) => ({
    node: name,
    ms: ms + n,
    channel,
    point: 'leader.consensus',
    sender: { kind: 'orderer', name },
    consensus: { node: n + 1, leader: 1 + (round % 2) },
  }));

async function cpuMsOf(work: () => Promise<unknown>): Promise<number> {
  const before = process.threadCpuUsage();
  await work();
  const { user, system } = process.threadCpuUsage(before);
  return (user + system) / 1000;
}

async function measure(restarts: number, history: keyof typeof HISTORIES): Promise<Figure[]> {
  let ms = 0;
  Date.now = () => START + ms + PAUSE_MS / 2;
  const store = await openSqliteStore(':memory:');
  let number = 0;
  /** Each round includes a block, because summarising a block needs the network facts. */
  const collect = async (facts: readonly Given[]) => {
    const block = blockRecords({ number: ++number, ms: ms + 10_000, txs: { [txIdOf(`${number}e`)]: 'VALID' } });
    await store.append(
      [...facts.map(record), ...block],
      new Map([[HEARTBEAT_PREFIX, JSON.stringify({ since: START, until: Date.now() })]]),
    );
    await store.refresh();
  };
  await collect(
    Array.from({ length: restarts }, (_, n) =>
      restart((ms += HISTORIES[history])).concat(n % 10 === 0 ? election(ms, n / 10) : []),
    ).flat(),
  );
  const figures: Figure[] = [];
  const repeat = async (name: string, cost: (round: number) => Promise<number>) => {
    const costs: number[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      ms += PAUSE_MS;
      costs.push(await cost(round));
    }
    figures.push({ name: `${history}: ${name}`, value: 1000 * median(costs)!, unit: 'µs', goal: 'twice' });
  };
  for (const [name, event] of Object.entries({ restart, 'renewed certificate': renewal, election })) {
    await repeat(name, async (round) => cpuMsOf(async () => collect(event(ms, round))));
  }
  for (const [name, event] of Object.entries({ 'verdict after a restart': restart, verdict: () => [] })) {
    await repeat(name, async () => {
      await collect(event(ms));
      return cpuMsOf(async () => readVerdict(store));
    });
  }
  await store.close();
  return figures;
}

/** Measures in a new process, so that no ledger length benefits from code that is already compiled. */
export async function measureFacts({ transactions }: { readonly transactions: number }): Promise<Figure[]> {
  const args = [import.meta.filename, `${Math.ceil(transactions / TRANSACTIONS_PER_RESTART)}`];
  return JSON.parse((await promisify(execFile)(process.execPath, args)).stdout) as Figure[];
}

if (import.meta.main) {
  const restarts = Number(process.argv[2]);
  console.log(
    JSON.stringify([
      ...(await measure(restarts, 'in a crash loop')),
      ...(await measure(restarts, 'after years of crashes')),
    ]),
  );
}
