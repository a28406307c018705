import { MINUTE_MS } from '#base/timeUnits.ts';
import { dayOf } from '#base/timestamps.ts';
import { readHeartbeats } from '#trace/checkpoints/heartbeats.ts';
import { heartbeatsOf } from '#trace/reader.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { type Basis, fact } from './facts.ts';
import type { Fact } from './schemas.ts';

const TEXTS = defineTexts('endFacts', {
  before: [
    'FTL’s last block is from before this period, and later ones may exist: {ends}.',
    'FTL 拥有的最后一个区块早于本期，可能还有更晚的区块：{ends}。',
  ],
  noneSeen: [
    'In FTL’s blocks, this account sees no transaction from this period or later, so they may end before it: {ends}.',
    '在 FTL 拥有的区块中，此账户看不到本期或之后的任何交易，因此这些区块可能在本期之前就已结束：{ends}。',
  ],
  within: [
    'A copy cannot show whether blocks follow its last block: {ends}.',
    '副本无法表明其最后一个区块之后是否还有区块：{ends}。',
  ],
  end: ['{channel} ({day})', '{channel}（{day}）'],
});

/** A ledger without its newest blocks looks like a true one. Only a collector that ran, or a later block, shows that a period is complete. */
export async function endFacts({ store, period, verified }: Basis, now: number): Promise<Fact[]> {
  const beats = await heartbeatsOf(store);
  const followed = Math.max(...readHeartbeats(beats.values()).map(({ until }) => until));
  const [from, to] = [Date.parse(period.from), Date.parse(period.to)];
  if (followed >= Math.min(to, now - MINUTE_MS)) {
    return [];
  }
  // The last blocks may hold only transactions of other organisations.
  const seesAll = (store.visibility?.organizations ?? null) === null;
  const ends = await Promise.all(
    verified.map(async ({ channel, gaps }) => {
      const [newest] = (await store.traces({ channel, blocks: [0, gaps.lastBlock], limit: 1 })).items;
      const at = newest?.startedAt ?? null;
      if (at === null) {
        return seesAll ? [] : { at: -Infinity, name: channel };
      }
      return { at: Date.parse(at), name: seesAll ? TEXTS.end({ channel, day: dayOf(at) }) : channel };
    }),
  );
  const early = ends.flat().filter(({ at }) => at < to);
  return Array.from(
    Map.groupBy(early, ({ at }) => Math.max(at, followed) < from),
    ([isBefore, own]) => {
      const values = { ends: { list: own.map(({ name }) => name) } };
      return isBefore
        ? fact('unknown', (seesAll ? TEXTS.before : TEXTS.noneSeen)(values))
        : fact(null, TEXTS.within(values));
    },
  );
}
