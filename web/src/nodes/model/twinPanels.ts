import { MAX_LINES } from '#diagnosis/metricPanels.ts';
import type { Answer } from '../../shared/api/types.ts';
import { type ChartPanel, hasValues } from '../../shared/metrics/panel.ts';
import { userText } from '../../shared/model/userText.ts';

type Chart = Pick<Answer<'getExposedMetric'>, 'metric' | 'unit' | 'by' | 'nodes'>;

/** One chart for each value of the label, with a line for each node. A node has the same colour in all of them. */
export function twinPanels({ metric, unit, by, nodes }: Chart, nameOf: (node: string) => string) {
  const lines = nodes.flatMap((one, look) =>
    one.lines.filter(hasValues).map(({ name: value, points }) => ({ value, name: nameOf(one.node), points, look })),
  );
  const panels = Array.from(
    Map.groupBy(lines, ({ value }) => value),
    ([value, own]): ChartPanel => ({
      id: `${metric.name} ${value}`,
      title: by === null ? metric.name : `${by}="${userText(value)}"`,
      unit,
      metric: metric.name,
      lines: own,
      more: 0,
    }),
  );
  return {
    panels: panels.slice(0, MAX_LINES),
    hasMore: panels.length > MAX_LINES || nodes.some(({ more }) => more > 0),
  };
}
