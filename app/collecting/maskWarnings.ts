import type { Logger } from 'pino';
import { onTicks } from '#base/ticks.ts';
import type { CollectorSettings } from '#app/config/options.ts';
import { type Warning, warningOf } from '#server/http/warnings.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { MASK_MARK_PREFIX, maskMark, unmatchedMasks } from '#trace/checkpoints/maskMarks.ts';
import { defineTexts } from '#trace/texts/templates.ts';

const TEXTS = defineTexts('maskWarnings', {
  // The text does not name the mask, because anybody can read `/healthz`.
  unmatched: [
    'A mask has not matched any field yet. If it is misspelt, the field is stored in clear text. The server log names the mask',
    '有屏蔽规则尚未匹配任何字段。如果拼写有误，该字段会以明文存储。服务器日志中列出了该规则',
  ],
});

const EVERY_MS = 2000;

/** Reports masks that match nothing, in the log and as a warning. It asks the store, because the collector may run elsewhere. */
export function watchMasks(
  { contents, contentsMask }: Pick<CollectorSettings, 'contents' | 'contentsMask'>,
  store: Pick<TraceStore, 'checkpoints'>,
  logger: Logger,
): { warnings(): Warning[]; stop(): void } {
  let reported: readonly string[] = [];
  const report = (marks: ReadonlyMap<string, string>): void => {
    const unmatched = unmatchedMasks(contentsMask, marks);
    for (const mask of unmatched.filter((one) => !reported.includes(one))) {
      logger.warn(
        { mask },
        'mask has not matched any field yet. If it is misspelt, the field is stored in clear text: correct contentsMask and restart',
      );
    }
    reported = unmatched;
    // Stop polling once every mask has matched, because the store never removes the mark of a match.
    if (contentsMask.every((mask) => marks.has(maskMark('matched', mask)))) {
      timer?.cancel();
    }
  };
  // Errors are ignored here, because the health check reports store failures.
  const look = () => void store.checkpoints(MASK_MARK_PREFIX).then(report, () => {});
  const timer = contents.length > 0 && contentsMask.length > 0 ? onTicks(EVERY_MS, look) : undefined;
  return {
    warnings: () => (reported.length === 0 ? [] : [warningOf('contents-mask', TEXTS.unmatched())]),
    stop: () => timer?.cancel(),
  };
}
