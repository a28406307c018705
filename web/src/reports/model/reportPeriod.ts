import type { TimeWindow } from '../../shared/model/range.ts';
import { formatDay } from '../../shared/model/time.ts';

/** The first and the last day of a period, as in the URL. */
export const daysOf = ({ from, to }: TimeWindow): { readonly from: string; readonly to: string } => ({
  from: formatDay(from),
  to: formatDay(to - 1),
});
