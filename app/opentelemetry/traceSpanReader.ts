import { TraceExplainer } from '#diagnosis/traces/traceExplainer.ts';
import { withoutChaincodeText } from '#store/visible/withoutChaincodeText.ts';
import { traceWithoutValues } from '#trace/contents/endorsedValues.ts';
import type { ReadableSpan } from '@opentelemetry/sdk-trace';
import type { TraceKey } from '#trace/search/traceQuery.ts';
import type { IncidentSource } from '#diagnosis/incidents/readIncidents.ts';
import type { Trace } from '#trace/trace.ts';
import { applicationLinks } from './applicationLinks.ts';
import { Resources } from './resources.ts';
import { type SpanSettings, spansOf } from './spansOf.ts';
import { tracePath } from '#trace/pagePaths.ts';

/** How a network appears in spans. */
export interface NetworkSettings {
  /** Null if it has no name. */
  readonly network: string | null;
  /** Address of FTL's page in browsers; null if it is unknown. */
  readonly publicUrl: string | null;
}

export interface TraceSpans {
  readonly trace: Trace;
  readonly spans: readonly ReadableSpan[];
}

/** Reads traces and converts them to spans. Use one object for the traces that are sent together. */
export class TraceSpanReader {
  readonly #store: IncidentSource;
  readonly #explainer: TraceExplainer;
  readonly #settings: SpanSettings;

  constructor(store: IncidentSource, { network, publicUrl }: NetworkSettings) {
    // Whoever reads the spans has no account, and so no right to see contents.
    this.#store = withoutChaincodeText(store);
    this.#explainer = new TraceExplainer(this.#store);
    const base =
      publicUrl === null ? null : `${publicUrl.replace(/\/+$/, '')}${network === null ? '' : `/networks/${network}`}`;
    this.#settings = {
      resources: new Resources(network),
      pageOf: ({ channel, txId }) => (base === null ? null : base + tracePath(channel, txId)),
    };
  }

  /** Null if the store does not contain the trace any more, or if only the application's own spans show it. */
  async read(key: TraceKey): Promise<TraceSpans | null> {
    const trace = await this.#store.trace(key);
    if (trace === null || trace.state === 'reported') {
      return null;
    }
    const [records, { items }] = await Promise.all([this.#store.records(key), this.#store.spans(key)]);
    const links = applicationLinks(records, items, key);
    const explained = await this.#explainer.selfContained(trace);
    return { trace, spans: spansOf(traceWithoutValues(explained), links, this.#settings) };
  }
}
