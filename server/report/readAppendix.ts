import type { LedgerComparison } from '#diagnosis/ledgers/ledgerComparison.ts';
import { inIso } from '#diagnosis/report/period.ts';
import type { Appendix } from '#diagnosis/report/periodReport.ts';
import type { UserStore } from '#store/traceStore.ts';
import { FINDINGS } from '#trace/findings/kinds.ts';
import type { FindingCode } from '#trace/findings/codes.ts';
import type { RuleFinding } from '#trace/rules/ruleFindings.ts';
import { FAILED_STATES } from '#trace/states.ts';
import type { Statistics } from '#trace/statistics.ts';
import { isBound } from '#trace/visibility.ts';
import type { Journal } from '../journal/journal.ts';
import { networkFindings } from '../register/networkFindings.ts';
import type { RuleState } from '../rules/ownRules.ts';
import { selectedBy } from '../rules/schemas.ts';
import type { ReportRequest } from './reportQuery.ts';
import { conditionsOf, isDuring, sentenceOf } from './selection.ts';

/** Each source shows only what the user may see. */
export interface AppendixSources {
  readonly store: UserStore;
  readonly journal: Journal;
  readonly ruleStates: () => Promise<readonly RuleState[]>;
}

const MAX_LISTED = 500;

const titleOf = ({ language }: ReportRequest, code: FindingCode): string =>
  // Fall back to the code itself, because another release may have stored codes that this one does not know.
  FINDINGS[code]?.title[language === 'zh' ? 1 : 0] ?? code;

export async function readAppendix(
  sources: AppendixSources,
  request: ReportRequest,
  statistics: Statistics,
  ledgers: readonly LedgerComparison[],
): Promise<Appendix> {
  const { store, journal } = sources;
  const { organization } = request;
  const codes = Object.entries(statistics.outcomes)
    .filter(([code]) => code !== 'NONE')
    .map(async ([code, all]) => ({
      code,
      count: organization === undefined ? all : await store.countTraces({ ...conditionsOf(request), code }, all),
    }));
  const findings = (statistics.breakdown?.finding ?? []).map(({ code, severity, count, organizations }) => ({
    code,
    title: titleOf(request, code),
    severity,
    count: organization === undefined ? count : (organizations.find(({ msp }) => msp === organization)?.count ?? 0),
  }));
  return {
    codes: (await Promise.all(codes)).filter(({ count }) => count > 0),
    findings: findings.filter(({ count }) => count > 0),
    networkFindings: (await networkFindings(store, journal))
      .filter(({ firstSeenAt, lastSeenAt }) => isDuring(request, firstSeenAt, lastSeenAt))
      .filter(({ organizations }) => organization === undefined || organizations.includes(organization))
      .map(({ severity, text }) => ({ severity, message: sentenceOf(request, text) })),
    rules: await rulesOf(sources, request),
    hashes: (await Promise.all(ledgers.map((ledger) => hashesOf(store, request, ledger)))).flat(),
    ...(await certificatesOf(store, request)),
    failures: await failuresOf(store, request),
  };
}

async function rulesOf({ store, ruleStates }: AppendixSources, { period, channel, organization }: ReportRequest) {
  const isSelected = selectedBy({ ...inIso(period), organization });
  const isOnChannel = ({ matches, row }: RuleFinding) =>
    channel === undefined || (row?.blocks ?? matches).some((one) => one.channel === channel);
  const count = (findings: readonly RuleFinding[]) => findings.filter(isSelected).filter(isOnChannel).length;
  const hasContents = await store.hasContents();
  return (await ruleStates()).map(({ rule, result, open, hasFailed }) => ({
    name: rule.name,
    severity: rule.severity,
    total: result && count(result.findings),
    open: result && count(open),
    isPartial:
      hasFailed ||
      result?.isComplete !== true ||
      result.unattributed > 0 ||
      result.omissions.length > 0 ||
      // FTL may not have judged all rows of a question, and a row belongs to no organisation.
      (result.answer !== undefined &&
        (result.answer.cannotTell + result.answer.undecidedGroups > 0 || organization !== undefined)) ||
      isBound(rule.scope) ||
      (rule.usesContents && !hasContents) ||
      (rule.from !== null && Date.parse(rule.from) > period.from),
  }));
}

async function hashesOf(store: UserStore, { period }: ReportRequest, { channel, conflict }: LedgerComparison) {
  const hashes: Appendix['hashes'] = [];
  const add = (block: number, kind: 'block' | 'commit', hash: string | null, nodes: readonly string[]) =>
    hash !== null && hashes.push({ channel, block, kind, hash, nodes: [...nodes] });
  conflict?.sides.forEach(({ kind, hash, nodes }) => add(conflict.block, kind, hash, nodes));
  const { items } = await store.traces({ ...inIso(period), channel, sort: 'block', order: 'desc', limit: 1 });
  const number = items[0]?.block?.number;
  const last = number === undefined ? null : await store.block(channel, number);
  if (last !== null) {
    last.hashes.forEach(({ hash, nodes }) => add(last.number, 'block', hash, nodes));
    for (const [hash, commits] of Map.groupBy(last.commits, ({ commitHash }) => commitHash)) {
      const peers = commits.map(({ peer }) => peer);
      add(last.number, 'commit', hash, peers);
    }
  }
  return hashes;
}

async function certificatesOf(store: UserStore, request: ReportRequest) {
  const all = (await store.certificates())
    .filter(
      ({ msp, notBefore, notAfter }) => (request.organization ?? msp) === msp && isDuring(request, notBefore, notAfter),
    )
    .toSorted((a, b) => Number(a.role === 'client') - Number(b.role === 'client') || a.msp.localeCompare(b.msp));
  const certificates = all.slice(0, MAX_LISTED).map((one) => {
    const { msp, subject, issuer, serial, fingerprint, notBefore, notAfter } = one;
    const role = one.use === 'tls' ? `${one.role} TLS` : one.role;
    return { msp, role, subject, issuer, serial, fingerprint, notBefore, notAfter, revokedAt: one.revoked?.at ?? null };
  });
  return { certificates, omittedCertificates: all.length - certificates.length };
}

async function failuresOf(store: UserStore, request: ReportRequest): Promise<Appendix['failures']> {
  const { items } = await store.traces({
    ...conditionsOf(request),
    state: FAILED_STATES,
    order: 'asc',
    limit: MAX_LISTED,
  });
  return items.map(({ channel, txId, startedAt, creator, ...trace }) => {
    const titles = trace.findings
      .filter(({ severity }) => severity !== 'info')
      .map(({ code }) => titleOf(request, code));
    return {
      channel,
      txId,
      startedAt,
      called: [trace.chaincode, trace.function].filter(Boolean).join('.'),
      creator,
      state: trace.state as (typeof FAILED_STATES)[number],
      reasons: [...new Set([trace.code ?? [], titles].flat())],
    };
  });
}
