import { memoised } from '#base/memoised.ts';
import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import { chunksIn, type StoredChunk, unpack } from '#trace/checkpoints/metricHistory.ts';
import { STEP_MS } from '#trace/metrics/metricChunk.ts';
import { type MetricSeries, seriesIn } from '#trace/metrics/metricSeries.ts';
import { nodeOfTarget, selectorOf } from '#trace/metrics/metricLabels.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { wordingOf } from '#trace/texts/mapValues.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { median, shareOf } from '../../basics/statistics.ts';
import { between, durationValue, endOf, groupedBy } from '../../signals/time.ts';
import type { Answer, Question } from '../clue.ts';
import { BASELINE_MS, deviationOf } from './deviation.ts';
import { countsFailures, MEANINGS, NOISE, PER_KEY, RESTATES } from './metricWords.ts';
import type { Scene } from '../../harm/scene.ts';

const TEXTS = defineTexts('clue.metric', {
  rose: ['On {node}, {what} rose', '{node} 上{what}上升'],
  fell: ['On {node}, {what} fell', '{node} 上{what}下降'],
  changed: [
    'On {node}, {what} was {value} instead of the usual {usual}',
    '在 {node} 上，{what}为 {value}，而通常为 {usual}',
  ],
  appeared: ['On {node}, {what} was {value}', '在 {node} 上，{what}为 {value}'],
  clue: ['{statement} (`{metric}`).', '{statement}（`{metric}`）。'],
  steady: [
    'It was as usual on {count} other nodes.',
    '其他 {count} 个节点上该指标正常。',
    'It was as usual on another node.',
  ],
  shared: [
    'It also deviated on {count} other nodes.',
    '其他 {count} 个节点上也有偏离。',
    'It also deviated on another node.',
  ],
  perMinute: ['{value} a minute', '每分钟 {value} 次'],
  rate: ['the rate of {words}', '{words} 的速率'],
  mean: ['the mean {words}', '{words} 的平均值'],
  gauge: ['the value of {words}', '{words} 的值'],
});

/** Only the start of a long incident is examined, so its clues settle and cost nothing afterwards. */
const MAX_PERIOD_MS = 5 * MINUTE_MS;
const MAX_ANSWERS = 3;
const MAX_SIBLINGS = 3;
/** A step explains a delay only if it grew by this share of the harmed calls' duration. */
const MIN_DELAY_SHARE = 0.1;
const KEYS_PER_CALL = 5;

type Compared = MetricSeries & { readonly deviation: ReturnType<typeof deviationOf> };
/** The results for the periods that end in a chunk. */
const resultsOf = memoised((_chunk: StoredChunk) => new Map<string, Compared[][]>());

/** Returns the series of all nodes for each selector that deviates on some node. */
function compare(all: readonly StoredChunk[], from: number, to: number): Compared[][] {
  const chunks = chunksIn(all, from - BASELINE_MS, to + MINUTE_MS);
  const results = chunks.length === 0 ? undefined : resultsOf(chunks.at(-1)!);
  const key = [from, to, ...chunks.map(({ checksum }) => checksum)].join();
  if (results?.has(key) === false) {
    const compared = seriesIn(chunks.map(({ packed }) => unpack(packed))).map((one) => {
      const deviation = deviationOf(one, from, to);
      return Object.assign(one, { deviation, points: between(one.points, from - 2 * MINUTE_MS, to + MINUTE_MS) });
    });
    const odd = [...Map.groupBy(compared, selectorOf).values()].filter((alike) => alike.some((one) => one.deviation));
    results.set(key, odd);
  }
  return results?.get(key) ?? [];
}

/** Which metrics deviate from their own past, and from the same metric of the other nodes? */
export const deviatingMetrics: Question = ({ timeline: { evidence } }) => {
  const nodeOf = memoised((target: MetricSeries['target']) => nodeOfTarget(target, evidence.nodes));
  return (scene) => {
    // Metrics only count such refusals again, and would single out the gateway that the clients happened to call.
    if (
      scene.isOfRequests &&
      scene.place.stage === 'endorse' &&
      scene.transactions.every(({ summary }) => summary.block === null)
    ) {
      return [];
    }
    const to = Math.min(endOf(scene), scene.from + MAX_PERIOD_MS) + STEP_MS;
    const isOnChannel = (channel = '') => channel === '' || (scene.channel ?? channel) === channel;
    // Nodes served every call of an invalid transaction, so a rate counts the failures or the work of other calls.
    const areInvalid = shareOf(scene.transactions, ({ summary }) => summary.state === 'invalid') === 1;
    const found = compare(evidence.metrics ?? [], scene.from, to).flatMap((alike) => {
      const all = alike.map((one) => Object.assign(one, { node: nodeOf(one.target) }));
      return all
        .filter((one) => one.deviation && isOnChannel(one.labels['channel']) && !NOISE.test(selectorOf(one)))
        .filter((one) => !(areInvalid && one.how === 'rate'))
        .map((one) => answerOf(scene, one, all));
    });
    // Many series measure the same thing, so only the best of them is named.
    const ranked = found.toSorted((a, b) => b.answer.score - a.answer.score);
    const byMeaning = groupedBy(ranked, ({ meaning }) => meaning);
    return byMeaning.map(([best]) => best!.answer).slice(0, MAX_ANSWERS);
  };
};

type OfNode = Compared & { readonly node: string };

const callSecondsOf = memoised(({ transactions }: Scene) =>
  median(transactions.slice(0, 1000).map(({ summary }) => (summary.durationUs ?? 0) / 1e6)),
);

/** A slightly longer step does not explain a delay, and a rate that falls or follows the load does not explain anything. */
function isMinor(scene: Scene, series: MetricSeries, change: number): boolean {
  if (series.how === 'mean') {
    const repeats = PER_KEY.test(series.name) ? KEYS_PER_CALL : 1;
    return change * repeats < MIN_DELAY_SHARE * Math.max(1, callSecondsOf(scene));
  }
  return series.how === 'rate' && (change < 0 || (RESTATES.test(series.name) && !countsFailures(series)));
}

const countNodes = (all: readonly OfNode[]) => new Set(all.map(({ node }) => node)).size;

function answerOf(scene: Scene, own: OfNode, all: readonly OfNode[]): { meaning: unknown; answer: Answer } {
  const { node, how, name, labels } = own;
  const { at, usual, value, isNew, hasRecovered } = own.deviation!;
  const [selector, change] = [selectorOf(own), value - (usual ?? 0)];
  const fallback = () => TEXTS[how]({ words: name.replaceAll('_', ' ') });
  const [, words = fallback, nextStep] = MEANINGS.find(([pattern]) => pattern.test(selector)) ?? [];
  const siblings = all.filter((one) => one.node !== node);
  const steady = countNodes(siblings.filter(({ deviation }) => deviation === null));
  const shared = countNodes(siblings.filter(({ deviation }) => deviation));
  const { nodes, organization } = scene.place;
  const isOfOrganization = organization !== null && organization === mspIdOf(node);
  const isAtPlace = nodes.length > 0 ? nodes.includes(node) : isOfOrganization || scene.involved.has(node);
  // The gauges that locate a fault count members, and more members are no fault.
  const locates = nextStep !== undefined && (how !== 'gauge' || change < 0) && scene.isRefused !== true;
  const match = (isAtPlace ? 0.45 : 0.25) + 0.1 * [isNew, hasRecovered, steady > shared].filter(Boolean).length;
  const isVague = RESTATES.test(name) || words === fallback;
  const weight = isMinor(scene, own, change) ? 0.3 : locates ? 1 : isVague ? 0.45 : 0.6;
  // Among equal matches, the greater change comes first.
  const score = match * weight + (0.01 * Math.abs(change)) / Math.max(value, usual ?? 0);
  const { method = 'Broadcast', code = '', status = code } = labels;
  const subject = { node: { node }, what: words({ method, status }) };
  const figures = { ...subject, value: figureOf(own, value) };
  const statement =
    usual === null ? TEXTS.appeared(figures) : TEXTS.changed({ ...figures, usual: figureOf(own, usual) });
  const others = shared > 0 ? TEXTS.shared({ count: shared }) : steady > 0 ? TEXTS.steady({ count: steady }) : null;
  const title = TEXTS[change > 0 ? 'rose' : 'fell'](subject);
  const text = TEXTS.clue({ statement, metric: { quote: selector, by: node } });
  const answer: Answer = {
    type: 'metric',
    at,
    node,
    score,
    text: paragraph(text, others),
    records: [],
    about: { channel: labels['channel'] || null },
    series: [own, ...siblings.slice(0, MAX_SIBLINGS)].map((one) => ({
      node: one.node,
      points: one.points.map((point) => [point.at, rounded(point.value, 3)]),
    })),
    ...(weight === 1 &&
      isAtPlace && { suspicion: { id: `${node} ${name}`, name: title, reasons: [text], test: nextStep!(subject) } }),
  };
  return { meaning: wordingOf(subject.what), answer };
}

const rounded = (value: number, digits = 2) => Number(value.toPrecision(digits));

function figureOf({ how, name }: MetricSeries, value: number) {
  if (how === 'mean' && /duration|time|latency/.test(name)) {
    return durationValue(rounded(value) * SECOND_MS);
  }
  return how === 'rate' && !name.includes('_seconds')
    ? TEXTS.perMinute({ value: rounded(value * 60) })
    : rounded(value, 3);
}
