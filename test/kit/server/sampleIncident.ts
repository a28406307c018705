import type { Incident, IncidentReport } from '#diagnosis/basics/incident.ts';
import { defineTexts } from '#trace/texts/templates.ts';

const NODE = 'Org1MSP/peer0.org1';
const TEXTS = defineTexts('sampleIncident', {
  title: ['{node} is down', '{node} 已停止运行'],
  cause: ['It refuses connections.', '它拒绝连接。'],
  remedy: ['Start it.', '请启动它。'],
});

/** An open incident: a peer is down. */
export const sampleIncident = (changes: Partial<Incident> = {}): Incident => ({
  id: 'node_down-1',
  kind: 'node_down',
  area: 'peers',
  severity: 'error',
  channel: null,
  nodes: [NODE],
  from: '2026-11-21T00:00:00.000000Z',
  to: null,
  certainty: 'established',
  place: { stage: 'order', party: 'ordering', organization: null, nodes: [], chaincode: null },
  relapses: 0,
  title: TEXTS.title({ node: { node: NODE } }),
  cause: TEXTS.cause(),
  remedy: TEXTS.remedy(),
  transactions: { lost: 0, rejected: 0, invalid: 0, delayed: 0 },
  evidence: [],
  lanes: [],
  blockTimes: [],
  ...changes,
});

/** The report of a store with a running collector. */
export const reportOf = (incidents: readonly Incident[]): IncidentReport => ({
  at: new Date().toISOString(),
  isLive: true,
  incidents,
  affected: new Map(),
});
