import type { CODE_DOUBTS, DoubtSpan } from '#trace/checkpoints/verificationMarks.ts';
import { searchOf } from '#trace/figures.ts';
import { blockPath } from '#trace/pagePaths.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { blocksOf, examinedBlocks, soundBlocks, wholeRun } from '#trace/verification/verifiedBlocks.ts';
import { doubtFacts, isObstacle, pendingFact } from './chainFacts.ts';
import { gapFacts } from './coverageFacts.ts';
import { recordedIn } from './creatorFacts.ts';
import { type Basis, fact, RECORDED } from './facts.ts';
import { faultFacts } from './faultFacts.ts';
import { countGenesis, withoutGenesis } from './genesis.ts';
import { ALL, counted, scopeOf } from './periodFigures.ts';
import type { Fact } from './schemas.ts';
import { ARRIVING_MS, type VerifiedPeriod } from './verifiedPeriod.ts';

const TEXTS = defineTexts('policyFacts', {
  none: ['FTL has no block with a signed transaction of this period.', 'FTL 没有包含本期已签名交易的区块。'],
  met: [
    'FTL checked {number} transactions itself: their signatures, the approvals that their rules (endorsement policies) demand, and what they read. Each has the right result.',
    'FTL 自行核对了 {number} 笔交易的签名、其规则（背书策略）要求的批准以及读取的内容。每笔交易的结果都正确。',
    'FTL checked 1 transaction itself: its signatures, the approvals that its rule (endorsement policy) demands, and what it read. It has the right result.',
  ],
  arriving: [
    '{channel}: the blocks after {block} have just arrived, and are being checked.',
    '{channel}：区块 {block} 之后的区块刚刚到达，正在核对。',
  ],
  earlier: [
    '{channel}: FTL lacks block {block}, which may have changed the rules, so it cannot confirm later transactions. The causes are --since, a partial import, and a peer that joined from a snapshot.',
    '{channel}：FTL 缺少区块 {block}，而它可能更改过规则，因此无法确认之后的交易。原因可能是 --since、部分导入，或节点通过快照加入。',
  ],
  altered: [
    '{channel}: FTL has no intact copy of block {block}, so it cannot confirm the transactions from there on.',
    '{channel}：FTL 没有区块 {block} 的完好副本，因此无法确认从该区块起的交易。',
  ],
  again: [
    '{channel}: FTL got the blocks from {block} on before earlier ones, and cannot read them again. Import them again.',
    '{channel}：FTL 先于更早的区块收到了从 {block} 起的区块，且无法再次读取。请重新导入。',
  ],
  noCodes: [
    '{channel}: FTL has block {block} only without a peer’s results, as orderers keep it. Collect the blocks from a peer.',
    '{channel}：FTL 拥有的区块 {block} 不含节点的验证结果，与排序节点保存的一样。请从节点收集区块。',
  ],
  noBlock: [
    '{channel}: FTL knows transactions of this period only from logs, which hold no signatures. Collect their blocks from a peer.',
    '{channel}：本期的一些交易 FTL 仅从日志得知，而日志不含签名。请从节点收集其区块。',
  ],
  plugin: [
    '{channel}: the chaincode {subject} has a validation plugin of its own, so FTL cannot check its approvals.',
    '{channel}：链码 {subject} 有自己的验证插件，因此 FTL 无法核对其批准。',
  ],
  expired_keys: [
    '{channel}: FTL cannot check the ranges of keys that {subject} read, because retention has deleted the names of older keys.',
    '{channel}：FTL 无法核对 {subject} 读取的键范围，因为较早的键名已按保留期限删除。',
  ],
  disputed: [
    '{channel}: FTL cannot confirm a result in block {block}, because it depends on an earlier transaction whose result is in doubt.',
    '{channel}：FTL 无法确认区块 {block} 中的某个结果，因为它取决于一笔结果存疑的较早交易。',
  ],
  other_code: [
    '{channel}: a transaction in block {block} is invalid as recorded, but FTL finds another reason. Releases of Fabric can differ in that.',
    '{channel}：区块 {block} 中的一笔交易如记录所示确为无效，但 FTL 得出的原因不同。不同版本的 Fabric 在这一点上可能不同。',
  ],
  limited: ['Your account does not see all transactions of other organisations.', '您的账户看不到其他组织的全部交易。'],
  refused: [
    'The network refused {number} transactions in the check of their approvals, so they had no effect.',
    '网络在检查批准时拒绝了 {number} 笔交易，因此它们没有生效。',
    'The network refused 1 transaction in the check of its approvals, so it had no effect.',
  ],
});

async function undecidedFacts(period: VerifiedPeriod, doubts: readonly DoubtSpan[]): Promise<Fact[]> {
  const { channel } = period;
  const facts: Fact[] = [];
  for (const spans of Map.groupBy(
    doubts.filter((one) => period.overlaps(one)),
    ({ reason, subject }) => `${reason} ${subject}`,
  ).values()) {
    const { reason, subject } = spans[0]!;
    const [block] = (await period.firstUsed(blocksOf(spans), subject === '' ? {} : { chaincode: subject })) ?? [];
    if (block !== undefined) {
      facts.push(
        fact('unknown', TEXTS[reason as (typeof CODE_DOUBTS)[number]]({ channel, subject, block }), {
          path: blockPath(channel, block),
        }),
      );
    }
  }
  return facts;
}

async function openFacts(period: VerifiedPeriod): Promise<Fact[]> {
  const { channel, found, stored, faulty } = period;
  const run = wholeRun(found);
  const block = (run?.last ?? -1) + 1;
  const facts = [
    ...(await undecidedFacts(period, run?.doubts ?? [])),
    ...doubtFacts(period, (doubt) => isObstacle(doubt) || doubt.reason === 'unreadable'),
  ];
  const open = stored.without([[0, block - 1], ...blocksOf(found.doubts.filter(isObstacle)).ranges]);
  if (found.copies.length + period.gaps.lastBlock > 0 && (await period.firstUsed(open)) !== undefined) {
    const text = faulty.has(block) ? TEXTS.altered : examinedBlocks(found).has(block) ? TEXTS.again : TEXTS.earlier;
    facts.push(
      (await pendingFact(period, open)) ??
        fact('unknown', text({ channel, block }), { path: blockPath(channel, block) }),
    );
  }
  const [uncoded] =
    (await period.firstUsed(
      stored.within([[1, block - 1]]).without([...soundBlocks(found).ranges, ...faulty.ranges]),
    )) ?? [];
  if (uncoded !== undefined) {
    facts.push(fact('unknown', TEXTS.noCodes({ channel, block: uncoded }), { path: blockPath(channel, uncoded) }));
  }
  return facts;
}

/** The transactions of a refused block are in no count. */
async function refusedFacts(period: VerifiedPeriod): Promise<Fact[]> {
  const { channel, found } = period;
  const [block] = blocksOf(await period.faultsInside()).without([[0, wholeRun(found)?.last ?? 0]]).ranges[0] ?? [];
  return block === undefined
    ? []
    : [fact('unknown', TEXTS.altered({ channel, block }), { path: blockPath(channel, block) })];
}

/** Logs report a transaction a moment before its block is collected. */
async function countOnlyLogged(
  { store, period }: Basis,
  { channel, gaps }: VerifiedPeriod,
  now: number,
): Promise<number> {
  const to = new Date(Math.min(Date.parse(period.to), now - ARRIVING_MS)).toISOString();
  const query = {
    ...period,
    to,
    channel,
    state: RECORDED,
    blocks: [gaps.lastBlock + 1, Number.MAX_SAFE_INTEGER],
  } as const;
  return Date.parse(to) > Date.parse(period.from) ? store.countTraces(query, 1) : 0;
}

/** Whether each transaction has the validation code that the rules give. That the peers say so is not enough for a `yes`. */
export async function policyFacts(basis: Basis, now: number): Promise<Fact[]> {
  const { store, period, statistics, verified } = basis;
  const scope = scopeOf(period);
  const facts = [...(await faultFacts(basis, 'policies')), ...(await Promise.all(verified.map(openFacts))).flat()];
  for (const one of verified) {
    if ((await countOnlyLogged(basis, one, now)) > 0) {
      facts.push(fact('unknown', TEXTS.noBlock({ channel: one.channel }), { path: '/sources' }));
    }
  }
  // A missing block may hold transactions of the period, even if no later block does.
  if (facts.every(({ answer }) => answer === null)) {
    facts.push(
      ...(await Promise.all(verified.map(gapFacts))).flat(),
      ...(await Promise.all(verified.map(refusedFacts))).flat(),
    );
  }
  if ((store.visibility?.organizations ?? null) !== null) {
    facts.push(fact('unknown', TEXTS.limited()));
  }
  if (facts.every(({ answer }) => answer === null)) {
    facts.unshift(...(await confirmedFacts(basis)));
  }
  const refused = statistics.outcomes['ENDORSEMENT_POLICY_FAILURE'] ?? 0;
  const ofRefused = { count: refused, search: searchOf('total', { code: 'ENDORSEMENT_POLICY_FAILURE', ...scope }) };
  return [
    ...facts,
    ...(refused === 0 ? [] : [fact(null, TEXTS.refused(counted(refused)), { transactions: ofRefused })]),
  ];
}

async function confirmedFacts(basis: Basis): Promise<Fact[]> {
  const { store, period, statistics, verified } = basis;
  const arriving: Fact[] = [];
  let count = recordedIn(statistics.states) - (await countGenesis(basis));
  for (const { channel, found } of verified) {
    const block = wholeRun(found)?.last ?? 0;
    const later = await store.countTraces(
      { ...period, channel, state: RECORDED, blocks: [block + 1, Number.MAX_SAFE_INTEGER] },
      ALL,
    );
    count -= later;
    arriving.push(...(later === 0 ? [] : [fact(null, TEXTS.arriving({ channel, block }))]));
  }
  const transactions = { count, search: withoutGenesis(searchOf('total', { state: RECORDED, ...scopeOf(period) })) };
  return count <= 0 || verified.length === 0
    ? [fact('unknown', TEXTS.none())]
    : [fact('yes', TEXTS.met(counted(count)), arriving.length === 0 ? { transactions } : {}), ...arriving];
}
