import type { IncidentJson, IncidentOfTraceJson, IncidentSummaryJson } from './describeIncident.ts';
import type { StatusJson } from './describeVerdict.ts';

/** Example responses of the OpenAPI document. A test checks each one against its schema. */
const PEER = 'Org2MSP/peer0.org2.example.com';
const [FROM, AT] = ['2026-11-21T00:20:41.204000Z', '2026-11-21T00:21:53.000000Z'];
const text = (id: string) => ({ id, values: { node: { node: PEER } } });

const HEAD = {
  id: 'node_down-5f0c2a9e41b7',
  kind: 'node_down',
  from: FROM,
  to: null,
  title: 'peer0.org2.example.com is down',
  cause: 'peer0.org2.example.com refuses connections.',
  remedy: 'Start peer0.org2.example.com.',
  translations: {
    'zh-CN': {
      title: 'peer0.org2.example.com 已停止运行',
      cause: 'peer0.org2.example.com 拒绝连接。',
      remedy: '请启动 peer0.org2.example.com。',
    },
  },
  texts: { title: text('example.title'), cause: text('example.cause'), remedy: text('example.remedy') },
} as const;

export const INCIDENT_OF_TRACE_EXAMPLE: IncidentOfTraceJson = { ...HEAD, effect: 'delayed' };

const SUMMARY: IncidentSummaryJson = {
  ...HEAD,
  area: 'peers',
  severity: 'error',
  channel: null,
  nodes: [PEER],
  certainty: 'established',
  place: {
    stage: 'endorse',
    party: 'own',
    organization: 'Org2MSP',
    nodes: ['Org2MSP/peer0.org2.example.com'],
    chaincode: null,
  },
  responsibility: {
    side: 'own_node',
    organizations: ['Org2MSP'],
    isCertain: true,
    message: 'our node (Org2MSP)',
    translations: { 'zh-CN': '我方节点（Org2MSP）' },
  },
  relapses: 0,
  transactions: { lost: 0, rejected: 22, invalid: 0, delayed: 1 },
  clues: [],
  acknowledgement: null,
};

export const INCIDENT_EXAMPLE: IncidentJson = {
  ...SUMMARY,
  errors: [],
  mayHaveMoreErrors: false,
  observations: [],
  candidates: [],
  evidence: [
    {
      at: FROM,
      node: 'Org1MSP/peer0.org1.example.com',
      message: 'Could not reach peer0.org2.example.com.',
      translations: { 'zh-CN': '无法连接 peer0.org2.example.com。' },
      text: text('example.evidence'),
      records: ['5c0e3f9a1b2d4c6e'],
    },
  ],
  lanes: [{ node: PEER, periods: [{ state: 'down', from: FROM, to: AT }] }],
  blockTimes: ['2026-11-21T00:20:43.520100Z'],
};

export const STATUS_EXAMPLE: StatusJson = {
  state: 'incident',
  about: 'now',
  at: AT,
  headline: HEAD.title,
  detail: null,
  translations: { 'zh-CN': { headline: HEAD.translations['zh-CN'].title, detail: null } },
  texts: { headline: HEAD.texts.title, detail: null },
  areas: [
    {
      area: 'ledgers',
      state: 'ok',
      summary: 'agree up to block 3',
      hint: null,
      translations: { 'zh-CN': { summary: '截至区块 3 一致', hint: null } },
      texts: { summary: { id: 'verdict.area.agree', values: { block: 3 } }, hint: null },
      incidents: [],
    },
  ],
  open: [SUMMARY],
  ended: [],
  endedCount: 0,
  unrecognized: [],
  checks: [],
  read: { nodes: 3, hasBlocks: true, hasTransactions: true, lastRecordAt: AT },
};
