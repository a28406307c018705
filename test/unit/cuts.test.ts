import { openStore } from '#store/openStore.ts';
import { allTraces } from '#test/truth/measure.ts';
import type { Trace } from '#trace/trace.ts';
import { contradictionsOf } from '#test/truth/cuts/contradictions.ts';
import { truthOf } from '#test/truth/cuts/truthOf.ts';
import { searchCuts, type Tracing } from '#test/truth/cuts/checkCuts.ts';
import { CUT_RECORDINGS } from '#test/truth/cuts/recording.ts';
import { runs } from '#test/kit/setup/testRuns.ts';
import { expect, test } from 'vitest';
import { traceAll } from './assembleRecorded.ts';

/**
 * Given any part of a network's logs and blocks, FTL must state nothing that the whole recording contradicts. `CUTS_SEED` selects other
 * parts. `CUTS_RUNS` multiplies their number, and adds a larger network.
 */
const seed = Number(process.env['CUTS_SEED'] ?? 1);
const times = Number(process.env['CUTS_RUNS'] ?? 1);

/** Microseconds. */
const LONG_AFTER = Date.parse('2030-01-01T00:00:00Z') * 1000;

const pure: Tracing = (records) => Promise.resolve(traceAll(records, LONG_AFTER).traces);

/** Traces through a real store, which joins shortened IDs, heights and the network itself. */
const stored: Tracing = async (records) => {
  const store = await openStore('sqlite::memory:');
  try {
    await store.append(records);
    return (await allTraces(store)).map((trace) => ({ trace, records }));
  } finally {
    await store.close();
  }
};

/** The last recording has fifty times as many lines, so it is used only if `CUTS_RUNS` is set. */
const recordings = process.env['CUTS_RUNS'] === undefined ? CUT_RECORDINGS.slice(0, -1) : CUT_RECORDINGS;
/** A cut of the incidents recording has five times as many transactions as a cut of any other recording. */
const runsOf = (recording: string) =>
  recording === 'fabric-incidents' ? { pure: runs(20), stored: runs(2) } : { pure: runs(50), stored: runs(4) };

test.for(recordings)(
  'finds no contradiction in %s, and detects the contradictions in an altered trace',
  (recording) => {
    const truth = truthOf(recording);
    expect(truth.traces.flatMap((trace) => contradictionsOf(truth, trace))).toEqual([]);
    const trace = truth.traces.find(({ code, commits }) => code === 'MVCC_READ_CONFLICT' && commits.length > 1)!;
    const [first, ...others] = trace.commits;
    const changed: Trace = {
      ...trace,
      state: 'valid',
      code: 'VALID',
      creator: first!.peer,
      endorsers: ['somebody'],
      commits: [first!, { ...others[0]!, code: 'VALID' }],
      missing: [first!.peer],
      edges: trace.edges.map((edge) => (edge.point === 'deliver' ? { ...edge, from: edge.to } : edge)),
      findings: [{ ...trace.findings.find(({ code }) => code === 'mvcc_conflict')!, message: 'It is in block 999.' }],
    };
    const kinds = new Set(contradictionsOf(truth, changed).map(({ kind }) => kind));
    const expected = ['state', 'code', 'creator', 'endorser', 'commit code', 'missing', 'edge deliver'];
    expect([...kinds].toSorted()).toEqual([...expected, 'facts of mvcc_conflict'].toSorted());
  },
);

test.for(recordings)('makes no false statement from a partial copy of %s', async (recording) => {
  expect(await searchCuts(recording, pure, { seed, numRuns: runsOf(recording).pure * times })).toBeNull();
});

test.for(recordings)('makes no false statement from a partial copy of %s in a store', async (recording) => {
  expect(await searchCuts(recording, stored, { seed, numRuns: runsOf(recording).stored * times })).toBeNull();
});
