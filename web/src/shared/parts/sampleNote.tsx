import { definePageTexts } from '../i18n/pageTexts.ts';

const sampleTexts = definePageTexts('sampleNote', {
  note: [
    'Durations come from a sample. Each percentile is within {points} percentage points of its true rank (95 % confidence). Counts are exact.',
    '耗时来自样本。各百分位数与其真实排位相差不超过 {points} 个百分点（置信度 95%）。计数是精确的。',
  ],
});

/** States the largest error of some percentiles, unless they are exact. */
export function SampleNote({ of }: { readonly of: readonly { readonly rankError?: number | undefined }[] }) {
  const text = sampleTexts.useText();
  const error = Math.max(0, ...of.map(({ rankError = 0 }) => rankError));
  return error === 0 ? null : <p className="muted">{text('note', { points: (100 * error).toFixed(1) })}</p>;
}
