import { DAY_MS } from '../../../../base/timeUnits.ts';
import type { TimeWindow } from '../model/range.ts';
import { startOfDay } from '../model/time.ts';
import type { Recorded } from './pageRange.ts';

const LONGEST_DEFAULT_MS = 31 * DAY_MS;

/** The whole days with transactions, at most about the last 31. They end with the newest transaction, however old it is. */
export const usualDays = ({ oldest, newest }: Pick<Recorded, 'oldest' | 'newest'>): TimeWindow => ({
  from: startOfDay(Math.max(oldest, newest - LONGEST_DEFAULT_MS)),
  to: startOfDay(newest, 1),
});
