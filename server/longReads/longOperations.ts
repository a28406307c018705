import { getConflicts, listAdvice } from '../advice/routes.ts';
import { exportHolders, exportStatement, exportTransfers } from '../assets/exportRoutes.ts';
import {
  getAssetOverview,
  getFlows,
  getStatement,
  listAssetAccounts,
  listAssets,
  listDiscrepancies,
  listHolders,
  listPatterns,
  listTransfers,
} from '../assets/routes.ts';
import { getActivity } from '../behaviour/activityRoutes.ts';
import { listUnusual } from '../behaviour/unusualRoutes.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { getLatencyMap } from '../differences/routes.ts';
import type { Operation, RequestContext } from '../http/operation.ts';
import { exportPurges } from '../keys/purgeRoutes.ts';
import { exportState, getState, listStateChaincodes } from '../state/routes.ts';
import { getStatistics } from '../statistics/routes.ts';
import { exportEvents, exportSums, getSums, listEvents, listFields } from '../sums/routes.ts';
import { exportTracesAsCsv, exportTracesAsNdjson } from '../traces/exportRoutes.ts';
import { searchTraces } from '../traces/routes.ts';

/**
 * The operations whose work can grow with the store, and that may therefore run in a worker thread. Their handlers get no HTTP request, and
 * may use only the methods of a response that `RelayedResponse` has. They must not read incidents, which a worker would derive again.
 */
export const LONG_OPERATIONS: readonly Operation<RequestContext & ContentsContext>[] = [
  searchTraces,
  exportTracesAsCsv,
  exportTracesAsNdjson,
  getSums,
  exportSums,
  listFields,
  listEvents,
  exportEvents,
  listStateChaincodes,
  getState,
  exportState,
  exportPurges,
  listAssets,
  listAssetAccounts,
  getAssetOverview,
  listTransfers,
  exportTransfers,
  listHolders,
  exportHolders,
  getStatement,
  exportStatement,
  getFlows,
  listPatterns,
  listDiscrepancies,
  getStatistics,
  getLatencyMap,
  getActivity,
  listUnusual,
  getConflicts,
  listAdvice,
];

const IDS = new Set(LONG_OPERATIONS.map(({ id }) => id));

/** A search among the transactions of an incident is short, and needs the incidents. */
export const isLongRead = ({ id }: Operation, query: unknown): boolean =>
  IDS.has(id) && (query as { readonly incident?: string }).incident === undefined;
