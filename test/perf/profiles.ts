/**
 * What it costs to keep the histories of identities: the first reading of a store, a request without changes, and one after a new
 * transaction. The baseline is paging through the same summaries.
 *
 *     node test/perf/profiles.ts [TRANSACTIONS [STORE]]
 */
import { Profiles } from '#server/behaviour/profiles.ts';
import { allTraces } from '#store/allTraces.ts';
import { START } from '#store/conformance/exampleRecords.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { generatedMonth } from '#test/kit/behaviour/generatedMonth.ts';
import { type Done, recordsOfAll } from '#test/kit/behaviour/habitRecords.ts';

const [wanted = '30000', path = ':memory:'] = process.argv.slice(2);
const BATCH = 2000;

// Use whole histories, starting with the clients that have the fewest transactions.
const all: Done[] = [];
const clients = [...Map.groupBy(generatedMonth(1).acts, ({ identity }) => identity).values()];
for (const acts of clients.toSorted((a, b) => a.length - b.length)) {
  for (const [n, { identity, at, call, outcome, deletions, numbers }] of all.length < Number(wanted)
    ? acts.entries()
    : []) {
    all.push({
      by: identity,
      ms: at - START,
      name: call!.split('.')[1]!,
      key: `asset${n % 997}`,
      value: deletions === 1 ? null : (numbers[0]?.[1] ?? 0),
      code: outcome === 'failed' ? 'MVCC_READ_CONFLICT' : 'VALID',
    });
  }
}
all.sort((a, b) => a.ms - b.ms);

const store = await openSqliteStore(path);
async function add(from: number, to: number): Promise<void> {
  await store.append(recordsOfAll(all.slice(from, to), from));
  while ((await store.refresh()).remaining > 0) {}
}
for (let from = 0; from < all.length - 1; from += BATCH) {
  await add(from, Math.min(from + BATCH, all.length - 1));
}

async function measure(what: string, work: () => Promise<unknown>): Promise<void> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  console.log(`${what}: ${Math.round((user + system) / 1000)} ms of CPU`);
}

console.log(`${all.length} transactions`);
await measure('baseline, all summaries', () => Array.fromAsync(allTraces(store, {}), ({ length }) => length));
const kinds = [
  { name: 'without values', profiles: new Profiles(), contents: null },
  { name: 'with values', profiles: new Profiles(), contents: store.contents.bind(store) },
];
for (const { name, profiles, contents } of kinds) {
  await measure(`first reading ${name}`, async () => {
    while ((await profiles.read({ store, contents })).identities === null) {}
  });
  await measure(`no change, ${name}`, () => profiles.read({ store, contents }));
}
await add(all.length - 1, all.length);
for (const { name, profiles, contents } of kinds) {
  await measure(`one new transaction, ${name}`, () => profiles.read({ store, contents }));
}
await store.close();
