import { jsonOperation } from '../http/operation.ts';
import { STATUS_EXAMPLE } from '../incidents/examples.ts';
import { unknownNamesOfFilter } from '../incidents/findIncidents.ts';
import { noticesOf } from '../names/nameNotices.ts';
import { type InboxContext, readInbox } from './readInbox.ts';
import { Inbox, InboxQuery } from './schemas.ts';

const incident = STATUS_EXAMPLE.open[0]!;
const ITEM = { id: incident.id, group: 'needed', severity: incident.severity, incident, repeats: [] };

export const getInbox = jsonOperation({
  id: 'getInbox',
  shows: 'recordsAndContents',
  path: '/api/v1/inbox',
  tag: 'incidents',
  summary: 'What needs attention: incidents, alerts, findings and follow-ups, with one item for each fault',
  description:
    'An item has one of the fields `incident`, `alert`, `finding`, `kind` and `rule`, or only a `followUp`. `from` and `to` select ended incidents and the findings of transactions. `channel` and `node` filter only incidents. With either of them, the views `all` and `needed` leave out alerts and findings, and the other views list them unfiltered. An empty inbox does not prove that the network is in order: `/status` gives that verdict.',
  query: InboxQuery,
  answer: {
    name: 'Inbox',
    schema: Inbox,
    description: 'The inbox',
    example: { at: STATUS_EXAMPLE.at, isLive: true, items: [ITEM], endedCount: 0, problem: null },
  },
  exampleQuery: 'view=needed',
  async handle({ query, principal }, context: InboxContext) {
    const inbox = await readInbox(context, principal, query);
    const unknown = (query.channel ?? query.node) === undefined ? [] : await unknownNamesOfFilter(context.store, query);
    return { body: { ...inbox, ...noticesOf(unknown, query.strict) } };
  },
});
