import { COMMA, joined } from '../texts/phrases.ts';
import { defineTexts } from '../texts/templates.ts';
import type { FindingRule } from './rule.ts';
import { listOf } from './wording.ts';

const TEXTS = defineTexts('clockSkew', {
  fast: ['{node} is at least {skew} fast', '{node} 至少快 {skew}'],
  slow: ['{node} is at least {skew} slow', '{node} 至少慢 {skew}'],
  also: [', also {nodes}', '，还有 {nodes}'],
  skew: ['Clock skew: {clocks}{rest}.', '时钟偏差：{clocks}{rest}。'],
  corrected: ['The times shown are corrected.', '显示的时间已校正。'],
});

/** Smaller offsets are corrected without a finding, because log resolution and scheduling explain them. */
export const CLOCK_SKEW_US = 10_000;
/** A larger skew is a warning, because people would read the log in the wrong order. */
export const CLOCK_SKEW_WARNING_US = 1_000_000;

export const clockSkew: FindingRule = ({ clockOffsets, skewRecords, zones }) => {
  const offsets = Object.entries(clockOffsets);
  if (offsets.length === 0) {
    return null;
  }
  const off = offsets
    .map(([id, offset]) => [id, offset - (zones?.offsets.get(id) ?? 0)] as const)
    .filter(([, offset]) => Math.abs(offset) >= CLOCK_SKEW_US)
    .toSorted(([a, x], [b, y]) => Math.abs(y) - Math.abs(x) || (a < b ? -1 : 1));
  if (off.length === 0) {
    return null;
  }
  const clocks = off.slice(0, 5).map(([id, offset]) => {
    const values = { node: { node: id }, skew: { durationUs: Math.abs(offset) } };
    return offset < 0 ? TEXTS.fast(values) : TEXTS.slow(values);
  });
  const rest = off.length > 5 ? TEXTS.also({ nodes: listOf(off.slice(5).map(([id]) => id)) }) : '';
  const [, worst] = off[0]!;
  return {
    severity: Math.abs(worst) >= CLOCK_SKEW_WARNING_US ? 'warning' : 'info',
    message: [TEXTS.skew({ clocks: joined(clocks, COMMA), rest }), TEXTS.corrected()],
    records: [...skewRecords],
    identities: off.map(([id]) => id),
  };
};
