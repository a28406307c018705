import { z } from 'zod';
import { Lag } from '#trace/lagSchema.ts';
import { SEVERITIES } from '#trace/trace.ts';
import type { Frozen } from '#base/frozen.ts';
import { FindingFigures } from '#trace/statistics.ts';
import { FollowUpList, FollowUpQuery } from '../decisions/followUpRoutes.ts';
import { OpenFindingList } from '../decisions/openFindingRoutes.ts';
import { Iso } from '../http/schemas.ts';
import { IncidentList, IncidentListQuery, IncidentSummary } from '../incidents/schemas.ts';
import { FindingSubject } from '../journal/subjects.ts';
import { Alert, AlertList } from '../monitoring/schemas.ts';
import { NetworkFindingList } from '../register/networkFindingRoutes.ts';
import { RuleList } from '../rules/schemas.ts';

export const GROUPS = ['needed', 'handled', 'review', 'over'] as const;
export const VIEWS = ['all', 'needed', 'alerts', 'findings', 'checks', 'follow-up'] as const;
/** How many ended incidents are listed without `limit`. */
export const DEFAULT_ENDED = 50;

export const InboxQuery = IncidentListQuery.pick({
  from: true,
  to: true,
  channel: true,
  node: true,
  strict: true,
}).extend({
  view: z
    .enum(VIEWS)
    .describe(
      '`all` (default) leaves out findings that incidents explain. `needed`: only that group, and of the findings of transactions only those that are critical or followed up. `alerts`: incidents and alerts. `checks`: failed configuration checks. `findings`: all other findings. `follow-up`: the follow-up list',
    )
    .optional(),
  state: FollowUpQuery.shape.state.describe('The states that the view `follow-up` shows'),
  findingsFrom: Iso.describe('Replaces `from` for the findings of transactions').optional(),
  findingsTo: Iso.describe('Replaces `to` for the findings of transactions').optional(),
  limit: IncidentListQuery.shape.limit.describe(`The maximum number of ended incidents. Default: ${DEFAULT_ENDED}`),
});
export type InboxQuery = z.output<typeof InboxQuery>;

const FindingKind = FindingFigures.omit({ times: true }).extend({
  ...OpenFindingList.shape.items.element.pick({ search: true, latest: true }).shape,
  open: z.int().describe('Number of transactions whose finding nobody has acknowledged'),
  explained: z.int().describe('Number of transactions whose finding an incident explains'),
});
export type FindingKind = Frozen<z.infer<typeof FindingKind>>;

const Report = z.object({
  id: z.string(),
  group: z.enum(GROUPS).describe('Needs attention, is being handled, is to be reviewed, or is over'),
  severity: z.enum(SEVERITIES),
  incident: IncidentSummary.optional(),
  alert: Alert.describe('`silenced` is also true if one of FTL’s silences covers the alert’s custom rule').optional(),
  finding: NetworkFindingList.shape.items.element.describe('A finding about the network').optional(),
  kind: FindingKind.describe('All findings of transactions that have one code').optional(),
  rule: RuleList.shape.items.element.describe('A custom rule with its findings').optional(),
  followUp: FollowUpList.shape.items.element.optional(),
  subject: FindingSubject.describe('The subject for an acknowledgement or a follow-up').optional(),
  acknowledgement: IncidentSummary.shape.acknowledgement.optional(),
});
export type Report = Frozen<z.infer<typeof Report>>;

export const Inbox = z.object({
  ...IncidentList.pick({ at: true, isLive: true, notices: true }).shape,
  items: z
    .array(Report.extend({ repeats: z.array(Report).describe('Other reports of the same fault') }))
    .describe('By group, and the most severe first. Ended incidents come last, the latest first'),
  endedCount: z.int().describe('Number of matching ended incidents, including those beyond `limit`'),
  lag: Lag.optional().describe('Present while FTL is behind, so that items may be missing'),
  problem: z.string().nullable().describe('Why a source could not be read, so that items may be missing'),
  problemTranslations: AlertList.shape.problemTranslations,
});
export type Inbox = Frozen<z.infer<typeof Inbox>>;
export type InboxItem = Inbox['items'][number];
