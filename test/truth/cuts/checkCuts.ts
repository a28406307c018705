import * as fc from 'fast-check';
import type { RecordedTrace } from '#test/unit/assembleRecorded.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { anyCut } from './anyCut.ts';
import { contradictionsOf } from './contradictions.ts';
import { describeContradiction, type FalseStatement } from './describeCut.ts';
import { type Cut, recordsOfCut, wholeCut } from './cut.ts';
import { type CutRecording, readRecording } from './recording.ts';
import { type RecordedTruth, truthOf } from './truthOf.ts';

/** Makes traces of records, as `traceAll` or a store does. */
export type Tracing = (records: readonly StoredRecord[]) => Promise<readonly Omit<RecordedTrace, 'context'>[]>;

/** Traces the whole recording in the same way, as the reference for a cut. */
export async function wholeTruth(name: CutRecording, tracing: Tracing): Promise<RecordedTruth> {
  const recording = readRecording(name);
  const traced = await tracing(recordsOfCut(recording, wholeCut(recording)));
  return { ...truthOf(name), traces: traced.map(({ trace }) => trace) };
}

/** Returns the false statements in the traces of a cut. */
export async function falseStatements(truth: RecordedTruth, cut: Cut, tracing: Tracing): Promise<FalseStatement[]> {
  const traces = await tracing(recordsOfCut(readRecording(cut.recording), cut));
  return traces.flatMap(({ trace, records: evidence }) =>
    contradictionsOf(truth, trace).map((one) => Object.assign(one, { trace, evidence })),
  );
}

/**
 * The aspects that are compared in the recording of incidents. Findings are left out, because a gateway and an endorser log one failure in
 * different words, and a cut quotes the log that it has.
 */
const OUTCOMES: ReadonlySet<string> = new Set(['transaction', 'state', 'code', 'block', 'policy', 'policy satisfied']);

/**
 * Searches for a cut that makes FTL state something false, and shrinks it.
 * @returns a readable description, or null if there is no such cut
 */
export async function searchCuts(
  recording: CutRecording,
  tracing: Tracing,
  options: { readonly seed: number; readonly numRuns: number },
): Promise<string | null> {
  const truth = await wholeTruth(recording, tracing);
  const counts = ({ kind }: FalseStatement) => recording !== 'fabric-incidents' || OUTCOMES.has(kind);
  const said = async (cut: Cut) => (await falseStatements(truth, cut, tracing)).filter(counts);
  const property = fc.asyncProperty(anyCut(readRecording(recording)), async (cut) => (await said(cut)).length === 0);
  const { counterexample, numShrinks } = await fc.check(property, options);
  if (counterexample === null) {
    return null;
  }
  const [cut] = counterexample;
  const [first] = await said(cut);
  return `${describeContradiction(cut, first!)}\n\nseed ${options.seed}, made smaller ${numShrinks} times\n${JSON.stringify(cut)}`;
}
