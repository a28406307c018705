import { MINUTE_MS } from '#base/timeUnits.ts';
import { compareLedgers } from '#diagnosis/ledgers/compareLedgers.ts';
import type { LedgerComparison } from '#diagnosis/ledgers/ledgerComparison.ts';
import { blockPath, blocksPath } from '#trace/pagePaths.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { type Basis, fact, findingFacts } from './facts.ts';
import type { DashboardPeriod, Fact } from './schemas.ts';

const TEXTS = defineTexts('ledgerFacts', {
  same: [
    '{channel}: all {count} known servers (peers) agree up to block {block}.',
    '{channel}：已知的全部 {count} 台服务器（节点）直到区块 {block} 均一致。',
  ],
  earlier: [
    '{channel}: {count} servers (peers) agree up to block {block}. Later blocks were not compared.',
    '{channel}：{count} 台服务器（节点）直到区块 {block} 均一致。之后的区块未作比较。',
  ],
  partly: [
    '{channel}: {count} of {all} servers (peers) agree. FTL cannot compare the others.',
    '{channel}：{all} 台服务器（节点）中有 {count} 台一致。FTL 无法比较其余的。',
  ],
  different: ['{channel}: the copies differ at block {block}.', '{channel}：各副本在区块 {block} 处不一致。'],
  mixed: [
    '{channel}: FTL has records of several networks with this name, so it cannot compare the copies.',
    '{channel}：FTL 存有多个同名网络的记录，因此无法比较各副本。',
  ],
  uncompared: [
    'FTL has no two servers (peers) to compare for {channels}. One copy proves nothing about the others.',
    '对于 {channels}，FTL 没有两台可比较的服务器（节点）。一份副本不能证明其他副本的情况。',
  ],
  none: ['FTL knows no block.', 'FTL 不知道任何区块。'],
  limited: ['Your account does not see all servers of other organisations.', '您的账户看不到其他组织的全部服务器。'],
});

/** Whether the peers hold the same blocks. A commit hash covers all earlier blocks, so the newest comparison also answers for the period. */
export async function ledgerFacts(basis: Basis, now: number): Promise<Fact[]> {
  const { store, period } = basis;
  const ledgers = await compareLedgers(store, period.channel, now);
  const uncompared = ledgers.filter(({ state }) => state === 'unknown').map(({ channel }) => channel);
  return [
    ...findingFacts(basis, ['block_signature_invalid', 'records_contradict_ledger', 'codes_diverge']),
    ...ledgers.filter(({ state }) => state !== 'unknown').map((ledger) => factOf(ledger, period, now)),
    ...(uncompared.length === 0
      ? []
      : [fact('unknown', TEXTS.uncompared({ channels: { list: uncompared } }), { path: '/blocks' })]),
    ...(ledgers.length === 0 ? [fact('unknown', TEXTS.none())] : []),
    ...((store.visibility?.organizations ?? null) === null ? [] : [fact('unknown', TEXTS.limited())]),
  ];
}

function factOf(ledger: LedgerComparison, period: DashboardPeriod, now: number): Fact {
  const { channel, state, height, upTo, conflict, peers } = ledger;
  if (conflict !== null) {
    const { block, severalNetworks } = conflict;
    const link = { path: blockPath(channel, block) };
    return severalNetworks
      ? fact('unknown', TEXTS.mixed({ channel }), link)
      : fact('no', TEXTS.different({ channel, block }), link);
  }
  const link = { path: blocksPath(channel) };
  const count = peers.filter((peer) => peer.ledger === 'same').length;
  if (state !== 'same' || upTo === null) {
    return fact('unknown', TEXTS.partly({ channel, count, all: peers.length }), link);
  }
  // In a running network, the newest blocks are always still on their way to some peer.
  const isCovered =
    upTo.number >= height - 1 || Date.parse(upTo.at) >= Math.min(Date.parse(period.to), now - MINUTE_MS);
  const values = { channel, count, block: upTo.number };
  return isCovered ? fact('yes', TEXTS.same(values), link) : fact('unknown', TEXTS.earlier(values), link);
}
