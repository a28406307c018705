import { atOnce } from '#base/steps.ts';
import { printable } from '#collector/blocks/printable.ts';
import { contentValue, cutValue } from '#collector/contents/contentValue.ts';
import type { ContentsSettings } from '#collector/contents/contentsSettings.ts';
import { Masking } from '#collector/contents/masking.ts';
import { valueLine } from '#trace/contents/difference.ts';
import { maskInBatch } from '#trace/contents/masks/maskLarge.ts';
import { type Difference, differencesOf, MAX_VALUE_BYTES, type Show } from './differences.ts';
import type { Judgement } from './judge.ts';
import { bytesOf, type Mismatch } from './outcome.ts';
import type { PastTransaction } from './pastTransaction.ts';
import type { Step } from './requests.ts';
import { SKIP_REASONS, type SkipReason } from './skipReasons.ts';

/** Which transaction a result is about. */
export interface Heading {
  readonly txId: string;
  /** Empty if its first argument is not a name. */
  readonly function: string;
  readonly channel: string;
  readonly block: number;
  /** Its validation code. */
  readonly code: string;
  /** The version of the chaincode definition under which the transaction was endorsed. */
  readonly version: string;
}

/** One line of `--json`. Masks have been applied. */
export interface ReplayResult extends Heading {
  readonly result: 'same' | 'differs' | 'skipped';
  readonly reason?: SkipReason;
  readonly explanation?: string;
  /** The key, collection or chaincode that the reason is about. */
  readonly subject?: string;
  /** The differences between the block and the replay. */
  readonly differences?: readonly Difference[];
  /** The differences between the first run and the second. */
  readonly nondeterministic?: readonly Difference[];
  /** These three fields are set only when a single transaction is replayed. */
  readonly arguments?: readonly string[];
  readonly steps?: readonly ShownStep[];
  readonly returned?: string;
}

export type ShownStep = Omit<Step, 'value'> & { readonly value?: string };

const MAX_DIFFERENCES = 100;

/** @param past null if it cannot be decoded */
export function resultOf(
  heading: Heading,
  past: PastTransaction | null,
  judgement: Judgement,
  settings: ContentsSettings,
): ReplayResult {
  const { run, skip, changes, varying } = judgement;
  const isSame = changes.length + varying.length === 0;
  const result: ReplayResult =
    skip === null
      ? { ...heading, result: isSame ? 'same' : 'differs' }
      : {
          ...heading,
          result: 'skipped',
          reason: skip.reason,
          explanation: SKIP_REASONS[skip.reason],
          ...(skip.subject !== undefined && { subject: printable(skip.subject) }),
        };
  if (past === null || run === null || (isSame && run.steps === null)) {
    return result;
  }
  const { outcome, steps, crash } = run;
  const args = past.input.args.slice(heading.function === '' ? 0 : 1);
  const stepValues = steps?.flatMap(({ value }) => value ?? []) ?? [];
  const others = [...changes, ...varying].flatMap(({ after }) => after ?? []);
  const show = masked(
    past,
    [...args, ...bytesOf(past.outcome), ...bytesOf(outcome), ...run.state.served, ...stepValues, ...others],
    settings,
  );
  const line = (bytes: Uint8Array): string => valueLine(cutValue(show(bytes), settings.maxValueBytes));
  const described = (list: readonly Mismatch[]) =>
    list
      .slice(0, MAX_DIFFERENCES)
      // A crash message comes from FTL, not from the chaincode, so it is not masked.
      .flatMap((one) => differencesOf(one, crash === null ? show : plain))
      .slice(0, MAX_DIFFERENCES);
  return {
    ...result,
    ...(changes.length > 0 && { differences: described(changes) }),
    ...(varying.length > 0 && { nondeterministic: described(varying) }),
    ...(steps !== null && {
      arguments: args.map(line),
      steps: steps.map((step) => shownStep(step, line)),
      ...(outcome.failure === null && { returned: line(outcome.response.payload) }),
    }),
  };
}

function shownStep({ value, ...step }: Step, line: (bytes: Uint8Array) => string): ShownStep {
  return {
    ...step,
    ...(step.key !== undefined && { key: printable(step.key) }),
    ...(step.results && { results: step.results.map(printable) }),
    ...(value && { value: line(value) }),
  };
}

const idOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1');
const plain: Show = (bytes) => contentValue(bytes, MAX_VALUE_BYTES);

/** @param all all values of the transaction, because a mask also hides the copies of a masked value in the other values */
function masked(past: PastTransaction, all: readonly Uint8Array[], settings: ContentsSettings): Show {
  const { accesses } = past.outcome;
  const involved = [...settings.chaincodes, ...accesses.keys()];
  const paths = settings.maskedPaths(involved);
  if (paths.length === 0) {
    return plain;
  }
  const values = new Map(all.map((bytes) => [idOf(bytes), plain(bytes)]));
  const keys = [...accesses.values()].flatMap(({ reads, writes }) => [...reads, ...writes].map(({ key }) => key));
  const masking = atOnce(Masking.of(paths, [...values.values()], keys));
  settings.noteMatches(involved, (path) => masking.hasField(path));
  return (bytes) => maskInBatch(atOnce(masking.apply(values.get(idOf(bytes)) ?? plain(bytes))), masking.soughtCount);
}
