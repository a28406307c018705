import type { NodeMetrics as Metrics, MonitoringState } from '../shared/api/types.ts';
import { ChartSkeleton } from '../shared/metrics/chartSkeleton.tsx';
import { isOfContainer, withLineNames } from '../shared/metrics/containerPanels.ts';
import { hasValues } from '../shared/metrics/panel.ts';
import { whyNothing } from '../shared/metrics/whyNothing.ts';
import { knownPart } from '../shared/model/range.ts';
import { problemText } from '../shared/model/serverText.ts';
import { formatDateTime, formatWhen } from '../shared/model/time.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { loadedLater } from '../shared/parts/loadedLater.tsx';
import { useNow } from '../shared/parts/useNow.ts';
import { chosenWindow, isChosen, type RangeChoice } from '../shared/range/pageRange.ts';
import { AnyMetric } from './anyMetric.tsx';
import { useNodeMetrics } from './nodeQueries.ts';
import { nodesTexts } from './texts.ts';

// The chart library is loaded only when metrics are shown.
const MetricPanels = loadedLater(
  async () => (await import('../shared/metrics/metricPanels.tsx')).MetricPanels,
  <ChartSkeleton />,
);

const USUAL: RangeChoice = { span: '15m', own: null };

interface Props {
  readonly id: string;
  readonly range: RangeChoice;
  readonly monitoring: MonitoringState | undefined;
}

/** A node's metrics over time, as small charts. */
export function NodeMetrics({ id, range, monitoring }: Props) {
  const text = nodesTexts.useText();
  const chosen = isChosen(range) ? range : USUAL;
  const metrics = useNodeMetrics(id, JSON.stringify(chosen), () => chosenWindow(chosen, Date.now())!);
  const hasSource = monitoring?.metrics === 'prometheus' || monitoring?.items.some((one) => one.id === id) === true;
  // The head of the page already says how to add the missing source.
  if (!hasSource && !metrics.isError && !metrics.data?.panels.some(({ lines }) => lines.some(hasValues))) {
    return null;
  }
  return (
    <section className="panel pad metrics" aria-labelledby="h-metrics">
      <div className="metrics-head">
        <h2 id="h-metrics">{text('metrics')}</h2>
        {metrics.data && <Source metrics={metrics.data} />}
      </div>
      {metrics.isError && (
        <InlineError
          error={metrics.error}
          onRetry={() => void metrics.refetch()}
          {...(metrics.data === undefined ? {} : { rest: text('showing', { time: whenOf(metrics.data.to) }) })}
        />
      )}
      {metrics.data === undefined ? (
        metrics.isPending && <ChartSkeleton />
      ) : (
        <Charts metrics={metrics.data} monitoring={monitoring} />
      )}
      {hasSource && metrics.isSuccess && <AnyMetric id={id} range={chosen} since={sinceOf(metrics.data)} />}
    </section>
  );
}

interface ChartsProps {
  readonly metrics: Metrics;
  readonly monitoring: MonitoringState | undefined;
}

function Charts({ metrics, monitoring }: ChartsProps) {
  const text = nodesTexts.useText();
  const now = useNow(60_000);
  const { since } = metrics;
  const problem = problemText(metrics.problem, metrics.problemTranslations);
  const window = { from: Date.parse(metrics.from), to: Date.parse(metrics.to) };
  if (!metrics.panels.some(({ lines }) => lines.some(hasValues))) {
    const state = monitoring ?? { metrics: metrics.source, items: [] };
    const { why, help } = whyNothing(state, { nodes: [metrics.node], window, since, problem, now });
    return (
      <p className="nothing">
        {why} <span className="muted">{help}</span>
      </p>
    );
  }
  const lack = metrics.panels.some(isOfContainer) ? 'onlyContainers' : 'noNewMetrics';
  return (
    <>
      {problem !== null && <p className="nothing-new">{text(lack, { problem })}</p>}
      <MetricPanels
        panels={metrics.panels.map(withLineNames)}
        window={knownPart(window, sinceOf(metrics), window.to)}
        stepMs={metrics.stepMs}
      />
    </>
  );
}

function Source({ metrics: { source, server, since, panels } }: { readonly metrics: Metrics }) {
  const text = nodesTexts.useText();
  const place = server !== undefined && text('onServer', { server });
  if (panels.some(isOfContainer)) {
    return (
      <span className="muted">
        {text('ofContainers')}
        {text(source === 'prometheus' ? 'fromPrometheus' : 'lastHour')}
        {place}
      </span>
    );
  }
  if (source === 'prometheus') {
    return <span className="muted">{text('fromPrometheus')}</span>;
  }
  return (
    <span className="muted" title={text('olderMetrics')}>
      {text('lastHour')}
      {place}
      {since !== null && <time title={formatDateTime(since)}>{text('since', { time: whenOf(since) })}</time>}
    </span>
  );
}

const sinceOf = ({ since }: Metrics) => (since === null ? null : Date.parse(since));
const whenOf = (iso: string) => formatWhen(iso, Date.now()).replace(/\.\d+$/, '');
