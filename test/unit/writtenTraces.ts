import { type Network, scenario } from '#test/kit/logs/recordedLogs.ts';
import type { Trace } from '#trace/trace.ts';

/** Returns, as text, the first trace of each combination of outcome and client path in the recording's scenario. */
export function writtenTraces(recording: Network, traces: readonly Trace[]): string {
  const first = new Map<string, string>();
  for (const { txId, via, observed } of scenario(recording)) {
    const kind = `${via.replace(/\d+/g, '')} ${observed}`;
    if (!first.has(kind)) {
      first.set(kind, txId);
    }
  }
  return [...first.values()].flatMap((id) => traces.filter((trace) => isMeant(id, trace)).map(written)).join('\n');
}

function isMeant(id: string, { txId, txIdPrefix }: Trace): boolean {
  return txId === id || (txIdPrefix !== undefined && id.startsWith(txIdPrefix));
}

/** Serialises a value with only the number of its records, and without FTL's sentences, which have their own tests. */
function plain(value: unknown): string {
  return JSON.stringify(value, (key, held: unknown) => {
    if (key === 'records' && Array.isArray(held)) {
      return held.length;
    }
    return ['message', 'reason', 'translations', 'text'].includes(key) ? undefined : held;
  });
}

/** Serialises a trace with one line per field and one line per list item. */
function written(trace: Trace): string {
  const lines = Object.entries(trace).map(([key, value]) =>
    Array.isArray(value) && value.some((item) => typeof item === 'object')
      ? `${key}:\n${value.map((item) => `  ${plain(item)}\n`).join('')}`
      : `${key}: ${plain(value)}\n`,
  );
  return lines.join('');
}
