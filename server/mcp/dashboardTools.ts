import { z } from 'zod';
import { dashboardPath } from '#trace/pagePaths.ts';
import { getReliance, getWhoDidWhat, listTiles } from '../dashboard/routes.ts';
import { entriesInWords } from '../report/dashboardInWords.ts';
import { listWorthALook } from '../worthALook/routes.ts';
import type { WorthALook } from '../worthALook/schemas.ts';
import { CHANNEL, omit, paging, tool } from './tool.ts';

const MAX_IDS = 3;
const PARTS = ['worthALook', 'reliance', 'whoDidWhat', 'questions'] as const;

function entriesOf(list: WorthALook) {
  const { items, ...rest } = entriesInWords(list, { language: 'en', timeZone: 'UTC' });
  const shortened = items.map(({ reports }) => ({
    reports: reports.map((report) =>
      Object.assign(omit(report, 'sourceName', 'path'), {
        txIds: report.txIds.slice(0, MAX_IDS),
        hasMoreTxIds: report.txIds.length > MAX_IDS || undefined,
        link: report.path,
      }),
    ),
  }));
  return { items: shortened, ...rest };
}

export const DASHBOARD_TOOLS = {
  get_dashboard: tool(
    'What should a regulator know about a period? `worthALook` ranks weakened rules, new participants, matches of custom rules, patterns of payments and exceptions to what nearly always holds. An entry is a fact or a count, not a judgement, and an empty list is not a clearance: mention `gaps` and `caveat`. `reliance` says whether the ledger is whole and unaltered, its transactions are duly signed and approved, and its copies agree. `whoDidWhat` counts by organisation. `questions` answers the saved questions, and needs the right to see contents.',
    {
      part: z.enum(PARTS).default('worthALook'),
      from: z.string().describe('Start, such as 2026-11-01T00:00:00Z'),
      to: z.string().describe('End, exclusive'),
      ...CHANNEL,
      limit: paging(10).limit.describe('Of the entries of `worthALook`'),
    },
    async ({ part, limit, ...scope }, ask) => {
      const read = {
        worthALook: async () => entriesOf(await ask(listWorthALook, { ...scope, limit })),
        reliance: () => ask(getReliance, scope),
        whoDidWhat: () => ask(getWhoDidWhat, scope),
        questions: () => ask(listTiles, scope),
      };
      return { ...(await read[part]()), link: dashboardPath(scope) };
    },
  ),
};
