import { formatMillis } from '#base/duration.ts';
import { render } from '#trace/texts/render.ts';
import type { Text } from '#trace/texts/text.ts';
import { isUnit, isWholeDays, localTime, periodOf } from './period.ts';
import type { PeriodReport } from './periodReport.ts';
import { DASHBOARD_TEXTS } from './dashboardTexts.ts';
import { TEXTS as REPORT_TEXTS } from './texts.ts';
import type { Column } from './markup.ts';

const TEXTS = { ...REPORT_TEXTS, ...DASHBOARD_TEXTS };

type Span = Parameters<typeof periodOf>[0];
type Say = <Name extends keyof typeof TEXTS>(name: Name, ...values: Parameters<(typeof TEXTS)[Name]>) => string;

export const UNKNOWN = '–';
const CHINESE_UNITS: Readonly<Record<string, string>> = {
  d: '天',
  h: '小时',
  min: '分钟',
  s: '秒',
  ms: '毫秒',
  µs: '微秒',
};

/** A transaction without an ID has a name such as `block:1234`, which must not be cut. */
export const shortTxId = (txId: string): string => (txId.startsWith('block:') ? txId : txId.slice(0, 8));

export const formatCount = (count: number | null): string => count?.toLocaleString('en') ?? UNKNOWN;

/** Helpers that format text in the language and the time zone of a report. */
export function wordingOf({ language, timeZone }: Pick<PeriodReport, 'language' | 'timeZone'>) {
  const say: Say = (name, ...values) => render((TEXTS[name] as (...all: unknown[]) => Text)(...values))[language];
  const time = (iso: string) => localTime(Date.parse(iso), timeZone);
  const day = (at: number) => localTime(at, timeZone).slice(0, 10);

  function duration(ms: number): string {
    const text = ms === 0 ? '0 s' : formatMillis(ms);
    return language === 'zh' ? text.replaceAll(/[a-zµ]+/g, (unit) => CHINESE_UNITS[unit] ?? unit) : text;
  }

  function span(iso: Span): string {
    const period = periodOf(iso);
    const [first, last] = [day(period.from), day(period.to - 1)];
    if (isUnit('month', period, timeZone)) {
      return new Intl.DateTimeFormat(language, { year: 'numeric', month: 'long', timeZone }).format(period.from);
    }
    if (isUnit('quarter', period, timeZone)) {
      return say('quarter', { year: last.slice(0, 4), number: Number(last.slice(5, 7)) / 3 });
    }
    if (isWholeDays(period, timeZone)) {
      return first === last ? first : say('fromTo', { from: first, to: last });
    }
    return say('fromTo', { from: time(iso.from), to: time(iso.to).replace(`${first} `, '') });
  }

  /** The columns of a table, from their widths in percent by the name of the heading. */
  const columns = (widths: Partial<Record<keyof typeof TEXTS, number>>, kind?: 'number') =>
    Object.entries(widths).map(([name, percent]): Column => [say(name as keyof typeof TEXTS), percent, kind]);

  return { say, time, duration, span, columns };
}

/** The file name of a report, without an extension. */
export function fileNameOf({ organization, channel, period, timeZone }: PeriodReport): string {
  const { from, to } = periodOf(period);
  const days = new Set([from, to - 1].map((at) => localTime(at, timeZone).slice(0, 10)));
  return ['ftl-report', organization, channel, ...days]
    .filter(Boolean)
    .join('_')
    .replaceAll(/[^\w.-]/g, '-');
}
