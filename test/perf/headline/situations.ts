import type { BesideFigures } from './results.ts';
import { whole } from './units.ts';

const STATES: Readonly<Record<BesideFigures['state'], { en: string; zh: string } | null>> = {
  healthy: null,
  tape: { en: 'from Tape', zh: '由 Tape 发送' },
  'open incident': { en: 'during an open incident', zh: '故障持续期间' },
  'ended incidents': { en: 'after ended incidents', zh: '故障结束之后' },
};
const OVERVIEW = { en: 'with the overview open', zh: '概览页面保持打开' };

/** Names a case of fixedCost.ts in both languages. */
export function situationOf({ rate, state, hasOverview }: BesideFigures): { en: string; zh: string } {
  const load =
    rate === 0 ? { en: 'idle', zh: '空闲' } : { en: `${whole(rate)} transactions/s`, zh: `每秒 ${whole(rate)} 笔交易` };
  const parts = [load, STATES[state], hasOverview ? OVERVIEW : null].filter((part) => part !== null);
  return { en: parts.map(({ en }) => en).join(', '), zh: parts.map(({ zh }) => zh).join('，') };
}
