import { z } from 'zod';
import { median } from '#diagnosis/basics/statistics.ts';
import { shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { inIso } from '#diagnosis/report/period.ts';
import { estimatorOf, sampleTraces } from '#store/sampleTraces.ts';
import { TraceSummary } from '#trace/trace.ts';
import { readChanges } from '../changes/routes.ts';
import { ChangeList } from '../changes/schemas.ts';
import { jsonOperation } from '../http/operation.ts';
import { INCIDENT_EXAMPLE } from './examples.ts';
import { requireIncident } from './findIncidents.ts';
import { harmedCalls } from './harmedCalls.ts';
import { UNCOUNTED_STATES } from '#trace/states.ts';

const MIN_MARGIN_MS = 30_000;
const MAX_SAMPLE = 400;
/** The usual duration reaches further back than the chart, because a channel may be quiet and a fault may grow slowly. */
const PAST_MS = 600_000;
const [MIN_COMPARED, MAX_COMPARED] = [3, 200];

const Call = TraceSummary.pick({ channel: true, txId: true, state: true, startedAt: true, durationUs: true });
const IncidentTimeline = z.object({
  from: z.string(),
  to: z.string(),
  calls: z.array(Call.extend({ isAffected: z.boolean() })).describe('The affected calls, and others to compare'),
  isSampled: z.boolean().describe('`calls` is a sample that favours the affected calls'),
  usualUs: z.number().nullable().describe('Median duration of the calls before the incident; null if too few'),
  updates: ChangeList.shape.items.describe('As in `/changes`'),
});
export type IncidentTimeline = z.infer<typeof IncidentTimeline>;

const example = { ...inIso({ from: 0, to: 90_000 }), calls: [], isSampled: false, usualUs: null, updates: [] };

export const getIncidentTimeline = jsonOperation({
  id: 'getIncidentTimeline',
  shows: 'records',
  path: '/api/v1/incidents/{id}/timeline',
  tag: 'incidents',
  summary: 'The calls and changes before, during and after an incident',
  description: 'Covers the incident’s channel, or all channels if it has none.',
  params: z.strictObject({ id: z.string().min(1).max(512) }),
  answer: { name: 'IncidentTimeline', schema: IncidentTimeline, description: 'The data of its chart', example },
  problems: ['incident_not_found'],
  exampleParams: { id: INCIDENT_EXAMPLE.id },
  async handle({ params }, { store }) {
    const report = await shownIncidents(store);
    const { id, channel, from, to } = requireIncident(report, params.id);
    const [start, now] = [Date.parse(from), Date.parse(report.at ?? from)];
    const end = Math.max(start + 1000, to === null ? now : Date.parse(to));
    const margin = Math.max(MIN_MARGIN_MS, (end - start) / 2);
    const range = inIso({ from: Math.max(0, start - margin), to: Math.max(end, Math.min(now, end + margin)) + 1 });
    const affected = report.affected.get(id) ?? [];
    const harmed = await harmedCalls(store, affected);
    // Queries are much faster than transactions, so only the kind that was harmed more is the comparison.
    const isOfQueries = harmed.filter(({ state }) => state === 'query').length > harmed.length / 2;
    const scope = {
      ...(channel !== null && { channel }),
      not: { state: [...UNCOUNTED_STATES, isOfQueries ? 'valid' : 'query'] },
    } as const;
    const { traces, total } = await sampleTraces(store, { ...scope, ...range }, MAX_SAMPLE, estimatorOf(store));
    const past = inIso({ from: Math.max(0, start - PAST_MS), to: start });
    const earlier = await store.traces({ ...scope, ...past, state: ['valid', 'query'], limit: MAX_COMPARED });
    const durations = earlier.items.flatMap(({ durationUs }) => durationUs ?? []);
    const ids = new Set(affected.map(({ txId }) => txId));
    const unique = new Map([...traces, ...harmed].map((one) => [`${one.channel} ${one.txId}`, one]));
    const calls = Array.from(unique.values(), (one) => ({
      ...Call.parse(one),
      // Without an outcome, the time until the last record is only a lower bound.
      ...((one.state === 'unknown' || one.state === 'in_progress') && { durationUs: null }),
      isAffected: ids.has(one.txId),
    }));
    const usualUs = durations.length < MIN_COMPARED ? null : median(durations);
    const hasBlocks = channel === null || (await store.channelHistory(channel)) !== null;
    const updates = hasBlocks ? (await readChanges(store, { ...range, channel: channel ?? undefined })).items : [];
    return { body: { ...range, calls, isSampled: total > traces.length, usualUs, updates } };
  },
});
