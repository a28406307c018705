import { expect, test } from 'vitest';
import type { Alert, LedgerComparison, NetworkNode, NodeHealth } from '../../shared/api/types.ts';
import { alertCount, firingFor } from '../../shared/model/alerts.ts';
import { organisationsOf } from './nodeList.ts';

const told = (id: string, kind: NetworkNode['kind'], more: Partial<NetworkNode> = {}): NetworkNode => ({
  id,
  kind,
  msp: id.split('/')[0] ?? null,
  pkiId: null,
  firstSeenAt: null,
  lastSeenAt: null,
  starts: [],
  addresses: [],
  observed: true,
  channels: [],
  streamBreaks: [],
  events: [],
  ...more,
});
const watched = (id: string, kind: NodeHealth['kind'], health: NodeHealth['health']): NodeHealth => {
  const [msp = '', node = ''] = id.split('/');
  const none = { failedChecks: [], problem: null, heights: [], heightsProblem: null, logSpecChange: null };
  return { id, msp, node, kind, health, ...none, version: '1', checkedAt: '' };
};
const alert = (more: Partial<Alert>): Alert => ({
  name: 'FtlPeerDown',
  severity: 'critical',
  nodes: [],
  organisation: null,
  node: null,
  msp: null,
  channel: null,
  summary: '',
  description: null,
  runbook: null,
  since: null,
  silenced: false,
  labels: {},
  ...more,
});

test('lists peers and orderers from records and operations services once each, by organisation', () => {
  const peers = [{ id: 'Org2MSP/peer0', lastBlock: 2, progress: 'behind', blocksBehind: 2 }];
  const organisations = organisationsOf({
    ledgers: [{ channel: 'mychannel', height: 5, peers } as unknown as LedgerComparison],
    nodes: [
      told('Org2MSP/peer1', 'peer', { channels: [{ channel: 'mychannel', height: 5 }] }),
      told('Org2MSP/peer0', 'peer', { channels: [{ channel: 'mychannel', height: 3 }] }),
      told('Org2MSP/User1', 'client'),
      told('OrdererMSP/orderer1', 'orderer', { observed: false }),
    ],
    health: [watched('Org2MSP/peer0', 'peer', 'ok'), watched('Org3MSP/peer0', 'peer', 'unreachable')],
    alerts: [
      alert({ nodes: ['Org2MSP/peer0'] }),
      alert({ organisation: 'Org3MSP', name: 'FtlOrganisationWithoutLeader' }),
      alert({ node: 'nobody', name: 'OfNobody' }),
    ],
  });
  expect(organisations.map(({ label, nodes }) => [label, ...nodes.map((node) => node.id)])).toEqual([
    ['Orderer', 'OrdererMSP/orderer1'],
    ['Org2', 'Org2MSP/peer0', 'Org2MSP/peer1'],
    ['Org3', 'Org3MSP/peer0'],
  ]);
  const [orderers, org2, org3] = organisations;
  expect(orderers?.nodes[0]).toMatchObject({ health: null, breaks: null });
  expect(org2?.nodes[0]).toMatchObject({
    health: { health: 'ok' },
    channels: [{ channel: 'mychannel', height: 3, behind: 2 }],
    breaks: 0,
    alerts: [{ name: 'FtlPeerDown' }],
  });
  expect(org2?.nodes[1]?.alerts).toEqual([]);
  expect(org3).toMatchObject({ alerts: [{ name: 'FtlOrganisationWithoutLeader' }], nodes: [{ alerts: [] }] });
});

test('the badge counts the alerts that are not silenced, and shows the highest severity', () => {
  expect(alertCount([])).toEqual({ count: 0, gravest: null });
  const alerts = [alert({ silenced: true }), alert({ severity: 'info' }), alert({ severity: 'warning' })];
  expect(alertCount(alerts)).toEqual({ count: 2, gravest: 'warning' });
  expect(firingFor({ since: '2026-11-21T00:00:00Z' }, Date.parse('2026-11-21T00:01:00Z'))).toBe(60e6);
  expect(firingFor({ since: null }, 0)).toBeNull();
});
