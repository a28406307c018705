import { z } from 'zod';
import { readMoment, surprisingZone, timeZoneNamed } from '#base/timeZone.ts';
import { lastUnit, type Period, unitAround } from '#diagnosis/report/period.ts';
import { REPORT_LANGUAGES } from '#diagnosis/report/periodReport.ts';
import { DEFAULT_TARGET } from '#diagnosis/report/target.ts';
import type { UserStore } from '#store/traceStore.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { issueMessage } from '../http/issueTexts.ts';
import { invalidInput } from '../http/problems.ts';
import { unknownNames } from '../names/knownNames.ts';
import { TimeZone } from '../traces/exportRoutes.ts';

const TEXTS = defineTexts('reportQuery', {
  month: ['must be a month, such as 2026-11', '必须是月份，例如 2026-11'],
  quarter: ['must be a quarter, such as 2026-Q4', '必须是季度，例如 2026-Q4'],
  time: [
    'must be a date or time from 1970 to 2199, such as 2026-11-01 or 2026-11-01T08:00',
    '必须是 1970 至 2199 年之间的日期或时间，例如 2026-11-01 或 2026-11-01T08:00',
  ],
  onePeriod: [
    'give only one period: a month, a quarter, or from and to',
    '只能指定一个期间：月份、季度，或 from 与 to',
  ],
  start: ['is required if the end of the period is given', '指定结束时间时必须提供'],
  target: ['must be above 0 and at most 100, such as 99.9', '必须大于 0 且不超过 100，例如 99.9'],
  order: ['must be before the end of the period', '必须早于期间的结束时间'],
});

const LATEST = Date.UTC(2200, 0);

export const ReportQuery = z.strictObject({
  month: z
    .string()
    .regex(/^\d{4}-(0[1-9]|1[0-2])$/, issueMessage(TEXTS.month()))
    .describe('Such as `2026-11`. Defaults to the last complete month if no period is given')
    .optional(),
  quarter: z
    .string()
    .regex(/^\d{4}-[Qq][1-4]$/, issueMessage(TEXTS.quarter()))
    .describe('Such as `2026-Q4`')
    .optional(),
  from: z.string().max(64).describe('The first day or month, or a time in ISO 8601').optional(),
  to: z.string().max(64).describe('The last day or month, or an exclusive end time. Defaults to now').optional(),
  channel: z.string().min(1).max(249).optional(),
  organization: z.string().min(1).max(249).describe('Only the transactions and incidents of this MSP ID').optional(),
  timeZone: TimeZone.describe('IANA time zone for days, months and displayed times. Defaults to UTC'),
  language: z.enum(REPORT_LANGUAGES).describe('Defaults to `en`').optional(),
  target: z.coerce
    .number(issueMessage(TEXTS.target()))
    .positive()
    .max(100)
    .describe(`Availability in percent. Defaults to ${DEFAULT_TARGET}`)
    .optional(),
  appendix: z.enum(['true', 'false']).describe('Whether to add the appendix').optional(),
  quotes: z
    .enum(['true', 'false'])
    .describe(
      'Whether to quote contents, notes and saved questions, as far as the user may see them. Defaults to `false`',
    )
    .optional(),
});
export type ReportQuery = z.output<typeof ReportQuery>;

export type ReportRequest = Awaited<ReturnType<typeof resolveQuery>>;

/** @throws ApiProblem `invalid_request`, also for an unknown name, because its report would look like a report without faults */
export async function resolveQuery(store: UserStore, query: ReportQuery, now: number) {
  const { channel, organization, timeZone: named = 'UTC', language = 'en', target = DEFAULT_TARGET } = query;
  // Expand an ambiguous abbreviation, because the report names its zone, and `CST` would not show that it means Chicago.
  const timeZone = surprisingZone(named) === null ? named : timeZoneNamed(named)!;
  const period = askedPeriod(query, timeZone, now);
  const [unknown] = await unknownNames(store, { channel, startedBy: organization });
  if (unknown !== undefined) {
    throw invalidInput([{ ...unknown, path: unknown.path.replace('startedBy', 'organization') }], 'query');
  }
  return { period, channel, organization, timeZone, language, target, now };
}

const invalid = (path: string, text: Text) => invalidInput([{ path, ...messageOf(text) }], 'query');

function askedPeriod({ month, quarter, from, to }: ReportQuery, zone: string, now: number): Period {
  const read = (path: string, text: string) => {
    const at = readMoment(text, zone, path === 'to' ? 'end' : 'start');
    if (at === null || at < 0 || at > LATEST) {
      throw invalid(path, TEXTS.time());
    }
    return at;
  };
  if ([month, quarter, from ?? to].filter(Boolean).length > 1) {
    throw invalid(month === undefined ? 'quarter' : 'month', TEXTS.onePeriod());
  }
  if (month !== undefined) {
    return unitAround('month', read('month', month), zone);
  }
  if (quarter !== undefined) {
    const lastMonth = quarter.slice(0, 5) + String(3 * Number(quarter.at(-1))).padStart(2, '0');
    return unitAround('quarter', read('quarter', lastMonth), zone);
  }
  if ((from ?? to) === undefined) {
    return lastUnit('month', now, zone);
  }
  if (from === undefined) {
    throw invalid('from', TEXTS.start());
  }
  const period = { from: read('from', from), to: to === undefined ? now : read('to', to) };
  if (period.from >= period.to) {
    throw invalid('from', TEXTS.order());
  }
  return period;
}
