import { z } from 'zod';
import { CHANGE_KINDS } from '#trace/changes/ruleChange.ts';
import { FAILED_STATES, TX_STATES } from '#trace/states.ts';
import { EFFECTS } from '../basics/incident.ts';
import { HashSide, LEDGER_STATES, LedgerPeer } from '../ledgers/ledgerComparison.ts';
import { DashboardParts } from './dashboardParts.ts';

export const REPORT_LANGUAGES = ['en', 'zh'] as const;
export const UNSEEN_REASONS = ['before_logs', 'nothing_logged', 'blind_spot', 'deleted', 'unread', 'future'] as const;

const list = <Shape extends z.ZodRawShape>(shape: Shape) => z.array(z.object(shape));
const Names = z.array(z.string());
const Severity = z.enum(['info', 'warning', 'error', 'critical']);
const PERIOD = { from: z.string(), to: z.string().describe('The end of the period, exclusive') };
const TIMES = { availableMs: z.number(), unavailableMs: z.number(), unseenMs: z.number() };
const TRAFFIC = {
  states: z.partialRecord(z.enum(TX_STATES), z.int()),
  p50Us: z.number().nullable(),
  p95Us: z.number().nullable(),
  isSampled: z.boolean().describe('The percentiles are estimates'),
};

const Availability = z.object({
  ...TIMES,
  allowedMs: z.number().describe('The unavailable time that the target allows'),
  percent: z
    .number()
    .nullable()
    .describe('Percentage of the observed time, rounded down. Null if FTL observed nothing'),
  result: z.enum(['met', 'missed', 'unknown']).describe('`unknown` if the result depends on the unobserved time'),
});
export type Availability = z.infer<typeof Availability>;

const Figures = z.object({
  ...PERIOD,
  ...TRAFFIC,
  withoutCreator: TRAFFIC.states.describe('Transactions of unknown creators, which may be those of any organisation'),
  availability: Availability.describe('Of the ordering service alone'),
  commitAvailability: Availability.describe('As clients experienced it: whether transactions could be committed'),
  answeredMs: z.number().describe('With `--probe`: the time in which an orderer of each channel answered').optional(),
  incidents: z.int(),
  hasExpired: z.boolean().describe('The counts include transactions that retention has deleted'),
  isComplete: z.boolean().describe('False if history of this time is unread or deleted, so counts may be too low'),
});
export type Figures = z.infer<typeof Figures>;

const Appendix = z.object({
  codes: list({ code: z.string(), count: z.int() }),
  findings: list({ code: z.string(), title: z.string(), severity: Severity, count: z.int() }),
  networkFindings: list({ severity: Severity, message: z.string() }),
  rules: list({
    name: z.string(),
    severity: Severity,
    total: z.int().nullable(),
    open: z.int().nullable(),
    isPartial: z.boolean().describe('The rule has not examined all transactions of the period'),
  }),
  hashes: list({ channel: z.string(), block: z.int(), ...HashSide.shape }).describe(
    'Of the last block of the period, and of the first one with a conflict',
  ),
  certificates: list({
    msp: z.string(),
    role: z.string(),
    subject: z.string(),
    issuer: z.string(),
    serial: z.string(),
    fingerprint: z.string(),
    notBefore: z.string(),
    notAfter: z.string(),
    revokedAt: z.string().nullable(),
  }),
  omittedCertificates: z.int(),
  failures: list({
    channel: z.string(),
    txId: z.string(),
    startedAt: z.string().nullable(),
    called: z.string(),
    creator: z.string().nullable(),
    state: z.enum(FAILED_STATES),
    reasons: Names,
  }).describe('The first failed transactions'),
});
export type Appendix = z.infer<typeof Appendix>;

/** The complete contents of a report for a period. Sentences are in the report's language. */
const TOTAL = { count: z.int(), amount: z.string().describe('An exact decimal number') };

const Assets = z.object({
  chaincodes: list({
    channel: z.string(),
    chaincode: z.string(),
    mapping: z.string(),
    isAdditionalMapping: z.literal(true).describe("Present unless it is the chaincode's default").optional(),
    firstBlock: z.int(),
    lastBlock: z.int(),
    blocks: z.string().describe("The period's blocks, and whose clocks chose them, in words"),
    fit: z.string().describe('How much a guessed mapping explains').optional(),
    isCertain: z.boolean().describe('False if missing data may change the figures. A 0 then means unknown'),
    cannotTell: z.string().describe('Present if no transfers are known, but there may be some: why').optional(),
    transfers: z.int(),
    differing: z.int().describe('Number of transactions whose transfers are known to differ from the written balances'),
    omissions: Names.describe('Why the figures may be incomplete'),
    volumes: list({
      asset: z.string(),
      paid: z.object(TOTAL),
      minted: z.object(TOTAL),
      burnt: z.object(TOTAL),
      supply: z.string().describe('At the end of the period'),
      flows: list({ from: z.string(), to: z.string(), ...TOTAL }).describe('The 5 largest'),
    }).describe('At most 5. Single assets have none'),
    otherAssets: z.int().describe('Number of assets that `volumes` lacks'),
  }),
  unread: Names.describe('Paragraphs about the chaincodes whose assets FTL cannot read'),
  isIndexing: z.boolean().describe('FTL is still reading a ledger, so chaincodes may be missing'),
});

export const PeriodReport = z.object({
  madeAt: z.string(),
  version: z.string(),
  language: z.enum(REPORT_LANGUAGES),
  timeZone: z.string(),
  target: z.number(),
  maxPauseMs: z.number().describe('A longer time without a logged transaction counts as not observed'),
  channel: z.string().nullable(),
  organization: z.string().nullable(),
  limitedTo: Names.nullable().describe('The organisations and channels of a limited account'),
  quotes: z
    .enum(['none', 'notes', 'all'])
    .describe(
      '`all`: contents, notes and saved questions. `notes`: only notes, because the account may not see contents',
    ),
  period: Figures,
  before: Figures,
  slices: list({ ...PERIOD, ...TIMES, commits: z.object(TIMES) }).describe('Days, or equal parts of the period'),
  channels: list({ channel: z.string(), ...Availability.shape }).describe('`commitAvailability`, the worst first'),
  unseen: list({
    reason: z.enum(UNSEEN_REASONS),
    ms: z.number(),
    count: z.int(),
    longest: list(PERIOD).describe('At most 20'),
  }),
  organizations: list({
    msp: z.string().nullable().describe('Null for transactions whose creator is unknown'),
    ...TRAFFIC,
    incidents: z.int().describe('Number of incidents whose fault is at this organisation'),
  }),
  incidents: list({
    id: z.string(),
    from: z.string(),
    to: z.string().nullable(),
    channel: z.string().nullable(),
    title: z.string(),
    cause: z.string(),
    unavailableMs: z.number().describe('Of ordering, within the period'),
    withoutCommitsMs: z.number().describe('The same for `commitAvailability`'),
    transactions: z.record(z.enum(EFFECTS), z.int()).describe('Of the period, channel and organisation'),
    isCountPartial: z.literal(true).optional().describe('`transactions` is a lower bound'),
  }).describe('The most costly first'),
  changes: list({
    at: z.string(),
    channel: z.string(),
    block: z.int(),
    kind: z.enum(CHANGE_KINDS),
    message: z.string(),
    isWeakening: z.boolean(),
    undoes: z.int().describe('The block whose change it reversed within an hour').optional(),
    incident: z.object({ id: z.string(), title: z.string() }).describe('Its cause names this block').optional(),
    author: z.string().nullable(),
    signers: Names,
  }).describe('Weakened policies first, then causes of incidents and undos, settings last'),
  omittedUpdates: z.int().describe('Earlier configuration updates and definitions that `changes` lacks'),
  nodeChanges: list({
    at: z.string().describe('When the first node started with the change'),
    kind: z.enum(['release', 'settings']),
    nodes: Names,
    message: z.string(),
    incident: z.object({ id: z.string(), title: z.string() }).describe('The incident of its restarts').optional(),
  }).describe('Upgrades of nodes and edits of their settings. Those with an incident first, then upgrades'),
  ledgers: list({
    channel: z.string(),
    state: z.enum(LEDGER_STATES),
    block: z.int().nullable().describe('The block up to which the ledgers agree, or at which they begin to differ'),
    height: z.int(),
    peers: z.array(LedgerPeer.pick({ id: true, ledger: true, progress: true, lastBlock: true })),
  }).describe('As of `madeAt`, the worst first'),
  channelsWithoutBlocks: Names,
  nodesWithoutLogs: Names,
  recordGaps: list({
    node: z.string(),
    isMissing: z.boolean().describe('True if the records are missing, false if they were altered'),
    ...PERIOD,
  }),
  hasFailedChecks: z.boolean().describe('Incidents may be missing'),
  dashboard: DashboardParts,
  assets: Assets.describe('Only with the right to see contents, and not for one organisation').optional(),
  appendix: Appendix.optional(),
});
export type PeriodReport = z.infer<typeof PeriodReport>;
