import { sleep } from '#base/clock.ts';
import { type Mismatch, mismatches } from './outcome.ts';
import type { PastTransaction } from './pastTransaction.ts';
import type { RunQueue } from './runQueue.ts';
import type { Run, Variant } from './runTransaction.ts';
import { NotInBlocks } from './skipReasons.ts';
import type { TransientProbe } from './transientProbe.ts';

export interface JudgeOptions {
  readonly isTwice: boolean;
  readonly hasSteps: boolean;
  /** The functions that the user has excluded with `--skip`. */
  readonly skip: ReadonlySet<string | null>;
  /** Disables further runs, because in a debugger each run would stop at the same breakpoints. */
  readonly isDebugged: boolean;
  readonly transient: TransientProbe | null;
}

export interface Judgement {
  /** Null if the transaction was not run. */
  readonly run: Run | null;
  /** Why the transaction was skipped. If it is set, `changes` and `varying` are empty. */
  readonly skip: NotInBlocks | null;
  /** The differences between the block and the run. */
  readonly changes: readonly Mismatch[];
  /** The differences between the first run and the second. */
  readonly varying: readonly Mismatch[];
}

/** How many times a changed input must change the outcome, so that random behaviour is not mistaken for the input's effect. */
const CONFIRMATIONS = 4;
/** The pause before the second run, so that a chaincode that reads the time in seconds gets a different value. */
const NEXT_SECOND_MS = 1100;

export const skipped = (skip: NotInBlocks, run: Run | null = null): Judgement => ({
  run,
  skip,
  changes: [],
  varying: [],
});

/** Compares a transaction's run with its block. It skips the transaction if data that blocks lack could explain a difference. */
export async function judge(past: PastTransaction, queue: RunQueue, options: JudgeOptions): Promise<Judgement> {
  const { hasSteps, isDebugged, transient } = options;
  if (options.skip.has(past.envelope.transaction.action.functionName)) {
    return skipped(new NotInBlocks('excluded'));
  }
  if (past.hasPrivateData) {
    return skipped(new NotInBlocks('private_data'));
  }
  let variant: Variant = { hasSteps };
  let run = await queue.run(past, variant);
  if (run.unknown !== null) {
    return skipped(run.unknown, run);
  }
  let changes = mismatches(past.outcome, run.outcome);

  const changedBy = async (input: Variant) =>
    isDebugged || run.crash?.hasExited === false
      ? null
      : runWith(input, run, (more) => queue.run(past, { ...variant, ...more }));

  // Retry as CouchDB, which changes the JSON of values and page bookmarks, because blocks do not name the endorsers' state database.
  const onCouchDb =
    changes.length > 0 && run.crash === null && (run.guess !== null || run.state.differsOnCouchDb)
      ? await changedBy({ isCouchDb: true })
      : null;
  if (onCouchDb?.unknown === null) {
    const remaining = mismatches(past.outcome, onCouchDb.outcome);
    if (remaining.length < changes.length) {
      [run, variant, changes] = [onCouchDb, { ...variant, isCouchDb: true }, remaining];
    }
  }
  if (changes.length > 0) {
    if (run.guess !== null) {
      return skipped(new NotInBlocks(run.guess), run);
    }
    const { failure } = run.outcome;
    if (transient !== null) {
      const probe = transient.isEvident(past, failure)
        ? run
        : await changedBy({ transient: transient.entries(past, failure) });
      if (probe !== null) {
        return skipped(
          probe.unknown?.reason === 'unreachable' ? probe.unknown : new NotInBlocks('transient_data'),
          run,
        );
      }
    }
  }
  if (!options.isTwice || run.crash !== null) {
    return { run, skip: null, changes, varying: [] };
  }
  await sleep(changes.length > 0 ? NEXT_SECOND_MS : 0);
  const again = async (): Promise<Mismatch[]> => {
    const { outcome, unknown } = await queue.run(past, { ...variant, isSecond: true, hasSteps: false });
    return unknown === null ? mismatches(run.outcome, outcome) : [];
  };
  // Run twice more, because two processes that have handled the same calls would agree even if they keep state in memory.
  const [second, third] = [await again(), await again()];
  return { run, skip: null, changes, varying: second.length > 0 ? second : third };
}

/** Runs the transaction with a changed input. Returns that run if the input reliably changes the outcome, and otherwise null. */
async function runWith(input: Variant, first: Run, run: (input: Variant) => Promise<Run>): Promise<Run | null> {
  for (let round = 1; ; round++) {
    const changed = await run(input);
    if (mismatches(first.outcome, changed.outcome).length === 0) {
      return null;
    }
    const control = await run({});
    if (control.unknown === null && mismatches(first.outcome, control.outcome).length > 0) {
      return null;
    }
    if (round === CONFIRMATIONS) {
      return changed;
    }
  }
}
