import { splitAtChaincodeText } from '../causes/chaincodeText.ts';
import { causeOf } from '../causes/findCause.ts';
import type { ErrorGroup } from '../basics/incident.ts';
import { errorKey, innermostError } from '../signals/innermostError.ts';
import type { ReadTransaction, TransactionError } from '../signals/readTransaction.ts';
import { isoOf } from '../signals/time.ts';
import { commonValues } from '../basics/statistics.ts';
import { failureOfCall, lastError, STATED_MODES } from './failureModes.ts';

/** Fewer calls with the same reason may be chance, so they do not become a harm of their own. */
export const MIN_CALLS = 4;
/** A key is hot if this share of the conflicts is on it. */
const HOT_SHARE = 1 / 3;
const MAX_GROUPS = 8;

/** Whether an error gives a reason, and does not just say that a node was missing or late. */
const givesReason = ({ failure, says, message }: TransactionError): boolean =>
  failure === null && !says.has('timed_out') && causeOf(message)?.isAmbiguous !== true;

/** The error in which an endorser says why it refused the call. */
export const refusalOf = ({ errors, summary, submittedAfter }: ReadTransaction): TransactionError | undefined =>
  summary.block === null && submittedAfter === null ? errors.find(givesReason) : undefined;

/** Equal for calls that were refused for the same reason, also where nodes word it differently. Null if no error gives a reason. */
export function reasonOf(call: ReadTransaction): string | null {
  const isAmbiguousDenial = failureOfCall(call) === 'denied' && refusalOf(call) === undefined;
  const message = (isAmbiguousDenial || failureOfCall(call) === 'chaincode_error' ? lastError(call) : refusalOf(call))
    ?.message;
  const known = message === undefined ? null : causeOf(message)?.id;
  return known === undefined || known === 'chaincode_error' ? errorKey(message!) : known;
}

const keysOf = (call: ReadTransaction): string[] =>
  failureOfCall(call) === 'conflict' ? call.conflictKeys.map((key) => JSON.stringify(key)) : [];

/**
 * Separates the calls that were refused for a common reason, or that conflicted on a hot key, so that two faults at once stay two. The
 * other calls stay together, unless only some of them give a reason.
 */
export function splitByReason(calls: readonly ReadTransaction[]): ReadTransaction[][] {
  const [hotKey = ''] = commonValues(calls, keysOf, HOT_SHARE);
  const reasons = new Map(calls.map((call) => [call, keysOf(call).includes(hotKey) ? hotKey : reasonOf(call)]));
  const groups = Map.groupBy(calls, (call) => reasons.get(call));
  const commonReason = (call: ReadTransaction) =>
    (groups.get(reasons.get(call))!.length >= MIN_CALLS ? reasons.get(call) : null) ??
    [...STATED_MODES, 'unordered'].find((mode) => mode === failureOfCall(call));
  return [...Map.groupBy(calls, commonReason).values()];
}

/** A gateway's own error only sums up the errors of the nodes that it called. The last of those ended the call. */
const decisiveError = (call: ReadTransaction): TransactionError | undefined =>
  refusalOf(call) ?? call.errors.findLast(({ called }) => called !== null) ?? call.errors.at(-1);

export const keyOfGroup = ({ stage, node, error }: Pick<ErrorGroup, 'stage' | 'node' | 'error'>): string =>
  `${stage} ${node} ${errorKey(error)}`;

/** The largest groups come first. */
export const largestGroups = (groups: readonly ErrorGroup[]): ErrorGroup[] =>
  groups.toSorted((a, b) => b.count - a.count || a.at.localeCompare(b.at)).slice(0, MAX_GROUPS);

/** Counts failed calls by their innermost error, its stage and its node. @param calls sorted by start */
export function errorGroupsOf(calls: readonly ReadTransaction[]): ErrorGroup[] {
  const failures = calls.flatMap((call): ErrorGroup | [] => {
    // The errors of a call that was not sampled are those of a similar call.
    const isCounted = call.isSampled && call.summary.state === 'rejected';
    const logged = isCounted ? decisiveError(call) : undefined;
    if (logged === undefined) {
      return [];
    }
    const { at, by, called, isOfOrdering, message, record } = logged;
    const [stage, error] = [isOfOrdering ? 'order' : 'endorse', innermostError(message)] as const;
    const group = { at: isoOf(at), stage, node: called ?? by, error, count: 1, records: [record] };
    return splitAtChaincodeText(message) === null ? { ...group, isOfNode: true } : group;
  });
  const groups = Map.groupBy(failures, keyOfGroup).values();
  return largestGroups(Array.from(groups, (alike) => ({ ...alike[0]!, count: alike.length })));
}
