import { MINUTE_MS } from '#base/timeUnits.ts';
import { HEARTBEAT_PREFIX, readHeartbeats } from '#trace/checkpoints/heartbeats.ts';
import { isLimited } from '#trace/reader.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { type Basis, fact } from './facts.ts';
import type { Fact } from './schemas.ts';

const TEXTS = defineTexts('endFacts', {
  before: [
    'FTL’s last block is from before this period, and later ones may exist: {ends}.',
    'FTL 拥有的最后一个区块早于本期，可能还有更晚的区块：{ends}。',
  ],
  within: [
    'A copy cannot show whether blocks follow its last block: {ends}.',
    '副本无法表明其最后一个区块之后是否还有区块：{ends}。',
  ],
  end: ['{channel} ({day})', '{channel}（{day}）'],
});

/** A ledger without its newest blocks looks like a true one. Only a collector that ran, or a later block, shows that a period is complete. */
export async function endFacts({ store, period, verified }: Basis, now: number): Promise<Fact[]> {
  const beats = await (isLimited(store) ? store.heartbeats() : store.checkpoints(HEARTBEAT_PREFIX));
  const followed = Math.max(...readHeartbeats(beats.values()).map(({ until }) => until));
  const [from, to] = [Date.parse(period.from), Date.parse(period.to)];
  if (followed >= Math.min(to, now - MINUTE_MS)) {
    return [];
  }
  const ends = await Promise.all(
    verified.map(async ({ channel, gaps }) => {
      const [newest] = (await store.traces({ channel, blocks: [0, gaps.lastBlock], limit: 1 })).items;
      return { channel, at: Date.parse(newest?.startedAt ?? '') };
    }),
  );
  const early = ends.filter(({ at }) => at < to);
  return Array.from(
    Map.groupBy(early, ({ at }) => Math.max(at, followed) < from),
    ([isBefore, own]) => {
      const list = own.map(({ channel, at }) => TEXTS.end({ channel, day: new Date(at).toISOString().slice(0, 10) }));
      return isBefore
        ? fact('unknown', TEXTS.before({ ends: { list } }))
        : fact(null, TEXTS.within({ ends: { list } }));
    },
  );
}
