import type { Line, PanelLines, RangeQuery } from './metricsSource.ts';
import { MAX_LINES, type Panel } from '#diagnosis/metricPanels.ts';

/** The first lines, and the number of lines that were left out. */
export function firstLines(panel: Panel, lines: readonly Line[]): PanelLines {
  return { panel, lines: lines.slice(0, MAX_LINES), more: Math.max(0, lines.length - MAX_LINES) };
}

/** The times at which a range query has values. */
export function timesOf({ from, to, stepMs }: RangeQuery): number[] {
  return Array.from({ length: Math.floor((to - from) / stepMs) + 1 }, (_, index) => from + index * stepMs);
}
