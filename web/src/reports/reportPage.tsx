import { Button } from 'antd';
import { createElement, type ReactNode, useEffect, useMemo } from 'react';
import { Link, useParams, useSearchParams } from 'react-router';
import { documentOf } from '#diagnosis/report/document.ts';
import type { Markup } from '#diagnosis/report/markup.ts';
import { inIso, type Period } from '#diagnosis/report/period.ts';
import type { PeriodReport } from '#diagnosis/report/periodReport.ts';
import { REPORT_STYLE } from '#diagnosis/report/style.ts';
import { fileNameOf } from '#diagnosis/report/wording.ts';
import { addressOf, type ApiError } from '../shared/api/client.ts';
import type { Input } from '../shared/api/types.ts';
import { useApi } from '../shared/api/useApi.ts';
import { EvidenceButton } from '../shared/evidence/evidenceButton.tsx';
import { currentLanguage } from '../shared/i18n/i18n.ts';
import { useTimeZone } from '../shared/model/timeZone.ts';
import { ErrorNotice, NothingYet } from '../shared/parts/states.tsx';
import { useNow } from '../shared/parts/useNow.ts';
import { chosenWindow } from '../shared/range/pageRange.ts';
import { readChoice, readPeriod } from '../shared/range/rangeAddress.ts';
import { useRecorded } from '../shared/range/useRecorded.ts';
import { usualDays } from '../shared/range/usualPeriod.ts';
import { Author } from '../shared/report/reportHead.tsx';
import { ReportLoading } from '../shared/report/reportLoading.tsx';
import { reportPartsTexts } from '../shared/report/texts.ts';
import { daysOf } from './model/reportPeriod.ts';
import { ReportChoices } from './reportChoices.tsx';
import { reportsTexts } from './texts.ts';
import { Redirect } from '../shared/parts/redirect.tsx';
import './reports.css';

/** `/reports/period?from=2026-09-01&to=2026-09-30`, and `/reports/organizations/:msp` for what one organisation did. */
export function ReportPage() {
  const [params] = useSearchParams();
  const recorded = useRecorded();
  const period = readPeriod(params);
  const now = Math.ceil(useNow(5000) / 1000) * 1000;
  if (period !== null) {
    return (
      <div className="report period-report panel">
        <ReportChoices period={period} now={now} />
        <Report period={period} />
      </div>
    );
  }
  if (recorded.data === undefined) {
    return <Pending query={recorded} />;
  }
  if (recorded.data === null) {
    return <NothingYet />;
  }
  // A report needs a fixed period, even if the chosen range ends now.
  const chosen = chosenWindow(readChoice(params), now);
  const fixed = chosen === null ? daysOf(usualDays(recorded.data)) : inIso(chosen);
  return <Redirect to={`?${new URLSearchParams({ ...choicesIn(params), ...fixed })}`} />;
}

const CHOICES = ['channel', 'target', 'appendix', 'quotes'] as const;
type Choices = { readonly [Name in (typeof CHOICES)[number]]?: Extract<Input<'getReport'>[Name], string> };

/** The server validates the values. */
const choicesIn = (params: URLSearchParams) =>
  Object.fromEntries([...params].filter(([name]) => CHOICES.some((one) => one === name))) as Choices;

const Pending = ({ query }: { readonly query: { readonly error: ApiError | null; refetch(): unknown } }) =>
  query.error === null ? (
    <ReportLoading rows={12} />
  ) : (
    <ErrorNotice error={query.error} onRetry={() => void query.refetch()} />
  );

function Report({ period }: { readonly period: Period }) {
  const text = reportsTexts.useText();
  const { msp } = useParams();
  const [params] = useSearchParams();
  const timeZone = useTimeZone();
  const channel = params.get('channel');
  const selection = { ...inIso(period), ...(channel !== null && { channel }) };
  const about = { ...selection, ...(msp !== undefined && { organization: msp }) };
  const asked = { ...about, ...choicesIn(params), timeZone, language: currentLanguage() };
  const report = useApi(['report', asked], 'getReport', asked);
  if (report.data === undefined) {
    return <Pending query={report} />;
  }
  return (
    <>
      <p className="report-tools">
        <Button type="primary" onClick={() => window.print()}>
          {reportPartsTexts.text('print')}
        </Button>
        <EvidenceButton about={about} />
        <Button href={addressOf('exportReport', asked)} download>
          {text('html')}
        </Button>
        <Button
          href={addressOf('exportTracesAsCsv', {
            ...selection,
            ...(msp && { startedBy: msp }),
            order: 'asc',
            timeZone,
          })}
          download
        >
          {text('csv')}
        </Button>
      </p>
      <Sheets report={report.data} />
      <Author />
    </>
  );
}

function Sheets({ report }: { readonly report: PeriodReport }) {
  useEffect(() => {
    // The browser suggests the title as the name of the PDF file.
    document.title = fileNameOf(report);
  }, [report]);
  const sheets = useMemo(() => elementOf(documentOf(report)), [report]);
  return (
    <>
      <style>{REPORT_STYLE}</style>
      {sheets}
    </>
  );
}

function elementOf(markup: Markup): ReactNode {
  if (typeof markup === 'string') {
    return markup;
  }
  const { class: className, href, ...rest } = markup.attributes;
  const children = markup.children.map(elementOf);
  return href === undefined
    ? createElement(markup.name, { ...rest, className }, ...children)
    : createElement(Link, { ...rest, to: String(href) }, ...children);
}
