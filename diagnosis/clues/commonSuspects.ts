import { quotesIn } from '#trace/texts/mapValues.ts';
import { english } from '#trace/texts/render.ts';
import { uniqueIds } from '../basics/distinct.ts';
import type { Relation } from '../basics/relations.ts';
import { shareOf } from '../basics/statistics.ts';
import { type Group, spanning } from '../observations/group.ts';
import { isClear, isSymptom, outageOf } from '../observations/observation.ts';
import { locatedAt } from '../harm/locate.ts';
import { canHarm, canProduce } from '../relations/canProduce.ts';
import type { Ties } from '../relations/tieTransactions.ts';
import { NOTICE_MS, STALL_MS } from '../signals/durations.ts';
import { byTime, groupsOf, isWithin } from '../signals/time.ts';
import type { Answer } from './clue.ts';
import { leadOf, provedChange } from './rankClues.ts';

/** A group with its transactions and its ranked clues. */
export interface Examined {
  readonly group: Group;
  readonly ties: Ties;
  readonly clues: readonly Answer[];
}

/** A restart or a symptom leaves open why calls were harmed. */
const hasCause = (one: Group) => isClear(one) && !isSymptom(one) && !one.ifHarmless;

/** A fault of a node's settings begins and ends with a brief restart of that node. */
function isRestartOf({ group }: Examined, fault: Examined): boolean {
  const nodes = [...fault.group.nodes, ...(provedChange(fault.clues)?.suspicion!.suspects ?? [])];
  const node = outageOf(group)?.node;
  return (
    node !== undefined && group.ifHarmless === 'drop' && fault.group.severity !== 'warning' && nodes.includes(node)
  );
}

/** Two observations can each show the same errors, such as by their meaning and by the change that they name. */
const claimsCallsOf = ({ group }: Examined, { ties }: Examined): boolean =>
  shareOf(ties.harmed, (one) => group.fit(one) === 'by_cause' && canProduce(group, locatedAt(one, null))) > 0.5;

const canHarmCallsOf = ({ group }: Examined, { group: other }: Examined): boolean =>
  other.harm === undefined ? !hasCause(other) : canHarm(group, other.harm);

const failedAlike = (one: Group, other: Group): boolean =>
  one.kind === other.kind &&
  // A first, single failure is ambiguous, and the same failure soon afterwards confirms it.
  (other.from - one.from <= STALL_MS || (!hasCause(one) && hasCause(other))) &&
  // Each crash loop keeps its own counts, and ends at its own time.
  one.kind !== 'node_crashing' &&
  one.error !== undefined &&
  one.error.key === other.error?.key;

/** Why faults of different elements share a notification; null if they do not. Only a symptom or a restart gives way to a log message. */
export function relationOf(first: Examined, next: Examined): Relation | null {
  const both = [first.group, next.group] as const;
  // An accusation has its own evidence and its own suspect, which a merge would drop. What began as a notice explains no other harm.
  if (both.some(({ accusation, main }) => accusation !== undefined || main.ifHarmless === 'notice')) {
    return null;
  }
  const suspectOf = both.some((one) => isSymptom(one) || one.ifHarmless === 'drop') ? leadOf : provedChange;
  const [own, its] = [first, next].map(({ clues }) => suspectOf(clues)?.suspicion?.id);
  const holds = (test: typeof isRestartOf) => test(first, next) || test(next, first);
  if (failedAlike(...both) || holds(claimsCallsOf)) {
    return 'error';
  }
  if (holds(isRestartOf)) {
    return 'restart';
  }
  // A change can harm calls in several ways, unless it is one of a policy. Any other suspect must be able to produce the calls of both groups.
  const isOneCause = () =>
    [first, next].every(({ group, clues }) => provedChange(clues) !== undefined && group.kind !== 'policy_changed') ||
    both.every(({ harm }) => harm === undefined) ||
    holds(canHarmCallsOf);
  return own !== undefined && own === its && isOneCause() ? 'clue' : null;
}

/** A fault that is still open or critical describes a set best, and a mere restart worst. */
const rankOf = ({ group }: Examined): number =>
  group.type === 'outage' && group.ifHarmless
    ? 0
    : 1 + 2 * Number(group.to === null) + Number(group.severity === 'critical');

const costOf = ({ ties }: Examined): number => ties.harmed.length;

/** Lets groups share a notification if no dependency connects them, but an error, a clue or a restart does. */
export const withCommonSuspects = (all: readonly Examined[]): Examined[] =>
  groupsOf(
    all.toSorted((a, b) => a.group.from - b.group.from),
    (first, next) => isWithin(next.group.from, first.group, 0, NOTICE_MS) && relationOf(first, next) !== null,
  ).map((set) => {
    const byCost = set.toSorted((a, b) => rankOf(b) - rankOf(a) || costOf(b) - costOf(a));
    // An error that only a few of the calls have does not speak for all of them.
    const maxCost = Math.max(...set.map(costOf));
    const isTypical = (one: Examined) => one.group.nodes.length > 0 || 4 * costOf(one) >= maxCost;
    const main = byCost.find((one) => hasCause(one.group) && isTypical(one)) ?? byCost[0]!;
    return set.length === 1 ? main : joined(main, set);
  });

/** Two incidents may count the same message or measure the same metric over different periods. */
const topicOf = ({ type, node, text, at }: Answer): string =>
  `${type} ${node} ${type === 'change' ? english(text) : (quotesIn(text)[0]?.replace(/[0-9a-f]{8,}|\d+/g, '') ?? at)}`;

/** Whether a group has the same kind of fault at other nodes or in another chaincode. */
export const isAlike = ({ main }: Group, other: Group): boolean =>
  other.kind === main.kind &&
  other.nodes.length > 0 &&
  (other.nodes.join() !== main.nodes.join() || other.element?.chaincode !== main.element?.chaincode);

export const tiesOfAll = (set: readonly Examined[]): Examined['ties'] => ({
  harmed: set.flatMap(({ ties }) => ties.harmed).toSorted(byTime),
  related: set.flatMap(({ ties }) => ties.related),
});

function joined(main: Examined, set: readonly Examined[]): Examined {
  const others = set.filter((one) => one !== main);
  const relationTo = (one: Examined) =>
    [main, ...others]
      .filter((other) => other !== one)
      .map((other) => (other.group.from <= one.group.from ? relationOf(other, one) : relationOf(one, other)))
      .find((relation) => relation !== null) ?? 'clue';
  const group = others.reduce((all, one) => spanning(all, one.group, relationTo(one)), main.group);
  const alike = others.filter((one) => isAlike(main.group, one.group));
  const further = new Map(set.flatMap(({ clues }) => clues).map((clue) => [topicOf(clue), clue]));
  main.clues.forEach((clue) => further.delete(topicOf(clue)));
  return {
    group:
      alike.length === 0 ? group : { ...group, nodes: uniqueIds([main, ...alike].flatMap((one) => one.group.nodes)) },
    // The further clues were scored for another place, so they must not change what the incident states.
    clues: [...main.clues, ...further.values().map(({ suspicion: _suspicion, ...clue }) => clue)],
    ties: tiesOfAll(set),
  };
}
