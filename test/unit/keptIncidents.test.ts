import { expect, test } from 'vitest';
import { P02, P12, stored, T0 } from '#test/kit/trace/exampleNetwork.ts';
import { FAULTS } from '#test/kit/trace/faults.ts';
import { type FaultScenario, recordsOf } from '#test/kit/trace/faultScenario.ts';
import { besideFullDerivation, type ComparedStep } from '#test/perf/faults/score/besideFullDerivation.ts';
import type { StoredRecord } from '#trace/record/record.ts';

const at = (second: number) => Math.round(T0 / 1000) + second * 1000;
const secondOf = ({ record }: StoredRecord) => (Date.parse(record['@timestamp']) - at(0)) / 1000;
/** The first fault lasts from second 60 to 92. The next one begins this much later, just after the first is settled. */
const LATER = 110;
const BEGIN = 60 + LATER;

function afterEndedIncident({ fault, rate, until = 124 }: FaultScenario): StoredRecord[] {
  return recordsOf({
    fault: FAULTS['failures without a cause']!.fault,
    otherwise: (call) => (call.second >= BEGIN && call.second < BEGIN + 32 ? fault(call) : {}),
    rate: (second) => rate?.(second - LATER) ?? 1,
    until: until + LATER,
  });
}

/** Fails unless every answer equals that of a derivation from all evidence. */
async function replayed(records: readonly StoredRecord[], until: number, stepMs = 2000): Promise<ComparedStep[]> {
  // A replay ends with its last record.
  const clock = stored(at(until + 20) * 1000, P02, { point: 'node.start' });
  const times = { since: at(0), from: at(BEGIN - 12), to: at(until), stepMs };
  const steps = await Array.fromAsync(besideFullDerivation({ records: [...records, clock], metrics: [] }, times));
  steps.forEach(({ report, full }) => expect(report).toEqual(full));
  return steps;
}

/** Fails unless the ended incident was kept until the next fault began. Returns the kinds of the new incidents. */
function newKinds(steps: readonly ComparedStep[]): string[] {
  const [ended, ...others] = steps[0]!.report.incidents;
  expect([ended?.kind, ended?.to, others]).toEqual(['transactions_failing', expect.any(String), []]);
  expect(steps.slice(1).filter((step) => step.at < at(BEGIN) && !step.isKept)).toEqual([]);
  const later = steps.flatMap(({ report }) => report.incidents).filter(({ id }) => id !== ended!.id);
  return [...new Set(later.map(({ kind }) => kind))];
}

test.for(Object.entries(FAULTS))(
  'after an ended incident, notices %s at the same moment as all evidence',
  async ([, fault]) => {
    expect(newKinds(await replayed(afterEndedIncident(fault), BEGIN + 40))).not.toEqual([]);
  },
);

const HEALTHY = { fault: () => ({}) };

test('notices a frozen peer that nobody reports', async () => {
  const records = afterEndedIncident(HEALTHY).filter(
    (one) => secondOf(one) < BEGIN || one.record['service.node.name'] !== P12.full.name,
  );
  expect(newKinds(await replayed(records, BEGIN + 50))).not.toEqual([]);
});

test('notices stuck transactions, which only the passing of time makes lost', async () => {
  const records = afterEndedIncident({ fault: ({ isSettle }) => (isSettle ? { order: Infinity } : {}), until: 230 });
  expect(newKinds(await replayed(records, BEGIN + 160, 8000))).not.toEqual([]);
});

test('notices that a peer lacks the last block when only time passes', async () => {
  const records = afterEndedIncident({ ...HEALTHY, until: 64 }).filter(
    (one) => secondOf(one) < BEGIN || one.record['service.node.name'] !== P02.full.name,
  );
  const steps = await replayed(records, BEGIN + 50);
  expect(newKinds(steps)).not.toEqual([]);
  expect(steps.find(({ report }) => report.incidents.length > 1)!.at).toBeGreaterThan(at(BEGIN + 8));
});

test.for([
  ['idle', 50],
  ['healthy', 600],
] as const)('derives ever more rarely while the network is %s', async ([, until]) => {
  const steps = await replayed(
    afterEndedIncident({ ...HEALTHY, until, rate: (second) => (second < 60 ? 1 : 0.2) }),
    700,
    10_000,
  );
  expect(newKinds(steps)).toEqual([]);
  expect(steps.filter(({ isKept }) => !isKept).map((step) => (step.at - at(0)) / 1000)).toEqual([158, 228, 368, 648]);
});
