import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { buildNetwork } from '../topology/buildNetwork.ts';
import type { StoredRecord } from '../record/record.ts';
import type { Trace } from '../trace.ts';
import { assemble } from '#test/kit/trace/assemble.ts';
import {
  blockRecords,
  CHANNEL,
  debugRecords,
  infoRecords,
  instrumentedRecords,
  networkFacts,
  O1,
  O2,
  P01,
  P02,
  P11,
  P12,
  skewed,
  TX_ID,
} from '#test/kit/trace/exampleNetwork.ts';

const facts = networkFacts();
const network = buildNetwork(facts);
const context = { channel: CHANNEL, txId: TX_ID, network };
const everything = [...blockRecords(), ...infoRecords(), ...debugRecords()];
const forms: readonly (readonly StoredRecord[])[] = [
  everything,
  [...blockRecords(), ...infoRecords()],
  instrumentedRecords(),
  [...blockRecords(), ...blockRecords({ block: 9, code: 'DUPLICATE_TXID' }), ...infoRecords(), ...debugRecords()],
  [...everything, ...facts],
  [...everything, ...infoRecords({ block: 5, txId: 'be8ab01d1111' }), ...debugRecords({ txId: 'ffff' })],
];
const form = fc.constantFrom(...forms);
/** Some of the records, in any order, some of them more than once. */
const shuffledSubset = form.chain((records) =>
  fc.tuple(fc.subarray([...records]), fc.infiniteStream(fc.nat())).map(([some, random]) => ({
    some,
    shuffled: shuffle([...some, ...some.filter(() => draw(random) % 3 === 0)], random),
  })),
);

function draw(random: Iterator<number>): number {
  return random.next().value as number;
}

function shuffle<T>(items: readonly T[], random: Iterator<number>): T[] {
  return items
    .map((item) => ({ item, key: draw(random) }))
    .toSorted((a, b) => a.key - b.key)
    .map(({ item }) => item);
}

describe('assemble and the order of records', () => {
  test('any permutation with any repetitions gives the same trace', () => {
    fc.assert(
      fc.property(shuffledSubset, ({ some, shuffled }) => {
        expect(assemble(shuffled, context)).toEqual(assemble(some, context));
      }),
      { numRuns: 300 },
    );
  });

  test('any split into overlapping batches gives the same trace over their union', () => {
    fc.assert(
      fc.property(form, fc.infiniteStream(fc.nat({ max: 3 })), (records, random) => {
        const batches: StoredRecord[][] = [[], [], [], []];
        for (const record of records) {
          batches[draw(random)]!.push(record);
          if (draw(random) === 0) {
            batches[draw(random)]!.push(record);
          }
        }
        expect(assemble(batches.flat(), context)).toEqual(assemble(records, context));
      }),
    );
  });

  test('gives the same trace whether network facts are among the records or passed separately', () => {
    fc.assert(
      fc.property(
        fc.shuffledSubarray([...everything, ...facts], { minLength: everything.length + facts.length }),
        (mixed) => {
          expect(assemble(mixed, { channel: CHANNEL, txId: TX_ID })).toEqual(
            assemble(everything, { ...context, network: buildNetwork([...facts, ...everything]) }),
          );
        },
      ),
      { numRuns: 30 },
    );
  });

  test('records of other transactions and channels change nothing', () => {
    const others = [
      ...infoRecords({ txId: 'aaaaaaaaaaaa', block: 7 }),
      ...debugRecords({ txId: 'bbbbbbbbbbbb', block: 8 }),
    ];
    const elsewhere = everything.map(({ id, record }) => ({
      id: `x${id}`,
      record: { ...record, ftl: { ...record.ftl, channel: 'other' } },
    }));
    expect(assemble([...others, ...elsewhere, ...everything], context)).toEqual(assemble(everything, context));
  });
});

/** The parts of a trace that must not depend on the nodes' clocks. */
const timeless = (trace: Trace) => ({
  code: trace.code,
  block: trace.block,
  edges: trace.edges
    .map(({ point, from, to, status, source }) => `${point} ${from} ${to} ${status} ${source}`)
    .toSorted(),
  commits: trace.commits.map(({ peer, code }) => `${peer} ${code}`).toSorted(),
  endorsers: trace.endorsers,
  missing: trace.missing,
  policy: trace.policy,
});
const micros = (iso: string) => Date.parse(`${iso.slice(0, 23)}Z`) * 1000 + Number(iso.slice(23, 26));

/** Lists the edges whose effect is earlier than their cause. */
function inversions(trace: Trace): string[] {
  const broadcast = trace.edges.find(({ point }) => point === 'broadcast')!;
  return trace.edges
    .filter(({ point, from, to, at, respondedAt }) => {
      if (at === null) {
        return false;
      }
      if (respondedAt !== null && respondedAt < at) {
        return true;
      }
      const handed = trace.edges.find((edge) => edge.point !== 'commit' && edge.to === to && edge.from === from);
      if (point === 'commit') {
        return (handed?.respondedAt ?? '') > at;
      }
      // Allow one millisecond for each step between two nodes that no single record links.
      return point === 'deliver' && micros(at) < micros(broadcast.at!) - 3000;
    })
    .map(({ point, from, to }) => `${point} ${from} ${to}`);
}

describe('assemble with clocks that are off', () => {
  const truth = assemble(everything, context);

  test.for([P01, P11, P02, P12, O1, O2].map(({ name, id }) => ({ name, id })))(
    'keeps the edges unchanged and corrects only that clock when $name is skewed',
    ({ name, id }) => {
      fc.assert(
        fc.property(fc.integer({ min: -60_000_000, max: 60_000_000 }), (skew) => {
          const trace = assemble(skewed(everything, name, skew), context);
          expect(timeless(trace)).toEqual(timeless(truth));
          const others = Object.keys(trace.clockOffsets).filter((node) => node !== id);
          expect(others).toEqual([]);
          // Causality cannot determine the offset more exactly than the time from cause to effect, which is below 0.6 s here.
          const left = Math.abs((trace.clockOffsets[id] ?? 0) + skew);
          expect(left).toBeLessThanOrEqual(600_000);
        }),
      );
    },
  );

  test('puts no effect before its cause after clock correction', () => {
    fc.assert(
      fc.property(
        fc.array(fc.integer({ min: -5_000_000, max: 5_000_000 }), { minLength: 6, maxLength: 6 }),
        (skews) => {
          let records: StoredRecord[] = everything;
          [P01, P11, P02, P12, O1, O2].forEach(({ name }, at) => (records = skewed(records, name, skews[at]!)));
          const trace = assemble(records, context);
          expect(inversions(trace)).toEqual([]);
        },
      ),
    );
  });

  test('keeps the raw times beside the corrected ones', () => {
    const trace = assemble(skewed(everything, P11.name, 5_000_000), context);
    const commit = trace.commits.find(({ peer }) => peer === P11.id)!;
    expect(micros(commit.rawAt!) - micros(commit.at!)).toBe(-trace.clockOffsets[P11.id]!);
    const edge = trace.edges.find(({ point, to }) => point === 'deliver' && to === P11.id)!;
    expect(micros(edge.rawAt!) - micros(edge.at!)).toBe(-trace.clockOffsets[P11.id]!);
    expect(trace.findings.map(({ code, severity }) => `${code} ${severity}`)).toEqual(['clock_skew warning']);
  });
});
