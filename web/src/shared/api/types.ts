import type { z } from 'zod';
import type {
  AcknowledgementList as AcknowledgementListSchema,
  NewAcknowledgement as NewAcknowledgementSchema,
} from '../../../../server/decisions/acknowledgementRoutes.ts';
import type {
  FollowUpList as FollowUpListSchema,
  NewFollowUp as NewFollowUpSchema,
} from '../../../../server/decisions/followUpRoutes.ts';
import type {
  Account as AccountSchema,
  Session as SessionSchema,
  SignedOut as SignedOutSchema,
  Token as TokenSchema,
} from '../../../../server/access/schemas.ts';
import type {
  AuditTrailConditions as AuditTrailConditionsSchema,
  AuditTrailPage as AuditTrailPageSchema,
} from '../../../../server/access/routes/auditTrail.ts';
import type { AuditTrailCheck as AuditTrailCheckSchema } from '../../../../server/access/routes/auditTrailCheck.ts';
import type { OpenSession as OpenSessionSchema } from '../../../../server/access/schemas.ts';
import type { OpenFindingList as OpenFindingListSchema } from '../../../../server/decisions/openFindingRoutes.ts';
import type { CertificateList as CertificateListSchema } from '../../../../server/topology/certificateRoutes.ts';
import type { NetworkFindingList as NetworkFindingListSchema } from '../../../../server/register/networkFindingRoutes.ts';
import type {
  NetworkList as NetworkListSchema,
  NetworkSearch as NetworkSearchSchema,
} from '../../../../server/fleet/routes.ts';
import type {
  RegisterChangeList as RegisterChangeListSchema,
  RegisterState as RegisterStateSchema,
} from '../../../../server/register/schemas.ts';
import type { Explanation as ExplanationSchema } from '../../../../server/traces/explainRoutes.ts';
import type { ErrorMessageList as ErrorMessageListSchema } from '../../../../server/traces/errorMessageRoutes.ts';
import type { MissingEvidenceList as MissingEvidenceListSchema } from '../../../../server/evidence/routes.ts';
import type { AdviceList as AdviceListSchema, Conflicts as ConflictsSchema } from '../../../../server/advice/routes.ts';
import type { PeerSpeedList as PeerSpeedListSchema } from '../../../../server/statistics/peerSpeedRoutes.ts';
import type { ChangeList as ChangeListSchema } from '../../../../server/changes/schemas.ts';
import type {
  ChannelDetails as ChannelDetailsSchema,
  ConfigUpdateList as ConfigUpdateListSchema,
} from '../../../../server/topology/channelSchemas.ts';
import type {
  IncidentListQuery as IncidentListQuerySchema,
  IncidentList as IncidentListSchema,
  IncidentOfTrace as IncidentOfTraceSchema,
  Status as StatusSchema,
} from '../../../../server/incidents/schemas.ts';
import type { LedgerList as LedgerListSchema } from '../../../../server/blocks/ledgerRoutes.ts';
import type {
  AlertList as AlertListSchema,
  Alert as AlertSchema,
  LogSpecChange as LogSpecChangeSchema,
  LogSpecState as LogSpecStateSchema,
  MonitoringState as MonitoringStateSchema,
  NodeHealth as NodeHealthSchema,
  NodeMetrics as NodeMetricsSchema,
} from '../../../../server/monitoring/schemas.ts';
import type { SpanList as SpanListSchema } from '../../../../trace/spans/span.ts';
import type {
  BlockDetails as BlockDetailsSchema,
  BlockList as BlockListSchema,
} from '../../../../server/blocks/schemas.ts';
import type {
  ChannelList as ChannelListSchema,
  LeaderList as LeaderListSchema,
  NodeList as NodeListSchema,
} from '../../../../server/topology/schemas.ts';
import type {
  FindingCatalogue as FindingCatalogueSchema,
  RecordList as RecordListSchema,
  TraceListQuery as TraceListQuerySchema,
  TraceList as TraceListSchema,
  Trace as TraceSchema,
  TraceSummary as TraceSummarySchema,
} from '../../../../server/traces/schemas.ts';
import type { Differences as DifferencesSchema, LatencyMapAnswer } from '../../../../server/differences/schemas.ts';
import type { KeyHistoryPage, KeyList as KeyListSchema, ProvenanceStep } from '../../../../server/keys/schemas.ts';
import type { Health as HealthSchema } from '../../../../server/health/schemas.ts';
import type { LiveQuery as LiveQuerySchema } from '../../../../server/live/schemas.ts';
import type { Problem as ProblemSchema } from '../../../../server/http/schemas.ts';
import type {
  StatisticsQuery as StatisticsQuerySchema,
  Statistics as StatisticsSchema,
} from '../../../../server/statistics/schemas.ts';

// Only this file imports from another top-level folder, and only types, so no server code is bundled.
export type Status = z.infer<typeof StatusSchema>;
export type AreaStatus = Status['areas'][number];
export type IncidentSummary = Status['open'][number];
export type IncidentList = z.infer<typeof IncidentListSchema>;
export type IncidentListQuery = Parameters<z.infer<typeof IncidentListQuerySchema>>;
export type Incident = IncidentList['items'][number];
export type IncidentOfTrace = z.infer<typeof IncidentOfTraceSchema>;
/** Trace files of earlier releases have no `incidents`. */
export type Trace = Omit<z.infer<typeof TraceSchema>, 'incidents'> & { incidents?: IncidentOfTrace[] };
export type Edge = Trace['edges'][number];
export type Identity = Trace['participants'][number];
export type Commit = Trace['commits'][number];
export type Finding = Trace['findings'][number];
export type NetworkFindingList = z.infer<typeof NetworkFindingListSchema>;
export type NetworkFinding = NetworkFindingList['items'][number];
export type RegisterState = z.infer<typeof RegisterStateSchema>;
export type RegisterKind = RegisterState['items'][number]['kind'];
export type RegisterChangeList = z.infer<typeof RegisterChangeListSchema>;
export type NodeEvent = Trace['events'][number];
export type LeaderChange = NonNullable<Trace['leaderChanges']>[number];
export type TraceSummary = z.infer<typeof TraceSummarySchema>;
export type TxState = TraceSummary['state'];
export type TraceList = z.infer<typeof TraceListSchema>;
/** A parameter with a single value need not be wrapped in a list. */
type Parameters<Query> = {
  readonly [Name in keyof Query]: Query[Name] extends readonly (infer Value)[] | undefined
    ? Value | readonly Value[] | undefined
    : Query[Name];
};
export type TraceListQuery = Parameters<z.infer<typeof TraceListQuerySchema>>;
export type LiveQuery = Parameters<z.infer<typeof LiveQuerySchema>>;
/** An event that reports a possible change of some API responses. */
export type LiveNotice = Exclude<NonNullable<z.infer<typeof LiveQuerySchema>['events']>[number], 'trace' | 'block'>;
export type RecordList = z.infer<typeof RecordListSchema>;
export type StoredRecord = RecordList['items'][number];
export type SpanList = z.infer<typeof SpanListSchema>;
export type Span = SpanList['items'][number];
export type NetworkList = z.infer<typeof NetworkListSchema>;
export type ListedNetwork = NetworkList['items'][number];
export type NetworkSearch = z.infer<typeof NetworkSearchSchema>;
export type Session = z.infer<typeof SessionSchema>;
export type SignedOut = z.infer<typeof SignedOutSchema>;
export type Role = NonNullable<Session['role']>;
export type OpenSession = z.infer<typeof OpenSessionSchema>;
export type Account = z.infer<typeof AccountSchema>;
export type Token = z.infer<typeof TokenSchema>;
export type TokenScope = Token['scope'];
export type AuditTrailPage = z.infer<typeof AuditTrailPageSchema>;
export type AuditEntry = AuditTrailPage['items'][number];
export type AuditAction = AuditEntry['action'];
export type AuditTrailQuery = z.infer<typeof AuditTrailConditionsSchema> & { readonly cursor?: string };
export type AuditTrailCheck = z.infer<typeof AuditTrailCheckSchema>;
export type Health = z.infer<typeof HealthSchema>;
export type BlockList = z.infer<typeof BlockListSchema>;
export type Block = BlockList['items'][number];
export type BlockDetails = z.infer<typeof BlockDetailsSchema>;
export type ChannelList = z.infer<typeof ChannelListSchema>;
export type ChannelDetails = z.infer<typeof ChannelDetailsSchema>;
export type ChangeList = z.infer<typeof ChangeListSchema>;
export type ConfigUpdateList = z.infer<typeof ConfigUpdateListSchema>;
export type FindingCatalogue = z.infer<typeof FindingCatalogueSchema>;
export type Problem = z.infer<typeof ProblemSchema>;
export type NodeList = z.infer<typeof NodeListSchema>;
export type NetworkNode = NodeList['items'][number];
export type LeaderList = z.infer<typeof LeaderListSchema>;
export type LeaderTerm = LeaderList['items'][number];
export type StatisticsQuery = z.infer<typeof StatisticsQuerySchema>;
export type Statistics = z.infer<typeof StatisticsSchema>;
export type KeyList = z.infer<typeof KeyListSchema>;
export type KeyHistory = z.infer<typeof KeyHistoryPage>;
export type Provenance = z.infer<typeof ProvenanceStep>;
export type LatencyMap = z.infer<typeof LatencyMapAnswer>;
export type Differences = z.infer<typeof DifferencesSchema>;
export type Dimension = Differences['selectedBy'][number];
export type MonitoringState = z.infer<typeof MonitoringStateSchema>;
export type NodeHealth = z.infer<typeof NodeHealthSchema>;
export type NodeMetrics = z.infer<typeof NodeMetricsSchema>;
export type MetricPanel = NodeMetrics['panels'][number];
export type LogSpecState = z.infer<typeof LogSpecStateSchema>;
export type LogSpecChange = z.infer<typeof LogSpecChangeSchema>;
export type Alert = z.infer<typeof AlertSchema>;
export type AlertList = z.infer<typeof AlertListSchema>;
export type CertificateList = z.infer<typeof CertificateListSchema>;
export type Certificate = CertificateList['items'][number];
export type LedgerList = z.infer<typeof LedgerListSchema>;
export type LedgerComparison = LedgerList['items'][number];
export type Explanation = z.infer<typeof ExplanationSchema>;
export type ErrorMessageList = z.infer<typeof ErrorMessageListSchema>;
export type Conflicts = z.infer<typeof ConflictsSchema>;
export type AdviceList = z.infer<typeof AdviceListSchema>;
export type PeerSpeedList = z.infer<typeof PeerSpeedListSchema>;
export type PeerSpeed = PeerSpeedList['items'][number];
export type MissingEvidenceList = z.infer<typeof MissingEvidenceListSchema>;
export type AcknowledgementList = z.infer<typeof AcknowledgementListSchema>;
export type Acknowledgement = AcknowledgementList['items'][number];
export type NewAcknowledgement = z.infer<typeof NewAcknowledgementSchema>;
export type FollowUpList = z.infer<typeof FollowUpListSchema>;
export type FollowUp = FollowUpList['items'][number];
export type FollowUpState = FollowUp['state'];
export type NewFollowUp = z.infer<typeof NewFollowUpSchema>;
/** The subject of a decision. */
export type Subject = FollowUp['subject'];
export type OpenFindingList = z.infer<typeof OpenFindingListSchema>;
