import { parseArgs } from 'node:util';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { compare, type Counts, type WithStore } from '../kit/ledger/reference/compare.ts';
import { generateScenario } from '../kit/ledger/reference/generator/scenario.ts';
import { type JudgedRecall, judgeRecalls } from '../kit/ledger/reference/judgeRecall.ts';

// Scores lineage and both tiers of recalls on generated supply chains. Unlike the tests, it asks no other questions, and goes on after a fault.
// Usage: node test/manual/scoreLineage.ts --first 1 --count 1000

const { values } = parseArgs({
  options: { first: { type: 'string', default: '1' }, count: { type: 'string', default: '100' } },
});
const [first, count] = [Number(values.first), Number(values.count)];

const inMemory: WithStore = async (use) => {
  const store = await openSqliteStore(':memory:');
  try {
    return await use(store);
  } finally {
    await store.close();
  }
};

const counts: Counts = new Map();
const recalls: JudgedRecall[] = [];
let faulty = 0;
for (let seed = first; seed < first + count; seed++) {
  const scenario = generateScenario(seed, 'goods');
  const failures = await compare(inMemory, scenario, { counts, isAsked: ({ kind }) => kind === 'lineage' });
  const own = await judgeRecalls(inMemory, seed);
  recalls.push(...own);
  const titles = new Set(failures.map(({ title }) => title));
  if (own.some(({ strangers }) => strangers.length > 0)) {
    titles.add('The first tier of a recall has a false descendant');
  }
  if (own.some(({ descendants }) => descendants.some(([, finding]) => finding === 'missed'))) {
    titles.add('Both tiers of a recall miss a descendant');
  }
  faulty += Number(titles.size > 0);
  titles.forEach((title) => process.stdout.write(`Seed ${seed}: ${title}\n`));
}
const findings = Map.groupBy(
  recalls.flatMap(({ descendants }) => descendants),
  ([, finding]) => finding,
);
const found = Array.from(findings, ([finding, { length }]) => `${finding} ${length}`).toSorted();
const strangers = recalls.flatMap((recall) => recall.strangers).length;
process.stdout.write(`${recalls.length} recalls. True descendants: ${found.join(', ')}. False ones: ${strangers}.\n`);
const [followed = 0, undecided = 0] = [counts.get('links followed'), counts.get('links undecided')];
process.stdout.write(`${faulty} of ${count} ledgers have a fault.\n`);
process.stdout.write(`FTL follows ${followed} of ${followed + undecided} true links by itself.\n`);
process.exitCode = Number(faulty > 0);
