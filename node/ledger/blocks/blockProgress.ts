/** The time between two reports of a long step. */
export const REPORT_MS = 5000;

export interface BlockProgress {
  readonly block: number;
  readonly height: number;
  readonly percent: number;
  /** Unknown at the first block. */
  readonly secondsLeft: number | undefined;
}

/**
 * Reports the start of a step over the blocks from `from` to below `height`, and its progress every few seconds.
 * @returns the function to call before each block
 */
export function blockProgress(
  { from, height }: { readonly from: number; readonly height: number },
  report: (progress: BlockProgress) => void,
): (block: number) => void {
  const startedAt = performance.now();
  let reportedAt = -Infinity;
  return (block) => {
    const now = performance.now();
    if (now - reportedAt >= REPORT_MS) {
      reportedAt = now;
      const done = block - from;
      const secondsLeft = done === 0 ? undefined : Math.ceil((((now - startedAt) / done) * (height - block)) / 1000);
      report({ block, height, percent: Math.floor((100 * done) / (height - from)), secondsLeft });
    }
  };
}
