import { Select } from 'antd';
import { useSearchParams } from 'react-router';
import type { Answer } from '../shared/api/types.ts';
import { ChartSkeleton } from '../shared/metrics/chartSkeleton.tsx';
import { hasValues } from '../shared/metrics/panel.ts';
import { displayNames } from '../shared/model/names.ts';
import { knownPart } from '../shared/model/range.ts';
import { userText } from '../shared/model/userText.ts';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { loadedLater } from '../shared/parts/loadedLater.tsx';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { chosenWindow, type RangeChoice } from '../shared/range/pageRange.ts';
import { anyMetricTexts } from './anyMetricTexts.ts';
import { twinPanels } from './model/twinPanels.ts';
import { useExposedMetric, useExposedMetrics } from './nodeQueries.ts';

const MetricPanels = loadedLater(
  async () => (await import('../shared/metrics/metricPanels.tsx')).MetricPanels,
  <ChartSkeleton />,
);

/** The API's word for the sum of all series. */
const SUM = '-';

interface Props {
  readonly id: string;
  readonly range: RangeChoice;
  /** The time of the oldest sample, in milliseconds; null if it is unknown. */
  readonly since: number | null;
}

/** `?metric=NAME&by=LABEL&statistic=rate`: any metric that the node exposes, beside the other nodes of its kind. */
export function AnyMetric({ id, range, since }: Props) {
  const text = anyMetricTexts.useText();
  const [params] = useSearchParams();
  const put = usePutAddress();
  const name = params.get('metric');
  const [by, statistic] = [params.get('by'), params.get('statistic') === 'rate' ? 'rate' : 'mean'] as const;
  const exposed = useExposedMetrics(id);
  const choice = name === null ? null : { metric: name, statistic, ...(by !== null && { by }) };
  const chart = useExposedMetric(id, choice, JSON.stringify(range), () => chosenWindow(range, Date.now())!);
  const metric = exposed.data?.items.find((one) => one.name === name);
  return (
    <div className="any-metric">
      <div className="any-metric-choice">
        <Select<string>
          className="any-metric-name"
          aria-label={text('metric')}
          placeholder={text('choose')}
          showSearch={{ optionFilterProp: ['value', 'title'] }}
          allowClear
          loading={exposed.isPending}
          value={name}
          onChange={(value: string | undefined) => put({ metric: value ?? null, by: null, statistic: null })}
          options={(exposed.data?.items ?? []).map((one) => ({ value: one.name, title: userText(one.help) }))}
        />
        {metric !== undefined && metric.labels.length > 0 && (
          <Select
            aria-label={text('split')}
            popupMatchSelectWidth={false}
            value={by ?? chart.data?.by ?? SUM}
            onChange={(value) => put({ by: value })}
            options={[
              { value: SUM, label: text('sum') },
              ...metric.labels.map((label) => ({ value: label, label: text('by', { label }) })),
            ]}
          />
        )}
        {metric?.type === 'histogram' && (
          <Select
            aria-label={text('statistic')}
            popupMatchSelectWidth={false}
            value={statistic}
            onChange={(value) => put({ statistic: value })}
            options={(['mean', 'rate'] as const).map((value) => ({ value, label: text(`${value}Of`) }))}
          />
        )}
      </div>
      {name !== null && (
        <>
          <QueryError query={chart} />
          {chart.data === undefined ? chart.isPending && <ChartSkeleton /> : <Chart chart={chart.data} since={since} />}
        </>
      )}
      {name === null && <QueryError query={exposed} />}
    </div>
  );
}

function Chart({ chart, since }: Pick<Props, 'since'> & { readonly chart: Answer<'getExposedMetric'> }) {
  const text = anyMetricTexts.useText();
  const { metric, how, nodes, moreNodes } = chart;
  const window = { from: Date.parse(chart.from), to: Date.parse(chart.to) };
  const names = displayNames(nodes.map(({ node }) => node));
  const nameOf = (node: string) => names.get(node) ?? node;
  const { panels, hasMore } = twinPanels(chart, nameOf);
  const silent = nodes.filter(({ lines }) => !lines.some(hasValues)).map(({ node }) => nameOf(node));
  const notes = [
    silent.length > 0 && text('silent', { nodes: silent.join(text('comma')) }),
    hasMore && text('moreValues'),
    moreNodes > 0 && text('moreNodes', { count: moreNodes }),
  ].filter(Boolean);
  return (
    <>
      {panels.length > 0 && (
        <MetricPanels panels={panels} window={knownPart(window, since, window.to)} stepMs={chart.stepMs}>
          <span className="muted">
            {userText(metric.help)} {text(how)}
          </span>
        </MetricPanels>
      )}
      {notes.length > 0 && <p className="muted">{notes.join(' ')}</p>}
    </>
  );
}
