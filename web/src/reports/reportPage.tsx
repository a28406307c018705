import { Navigate, useLocation, useParams, useSearchParams } from 'react-router';
import { countOf } from '#trace/figures.ts';
import { ChangesSummary, RuleUpdates } from '../shared/changes/ruleUpdates.tsx';
import { changesTexts } from '../shared/changes/texts.ts';
import { useStatus } from '../shared/api/incidents.ts';
import { useLedgers } from '../shared/api/ledgers.ts';
import { isWeakening, useRuleChanges } from '../shared/api/ruleChanges.ts';
import { useRulesOfPeriod } from '../shared/api/rules.ts';
import { RuleCounts } from '../shared/rules/ruleCounts.tsx';
import { useNodes } from '../shared/api/monitoring.ts';
import type { LedgerComparison } from '../shared/api/types.ts';
import { useCertificates } from '../shared/certificates/useCertificates.ts';
import { EvidenceButton } from '../shared/evidence/evidenceButton.tsx';
import { organizationPath } from '../shared/model/paths.ts';
import type { TimeWindow } from '../shared/model/range.ts';
import { formatExact, isoOf } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { useNetworkFindings } from '../shared/networkFindings/useNetworkFindings.ts';
import { ErrorNotice, NothingYet } from '../shared/parts/states.tsx';
import { useNow } from '../shared/parts/useNow.ts';
import { chosenWindow, type Recorded } from '../shared/range/pageRange.ts';
import { readChoice, readPeriod } from '../shared/range/rangeAddress.ts';
import { useRecorded } from '../shared/range/useRecorded.ts';
import { ReportHead, ReportPart } from '../shared/report/reportHead.tsx';
import { ReportLoading } from '../shared/report/reportLoading.tsx';
import { CertificatesPart } from './certificatesPart.tsx';
import { ConfigurationPart } from './configurationPart.tsx';
import { FiguresPart } from './figuresPart.tsx';
import { IncidentsPart } from './incidentsPart.tsx';
import { IntegrityPart } from './integrityPart.tsx';
import { LedgersPart } from './ledgersPart.tsx';
import { gapsIn } from './model/limits.ts';
import { daysOf, usualPeriod } from './model/reportPeriod.ts';
import { NetworkPart } from './networkPart.tsx';
import { useFigures, useLastBlocks, useReportedIncidents } from './reportQueries.ts';
import { reportsTexts } from './texts.ts';
import { FailuresPart, TransactionsPart } from './transactionsPart.tsx';
import { ExpiredNote } from '../shared/parts/expiredNote.tsx';
import './reports.css';

/** `/reports/period?from=2026-09-01&to=2026-09-30`, and `/reports/organizations/:msp` for what one organisation did. */
export function ReportPage() {
  const { msp = null } = useParams();
  const [params] = useSearchParams();
  const { pathname } = useLocation();
  const recorded = useRecorded();
  const period = readPeriod(params);
  const now = Math.ceil(useNow(5000) / 1000) * 1000;
  if (recorded.data === undefined) {
    return recorded.error === null ? (
      <Loading />
    ) : (
      <ErrorNotice error={recorded.error} onRetry={() => void recorded.refetch()} />
    );
  }
  if (recorded.data === null) {
    return <NothingYet />;
  }
  if (period === null) {
    // A document has a fixed period, also if the chosen one ends now.
    const chosen = chosenWindow(readChoice(params), now);
    const fixed =
      chosen === null
        ? daysOf(usualPeriod(recorded.data.oldest, recorded.data.newest))
        : { from: isoOf(chosen.from), to: isoOf(chosen.to) };
    return <Navigate replace to={`${pathname}?${new URLSearchParams(fixed)}`} />;
  }
  return <Report key={`${msp} ${period.from} ${period.to}`} msp={msp} period={period} recorded={recorded.data} />;
}

const Loading = () => <ReportLoading className="panel pad" rows={12} />;

interface ReportProps {
  readonly msp: string | null;
  readonly period: TimeWindow;
  readonly recorded: Recorded;
}

function Report({ msp, period, recorded }: ReportProps) {
  const text = reportsTexts.useText();
  const figures = useFigures(period, msp);
  const incidents = useReportedIncidents(period, msp);
  const nodes = useNodes();
  const completeFrom = Date.parse(useStatus().data?.completeness?.from ?? '');
  const ledgers = useLedgers();
  // The channels of the organisation's own peers.
  const own = ledgers.data?.items.filter(
    ({ peers }) => msp === null || peers.some(({ id }) => id.startsWith(`${msp}/`)),
  );
  const blocks = useLastBlocks(
    own?.map(({ channel }) => channel),
    period,
  );
  const certificates = useCertificates(msp === null ? {} : { organization: msp });
  const ofNetwork = useNetworkFindings();
  const changes = useRuleChanges({ from: isoOf(period.from), to: isoOf(period.to) });
  const rules = useRulesOfPeriod({
    from: isoOf(period.from),
    to: isoOf(period.to),
    ...(msp !== null && { organization: msp }),
  });
  const failed = [figures, incidents, changes, rules, nodes, ledgers, blocks, ofNetwork].find(
    ({ error, data }) => error !== null && data === undefined,
  );
  if (failed?.error) {
    return <ErrorNotice error={failed.error} onRetry={() => void failed.refetch()} />;
  }
  if (
    !figures.data ||
    !incidents.data ||
    !changes.data ||
    !rules.data ||
    !nodes.data ||
    !own ||
    !blocks.data ||
    !ofNetwork.data ||
    certificates.isPending
  ) {
    return <Loading />;
  }
  const { from, to } = daysOf(period);
  const { unknown = 0 } = figures.data.states;
  const days = from === to ? from : `${from} ${to}`;
  // Some of them may be the organisation's own.
  const unattributed = msp === null ? 0 : (figures.data.organizations.find((one) => one.msp === null)?.count ?? 0);
  return (
    <article className="report panel">
      <ReportHead
        title={msp === null ? text('periodTitle') : text('organizationTitle', { msp: userText(msp) })}
        fileName={`FTL report ${msp === null ? '' : `${msp} `}${days}`}
        back={msp === null ? '/' : organizationPath(msp)}
        backText={text(msp === null ? 'backToOverview' : 'backToOrganization')}
        from={period.from}
        to={period.to}
        tools={
          <EvidenceButton
            about={{
              ...(msp === null ? {} : { organization: msp }),
              from: isoOf(period.from),
              to: isoOf(period.to),
            }}
          />
        }
      >
        <p>
          {text(msp === null ? 'covers' : 'coversOrganization', {
            from: seconds(period.from),
            to: seconds(period.to),
            msp: userText(msp ?? ''),
          })}
        </p>
        <p className="report-conclusion">
          {text('summary', { count: figures.data.total.count, failed: countOf('failed', figures.data.states) })}{' '}
          {incidents.data.items.length > 0 && `${text('someIncidents', { count: incidents.data.items.length })} `}
          {period.from < completeFrom &&
            `${text('incomplete', { time: seconds(Math.ceil(completeFrom / 1000) * 1000) })} `}
          {unknown > 0 && `${text('someUnknown', { count: unknown })} `}
          {period.to <= recorded.oldest && figures.data.expired === undefined && `${text('nothingCollected')} `}
          {unattributed > 0 && `${text('unattributed', { count: unattributed })} `}
          {text(`all_${worstOf(own)}`)} {gapsIn(nodes.data.items, period).length > 0 && text('someGaps')}
        </p>
        <ExpiredNote expired={figures.data.expired} isOfOrganization={msp !== null} />
      </ReportHead>
      <ReportPart title={changesTexts.text('title')}>
        <ChangesSummary list={changes.data} hasRange />
        <RuleUpdates updates={changes.data.items.toSorted((a, b) => Number(isWeakening(b)) - Number(isWeakening(a)))} />
      </ReportPart>
      <IncidentsPart incidents={incidents.data} msp={msp} />
      <FiguresPart figures={figures.data} msp={msp} />
      <NetworkPart findings={ofNetwork.data.items} nodes={nodes.data.items} period={period} msp={msp} />
      {rules.data.items.length > 0 && (
        <ReportPart title={text('rules')}>
          <RuleCounts rules={rules.data.items} />
        </ReportPart>
      )}
      <FailuresPart period={period} msp={msp} />
      <LedgersPart ledgers={own} blocks={blocks.data} />
      {msp !== null && (
        <ConfigurationPart
          channels={ledgers.data?.items.map(({ channel }) => channel) ?? []}
          period={period}
          msp={msp}
        />
      )}
      <CertificatesPart certificates={certificates.data} nodes={nodes.data.items} msp={msp} period={period} />
      <IntegrityPart nodes={nodes.data.items} ledgers={own} period={period} recorded={recorded} unknown={unknown} />
      <TransactionsPart period={period} msp={msp} />
    </article>
  );
}

/** What applies to the ledgers of all channels together. */
function worstOf(ledgers: readonly LedgerComparison[]): LedgerComparison['state'] {
  const states = ['different', 'unknown', 'partly_known', 'same'] as const;
  return states.find((state) => ledgers.some((ledger) => ledger.state === state)) ?? 'unknown';
}

const seconds = (millis: number): string => formatExact(isoOf(millis)).replace('.000', '');
