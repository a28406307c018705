import { defineTexts } from '#trace/texts/templates.ts';
import type { Check } from '../../hypotheses/check.ts';
import type { Hypothesis } from '../../hypotheses/hypothesis.ts';
import { nodeList, seenAt } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import type { OrderedBlock } from '../../signals/channelBlocks.ts';

const TEXTS = defineTexts('incident.divergence', {
  title: ['The ledgers of {channel} differ', '通道 {channel} 的账本不一致'],
  ended: ['The ledgers of {channel} differed', '通道 {channel} 的账本曾不一致'],
  seen: [
    'After block {block}, {nodes} and {others} have different commit hashes',
    '在区块 {block} 之后，{nodes} 与 {others} 的提交哈希不同',
  ],
  cause: [
    '{seen}, so they validated a transaction differently or have different blocks. Queries give different answers, and endorsements do not match.',
    '{seen}，说明它们对某笔交易的判定不同，或拥有不同的区块。查询会得到不同的结果，背书也无法一致。',
  ],
  remedy: [
    'Stop sending proposals to the peers that differ, and keep a copy of their data. Compare the ledgers (`ledgerutil compare`), then reset the peers whose ledger is wrong (`peer node reset`, or `ftl peer node reset` for FTL’s peers) or join them again from a snapshot.',
    '停止向不一致的节点发送提案，并保留其数据副本。比较账本（`ledgerutil compare`），然后重置出错的节点（`peer node reset`，FTL 的节点用 `ftl peer node reset`），或让它们通过快照重新加入。',
  ],
});

/** Finds peers whose commit hashes differ. The hash covers all earlier blocks, so it differs until a peer's ledger is rebuilt. */
export const divergence: Check = ({ timeline }) =>
  timeline.channels
    // Skip a channel with several genesis blocks, because the store then holds two networks with the same names.
    .filter((channel) => timeline.evidence.network.beginnings(channel).length <= 1)
    .flatMap((channel) => divergencesIn(channel, timeline.blocks(channel)));

const comparedAt = ({ hashes, times }: OrderedBlock): number => Math.max(...hashes.keys().map((id) => times.get(id)!));

function divergencesIn(channel: string, blocks: readonly OrderedBlock[]): Hypothesis[] {
  const first = blocks.find(({ hashes }) => new Set(hashes.values()).size > 1);
  if (first === undefined) {
    return [];
  }
  const [most = [], ...rest] = [...Map.groupBy(first.hashes, ([, hash]) => hash).values()]
    .map((side) => uniqueIds(side.map(([node]) => node)))
    .toSorted((a, b) => b.length - a.length || (a[0]! < b[0]! ? -1 : 1));
  const differing = uniqueIds(rest.flat());
  const agreed = blocks
    .slice(blocks.indexOf(first))
    .find(({ hashes }) => differing.every((id) => hashes.has(id) && hashes.get(id) === hashes.get(most[0]!)));
  const seen = TEXTS.seen({ block: first.number, nodes: nodeList(differing), others: nodeList(most) });
  const hypothesis: Hypothesis = {
    kind: 'ledgers_diverge',
    area: 'ledgers',
    severity: 'critical',
    channel,
    // Without a majority, any of the peers may be wrong.
    nodes: most.length > rest[0]!.length ? differing : uniqueIds(first.hashes.keys()),
    from: comparedAt(first),
    to: agreed ? comparedAt(agreed) : null,
    title: (agreed ? TEXTS.ended : TEXTS.title)({ channel }),
    cause: TEXTS.cause({ seen }),
    remedy: TEXTS.remedy(),
    evidence: [seenAt(comparedAt(first), null, seen)],
    fit: ({ summary }) =>
      summary.channel === channel && summary.findings.some(({ code }) => code === 'codes_diverge') ? 'late' : null,
  };
  return [hypothesis, ...divergencesIn(channel, agreed ? blocks.slice(blocks.indexOf(agreed) + 1) : [])];
}
