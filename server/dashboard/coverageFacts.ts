import { NumberRanges } from '#base/numberRanges.ts';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { readRetentionMark } from '#trace/checkpoints/retentionMark.ts';
import { countOf, figureOf } from '#trace/figures.ts';
import { completenessOf } from '#trace/history/readCompleteness.ts';
import { shownLag } from '#trace/lag.ts';
import { blocksPath } from '#trace/pagePaths.ts';
import { isLimited } from '#trace/reader.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { blocksOf } from '#trace/verification/verifiedBlocks.ts';
import { chainFacts } from './chainFacts.ts';
import { asNote, type Basis, fact, findingFacts } from './facts.ts';
import { endFacts } from './endFacts.ts';
import { faultFacts } from './faultFacts.ts';
import { counted, scopeOf } from './periodFigures.ts';
import type { Fact } from './schemas.ts';
import type { VerifiedPeriod } from './verifiedPeriod.ts';

const SOURCES = { path: '/sources' };

const TEXTS = defineTexts('coverageFacts', {
  limited: ['Your account sees only a part of the network: {names}.', '您的账户只能看到网络的一部分：{names}。'],
  unread: ['FTL has not read all history of this period.', 'FTL 尚未读取本期的全部历史。'],
  deleted: [
    'FTL has deleted its records of a part of this period (retention).',
    'FTL 已删除本期部分时间的记录（保留期限）。',
  ],
  behind: ['FTL is behind, so the newest transactions may be missing.', 'FTL 进度落后，可能缺少最新的交易。'],
  gaps: [
    '{channel}: FTL lacks blocks that may belong to this period, such as block {block}.',
    '{channel}：FTL 缺少可能属于本期的区块，例如区块 {block}。',
  ],
  open: [
    'The outcome of {number} transactions is unknown.',
    '{number} 笔交易的结果未知。',
    'The outcome of 1 transaction is unknown.',
  ],
  noLogs: [
    'FTL has no logs of the servers, so it does not see attempts that never reached the ledger.',
    'FTL 没有服务器的日志，因此看不到未进入账本的尝试。',
  ],
  someLogs: [
    'FTL has no logs of {count} of the {all} known servers, so it may miss attempts that never reached the ledger.',
    '已知的 {all} 台服务器中，FTL 没有其中 {count} 台的日志，因此可能遗漏未进入账本的尝试。',
  ],
  lateLogs: [
    'The logs begin after the first transactions of this period, so FTL may miss earlier attempts.',
    '日志晚于本期最早的交易才开始，因此 FTL 可能遗漏更早的尝试。',
  ],
  logs: [
    'FTL has logs of all {count} known servers.',
    'FTL 有全部 {count} 台已知服务器的日志。',
    'FTL has logs of the only known server.',
  ],
});

/** Whether FTL has all blocks of the period, and they are unaltered. Logs are not part of the ledger, so what they lack is only a note. */
export async function coverageFacts(basis: Basis, now: number): Promise<Fact[]> {
  const { store, period, statistics, verified } = basis;
  const { visibility } = store;
  const from = Date.parse(period.from);
  const completeness = await completenessOf(store);
  const keptFrom = await (isLimited(store) ? store.retentionMark() : readRetentionMark(store));
  const faults = await faultFacts(basis, 'coverage');
  const names = [...(visibility?.organizations ?? []), ...(visibility?.channels ?? [])];
  const lacking = [
    completeness !== null && from < Date.parse(completeness.from) && fact('unknown', TEXTS.unread(), SOURCES),
    (from < keptFrom || statistics.expired !== undefined) && fact('unknown', TEXTS.deleted()),
    (await shownLag(store)) !== null && fact('unknown', TEXTS.behind(), SOURCES),
    ...(await Promise.all(verified.map(gapFacts))).flat(),
  ].filter((one) => one !== false);
  const end = await endFacts(basis, now);
  const isLacking = [...faults, ...lacking, ...end].some(({ answer }) => answer !== null);
  const unknown = figureOf('unknown', statistics.states, scopeOf(period));
  return [
    ...faults,
    ...lacking,
    ...(await chainFacts(basis, isLacking)),
    ...end,
    ...(visibility === undefined ? [] : [fact(null, TEXTS.limited({ names: { list: names } }))]),
    ...(unknown.count === 0 ? [] : [fact(null, TEXTS.open(counted(unknown.count)), { transactions: unknown })]),
    ...findingFacts(basis, ['records_missing']).map(asNote),
    // The logs of other organisations are hidden from a limited account, so it cannot be told which are missing.
    ...(visibility === undefined ? [await logFact(basis)] : []),
  ];
}

/** A missing block has no time, so only the transactions of its neighbours can clear the period. */
export async function gapFacts(verified: VerifiedPeriod): Promise<Fact[]> {
  const {
    channel,
    height,
    gaps: { lastBlock, gaps },
  } = verified;
  const missing = new NumberRanges(gaps.map((gap) => [gap.firstBlock, gap.lastBlock]));
  // Logs report the newest block a moment before it is collected.
  if (lastBlock < height - (lastBlock === 0 ? 1 : 2)) {
    missing.add(lastBlock + 1, height - 1);
  }
  // A refused block is not missing, and importing it again would not help.
  const refused = blocksOf(await verified.faultsInside());
  for (const [first, last] of missing.without(refused.ranges).ranges.toReversed()) {
    const side = await verified.sideOf([first, last]);
    if (side === 'before') {
      break;
    }
    if (side === null) {
      return [
        fact('unknown', TEXTS.gaps({ channel, block: last > lastBlock ? first : last }), { path: blocksPath(channel) }),
      ];
    }
  }
  return [];
}

async function logFact({ store, period }: Basis): Promise<Fact> {
  const nodes = (await store.nodes()).filter(({ kind }) => kind === 'peer' || kind === 'orderer');
  const logged = nodes.filter(({ observed }) => observed);
  if (logged.length === 0) {
    return fact(null, TEXTS.noLogs(), SOURCES);
  }
  if (logged.length < nodes.length) {
    return fact(null, TEXTS.someLogs({ count: nodes.length - logged.length, all: nodes.length }), SOURCES);
  }
  const starts = logged.flatMap(({ firstSeenAt }) => (firstSeenAt === null ? [] : Date.parse(firstSeenAt)));
  const end = Math.min(Math.min(...starts) - MINUTE_MS, Date.parse(period.to));
  const earlier =
    end > Date.parse(period.from) ? await store.countStates({ ...period, to: new Date(end).toISOString() }) : {};
  return countOf('total', earlier) > 0
    ? fact(null, TEXTS.lateLogs(), SOURCES)
    : fact(null, TEXTS.logs({ count: nodes.length }), SOURCES);
}
