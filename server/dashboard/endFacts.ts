import { MINUTE_MS } from '#base/timeUnits.ts';
import { HEARTBEAT_PREFIX, readHeartbeats } from '#trace/checkpoints/heartbeats.ts';
import { isLimited } from '#trace/reader.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { type Basis, fact, RECORDED } from './facts.ts';
import type { Fact } from './schemas.ts';

const TEXTS = defineTexts('endFacts', {
  before: [
    'The ledger that FTL has ends before this period, on {day} (UTC). Later blocks may exist.',
    'FTL 拥有的账本在本期之前就已结束，止于 {day}（UTC）。可能还有更晚的区块。',
  ],
  within: [
    'The ledger that FTL has ends on {day} (UTC). A copy cannot show whether later blocks exist.',
    'FTL 拥有的账本止于 {day}（UTC）。副本无法表明是否还有更晚的区块。',
  ],
});

/** A ledger without its newest blocks looks like a true one. Only a collector that ran, or a later block, shows that a period is complete. */
export async function endFacts({ store, period }: Basis, now: number): Promise<Fact[]> {
  const beats = await (isLimited(store) ? store.heartbeats() : store.checkpoints(HEARTBEAT_PREFIX));
  const followed = Math.max(...readHeartbeats(beats.values()).map(({ until }) => until));
  const [from, to] = [Date.parse(period.from), Date.parse(period.to)];
  if (followed >= Math.min(to, now - MINUTE_MS)) {
    return [];
  }
  const { from: _from, to: _to, ...scope } = period;
  const [newest] = (await store.traces({ ...scope, state: RECORDED, limit: 1 })).items;
  const end = Math.max(Date.parse(newest?.startedAt ?? ''), followed);
  if (Number.isNaN(end) || end >= to) {
    return [];
  }
  const day = new Date(end).toISOString().slice(0, 10);
  return [end < from ? fact('unknown', TEXTS.before({ day })) : fact(null, TEXTS.within({ day }))];
}
