import { expect, test } from 'vitest';
import { inboxItems, type InboxSources, isExplained, oneForEachFault } from './inboxItems.ts';

const NONE = {
  incidents: [],
  alerts: [],
  networkFindings: [],
  kinds: [],
  rules: [],
  acknowledgements: [],
  followUps: [],
};
const incident = {
  id: 'i',
  kind: 'certificate_expired',
  severity: 'error',
  to: null,
  acknowledgement: null,
  nodes: ['A/p'],
};
const alert = { name: 'FtlPeerDown', severity: 'critical', labels: {}, incident: 'i', nodes: [] };
const finding = { id: 'f', code: 'certificate_expired', severity: 'warning', identities: ['A/p'] };
const kind = { code: 'mvcc_conflict', severity: 'warning', count: 2, open: 2 };
const followUp = (state: string, id = 'i') => ({ state, subject: { type: 'incident', id } });

test.each<[string, object, string]>([
  ['its alert and finding', { alerts: [alert], networkFindings: [finding] }, 'i needed'],
  ['a finding of another node', { networkFindings: [{ ...finding, identities: [] }] }, 'i needed,f needed'],
  [
    'an end, whose finding lasts',
    { incidents: [{ ...incident, to: 't' }], networkFindings: [finding] },
    'f needed,i over',
  ],
  ['a silence', { alerts: [{ ...alert, silenced: true }] }, 'i handled'],
  ['a silence in FTL', { alerts: [alert], silencedIds: ['i'] }, 'i handled'],
  ['a follow-up in progress', { followUps: [followUp('in_progress')] }, 'i handled'],
  ['closed follow-ups', { followUps: [followUp('closed'), followUp('closed', 'j')] }, 'i needed,incident/j over'],
  ['all transactions of a finding', { kinds: [{ ...kind, review: { explained: 2 } }] }, 'i needed'],
  ['some of them', { kinds: [{ ...kind, review: { explained: 1 } }] }, 'i needed,mvcc_conflict review'],
])('lists each fault once, in its group, for an incident with %s', (_, sources, expected) => {
  const items = inboxItems({ ...NONE, incidents: [incident], ...sources } as unknown as InboxSources);
  const rows = oneForEachFault(items.filter((item) => !isExplained(item)));
  expect(rows.map(({ id, group }) => `${id} ${group}`).join()).toBe(expected);
});
