import { jsonOperation } from '../http/operation.ts';
import { readSettingChanges } from './readChanges.ts';
import { readTable } from './readTable.ts';
import { SettingChangeList, SettingChangesQuery, SettingsQuery, SettingsTable } from './schemas.ts';

const PEERS = ['Org1MSP/peer0.org1.example.com', 'Org1MSP/peer1.org1.example.com'] as const;
const AT = '2026-11-21T00:20:00.000Z';
const LIMIT = 'ledger.state.totalQueryLimit';

export const getSettings = jsonOperation({
  id: 'getSettings',
  shows: 'records',
  path: '/api/v1/settings',
  tag: 'network',
  summary: 'The release and effective settings of each node at a time, beside its twins',
  description:
    'Twins are the nodes of one role. Without `all` or `name`, only the rows in which they differ are listed. The nodes that `node` selects come first, and a role without such a node is left out. Secrets are never collected. A limited account sees only the nodes of its organisations.',
  query: SettingsQuery,
  answer: {
    name: 'SettingsTable',
    schema: SettingsTable,
    description: 'A table for the peers, and one for the orderers',
    example: {
      at: AT,
      groups: [
        {
          role: 'peer',
          columns: PEERS.map((id) => ({ nodes: [id], release: '3.1.6', since: AT, hasSettings: true, warnings: [] })),
          rows: [
            { name: LIMIT, kind: 'different', cells: ['100000', '5'].map((value) => ({ value, origin: 'stated' })) },
          ],
          counts: { different: 1, own: 12, partial: 0, equal: 148 },
        },
      ],
      unknownNodes: [],
      hiddenNodes: [],
    },
  },
  exampleQuery: 'all=true',
  async handle({ query }, { store }) {
    return { body: await readTable(store, query) };
  },
});

export const listSettingChanges = jsonOperation({
  id: 'listSettingChanges',
  shows: 'records',
  path: '/api/v1/settings/changes',
  tag: 'network',
  summary: 'Upgrades of nodes and edits of their settings, newest first',
  description:
    'The same change on several nodes, one after the other, is one item. The new defaults of a release are not edits. A change has the time of the start at which it took effect.',
  query: SettingChangesQuery,
  answer: {
    name: 'SettingChangeList',
    schema: SettingChangeList,
    description: 'A page of changes',
    example: {
      items: [
        {
          from: AT,
          to: AT,
          kind: 'settings',
          message: `peer1.org1.example.com: ${LIMIT} 100000 → 5`,
          translations: { 'zh-CN': `peer1.org1.example.com：${LIMIT} 100000 → 5` },
          nodes: [{ id: PEERS[1], at: AT, releaseBefore: '3.1.6', release: '3.1.6' }],
          edits: [{ name: LIMIT, before: '100000', after: '5', assumed: [], nodes: [PEERS[1]] }],
          newDefaults: [],
          incidents: [],
        },
      ],
      total: 1,
      next: null,
    },
  },
  async handle({ query }, { store }) {
    return { body: await readSettingChanges(store, query) };
  },
});
