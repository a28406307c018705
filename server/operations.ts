import {
  addAccount,
  changeAccount,
  listAccounts,
  removeAccount,
  setPassword,
  updateAccount,
} from './access/routes/accounts.ts';
import type { ContentsContext } from './contents/contentsAccess.ts';
import { getConflicts, listAdvice } from './advice/routes.ts';
import { exportHolders, exportStatement, exportTransfers } from './assets/exportRoutes.ts';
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
} from './assets/routes.ts';
import type { ApiContext } from './context.ts';
import { addAcknowledgement, listAcknowledgements } from './decisions/acknowledgementRoutes.ts';
import type { FleetContext } from './fleet/servedNetworks.ts';
import { listAlerts, sendTestAlert } from './monitoring/alertRoutes.ts';
import { getExposedMetric, listExposedMetrics } from './monitoring/exposedMetricRoutes.ts';
import { exportAuditTrailAsCsv, exportAuditTrailAsNdjson, listAuditTrail } from './access/routes/auditTrail.ts';
import { checkAuditTrail } from './access/routes/auditTrailCheck.ts';
import { getActivity } from './behaviour/activityRoutes.ts';
import { listUnusual } from './behaviour/unusualRoutes.ts';
import { listWorthALook } from './worthALook/routes.ts';
import { getBlock, listBlocks } from './blocks/routes.ts';
import { listChanges } from './changes/routes.ts';
import { getSettings, listSettingChanges } from './settings/routes.ts';
import { getChannel, listConfigUpdates } from './topology/channelRoutes.ts';
import { contractOperations } from './contract/routes.ts';
import { searchErrorMessages } from './traces/errorMessageRoutes.ts';
import { breakDemonstration, getDemonstration, repairDemonstration } from './demonstration/routes.ts';
import { getDifferences, getLatencyMap } from './differences/routes.ts';
import { exportEvidence, listMissingEvidence } from './evidence/routes.ts';
import { getContents } from './traces/contentsRoutes.ts';
import { explainError } from './traces/explainRoutes.ts';
import { listFindings } from './traces/findingRoutes.ts';
import { addFollowUp, exportFollowUps, listFollowUps } from './decisions/followUpRoutes.ts';
import { listLedgers } from './blocks/ledgerRoutes.ts';
import { listCertificates } from './topology/certificateRoutes.ts';
import { getInbox } from './inbox/routes.ts';
import { getIncident, listIncidents } from './incidents/routes.ts';
import { getStatus } from './incidents/statusRoute.ts';
import { getIncidentTimeline } from './incidents/timelineRoute.ts';
import { exportKeyHistory } from './keys/exportRoutes.ts';
import { getProvenance } from './keys/provenanceRoutes.ts';
import { exportPurges } from './keys/purgeRoutes.ts';
import { getKeyHistory, getKeyValue, listKeys } from './keys/routes.ts';
import {
  exportRecordChanges,
  getLifeCycle,
  listRecordChanges,
  summarizeRecordChanges,
} from './recordChanges/routes.ts';
import { exportLineage, exportRecallList, getLineage, getRecallList } from './lineage/routes.ts';
import { exportState, getState, listStateChaincodes } from './state/routes.ts';
import { listLogLines } from './logs/routes.ts';
import { live } from './live/routes.ts';
import {
  deleteLogSpec,
  getLogSpec,
  getMonitoring,
  getNodeHealth,
  getNodeMetrics,
  putLogSpec,
} from './monitoring/routes.ts';
import { listTargets } from './service/targetsRoute.ts';
import { getReachability, listNodeStates } from './map/routes.ts';
import { listChannels, listLeaders, listNodes } from './topology/routes.ts';
import { listNetworkFindings } from './register/networkFindingRoutes.ts';
import { listNetworks, searchNetworks } from './fleet/routes.ts';
import type { Operation } from './http/operation.ts';
import { listOpenFindings } from './decisions/openFindingRoutes.ts';
import { exportReport, getReport } from './report/routes.ts';
import { getReliance, getWhoDidWhat, listTiles } from './dashboard/routes.ts';
import { listPeerSpeeds } from './statistics/peerSpeedRoutes.ts';
import {
  addRegisterItems,
  exportRegister,
  getRegister,
  listRegisterChanges,
  registerSeen,
  removeRegisterItems,
} from './register/routes.ts';
import { getRelatedRecords } from './related/routes.ts';
import { getLineageChoice, removeMapping, saveLineageChoice, saveMapping } from './mappings/changeRoutes.ts';
import { listMappings, previewMapping } from './mappings/readRoutes.ts';
import { addRule, listRules, previewRule, removeRule } from './rules/routes.ts';
import { healthz, livez, metrics, readyz, version } from './service/routes.ts';
import { changeOwnPassword, createFirstAccount, getSession, signIn, signOut } from './access/routes/signIn.ts';
import { endSessions, listSessions } from './access/routes/sessions.ts';
import { addSilence, endSilence, listSilences } from './silences/routes.ts';
import { listHabits } from './habits/routes.ts';
import { getCase } from './cases/routes.ts';
import { findHashUses } from './sums/hashRoutes.ts';
import { exportEvents, exportSums, getSums, listEvents, listFields } from './sums/routes.ts';
import { listSources } from './sources/routes.ts';
import { getStatistics } from './statistics/routes.ts';
import { addToken, listTokens, revokeToken } from './access/routes/tokens.ts';
import { exportTracesAsCsv, exportTracesAsNdjson } from './traces/exportRoutes.ts';
import { getTrace, listRecords, listSpans, searchTraces } from './traces/routes.ts';
import { listSavedQuestions, removeSavedQuestion, saveQuestion } from './savedQuestions/routes.ts';
import { listSavedTables, saveTables } from './savedTables/routes.ts';
import { exportTables, exportQuery, listColumns, listTables, queryTables, suggestJoins } from './questions/routes.ts';
import { preflight, preflightRelease } from './preflight/routes.ts';

/**
 * The operations that the page can ask, each with its own types.
 * @internal because a declaration file would have to spell out all these types
 */
export const TYPED_OPERATIONS = [
  getStatus,
  getInbox,
  listIncidents,
  getIncident,
  getIncidentTimeline,
  getReport,
  exportReport,
  getReliance,
  getWhoDidWhat,
  listTiles,
  searchTraces,
  exportTracesAsCsv,
  exportTracesAsNdjson,
  getSums,
  exportSums,
  listFields,
  findHashUses,
  getCase,
  listHabits,
  listEvents,
  exportEvents,
  searchErrorMessages,
  explainError,
  exportEvidence,
  listMissingEvidence,
  getTrace,
  listRecords,
  listSpans,
  getProvenance,
  listKeys,
  getKeyHistory,
  getKeyValue,
  exportKeyHistory,
  listStateChaincodes,
  getState,
  exportState,
  getRelatedRecords,
  getLineage,
  getRecallList,
  exportLineage,
  exportRecallList,
  listRecordChanges,
  exportRecordChanges,
  summarizeRecordChanges,
  getLifeCycle,
  listTables,
  exportTables,
  listColumns,
  suggestJoins,
  queryTables,
  exportQuery,
  exportPurges,
  getContents,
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
  getDifferences,
  listFindings,
  listNetworkFindings,
  listBlocks,
  getBlock,
  listNodes,
  listSources,
  listLogLines,
  listChannels,
  getChannel,
  listConfigUpdates,
  listChanges,
  getSettings,
  listSettingChanges,
  preflight,
  preflightRelease,
  listLeaders,
  listNodeStates,
  getReachability,
  listLedgers,
  listCertificates,
  listPeerSpeeds,
  getActivity,
  listUnusual,
  listWorthALook,
  getConflicts,
  listAdvice,
  getRegister,
  exportRegister,
  addRegisterItems,
  registerSeen,
  removeRegisterItems,
  listRegisterChanges,
  listSavedQuestions,
  saveQuestion,
  removeSavedQuestion,
  listSavedTables,
  saveTables,
  listRules,
  previewRule,
  addRule,
  removeRule,
  listMappings,
  previewMapping,
  saveMapping,
  removeMapping,
  getLineageChoice,
  saveLineageChoice,
  listOpenFindings,
  listAcknowledgements,
  addAcknowledgement,
  listFollowUps,
  addFollowUp,
  exportFollowUps,
  getMonitoring,
  getNodeHealth,
  getNodeMetrics,
  listExposedMetrics,
  getExposedMetric,
  getLogSpec,
  putLogSpec,
  deleteLogSpec,
  listAlerts,
  sendTestAlert,
  listSilences,
  addSilence,
  endSilence,
  live,
  listNetworks,
  searchNetworks,
  getSession,
  signIn,
  signOut,
  changeOwnPassword,
  createFirstAccount,
  listAccounts,
  addAccount,
  updateAccount,
  changeAccount,
  removeAccount,
  setPassword,
  listSessions,
  endSessions,
  listTokens,
  addToken,
  revokeToken,
  listAuditTrail,
  exportAuditTrailAsCsv,
  exportAuditTrailAsNdjson,
  checkAuditTrail,
  healthz,
  readyz,
  livez,
  metrics,
  listTargets,
  getDemonstration,
  breakDemonstration,
  repairDemonstration,
  version,
] as const;

/**
 * The operations by their IDs.
 * @internal
 */
export type Api = { [O in (typeof TYPED_OPERATIONS)[number] as O['id']]: O };

/** All operations. The router and the OpenAPI document are built from this list. */
export const OPERATIONS: readonly Operation<ApiContext & FleetContext & ContentsContext>[] = [
  ...TYPED_OPERATIONS,
  ...contractOperations(() => OPERATIONS),
];
