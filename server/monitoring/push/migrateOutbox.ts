import { z } from 'zod';
import { causeKey } from '../alerts/alerts.ts';
import { alertLabels } from '../alerts/incidentAlerts.ts';
import { AlertEnd, type AlertState, NotifiedIncident, NotifiedRule } from './alertState.ts';
import { OutboxEntry } from './outbox.ts';

const Incident = NotifiedIncident.extend({ id: z.string(), channel: z.string().nullable() });
const End = AlertEnd.extend({ seenAt: z.number(), isFinal: z.boolean() });

/** Format 1, which 8ee7e662 wrote, has no number. It keeps the phase of an alert in each of the alert's outbox entries. */
const Format1 = z.object({
  savedAt: z.number(),
  pausedUntil: z.number(),
  entries: z.array(OutboxEntry.extend({ isTried: z.boolean().default(false), end: End.nullable() })),
  incidents: z.object({
    since: z.number().nullable(),
    fired: z.array(z.object({ labelled: Incident, goneAt: z.number().nullable() })),
  }),
  rules: z.array(NotifiedRule.extend({ rule: z.string() })),
});

/** Converts a saved outbox of format 1 to format 2, so that an upgrade repeats no notification. Returns any other value unchanged. */
export function migrateOutbox(saved: unknown): unknown {
  const { data } = Format1.safeParse(saved);
  if (data === undefined) {
    return saved;
  }
  const { savedAt, pausedUntil, entries, incidents, rules } = data;
  const states = new Map<string, AlertState>();
  for (const { labelled, goneAt } of incidents.fired) {
    const phase = goneAt === null ? 'firing' : 'resolved';
    const labels = alertLabels(labelled, labelled.severity === 'warning' ? 'warning' : 'critical');
    states.set(causeKey({ labels }), { labels, phase, endSeenAt: goneAt, incident: labelled });
  }
  for (const { alert, end } of entries.filter((entry) => entry.end?.isFinal !== true)) {
    const cause = causeKey(alert);
    const rule = rules.find((one) => one.rule === alert.labels['rule']);
    const phase = end === null ? 'firing' : 'ending';
    states.set(cause, { labels: alert.labels, ...states.get(cause), rule, phase, endSeenAt: end?.seenAt ?? null });
  }
  for (const entry of entries) {
    entry.end = entry.end?.isFinal === true ? entry.end : null;
  }
  return { format: 2, savedAt, pausedUntil, entries, alerts: [...states.values()], historyUntil: incidents.since };
}
