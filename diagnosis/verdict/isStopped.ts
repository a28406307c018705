import type { NodeSummary } from '#trace/topology/summaries.ts';

/** Whether the node has stopped gracefully and has not started since. */
export function isStopped(node: NodeSummary | undefined): boolean {
  const stop = node?.events.findLast(({ kind }) => kind === 'stopped');
  return stop !== undefined && node?.starts.every((start) => start < stop.to) === true;
}
