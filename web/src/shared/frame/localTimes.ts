import { isLocalTime } from '../../../../base/timeZone.ts';
import { isTime, tokenise } from '../model/query.ts';

/** Whether the parameters of a page contain a date or time without a zone, such as `from=2026-09-01` or `q=since:2026-09-01`. */
export function hasLocalTimes(search: string): boolean {
  const params = [...new URLSearchParams(search)];
  return params.some(([name, value]) =>
    name === 'q' ? tokenise(value).some((token) => isTime(token) && isLocalTime(token.value)) : isLocalTime(value),
  );
}
