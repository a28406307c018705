import type { Command } from 'commander';
import type { Options } from '#app/config/options.ts';
import { terminalJson } from '#base/terminalText.ts';
import { inIso, unitAround } from '#diagnosis/report/period.ts';
import { readDashboard } from '#server/report/readDashboard.ts';
import { resolveQuery } from '#server/report/reportQuery.ts';
import { getReport } from '#server/report/routes.ts';
import type { UserStore } from '#store/traceStore.ts';
import { parseFlags } from '../api/checkFlags.ts';
import { withAuditApi } from '../api/withAuditApi.ts';
import { periodFlagsOf } from '../arguments/periodFlags.ts';
import { dashboardText } from './dashboardText.ts';

/** Exits if a flag is invalid, or has a name that the store does not know. */
export async function printDashboard(command: Command, options: Options): Promise<void> {
  const query = parseFlags(command, getReport, periodFlagsOf(command));
  const hasPeriod = (query.month ?? query.quarter ?? query.from ?? query.to) !== undefined;
  const text = await withAuditApi(command, options, async (context, principal) => {
    const asked = await resolveQuery(context.store, query, Date.now());
    const period = hasPeriod ? asked.period : unitAround('month', await newestTime(context.store), asked.timeZone);
    const request = { ...asked, period, isExport: true };
    const dashboard = await readDashboard(context, principal, request);
    return command.opts<{ json?: true }>().json
      ? `${terminalJson({ ...inIso(period), ...dashboard })}\n`
      : dashboardText(dashboard, request);
  });
  process.stdout.write(text);
}

/** Clients choose the times of their transactions, so a time in the future does not count. */
async function newestTime(store: UserStore): Promise<number> {
  const now = new Date().toISOString();
  const { items } = await store.traces({ to: now, sort: 'startedAt', order: 'desc', limit: 1 });
  return Date.parse(items[0]?.startedAt ?? now);
}
