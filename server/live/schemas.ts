import { z } from 'zod';
import { TraceListQuery } from '../traces/schemas.ts';
import { LIVE_EVENTS } from './eventNames.ts';

/** The filters of a search except `incident`, and the kinds of events. The header `Last-Event-ID` takes precedence over `after`. */
export const LiveQuery = TraceListQuery.omit({
  incident: true,
  sort: true,
  order: true,
  limit: true,
  cursor: true,
  count: true,
  partial: true,
}).extend({
  after: z.coerce.number().int().min(0).describe('Last revision that the client has received').optional(),
  events: z
    .array(z.enum(LIVE_EVENTS))
    .min(1)
    .describe('Kinds of events, repeated or comma-separated. Default: `trace` and `block`. `gap` is always sent')
    .optional(),
});
/** Data of the live event `block`. */
export const LiveBlock = z.object({ channel: z.string(), number: z.int() });
/** Data of the live event `store`. */
export const LiveStoreState = z.object({
  responds: z.boolean().describe('Whether the last read of the store succeeded in time'),
  reason: z
    .enum(['timeout', 'error'])
    .describe(
      'Present if `responds` is false. `timeout`: the read has not ended after three seconds. `error`: the read failed',
    )
    .optional(),
});
/** Data of the live event `gap`: changes in the revisions (from, to] were not sent, so the client must reload its lists. */
export const LiveGap = z.object({
  from: z.int(),
  to: z.int(),
  reason: z.enum(['slow_reader', 'too_far_behind', 'unknown_revision']),
});
