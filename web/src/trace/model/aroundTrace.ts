import type { NodeMetrics, Trace } from '../../shared/api/types.ts';
import { withLineNames } from '../../shared/metrics/containerPanels.ts';
import { type ChartLine, type ChartPanel, hasValues, LINE_COLOURS } from '../../shared/metrics/panel.ts';
import type { TimeWindow } from '../../shared/model/range.ts';
import { microsOf } from '../../shared/model/time.ts';
import { identitiesOf } from './participants.ts';

/** Milliseconds shown before and after the transaction. */
const MARGIN_MS = 5 * 60_000;
const MAX_LINES = 12;
/** Maximum number of nodes whose metrics are requested, because a trace of a large channel contains dozens. */
export const MAX_NODES = 12;

export interface TraceTime {
  readonly window: TimeWindow;
  /** The transaction's own time range. */
  readonly span: TimeWindow;
}

/** Null if none of its times is known. */
export function timeOfTrace({ startedAt, endedAt }: Pick<Trace, 'startedAt' | 'endedAt'>): TraceTime | null {
  const [start, end] = [microsOf(startedAt ?? endedAt), microsOf(endedAt ?? startedAt)];
  if (start === null || end === null) {
    return null;
  }
  const span = { from: Math.floor(start / 1000), to: Math.ceil(Math.max(start, end) / 1000) };
  return { span, window: { from: span.from - MARGIN_MS, to: span.to + MARGIN_MS } };
}

/** IDs of the peers and orderers in a trace, including those that did nothing. */
export function nodesOf(trace: Trace): string[] {
  return [...identitiesOf(trace).values()]
    .filter(({ kind, id }) => (kind === 'peer' || kind === 'orderer') && id.includes('/'))
    .map(({ id }) => id);
}

interface Merged {
  panel: Omit<ChartPanel, 'lines' | 'more'>;
  readonly lines: ChartLine[];
  more: number;
}

/**
 * Combines the panels of several nodes, with one panel per metric and one line per node. If a node has a metric for each channel or
 * chaincode, only those of the trace are shown.
 */
export function panelsOfNodes(
  trace: Pick<Trace, 'channel' | 'chaincode'>,
  nodes: readonly { readonly name: string; readonly metrics: NodeMetrics }[],
): ChartPanel[] {
  const panels = new Map<string, Merged>();
  for (const [number, { name, metrics }] of nodes.entries()) {
    for (const { lines, more, ...panel } of metrics.panels.map(withLineNames)) {
      const merged: Merged = panels.get(panel.id) ?? { panel, lines: [], more: 0 };
      panels.set(panel.id, merged);
      const { of, own } = ownLines(trace, lines);
      if (of === undefined) {
        merged.more += more;
      } else {
        merged.panel = { ...merged.panel, of };
      }
      merged.lines.push(
        ...own.map((line, place) => ({
          name: line.name === '' ? name : `${name} ${line.name}`,
          points: line.points,
          look: lookOf(number, place),
        })),
      );
    }
  }
  return Array.from(panels.values(), ({ panel, lines, more }) =>
    Object.assign({}, panel, {
      lines: lines.slice(0, MAX_LINES),
      more: more + Math.max(0, lines.length - MAX_LINES),
    }),
  );
}

/** Each node has one colour in all panels. Several lines of one node differ by their dashes. */
const lookOf = (node: number, place: number) =>
  (node % LINE_COLOURS) + LINE_COLOURS * (Math.floor(node / LINE_COLOURS) + place);

function ownLines(
  { channel, chaincode }: Pick<Trace, 'channel' | 'chaincode'>,
  lines: readonly ChartLine[],
): { readonly of?: string; readonly own: readonly ChartLine[] } {
  const told = lines.filter(hasValues);
  for (const of of [channel, chaincode]) {
    if (of === null) {
      continue;
    }
    // Fabric writes a chaincode as `name:version`.
    const own = told.filter(({ name }) => name === of || name.startsWith(`${of}:`));
    if (own.length > 0) {
      return { of, own: own.map(({ points }) => ({ name: '', points })) };
    }
  }
  return { own: told };
}
