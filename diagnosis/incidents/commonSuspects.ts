import { NOTICE_MS, STALL_MS } from '../checks/durations.ts';
import { certaintyOf, spanning, type Hypothesis, uniqueIds } from '../checks/hypothesis.ts';
import { leadOf, provedChange } from '../clues/rankClues.ts';
import { isSymptom } from '../model/explains.ts';
import { byTime, groupsOf, isWithin } from '../signals/time.ts';
import { type Examined, statementOf } from './statement.ts';
import { isOfNode } from '../outages/nodeIncidents.ts';
import { shareOf } from '../harm/statistics.ts';
import { partsOf } from './briefCause.ts';
import { quotesIn } from '#trace/texts/mapValues.ts';
import { english } from '#trace/texts/render.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { isOfContainer } from './containerEvidence.ts';

const TEXTS = defineTexts('incident.alike', {
  more: [
    '{title} (and {count} similar faults)',
    '{title}（另有 {count} 个类似故障）',
    '{title} (and {count} similar fault)',
  ],
  also: ['Similar faults: {titles}.', '类似故障：{titles}。'],
});
const MAX_TITLES = 5;

/** A fault that is still open or critical describes a group best, and a mere restart worst. */
const rankOf = ({ hypothesis }: Examined): number =>
  isOfNode(hypothesis) && hypothesis.ifHarmless
    ? 0
    : 1 + 2 * Number(hypothesis.to === null) + Number(hypothesis.severity === 'critical');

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

/** The message that a cause quotes first, or the catalogue's explanation. It is the same for all nodes, channels and chaincodes that fail alike. */
function reasonOf({ hypothesis: { cause } }: Examined): string | null {
  const parts = partsOf(cause).filter(
    (part, index) => part.id.startsWith('cause.') || (index === 0 && quotesIn(part).length > 0),
  );
  return parts.length === 0 ? null : parts.map((part) => [part.id, quotesIn(part)]).join();
}

const failedAlike = (one: Examined, other: Examined): boolean =>
  one.hypothesis.kind === other.hypothesis.kind &&
  // A first, single failure is only suspected, and the same failure soon afterwards confirms it.
  (Math.abs(one.hypothesis.from - other.hypothesis.from) <= STALL_MS || (!hasCause(one) && hasCause(other))) &&
  !isOfContainer(one.hypothesis) &&
  // Each crash loop keeps its own counts, and ends at its own time.
  [one, other].every(({ hypothesis }) => hypothesis.kind !== 'node_crashing') &&
  reasonOf(one) !== null &&
  reasonOf(one) === reasonOf(other);

/** Whether the clues of two hypotheses point to the same suspect. Two causes need a proved change in common. */
function haveSameSuspect(first: Examined, next: Examined): boolean {
  // An accusation has its own evidence and its own suspect, which a merge would drop.
  if (first.hypothesis.accusation !== undefined || next.hypothesis.accusation !== undefined) {
    return false;
  }
  const suspectOf = hasCause(first) && hasCause(next) ? provedChange : leadOf;
  const [own, its] = [first, next].map(({ clues }) => suspectOf(clues)?.suspicion?.id);
  const isSame = own !== undefined && own === its;
  return (
    isSame ||
    failedAlike(first, next) ||
    [isRestartOf, claimsCallsOf].some((test) => test(first, next) || test(next, first))
  );
}

/** Merges the hypotheses that point to the same suspect, although no check has a hypothesis about that suspect. */
export const withCommonSuspects = (all: readonly Examined[]): Examined[] =>
  groupsOf(
    all.toSorted((a, b) => a.hypothesis.from - b.hypothesis.from),
    (first, next) => isWithin(next.hypothesis.from, first.hypothesis, 0, NOTICE_MS) && haveSameSuspect(first, next),
  ).map((group) => {
    const byCost = group.toSorted((a, b) => rankOf(b) - rankOf(a) || costOf(b) - costOf(a));
    // An error that only a few of the calls have does not speak for all of them.
    const main =
      byCost.find(
        (one) =>
          hasCause(one) && (one.hypothesis.nodes.length > 0 || 4 * costOf(one) >= Math.max(...group.map(costOf))),
      ) ?? byCost[0]!;
    const others = group.filter((one) => one !== main);
    return others.reduce(joined, {
      ...main,
      hypothesis: withOthersOfKind(
        main.hypothesis,
        others.map(({ hypothesis }) => hypothesis),
      ),
    });
  });

/** Names the other nodes or chaincodes that have the same fault. */
function withOthersOfKind(main: Hypothesis, others: readonly Hypothesis[]): Hypothesis {
  const alike = others.filter(
    ({ kind, nodes, title }) => kind === main.kind && nodes.length > 0 && english(title) !== english(main.title),
  );
  if (alike.length === 0) {
    return main;
  }
  return {
    ...main,
    nodes: uniqueIds([main, ...alike].flatMap(({ nodes }) => nodes)),
    title: TEXTS.more({ title: main.title, count: alike.length }),
    cause: paragraph(
      main.cause,
      TEXTS.also({ titles: { list: alike.slice(0, MAX_TITLES).map(({ title }) => title) } }),
    ),
  };
}

const joined = ({ hypothesis, clues, ties }: Examined, other: Examined): Examined => ({
  hypothesis: spanning(hypothesis, other.hypothesis),
  clues,
  ties: {
    harmed: ties.harmed.concat(other.ties.harmed).toSorted(byTime),
    related: ties.related.concat(other.ties.related),
  },
});
