import { inIso, localTime } from '#diagnosis/report/period.ts';
import { mapValues } from '#trace/texts/mapValues.ts';
import { render } from '#trace/texts/render.ts';
import type { Text } from '#trace/texts/text.ts';
import { given } from '../http/given.ts';
import type { ReportRequest } from './reportQuery.ts';

/** Selects the transactions of a report. */
export const conditionsOf = ({ period, channel, organization }: ReportRequest) => ({
  ...inIso(period),
  ...given({ channel, startedBy: organization }),
});

/** An item without a time may belong to the period. */
export const isDuring = ({ period }: ReportRequest, from: string | null, to: string | null): boolean =>
  (from === null || Date.parse(from) < period.to) && (to === null || Date.parse(to) >= period.from);

export function sentenceOf({ timeZone, language }: Pick<ReportRequest, 'timeZone' | 'language'>, text: Text): string {
  const local = mapValues(text, (value) =>
    typeof value === 'object' && 'time' in value ? localTime(Date.parse(value.time), timeZone).slice(11) : value,
  );
  return render(local)[language];
}
