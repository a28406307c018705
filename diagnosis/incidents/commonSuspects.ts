import { NOTICE_MS } from '../checks/durations.ts';
import { certaintyOf, spanning } from '../checks/hypothesis.ts';
import { leadOf, provedChange } from '../clues/rankClues.ts';
import { isSymptom } from '../model/explains.ts';
import { byTime, groupsOf, isWithin } from '../signals/time.ts';
import { type Examined, statementOf } from './statement.ts';
import { isOfNode } from '../outages/nodeIncidents.ts';
import { shareOf } from '../harm/statistics.ts';

/** A restart or a symptom leaves open why calls were harmed. */
const hasCause = ({ hypothesis }: Examined): boolean =>
  certaintyOf(hypothesis) === 'established' && !isSymptom(hypothesis) && !hypothesis.ifHarmless;

const costOf = ({ ties }: Examined): number => ties.harmed.length;

/** A fault of a node's settings begins and ends with a brief restart of that node. */
const isRestartOf = ({ hypothesis }: Examined, fault: Examined): boolean =>
  isOfNode(hypothesis) &&
  hypothesis.ifHarmless === 'drop' &&
  fault.hypothesis.severity !== 'warning' &&
  statementOf(fault).nodes.includes(hypothesis.outage.node);

/** Two checks can each explain the same errors, such as by their meaning and by the change that they name. */
const claimsCallsOf = ({ hypothesis }: Examined, { ties }: Examined): boolean =>
  shareOf(ties.harmed, (one) => hypothesis.fit(one) === 'by_cause') > 0.5;

/** Whether the clues of two hypotheses point to the same suspect. Two causes need a proved change in common. */
function haveSameSuspect(first: Examined, next: Examined): boolean {
  const suspectOf = hasCause(first) && hasCause(next) ? provedChange : leadOf;
  const [own, its] = [first, next].map(({ clues }) => suspectOf(clues)?.suspicion?.remedy);
  const isSame = own !== undefined && JSON.stringify(own) === JSON.stringify(its);
  return isSame || [isRestartOf, claimsCallsOf].some((test) => test(first, next) || test(next, first));
}

/** Merges the hypotheses that point to the same suspect, although no check has a hypothesis about that suspect. */
export const withCommonSuspects = (all: readonly Examined[]): Examined[] =>
  groupsOf(
    all.toSorted((a, b) => a.hypothesis.from - b.hypothesis.from),
    (first, next) => isWithin(next.hypothesis.from, first.hypothesis, 0, NOTICE_MS) && haveSameSuspect(first, next),
  ).map((group) => {
    const byCost = group.toSorted((a, b) => costOf(b) - costOf(a));
    // An error that only a few of the calls have does not speak for all of them.
    const main =
      byCost.find(
        (one) => hasCause(one) && (one.hypothesis.nodes.length > 0 || 4 * costOf(one) >= costOf(byCost[0]!)),
      ) ?? byCost[0]!;
    return group.filter((one) => one !== main).reduce(joined, main);
  });

const joined = ({ hypothesis, clues, ties }: Examined, other: Examined): Examined => ({
  hypothesis: spanning(hypothesis, other.hypothesis),
  clues,
  ties: {
    harmed: ties.harmed.concat(other.ties.harmed).toSorted(byTime),
    related: ties.related.concat(other.ties.related),
  },
});
