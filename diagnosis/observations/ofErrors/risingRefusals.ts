import { refusalScrapes } from '#trace/checkpoints/counterScrapes.ts';
import { nodeOfTarget, selectorOf } from '#trace/metrics/metricLabels.ts';
import { seriesOfKey } from '#trace/metrics/metricSeries.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { seenAt } from '../../signals/seen.ts';
import { observedAt, type Observer } from '../observation.ts';
import { noveltiesOf, QUIET_MS } from './novelty.ts';

const TEXTS = defineTexts('incident.risingRefusals', {
  began: ['The counter `{metric}` of {node} began to rise', '{node} 的计数器 `{metric}` 开始上升'],
});

/** Finds a counter of refusals, drops or evictions that has begun to rise. It needs no harmed call and no log. */
export const risingRefusals: Observer = ({ timeline }) => {
  const { metrics, nodes } = timeline.evidence;
  return (metrics === undefined ? [] : refusalScrapes(metrics)).flatMap(({ target, increases, since, until }) =>
    [...Map.groupBy(increases, ({ key }) => key)].flatMap(([key, all]) => {
      // When the scrapes end, nothing shows that the counter still rises.
      const watched = { from: since, to: Math.max(until, timeline.at - QUIET_MS) };
      return noveltiesOf(all, watched).map(({ from, to, occurrences, hasBecomeUsual }) => {
        const [node, series] = [nodeOfTarget(target, nodes), seriesOfKey(key)];
        const [selector, channel] = [selectorOf(series), series.labels['channel'] || null];
        const text = TEXTS.began({ node: { node }, metric: { quote: selector, by: node } });
        return observedAt(timeline, [node], {
          type: 'counter',
          fact: { selector, increases: occurrences, hasBecomeUsual },
          kind: 'refusals_rising',
          severity: 'warning',
          ifHarmless: 'notice',
          channel,
          subject: `${node} ${selector}`,
          from,
          to,
          error: { id: undefined, key: selector },
          evidence: [{ ...seenAt(from, node, text), about: { channel } }],
        });
      });
    }),
  );
};
