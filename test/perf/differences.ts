/**
 * Times the heat map and the comparison on generated transactions, beside a search of the same store:
 *
 *     node test/perf/differences.ts [TRANSACTIONS] [STORE]
 *
 * Each transaction spends two coins and makes two. One endorser in twenty is slow. The store must be empty; by default it is in memory.
 */
import { monitorEventLoopDelay } from 'node:perf_hooks';
import pino from 'pino';
import { startServer } from '#server/httpServer.ts';
import { Differences } from '#server/differences/schemas.ts';
import { O1, orderer, P1, P2, P3, peer, record, txIdOf } from '#store/conformance/exampleRecords.ts';
import { openStore } from '#store/openStore.ts';
import { compositeKey } from '#trace/keys/keyParts.ts';

const [count = '20000', url = 'sqlite::memory:'] = process.argv.slice(2);
const PER_BLOCK = 10;
const idOf = (n: number) => txIdOf(`c${n}c`);
const coin = (n: number, output: number) => compositeKey('coin', [String(n), String(output)]);

function transaction(n: number) {
  const number = Math.floor(n / PER_BLOCK);
  const isSlow = n % 20 === 7;
  const sender = { id: `Org1MSP/User${n % 13}`, kind: 'client', msp: 'Org1MSP' } as const;
  const about = { channel: 'trade', tx_id: idOf(n), chaincode: 'coins', function: n % 3 === 0 ? 'Split' : 'Pay' };
  const ms = number * 1000 - (isSlow ? 900 : 20) - ((n * 37) % 300);
  const call = { ...about, sender, node: P1, receiver: peer(P1) };
  const reads = [n - 31, n - 47].flatMap((from, output) =>
    from < 0 ? [] : [{ key: coin(from, output), version: `${Math.floor(from / PER_BLOCK)}:${from % PER_BLOCK}` }],
  );
  const writes = [{ key: coin(n, 0) }, { key: coin(n, 1) }, ...reads.map(({ key }) => ({ key, is_delete: true }))];
  return [
    record({ ...call, ms, point: 'endorse.request' }),
    record({ ...call, ms: ms + (isSlow ? 890 : 10), point: 'endorse.response', status: 200 }),
    record({ ...call, ms: ms + (isSlow ? 895 : 15), point: 'broadcast.request', node: O1, receiver: orderer }),
    record({
      ...about,
      ms,
      point: 'block.tx',
      source: 'block',
      block: { number },
      tx_index: n % PER_BLOCK,
      code: 'VALID',
      creator: sender,
      endorsers: [peer(P1), peer(isSlow ? P3 : P2)],
      tx_bytes: 3000 + ((n * 71) % 2000),
      rw_sets: [{ namespace: 'coins', reads, writes }],
    }),
  ];
}

function block(number: number) {
  const own = Array.from({ length: PER_BLOCK }, (_, index) => number * PER_BLOCK + index);
  const txs = own.map((n) => ({ id: idOf(n), type: 'ENDORSER_TRANSACTION', code: 'VALID' }));
  const at = { channel: 'trade', ms: number * 1000 + 50, node: P1, receiver: peer(P1) };
  return [...own.flatMap(transaction), record({ ...at, point: 'gossip.commit', block: { number }, txs })];
}

const store = await openStore(url);
for (let first = 0; first < Number(count) / PER_BLOCK; first += 100) {
  await store.append(Array.from({ length: 100 }, (_, n) => block(first + n)).flat());
}
while ((await store.refresh()).remaining > 0) {}
const logger = pino({ level: 'silent' });
const server = await startServer({ port: 0, version: '0', traceMetrics: 'off' }, { store, logger });
const paths = ['incidents', 'traces?limit=1000', 'latency-map', 'differences?slowest=5', 'differences?function=Pay'];
for (const path of paths) {
  const delay = monitorEventLoopDelay();
  delay.enable();
  const [start, cpu] = [performance.now(), process.cpuUsage()];
  const body: unknown = await (await fetch(`${server.url}/api/v1/${path}`)).json();
  const { user, system } = process.cpuUsage(cpu);
  const figures = [performance.now() - start, (user + system) / 1000, delay.max / 1e6].map(Math.round);
  delay.disable();
  process.stdout.write(`${path}: ${figures[0]} ms, ${figures[1]} ms of CPU, others waited ${figures[2]} ms at most\n`);
  const { data } = Differences.safeParse(body);
  if (data !== undefined) {
    const found = data.dimensions.flatMap(({ values }) => values.filter(({ isSignificant }) => isSignificant));
    process.stdout.write(`  ${JSON.stringify([data.selected, data.rest, found.map(({ value }) => value)])}\n`);
  }
}
await server.close();
await store.close();
