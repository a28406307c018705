import type { NodeEventKind } from '#trace/record/nodeEvents.ts';
import type { Report } from '../signals/reports.ts';

/** Events that stop the node that logs them from working. */
export const OWN_FAILURES: ReadonlySet<NodeEventKind> = new Set([
  'panic',
  'start_failed',
  'stopped',
  'state_database_unreachable',
  'disk_full',
  'channel_stopped',
  'behind',
  'block_refused',
]);

/** Events in which a node says that it could not reach another node. */
export const CONNECTION_FAILURES: ReadonlySet<NodeEventKind> = new Set([
  'consenter_unreachable',
  'orderer_unreachable',
  'peer_unreachable',
  'handshake_failed',
]);

/** Events about one request. They prove that the node has started, whatever text the request or the chaincode has put in them. */
export const REQUEST_FAILURES: ReadonlySet<NodeEventKind> = new Set([
  'request_refused',
  'chaincode_unavailable',
  'query_without_index',
]);

/** Whether a BFT orderer says that a request was not ordered in time. */
export const isRequestTimeout = ({ says }: Report): boolean => says.has('request_timeout');

/** Whether a peer suspects that its orderer withholds blocks. */
export const isCensorship = ({ kind, says }: Report): boolean => kind === 'delivery_refused' && says.has('censorship');
