import { MINUTE_MS } from '#base/timeUnits.ts';
import { compareLedgers } from '#diagnosis/ledgers/compareLedgers.ts';
import type { LedgerComparison } from '#diagnosis/ledgers/ledgerComparison.ts';
import type { LedgerCopy } from '#trace/checkpoints/verificationMarks.ts';
import { blockPath, blocksPath } from '#trace/pagePaths.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { type Basis, fact, findingFacts } from './facts.ts';
import { faultFacts } from './faultFacts.ts';
import type { DashboardPeriod, Fact } from './schemas.ts';
import type { VerifiedPeriod } from './verifiedPeriod.ts';

const MAX_NAMED = 4;
const EPOCH = new Date(0).toISOString();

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
  copies: [
    '{channel}: the {count} copies that FTL has read{names} agree in this period. They reach block {block}.',
    '{channel}：FTL 读取的 {count} 份副本{names}在本期内一致，均达到区块 {block}。',
  ],
  someCopies: [
    '{channel}: the {count} copies that FTL has read{names} agree in this period, but it knows {all} servers (peers).',
    '{channel}：FTL 读取的 {count} 份副本{names}在本期内一致，但已知的服务器（节点）有 {all} 台。',
  ],
  names: [' ({names})', '（{names}）'],
  incomplete: [
    '{channel}: FTL has read from {count} sources, but no two have all blocks of this period with a peer’s results.',
    '{channel}：FTL 读取了 {count} 个来源，但没有任何两个同时拥有本期的全部区块及节点的验证结果。',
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

/**
 * Whether the peers hold the same blocks, by their logs or by the copies that FTL has read. A commit hash covers all earlier blocks, so the
 * newest comparison in the logs also answers for the period.
 */
export async function ledgerFacts(basis: Basis, now: number): Promise<Fact[]> {
  const { store, period, verified } = basis;
  const faults = await faultFacts(basis, 'ledgers');
  const ledgers = await compareLedgers(store, period.channel, now);
  // Such an account does not learn where the codes of other organisations' transactions differ.
  const isPartial = (store.visibility?.organizations ?? null) !== null;
  const hasFault = faults.some(({ answer }) => answer === 'no');
  const facts: Fact[] = [];
  const uncompared: string[] = [];
  for (const ledger of ledgers) {
    const ofLogs = ledger.state === 'unknown' ? null : factOf(ledger, period, now);
    const own = verified.find(({ channel }) => channel === ledger.channel);
    const mayCompare =
      own !== undefined && !isPartial && !hasFault && ledger.conflict === null && ofLogs?.answer !== 'yes';
    const ofCopies = mayCompare ? await copiesFact(own, ledger.peers.length, period, now) : null;
    const best = ofCopies?.answer === 'yes' ? ofCopies : (ofLogs ?? ofCopies);
    if (best === null) {
      uncompared.push(ledger.channel);
    } else {
      facts.push(best);
    }
  }
  return [
    ...faults,
    ...findingFacts(basis, ['records_contradict_ledger', 'records_altered', 'codes_diverge']),
    ...facts,
    ...(uncompared.length === 0 || hasFault || isPartial
      ? []
      : [fact('unknown', TEXTS.uncompared({ channels: { list: uncompared } }), { path: '/blocks' })]),
    ...(ledgers.length === 0 ? [fact('unknown', TEXTS.none())] : []),
    ...(isPartial ? [fact('unknown', TEXTS.limited())] : []),
  ];
}

/** Null without two copies of one network. @param peers the number of known peers */
async function copiesFact(
  verified: VerifiedPeriod,
  peers: number,
  period: DashboardPeriod,
  now: number,
): Promise<Fact | null> {
  const { channel, found, stored } = verified;
  // In a running network, the newest blocks are always still on their way to some peer.
  const to = new Date(
    Math.max(Date.parse(period.from) + 1, Math.min(Date.parse(period.to), now - MINUTE_MS)),
  ).toISOString();
  const copies = found.copies.filter(({ examined }) => examined.length > 0);
  if (copies.length < 2 || found.genesis.length > 1) {
    return null;
  }
  // In a period without blocks, the earlier ones decide.
  const scope = (await verified.firstUsed(stored, { to })) === undefined ? { from: EPOCH, to } : { to };
  const complete: LedgerCopy[] = [];
  for (const copy of copies) {
    if (
      copy.sound.some(([, last]) => last > 0) &&
      (await verified.firstUsed(stored.without(copy.sound), scope)) === undefined
    ) {
      complete.push(copy);
    }
  }
  const block = complete.reduce((common, { sound }) => common.within(sound), stored).ranges.at(-1)?.[1];
  const [count, link] = [complete.length, { path: blocksPath(channel) }];
  if (count < 2 || block === undefined) {
    return fact('unknown', TEXTS.incomplete({ channel, count: copies.length }), link);
  }
  // FTL cannot know whose copies they are, so the reader must. A limited account gets no names.
  const list = complete.map(({ name }) => name);
  const names = list.includes('') || count > MAX_NAMED ? '' : TEXTS.names({ names: { list } });
  return count < peers
    ? fact('unknown', TEXTS.someCopies({ channel, count, names, all: peers }), link)
    : fact('yes', TEXTS.copies({ channel, count, names, block }), link);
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
