import type { Command } from 'commander';

/** The flags that choose the period and the channel of a report or a dashboard. */
export const addPeriodFlags = (command: Command, usualMonth: string): Command =>
  command
    .option('--month <month>', `month, such as 2026-11 (default: ${usualMonth})`)
    .option('--quarter <quarter>', 'quarter, such as 2026-Q4')
    .option('--from <time>', 'first day of any other period, or a time in ISO 8601')
    .option('--to <time>', 'last day of the period, or an exclusive end time (default: now)')
    .option('--channel <name>', 'only this channel')
    .option('--time-zone <name>', 'time zone, such as Asia/Shanghai (default: the local time zone)');

/** The values of these flags, as the report's query names them. */
export function periodFlagsOf(command: Command) {
  const { month, quarter, from, to, channel, timeZone } = command.opts<Record<string, unknown>>();
  return {
    month,
    quarter,
    from,
    to,
    channel,
    timeZone: timeZone ?? new Intl.DateTimeFormat().resolvedOptions().timeZone,
  };
}
