import type { z } from 'zod';
import type * as http from '../../../../server/http/schemas.ts';
import type * as live from '../../../../server/live/schemas.ts';
import type { AnswerOf, InputOf } from '../../../../server/http/signature.ts';
import type { Api } from '../../../../server/operations.ts';

// The page imports only types from the server, so no server code is bundled.
export type { Exact } from '../../../../server/http/signature.ts';
export type OperationId = keyof Api;
export type Input<Id extends OperationId> = InputOf<Api[Id]>;
export type Answer<Id extends OperationId> = AnswerOf<Api[Id]>;

// Errors and events are not answers of an operation, so their types come from their schemas.
export type Problem = z.infer<typeof http.Problem>;
export type LiveStoreState = z.infer<typeof live.LiveStoreState>;

export type NodeState = Answer<'listNodeStates'>['items'][number];
export type Status = Answer<'getStatus'>;
export type AreaStatus = Status['areas'][number];
export type IncidentSummary = Status['open'][number];
export type IncidentListQuery = Pick<Input<'listIncidents'>, 'from' | 'to' | 'channel' | 'node' | 'limit'>;
export type Incident = Answer<'listIncidents'>['items'][number];
/** Trace files of earlier releases have no `incidents`. */
export type Trace = Omit<Answer<'getTrace'>, 'incidents'> & { incidents?: Answer<'getTrace'>['incidents'] };
export type Edge = Trace['edges'][number];
export type Identity = Trace['participants'][number];
export type Commit = Trace['commits'][number];
export type Finding = Trace['findings'][number];
export type NetworkFinding = Answer<'listNetworkFindings'>['items'][number];
export type RegisterState = Answer<'getRegister'>;
export type RegisterKind = RegisterState['items'][number]['kind'];
export type NodeEvent = Trace['events'][number];
export type LeaderChange = NonNullable<Trace['leaderChanges']>[number];
export type TraceSummary = TraceList['items'][number];
export type TxState = TraceSummary['state'];
export type TraceList = Answer<'searchTraces'>;
export type TraceListQuery = Input<'searchTraces'>;
/** The filters of a search, without its order and paging. */
export type TraceConditions = Input<'listFields'>;
export type LiveQuery = Input<'live'>;
/** An event that reports a possible change of some API responses. */
export type LiveNotice = Exclude<Extract<LiveQuery['events'], string>, 'trace' | 'block' | 'store'>;
export type StoredRecord = Answer<'listRecords'>['items'][number];
export type SpanList = Answer<'listSpans'>;
export type Span = SpanList['items'][number];
export type ListedNetwork = Answer<'listNetworks'>['items'][number];
export type NetworkSearch = Answer<'searchNetworks'>;
export type Session = Answer<'getSession'>;
export type SignedOut = Answer<'signOut'>;
export type Role = NonNullable<Session['role']>;
export type OpenSession = Answer<'listSessions'>['items'][number];
export type UserAccount = Answer<'listAccounts'>['items'][number];
export type Token = Answer<'listTokens'>['items'][number];
export type TokenScope = Token['scope'];
export type AuditEntry = Answer<'listAuditTrail'>['items'][number];
export type AuditAction = AuditEntry['action'];
export type AuditTrailQuery = Readonly<
  Partial<Record<'from' | 'to' | 'by', string> & { action: readonly AuditAction[] }>
>;
export type Health = Answer<'healthz'>;
export type BlockList = Answer<'listBlocks'>;
export type Block = BlockList['items'][number];
export type BlockDetails = Answer<'getBlock'>;
export type ChannelList = Answer<'listChannels'>;
export type ChannelDetails = Answer<'getChannel'>;
export type Preflight = Answer<'preflight'>;
export type ReleasePreflight = Answer<'preflightRelease'>;
export type ChangeList = Answer<'listChanges'>;
export type ConfigUpdateList = Answer<'listConfigUpdates'>;
export type NodeList = Answer<'listNodes'>;
export type NetworkNode = NodeList['items'][number];
export type LeaderTerm = Answer<'listLeaders'>['items'][number];
export type Statistics = Answer<'getStatistics'>;
export type KeyList = Answer<'listKeys'>;
export type KeyHistory = Answer<'getKeyHistory'>;
export type Provenance = Answer<'getProvenance'>;
export type LatencyMap = Answer<'getLatencyMap'>;
export type Differences = Answer<'getDifferences'>;
export type Dimension = Differences['selectedBy'][number];
export type MonitoringState = Answer<'getMonitoring'>;
export type NodeHealth = Answer<'getNodeHealth'>;
export type NodeMetrics = Answer<'getNodeMetrics'>;
export type MetricPanel = NodeMetrics['panels'][number];
export type LogSpecState = Answer<'getLogSpec'>;
export type Alert = AlertList['items'][number];
export type AlertList = Answer<'listAlerts'>;
export type CertificateList = Answer<'listCertificates'>;
export type Certificate = CertificateList['items'][number];
export type LedgerComparison = Answer<'listLedgers'>['items'][number];
export type Explanation = Answer<'explainError'>;
export type Conflicts = Answer<'getConflicts'>;
export type AdviceList = Answer<'listAdvice'>;
export type PeerSpeed = Answer<'listPeerSpeeds'>['items'][number];
export type MissingEvidenceList = Answer<'listMissingEvidence'>;
export type Acknowledgement = Answer<'listAcknowledgements'>['items'][number];
export type FollowUpList = Answer<'listFollowUps'>;
export type FollowUp = FollowUpList['items'][number];
export type FollowUpState = FollowUp['state'];
/** The subject of a decision. */
export type Subject = FollowUp['subject'];
