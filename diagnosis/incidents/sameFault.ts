import { NOTICE_MS, STALL_MS } from '../signals/durations.ts';
import { type Hypothesis, isUndisputed } from '../hypotheses/hypothesis.ts';
import { leadOf, provedChange } from '../clues/rankClues.ts';
import { elementOf } from '../hypotheses/elements.ts';
import { isRefutedBy, isSymptom } from '../hypotheses/explains.ts';
import { endOf, overlaps } from '../signals/time.ts';
import { type Examined, statementOf } from './statement.ts';
import { isOfNode } from '../hypotheses/ofNodes/nodeIncidents.ts';
import { shareOf } from '../basics/statistics.ts';
import { partsOf } from '../hypotheses/briefCause.ts';
import { quotesIn } from '#trace/texts/mapValues.ts';
import { isOfContainer } from '../hypotheses/containerEvidence.ts';

const callsOf = ({ harm }: Hypothesis): number => harm?.transactions.length ?? 0;

/** Whether the second hypothesis repeats the first, for another channel, another stage or from other evidence. */
export function isSameFault(root: Hypothesis, other: Hypothesis): boolean {
  // One fault delays some calls and fails others. The harm with more calls describes it.
  const areUnexplained = [root, other].every((one) => one.kind.startsWith('transactions_'));
  if (
    (areUnexplained ? callsOf(root) < callsOf(other) : root.kind !== other.kind) ||
    isOfNode(other) ||
    !overlaps({ from: root.from - STALL_MS, to: endOf(root) + STALL_MS }, other)
  ) {
    return false;
  }
  const [own, its] = [elementOf(root), elementOf(other)];
  const isAtPlace =
    own.nodes.length === 0
      ? (root.channel ?? other.channel) === other.channel ||
        (areUnexplained && Math.abs(root.from - other.from) <= NOTICE_MS)
      : its.nodes.some((id) => own.nodes.includes(id));
  // Repeated errors share one kind, but have many causes.
  return (
    (isOfNode(root) || other.harm !== undefined || (root.isProbed ? false : (other.isProbed ?? areUnexplained))) &&
    isAtPlace &&
    (other.harm === undefined || !isRefutedBy(other.harm, root)) &&
    (root.kind === 'repeated_error' ? root.title.id === other.title.id : own.part === its.part)
  );
}

/** A restart or a symptom leaves open why calls were harmed. */
export const hasCause = (one: Hypothesis) => isUndisputed(one) && !isSymptom(one) && !one.ifHarmless;

/** A fault of a node's settings begins and ends with a brief restart of that node. */
const isRestartOf = ({ hypothesis }: Examined, fault: Examined): boolean =>
  isOfNode(hypothesis) &&
  hypothesis.ifHarmless === 'drop' &&
  fault.hypothesis.severity !== 'warning' &&
  statementOf(fault).nodes.includes(hypothesis.outage.node);

/** Two checks can each explain the same errors, such as by their meaning and by the change that they name. */
const claimsCallsOf = ({ hypothesis }: Examined, { ties }: Examined): boolean =>
  shareOf(ties.harmed, (one) => hypothesis.fit(one) === 'by_cause') > 0.5;

/** The message that a cause quotes first, or the catalogue's explanation. It is the same for all nodes, channels and chaincodes that fail alike. */
const reasonOf = ({ cause }: Hypothesis): string =>
  partsOf(cause)
    .filter((part, index) => part.id.startsWith('cause.') || (index === 0 && quotesIn(part).length > 0))
    .map((part) => [part.id, quotesIn(part)])
    .join();

const failedAlike = (one: Hypothesis, other: Hypothesis): boolean =>
  one.kind === other.kind &&
  // A first, single failure is only suspected, and the same failure soon afterwards confirms it.
  (other.from - one.from <= STALL_MS || (!hasCause(one) && hasCause(other))) &&
  !isOfContainer(one) &&
  // Each crash loop keeps its own counts, and ends at its own time.
  one.kind !== 'node_crashing' &&
  reasonOf(one) !== '' &&
  reasonOf(one) === reasonOf(other);

/** Whether faults of different elements point to the same suspect. Two causes need a proved change in common. */
export function haveSameSuspect(first: Examined, next: Examined): boolean {
  const both = [first.hypothesis, next.hypothesis] as const;
  const suspectOf = both.every(hasCause) ? provedChange : leadOf;
  const [own, its] = [first, next].map(({ clues }) => suspectOf(clues)?.suspicion?.id);
  const isSame =
    (own !== undefined && own === its) ||
    failedAlike(...both) ||
    [isRestartOf, claimsCallsOf].some((test) => test(first, next) || test(next, first));
  // An accusation has its own evidence and its own suspect, which a merge would drop.
  return isSame && both.every(({ accusation }) => accusation === undefined);
}
