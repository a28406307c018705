import { AUDIT_ACTIONS } from '#base/auditActions.ts';
import type { AuditTrailQuery } from '../../shared/api/types.ts';
import { isoOf } from '../../shared/model/time.ts';
import { readTime } from '../../shared/model/timeZone.ts';
import { chosenWindow } from '../../shared/range/pageRange.ts';
import { readChoice } from '../../shared/range/rangeAddress.ts';

/** Reads the filter from the page's URL: `?action=refused&by=ann&from=2026-09-01`. Times are in the page's time zone. */
export function trailFilter(params: { get(name: string): string | null }, nowMillis = Date.now()): AuditTrailQuery {
  const action = AUDIT_ACTIONS.find((one) => one === params.get('action'));
  const by = params.get('by')?.trim().slice(0, 200) ?? '';
  // Rounded to a whole minute, so that the list is not requested again at each render.
  const chosen = chosenWindow(readChoice(params), Math.floor(nowMillis / 60_000) * 60_000);
  const from = readTime(params.get('from') ?? '', 'start') ?? chosen?.from ?? null;
  const to = readTime(params.get('to') ?? '', 'end');
  return {
    ...(action !== undefined && { action: [action] }),
    ...(by !== '' && { by }),
    ...(from !== null && { from: isoOf(from) }),
    ...(to !== null && { to: isoOf(to) }),
  };
}
