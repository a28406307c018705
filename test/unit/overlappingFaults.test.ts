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
});

test('the demonstration’s non-deterministic function gets neither the conflicts nor the denied calls of other functions', async () => {
  const store = await importedRecording('demonstration');
  try {
    const { incidents, affected } = await readIncidents(store);
    const place = { stage: 'endorse', organization: null, nodes: [], party: null, chaincode: 'assets' };
    expect(incidents).toMatchObject([{ kind: 'endorsements_differ', nodes: [], place, clues: [] }]);
    const { id, cause } = incidents[0]!;
    const traces = await Promise.all(affected.get(id)!.map((one) => store.trace(one)));
    expect(traces.map((trace) => trace!.function)).toEqual(Array.from({ length: 5 }, () => 'Disagree'));
    expect(english(cause)).toContain('the function Disagree');
    expect(english(textSeenBy({ organizations: ['Org2MSP'] }, cause))).not.toContain('Disagree');
  } finally {
    await store.close();
  }
});
