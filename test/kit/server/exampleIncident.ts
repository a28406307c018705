import type { AffectedTransaction, Incident, IncidentReport } from '#diagnosis/basics/incident.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { TextValue } from '#trace/texts/text.ts';

const TEXTS = defineTexts('exampleIncident', { said: ['Said {value}', '说 {value}'] });

export const said = (value: TextValue) => TEXTS.said({ value });

/** An open incident of the ordering service. */
export function exampleIncident(id: string, fields: Partial<Incident> = {}): Incident {
  return {
    id,
    kind: 'quorum_lost',
    area: 'ordering',
    severity: 'error',
    channel: 'mychannel',
    nodes: [],
    from: '2026-11-21T00:10:00.000000Z',
    to: null,
    certainty: 'established',
    place: { stage: 'order', party: 'ordering', organization: null, nodes: [], chaincode: null },
    relapses: 0,
    title: said(`title of ${id}`),
    cause: said('cause'),
    remedy: said('remedy'),
    transactions: { lost: 0, rejected: 0, invalid: 0, delayed: 0 },
    evidence: [],
    lanes: [],
    blockTimes: [],
    ...fields,
  };
}

export function exampleReport(
  incidents: readonly Incident[],
  affected: Readonly<Record<string, readonly AffectedTransaction[]>> = {},
): IncidentReport {
  return { at: '2026-11-21T00:30:00.000000Z', isLive: false, incidents, affected: new Map(Object.entries(affected)) };
}
