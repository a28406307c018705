import type { DashboardSpec } from './panels.ts';
import type { Column, TableSpec } from './tables.ts';

const WHEN = 'from=${__from:date:iso}&to=${__to:date:iso}&limit=50';
const TRACE: NonNullable<Column['leadsTo']> = ['Trace in FTL', '/trace/${__value.raw}'];
const COLUMNS: readonly Column[] = [
  { selector: 'startedAt', title: 'Time', type: 'timestamp' },
  { selector: 'txId', title: 'Transaction', leadsTo: TRACE },
  { selector: 'state', title: 'State' },
  { selector: 'code', title: 'Code' },
  { selector: 'channel', title: 'Channel' },
  { selector: 'chaincode', title: 'Chaincode' },
  { selector: 'function', title: 'Function' },
  { selector: 'creator', title: 'Creator' },
  { selector: 'block.number', title: 'Block', type: 'number' },
  { selector: 'durationUs', title: 'Duration', type: 'number', unit: 'µs' },
  { selector: 'committed', title: 'Committed by', type: 'number' },
  { selector: 'missing', title: 'Missing on', type: 'number' },
];

function traceTable(title: string, filter: string, about: string): TableSpec {
  const path = `/api/v1/traces?${filter && `${filter}&`}${WHEN}`;
  return { kind: 'table', title, about, path, columns: COLUMNS };
}

export const TRANSACTIONS: DashboardSpec = {
  uid: 'ftl-transactions',
  title: 'FTL: transactions',
  about:
    'Transactions from FTL’s API, with links to their traces. Requires Grafana’s Infinity plugin (docs/operate/monitoring.md).',
  variables: ['api', 'transaction'],
  rows: {
    Transactions: [
      traceTable('Latest', '', 'The latest 50 transactions in the time range. Click an ID to open the trace.'),
      traceTable('Slowest', 'sort=durationUs&order=desc', 'By the time from the first to the last record.'),
    ],
    Problems: [
      traceTable(
        'Endorsed but never ordered',
        'finding=never_ordered',
        'Peers endorsed these transactions, but no later block contains them. The client did not submit them, or the ordering service rejected or lost them.',
      ),
      traceTable(
        'Lost',
        'state=lost',
        'An orderer accepted these transactions, but they never reached a block. Clients must submit them again.',
      ),
      traceTable(
        'Rejected',
        'state=rejected',
        'Endorsers or orderers rejected these transactions or queries, or the gateway returned an error.',
      ),
      traceTable('Read conflicts', 'code=MVCC_READ_CONFLICT', 'Clients wrote the same keys at the same time.'),
      traceTable(
        'Outcome unknown',
        'state=unknown',
        'Their validation code was not collected. The finding outcome_unknown says what to collect.',
      ),
      traceTable(
        'Rejected by an endorser',
        'finding=endorsement_failed',
        'At least one peer returned an error for the proposal.',
      ),
    ],
  },
};
