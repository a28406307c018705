import { DAY_MS } from '#base/timeUnits.ts';
import type { UserStore } from '#store/traceStore.ts';
import { readRetentionMark } from '#trace/checkpoints/retentionMark.ts';
import { type CountEvidence, figureOf, mayBeTooLow, searchOf } from '#trace/figures.ts';
import { completenessOf } from '#trace/history/readCompleteness.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { isLimited } from '#trace/reader.ts';
import { ASKED_IN } from '#trace/search/attributes.ts';
import type { SearchTerm } from '#trace/search/traceQuery.ts';
import type { OrganizationFigures } from '#trace/statistics.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { RequestContext } from '../http/operation.ts';
import type { Figures } from './facts.ts';
import { signerGroups, withoutGenesis } from './genesis.ts';
import { ALL, scopeOf, startersOf, statisticsOf } from './periodFigures.ts';
import type { Counted, DashboardPeriod, WhoDidWhat } from './schemas.ts';

/** Each pair of organisations takes a count, and a picture of more could not be read. */
const MAX_IN_FLOWS = 12;

const TEXTS = defineTexts('whoDidWhat', {
  flowMeaning: [
    'An arrow from A to B counts the valid transactions that A signed and a server of B approved (endorsed). An approval is not a payment.',
    '从 A 指向 B 的箭头表示由 A 签名、经 B 的服务器批准（背书）的有效交易笔数。批准不是付款。',
  ],
  cut: [
    'The arrows cover only the {count} organisations that signed most, and the {count} that approved most.',
    '箭头只涵盖签名最多的 {count} 个组织和批准最多的 {count} 个组织。',
  ],
  limited: [
    'Your account sees only the transactions in which its organisations took part, and only their own functions.',
    '您的账户只能看到其所属组织参与的交易，且只能看到这些组织自己调用的函数。',
  ],
  unread: [
    'FTL has not read all history of this period, so the figures may be too low.',
    'FTL 尚未读取本期的全部历史，因此数字可能偏低。',
  ],
  expired: [
    'FTL has deleted some of these transactions. They count as signed, but their approvals are unknown.',
    'FTL 已删除其中部分交易。它们计入已签名的交易，但其批准情况未知。',
  ],
  open: ['Transactions without a known outcome are not counted.', '结果未知的交易未计入。'],
});

/** What each organisation signed and endorsed in a period. The page, the report and the command share it. */
export async function readWhoDidWhat({ store }: RequestContext, period: DashboardPeriod): Promise<WhoDidWhat> {
  const completeness = await completenessOf(store);
  const statistics = await statisticsOf(store, period);
  const basis = { store, period, statistics };
  const groups = await signerGroups(basis);
  const isUnread = completeness !== null && Date.parse(period.from) < Date.parse(completeness.from);
  const keptFrom = await (isLimited(store) ? store.retentionMark() : readRetentionMark(store));
  const evidence = {
    isComplete: !isUnread && Date.parse(period.from) >= keptFrom,
    hasLogs: await hasLogs(basis),
    withoutCreator: groups.get(null)?.states ?? {},
  };
  const isOwn = (msp: string | null) =>
    (store.visibility?.organizations ?? null) === null ||
    (msp !== null && store.visibility!.organizations!.includes(msp));

  const approved = new Map<string | null, Counted & { isMinimum: boolean }>();
  const active = await activeOrganizations(store);
  for (const msp of active) {
    const count = await countEndorsed(basis, { endorsedBy: msp, not: { startedBy: msp } });
    const search = searchOf('valid', { endorsedby: msp, '-org': msp, ...scopeOf(period) });
    // Only valid transactions count as approved, and blocks show them all.
    approved.set(msp, { count, search, isMinimum: !evidence.isComplete });
  }
  const approvals = (msp: string | null) => approved.get(msp)?.count ?? 0;
  const approvers = active.filter((msp) => approvals(msp) > 0).toSorted((a, b) => approvals(b) - approvals(a));
  const signers = startersOf(statistics).filter((msp) => groups.get(msp)!.states.valid !== undefined);

  const flows: WhoDidWhat['flows'] = [];
  for (const signer of signers.slice(0, MAX_IN_FLOWS)) {
    // A limited account would see only a chance part of what two other organisations did with each other.
    const others = approvers.slice(0, MAX_IN_FLOWS).filter((msp) => msp !== signer && (isOwn(msp) || isOwn(signer)));
    for (const approver of others) {
      const count = await countEndorsed(basis, { startedBy: signer, endorsedBy: approver });
      const search = searchOf('valid', { org: signer, endorsedby: approver, ...scopeOf(period) });
      flows.push({ from: signer, to: approver, count, search });
    }
  }

  const rows = [...new Set([...groups.keys(), ...approvers])].map((msp) =>
    Object.assign(signedBy(basis, msp, groups.get(msp), evidence), {
      approved: approved.get(msp) ?? null,
      isPartial: !isOwn(msp),
    }),
  );
  const notes = [
    !isOwn(null) && TEXTS.limited(),
    isUnread && TEXTS.unread(),
    statistics.expired !== undefined && TEXTS.expired(),
    statistics.states.unknown !== undefined && TEXTS.open(),
    Math.max(signers.length, approvers.length) > MAX_IN_FLOWS && TEXTS.cut({ count: MAX_IN_FLOWS }),
  ];
  return {
    organizations: rows
      .filter(({ msp, signed }) => signed.count + approvals(msp) > 0)
      .toSorted((a, b) => b.signed.count - a.signed.count || approvals(b.msp) - approvals(a.msp)),
    flows: flows.filter(({ count }) => count > 0).toSorted((a, b) => b.count - a.count),
    flowMeaning: messageOf(TEXTS.flowMeaning()),
    notes: notes.filter((one) => one !== false).map(messageOf),
  };
}

/** Whether logs show a transaction of the period. Stored sums answer for whole days. */
async function hasLogs({ store, period }: Figures): Promise<boolean> {
  return (await store.loggedPeriods({ ...period, maxPauseUs: DAY_MS * 1000 })).length > 0;
}

/** The organisations that ever took part in a transaction. Sums do not tell which of them endorsed in the period. */
async function activeOrganizations(store: UserStore): Promise<string[]> {
  const { participants } = await store.activity();
  return [...new Set(participants.flatMap(({ id }) => mspIdOf(id) ?? []))];
}

function signedBy(
  { period, statistics }: Figures,
  msp: string | null,
  group: OrganizationFigures | undefined,
  evidence: CountEvidence,
) {
  const scope = { ...(msp === null ? { '-org': startersOf(statistics) } : { org: msp }), ...scopeOf(period) };
  const states = group?.states ?? {};
  const { count: decided, search } = figureOf('decided', states, scope);
  const own = msp === null ? { ...evidence, withoutCreator: {} } : evidence;
  return {
    msp,
    signed: {
      count: decided,
      search: msp === null ? withoutGenesis(search) : search,
      isMinimum: mayBeTooLow('decided', own),
    },
    failed: { ...figureOf('failed', states, scope), isMinimum: mayBeTooLow('failed', own) },
    functions: (group?.topFunctions ?? []).map(({ chaincode, function: name, count }) => ({
      chaincode,
      function: name,
      count,
      search: searchOf('decided', { chaincode, function: name, ...scope }),
    })),
  };
}

/** Counts valid transactions. Stored sums can count all but the few in which a node was asked in vain, so those are counted apart. */
async function countEndorsed({ store, period, statistics }: Figures, term: SearchTerm): Promise<number> {
  const query = { ...period, ...term, state: 'valid' } as const;
  const usual = await store.countTraces({ ...query, not: { ...term.not, finding: ASKED_IN } }, ALL);
  const hasOthers = statistics.findings.some(({ code }) => ASKED_IN.includes(code));
  return usual + (hasOthers ? await store.countTraces({ ...query, finding: ASKED_IN }, ALL) : 0);
}
