import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../../base/timeUnits.ts';
import { formatClock } from '../model/time.ts';
import { userText } from '../model/userText.ts';
import type { Observation } from './queries.ts';
import { activityTexts, unusualTexts } from './texts.ts';

const { text } = unusualTexts;

export const formatCount = (count: number): string => count.toLocaleString('en', { maximumFractionDigits: 1 });
const formatValue = (value: number) => value.toLocaleString('en', { maximumSignificantDigits: 15 });
const timeOfDay = (iso: string) => formatClock(iso).slice(0, 5);

/** Formats a duration in the largest unit that fits. */
export function formatLength(ms: number): string {
  const inUnits = (unit: number) => ({ count: Math.round((10 * ms) / unit) / 10 });
  if (ms >= HOUR_MS) {
    return ms >= DAY_MS ? text('days', inUnits(DAY_MS)) : text('hours', inUnits(HOUR_MS));
  }
  return ms >= MINUTE_MS
    ? activityTexts.text('minutes', inUnits(MINUTE_MS))
    : activityTexts.text('seconds', inUnits(1000));
}

/** See `numbersOf` in trace/behaviour/acts.ts. */
function fieldWords(field: string): string {
  const [, position, path] = /^#(\d+)(?:\.(.+))?$/s.exec(field) ?? [];
  if (position === undefined) {
    return field === '=' ? text('writtenValue') : userText(field);
  }
  return path === undefined ? text('argument', { position }) : text('ofArgument', { position, path: userText(path) });
}

/** What the client did, and what it had done before. */
export function wordsOf(seen: Observation): readonly [did: string, before: string] {
  const n = 'count' in seen ? formatCount(seen.count) : '';
  const most = 'most' in seen ? formatCount(seen.most) : '';
  switch (seen.kind) {
    case 'first_call': {
      const before = text('firstCallBefore', { calls: formatCount(seen.earlierCalls), count: seen.earlierFunctions });
      const unknown = seen.history.transactions - seen.earlierCalls;
      return [
        text('firstCallDid', { call: userText(seen.call) }),
        unknown === 0 ? before : `${before} ${text('unknownCalls', { n: formatCount(unknown) })}`,
      ];
    }
    case 'burst':
      return [text('burstDid', { n }), text('burstBefore', { most, mean: formatCount(seen.mean) })];
    case 'odd_hour': {
      const [from, to] = [timeOfDay(seen.quietFrom), timeOfDay(seen.quietTo)];
      return [
        text('oddHourDid', { time: timeOfDay(seen.at), count: seen.count, n }),
        text('oddHourBefore', { days: seen.activeDays, from, to: to > from ? to : text('nextDay', { time: to }) }),
      ];
    }
    case 'failures':
      return [
        text('failuresDid', { n, decided: formatCount(seen.decided) }),
        text('failuresBefore', { share: formatCount(100 * seen.earlierShare), most }),
      ];
    case 'deletions':
      return [
        text('deletionsDid', { n }),
        seen.most === 0
          ? text('deletionsNever')
          : text('deletionsBefore', { most, all: formatCount(seen.earlierDeletions) }),
      ];
    case 'value':
      return [
        text('valueDid', { field: fieldWords(seen.field), value: formatValue(seen.value), call: userText(seen.call) }),
        text('valueBefore', {
          n: formatCount(seen.earlierValues),
          min: formatValue(seen.min),
          max: formatValue(seen.max),
        }),
      ];
    default:
      return [
        text('returnDid', { pause: formatLength(seen.pauseMs) }),
        text('returnBefore', { longest: formatLength(seen.longestPauseMs) }),
      ];
  }
}
