import { z } from 'zod';
import { foreignCursor, readCursor, writeCursor } from '#store/core/cursor.ts';
import { shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import type { JournalContext } from '../journal/journal.ts';
import { describeIncident } from './describeIncident.ts';
import { filterIncidents, requireIncident, unknownNamesOfFilter } from './findIncidents.ts';
import { ACKNOWLEDGEMENTS } from '../journal/acknowledgements.ts';
import { INCIDENT_EXAMPLE, STATUS_EXAMPLE } from './examples.ts';
import { Incident, IncidentList, IncidentListQuery } from './schemas.ts';
import { noticesOf } from '../names/nameNotices.ts';
import { jsonOperation } from '../http/operation.ts';

export const listIncidents = jsonOperation({
  id: 'listIncidents',
  shows: 'records',
  path: '/api/v1/incidents',
  tag: 'incidents',
  summary: 'Open incidents by severity, then ended incidents from the latest',
  description:
    'An incident is one cause with its effects. Retention deletes it with its records. To get the next page, pass `next` from the response as `cursor` and keep the other parameters.',
  query: IncidentListQuery,
  answer: {
    name: 'IncidentList',
    schema: IncidentList,
    description: 'A page of incidents',
    example: { at: STATUS_EXAMPLE.at, isLive: true, items: [INCIDENT_EXAMPLE], total: 1, next: null },
  },
  exampleQuery: 'open=true',
  async handle({ query: { limit = 100, cursor, strict, ...filter } }, { store, journal }: JournalContext) {
    const { at, isLive, incidents } = await shownIncidents(store);
    const found = filterIncidents(incidents, filter);
    const start = cursor === undefined ? 0 : positionAfter(cursor, found);
    const page = found.slice(start, start + limit);
    const end = start + page.length;
    const acknowledgements = await journal.state(ACKNOWLEDGEMENTS);
    return {
      body: {
        at,
        isLive,
        items: page.map((incident) => describeIncident(incident, acknowledgements)),
        total: found.length,
        next: end < found.length ? writeCursor([page.at(-1)?.id ?? '', end]) : null,
        ...noticesOf(await unknownNamesOfFilter(store, filter), strict),
      },
    };
  },
});

/** A page starts after the previous page's last incident, so new incidents shift nothing. If that one is gone, its index is used. */
function positionAfter(cursor: string, incidents: readonly { readonly id: string }[]): number {
  const [id, position] = readCursor(cursor);
  if (typeof id !== 'string' || typeof position !== 'number' || !Number.isSafeInteger(position) || position < 0) {
    throw foreignCursor();
  }
  return incidents.findIndex((one) => one.id === id) + 1 || position;
}

export const getIncident = jsonOperation({
  id: 'getIncident',
  shows: 'records',
  path: '/api/v1/incidents/{id}',
  tag: 'incidents',
  summary: 'An incident with its evidence',
  description:
    'For a merged incident, the answer is its successor, which has another `id`. `/traces?incident=ID` lists the affected transactions.',
  params: z.strictObject({ id: z.string().min(1).max(512) }),
  answer: { name: 'Incident', schema: Incident, description: 'The incident', example: INCIDENT_EXAMPLE },
  problems: ['incident_not_found'],
  exampleParams: { id: INCIDENT_EXAMPLE.id },
  async handle({ params }, { store, journal }: JournalContext) {
    const incident = requireIncident(await shownIncidents(store), params.id);
    return { body: describeIncident(incident, await journal.state(ACKNOWLEDGEMENTS)) };
  },
});
