import { expect, test } from 'vitest';
import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { textSeenBy } from '#store/visible/hideText.ts';
import { importedRecording } from '#test/kit/collector/importedRecording.ts';
import { addScore, emptyScore, recordsIn, VIEWS } from '#test/kit/overlaps/score.ts';
import { simulateOverlap } from '#test/kit/overlaps/simulation.ts';
import { simulationSeeds } from '#test/kit/simulation/seeds.ts';
import { incidentsOf } from '#test/truth/incidents/incidentsOf.ts';
import { english } from '#trace/texts/render.ts';

test('incidents count their own calls and name true places when faults overlap, with all sources and as each member', async () => {
  const score = emptyScore();
  for (const seed of simulationSeeds(14)) {
    const generated = simulateOverlap(seed);
    for (const view of VIEWS) {
      addScore(score, generated, view, await incidentsOf(recordsIn(generated, view)), `TEST_SEED=${seed}`);
    }
  }
  const mistakes = score.mistakes.join('\n');
  expect(score.own / score.counted, mistakes).toBeGreaterThanOrEqual(0.99);
  expect(score.kept / score.visible, mistakes).toBeGreaterThanOrEqual(0.9);
  expect([score.falsePlaces, score.falseTotals], mistakes).toEqual([0, 0]);
  expect(score.rightSides / score.incidents, mistakes).toBeGreaterThanOrEqual(0.85);
  expect(score.wrongSides / score.incidents, mistakes).toBeLessThanOrEqual(0.02);
});

test('a member that is cut off from the orderers finds the fault at its own peers, and counts its failed submissions', async () => {
  const generated = simulateOverlap(2);
  const cut = generated.faults.find(({ kind }) => kind === 'link_cut')!;
  const nodes = cut.cutOff!.map(({ id }) => id);
  // A gateway's log names the channel only of the calls that the gateway endorses itself.
  const failed = generated.calls.filter(
    ({ outcome, causes, chaincode, gateway }) =>
      outcome === 'rejected' && causes.includes(cut) && chaincode.endorsers.includes(gateway.msp),
  );
  const { incidents } = await incidentsOf(recordsIn(generated, cut.cutOff![0]!.msp));
  const duplicates = generated.faults.find(({ kind }) => kind === 'duplicate_workers')!;
  expect(incidents.toSorted((a, b) => b.place.nodes.length - a.place.nodes.length)).toMatchObject([
    { place: { nodes, party: 'own' }, transactions: { rejected: failed.length }, isCountPartial: true },
    { place: { stage: 'commit', organization: duplicates.place.organizations![0] }, transactions: { rejected: 0 } },
  ]);
});

test('the demonstration’s non-deterministic function gets neither the conflicts nor the denied calls of other functions', async () => {
  const store = await importedRecording('demonstration');
  try {
    const { incidents, affected } = await readIncidents(store);
    const place = { stage: 'endorse', organization: null, nodes: [], party: null, chaincode: 'assets' };
    expect(incidents).toMatchObject([{ kind: 'endorsements_differ', nodes: [], place, clues: [] }]);
    const { id, cause, isCountPartial } = incidents[0]!;
    expect(isCountPartial).toBeUndefined();
    const traces = await Promise.all(affected.get(id)!.map((one) => store.trace(one)));
    expect(traces.map((trace) => trace!.function)).toEqual(Array.from({ length: 5 }, () => 'Disagree'));
    expect(english(cause)).toContain('the function Disagree');
    expect(english(textSeenBy({ organizations: ['Org2MSP'] }, cause))).not.toContain('Disagree');
  } finally {
    await store.close();
  }
});
