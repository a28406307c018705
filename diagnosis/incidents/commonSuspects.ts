import { NOTICE_MS } from '../signals/durations.ts';
import { spanning, type Hypothesis } from '../hypotheses/hypothesis.ts';
import { uniqueIds } from '../basics/distinct.ts';
import type { Answer } from '../clues/clue.ts';
import { hasCause, haveSameSuspect } from './sameFault.ts';
import { byTime, groupsOf, isWithin } from '../signals/time.ts';
import type { Examined } from './statement.ts';
import { isOfNode } from '../hypotheses/ofNodes/nodeIncidents.ts';
import { quotesIn } from '#trace/texts/mapValues.ts';
import { english } from '#trace/texts/render.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';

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

const costOf = ({ ties }: Examined): number => ties.harmed.length;

/** Merges the hypotheses that point to the same suspect, although no check has a hypothesis about that suspect. */
export const withCommonSuspects = (all: readonly Examined[]): Examined[] =>
  groupsOf(
    all.toSorted((a, b) => a.hypothesis.from - b.hypothesis.from),
    (first, next) => isWithin(next.hypothesis.from, first.hypothesis, 0, NOTICE_MS) && haveSameSuspect(first, next),
  ).map((group) => {
    const byCost = group.toSorted((a, b) => rankOf(b) - rankOf(a) || costOf(b) - costOf(a));
    // An error that only a few of the calls have does not speak for all of them.
    const maxCost = Math.max(...group.map(costOf));
    const isTypical = (one: Examined) => one.hypothesis.nodes.length > 0 || 4 * costOf(one) >= maxCost;
    const main = byCost.find((one) => hasCause(one.hypothesis) && isTypical(one)) ?? byCost[0]!;
    return group.length === 1 ? main : joined(main, group);
  });

/** Two incidents may count the same message or measure the same metric over different periods. */
const topicOf = ({ type, node, text, at }: Answer): string =>
  `${type} ${node} ${type === 'change' ? english(text) : (quotesIn(text)[0]?.replace(/[0-9a-f]{8,}|\d+/g, '') ?? at)}`;

function joined(main: Examined, group: readonly Examined[]): Examined {
  const others = group.filter((one) => one !== main).map(({ hypothesis }) => hypothesis);
  const further = new Map(group.flatMap(({ clues }) => clues).map((clue) => [topicOf(clue), clue]));
  main.clues.forEach((clue) => further.delete(topicOf(clue)));
  return {
    hypothesis: others.reduce(spanning, withOthersOfKind(main.hypothesis, others)),
    proof: main.proof,
    // The further clues were scored for another place, so they must not change what the incident states.
    clues: [...main.clues, ...further.values().map(({ suspicion: _suspicion, ...clue }) => clue)],
    ties: {
      harmed: group.flatMap(({ ties }) => ties.harmed).toSorted(byTime),
      related: group.flatMap(({ ties }) => ties.related),
    },
  };
}

/** Names the other nodes or chaincodes that have the same fault. */
function withOthersOfKind(main: Hypothesis, others: readonly Hypothesis[]): Hypothesis {
  const alike = others.filter(
    ({ kind, nodes, title }) => kind === main.kind && nodes.length > 0 && english(title) !== english(main.title),
  );
  const nodes = uniqueIds([main, ...alike].flatMap((one) => one.nodes));
  const title = TEXTS.more({ title: main.title, count: alike.length });
  const also = TEXTS.also({ titles: { list: alike.slice(0, MAX_TITLES).map((one) => one.title) } });
  return alike.length === 0 ? main : { ...main, nodes, title, cause: paragraph(main.cause, also) };
}
