import { PeriodReport } from '#diagnosis/report/periodReport.ts';
import { fileNameOf } from '#diagnosis/report/wording.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { type Input, jsonOperation, rawOperation } from '../http/operation.ts';
import type { JournalContext } from '../journal/journal.ts';
import type { RulesContext } from '../rules/ownRules.ts';
import { shownRuleStates } from '../rules/routes.ts';
import { readDashboard } from './readDashboard.ts';
import { dashboardInWords } from './dashboardInWords.ts';
import { REPORT_EXAMPLE } from './example.ts';
import { readReport } from './readReport.ts';
import { type AssetsQuestion, assetsOfReport } from './reportedAssets.ts';
import { reportHtml } from './reportHtml.ts';
import { ReportQuery, type ReportRequest } from './reportQuery.ts';
import { dashboardWithoutQuotes, withoutContentsRight } from './withoutQuotes.ts';

type Context = JournalContext & RulesContext & ContentsContext & { readonly options: { readonly version: string } };

const SHARED = {
  tag: 'incidents',
  query: ReportQuery,
  problems: ['channel_not_found'],
  exampleQuery: 'from=2026-01&to=2026-12&appendix=true&quotes=true',
} as const;

async function reportFor(
  { query, principal: user }: Input<unknown, ReportQuery>,
  whole: Context,
  isExport = false,
): Promise<PeriodReport> {
  const isQuoting = query.quotes === 'true';
  const { context, principal } = isQuoting ? { context: whole, principal: user } : withoutContentsRight(whole, user);
  const { store, journal, options, contents } = context;
  const ruleStates = () => shownRuleStates(context, principal);
  const readAssets =
    contents.isAllowed && (await store.hasContents())
      ? (question: AssetsQuestion) => assetsOfReport.ask({ ...question, isExport }, principal, context)
      : undefined;
  const inWords = async (request: ReportRequest) => {
    const dashboard = await readDashboard(context, principal, { ...request, isExport });
    return dashboardInWords(isQuoting ? dashboard : dashboardWithoutQuotes(dashboard), request);
  };
  const quotes = isQuoting ? (contents.isAllowed ? 'all' : 'notes') : 'none';
  return readReport(
    { store, journal, ruleStates, readAssets, readDashboard: inWords, quotes, version: options.version },
    query,
  );
}

export const getReport = jsonOperation({
  ...SHARED,
  id: 'getReport',
  shows: 'recordsAndContents',
  path: '/api/v1/report',
  summary:
    'The report of a period: the dashboard’s four parts, availability, transactions, incidents, changes and ledgers',
  description: 'What `ftl report --json` prints. Time that FTL could not observe never counts as available.',
  answer: { name: 'PeriodReport', schema: PeriodReport, description: 'The report', example: REPORT_EXAMPLE },
  async handle(input, context: Context) {
    return { body: await reportFor(input, context) };
  },
});

export const exportReport = rawOperation({
  ...SHARED,
  id: 'exportReport',
  shows: 'recordsAndContents',
  path: '/api/v1/report.html',
  summary: 'The report of a period as a self-contained file',
  answer: {
    mediaType: 'text/html',
    description: 'At most five A4 pages, then on request any assets and the appendix',
  },
  async handle(input, context: Context, response) {
    const report = await reportFor(input, context, true);
    const html = reportHtml(report);
    response
      .attachment(`${fileNameOf(report)}.html`)
      .set('cache-control', 'no-store')
      .send(html);
  },
});
