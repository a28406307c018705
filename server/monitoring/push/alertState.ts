import { z } from 'zod';
import { CERTAINTIES } from '#diagnosis/basics/incident.ts';
import type { IncidentKind } from '#diagnosis/basics/kinds.ts';
import { redactEarlierQuote } from '#trace/record/redactQuote.ts';
import type { Alert } from '../alerts/alerts.ts';

export const StringMap = z.record(z.string(), z.string()).readonly();

/** Saved annotations are redacted when they are loaded, because an earlier release may have left them in the outbox. */
export const Annotations = z.record(z.string(), z.string().transform(redactEarlierQuote)).readonly();

export const AlertEnd = z.object({ annotations: Annotations, endsAt: z.number() });
export type AlertEnd = z.infer<typeof AlertEnd>;

/** The incident as it was at its last notification. */
export const NotifiedIncident = z.object({
  kind: z.custom<IncidentKind>((kind) => typeof kind === 'string'),
  severity: z.enum(['warning', 'error', 'critical']),
  certainty: z.enum(CERTAINTIES),
  nodes: z.array(z.string()).readonly(),
  /** When it was notified. Earlier releases do not save this. */
  at: z.number().optional(),
});

/** The number and time of a rule's last notification, with the count of its findings and the time of the latest finding. */
export const NotifiedRule = z.object({
  number: z.number(),
  at: z.number(),
  count: z.number(),
  latest: z.number(),
  /** When the alert began. Earlier releases do not save this. */
  since: z.string().optional(),
});

/** The saved state of the alert about one cause. */
export const AlertState = z.object({
  /** The labels of the last notification. Receivers notify again only if they change. */
  labels: StringMap,
  phase: z.enum(['firing', 'ending', 'resolved']),
  /** When FTL first saw the end; null while no end is proven. */
  endSeenAt: z.number().nullable(),
  incident: NotifiedIncident.optional(),
  rule: NotifiedRule.optional(),
});
export type AlertState = z.infer<typeof AlertState>;

/** An alert whose condition is true in an evaluation. */
export interface Condition extends Pick<AlertState, 'incident' | 'rule'> {
  readonly alert: Alert;
}
