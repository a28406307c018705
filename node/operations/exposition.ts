import { setImmediate } from 'node:timers/promises';
import { Counter, type MetricObject, type Registry } from 'prom-client';
import { HeldHistogram } from '#fabric/operations/heldSeries.ts';

/** Maximum time for which rendering the metrics may block the event loop at once. */
const TURN_MS = 1;

type Labels = Readonly<Record<string, string | number>>;

interface Sample {
  readonly value: number;
  readonly labels?: Labels;
  /** For a histogram, the labels of the series, in addition to `le`. */
  readonly sharedLabels?: Labels;
  /** Set if it differs from the family's name. */
  readonly metricName?: string;
}

interface Family {
  readonly values: readonly Sample[];
}

/** The objects that prom-client's metrics return. Its types do not declare all fields of histograms. */
interface Told {
  get(): Promise<Family>;
  getForPromString?(): Promise<Family>;
}

/** All metrics in the Prometheus text format. They are created one by one, so that the event loop is not blocked. */
export async function exposition(registry: Registry): Promise<string> {
  const parts: string[] = [];
  let turn = performance.now();
  for (const metric of registry.getMetricsAsArray()) {
    const told = metric as unknown as Told;
    const { values } = await (told.getForPromString?.() ?? told.get());
    parts.push(familyText(metric, values));
    if (performance.now() - turn > TURN_MS) {
      await setImmediate();
      turn = performance.now();
    }
  }
  return `${parts.join('\n\n')}\n`;
}

/**
 * The same text as prom-client's, in a fraction of the time. The part before the value is cached for each sample object, for metrics that
 * return the same objects each time.
 */
function familyText(metric: MetricObject, samples: readonly Sample[]): string {
  const { name, help, type } = metric;
  const lasting = metric instanceof HeldHistogram || metric instanceof Counter;
  let text = `# HELP ${name} ${escaped(help)}\n# TYPE ${name} ${String(type)}`;
  for (const sample of samples) {
    let begin = lasting ? begun.get(sample) : undefined;
    if (begin === undefined) {
      begin = lineBegin(name, sample);
      if (lasting) {
        begun.set(sample, begin);
      }
    }
    text += begin + numberText(sample.value);
  }
  return text;
}

const begun = new WeakMap<Sample, string>();

function lineBegin(name: string, { metricName = name, labels = {}, sharedLabels = {} }: Sample): string {
  const all = [...Object.entries(labels), ...Object.entries(sharedLabels)].map(
    ([label, value]) => `${label}="${escaped(String(value)).replaceAll('"', String.raw`\"`)}"`,
  );
  return all.length === 0 ? `\n${metricName} ` : `\n${metricName}{${all.join(',')}} `;
}

function escaped(text: string): string {
  return /[\\\n]/.test(text) ? text.replaceAll('\\', '\\\\').replaceAll('\n', String.raw`\n`) : text;
}

function numberText(value: number): string {
  return Number.isFinite(value) ? String(value) : notFinite(value);
}

function notFinite(value: number): string {
  return Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
}
