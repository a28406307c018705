import { z } from 'zod';
import {
  ACCUSATION_BASES,
  CERTAINTIES,
  CLUE_TYPES,
  EFFECTS,
  LANE_STATES,
  PARTIES,
  RELATIONS,
} from '#diagnosis/basics/incident.ts';
import { AREAS, INCIDENT_KIND_NAMES } from '#diagnosis/basics/kinds.ts';
import { PROOF_KINDS } from '#diagnosis/basics/proofKinds.ts';
import { RELATION_NAMES } from '#diagnosis/basics/relations.ts';
import { SIDES } from '#diagnosis/basics/responsibility.ts';
import { Text } from '#trace/texts/text.ts';
import { SEVERITIES, STAGE_NAMES, Translations } from '#trace/trace.ts';
import { Completeness } from '#trace/history/completeness.ts';
import { Lag } from '#trace/lagSchema.ts';
import { MOMENTS, VERDICT_STATES } from '#diagnosis/verdict/verdict.ts';
import { NETWORK_FINDING_CODES } from '#diagnosis/configuration/kinds.ts';
import { NAME_NOTICES, STRICT } from '../names/nameNotices.ts';
import { Iso } from '../http/schemas.ts';

/** The schema of English fields that are repeated in Chinese under `translations`, and as IDs with values under `texts`. */
const inLanguages = <English extends z.ZodRawShape, Texts extends z.ZodRawShape>(english: English, texts: Texts) => ({
  ...english,
  translations: z.object({ 'zh-CN': z.object(english) }).describe('The texts in other languages, by language tag'),
  texts: z.object(texts).describe('The texts as IDs and values'),
});

const HEAD = {
  id: z.string().describe('Stays the same. The ID of a merged incident leads to its successor'),
  kind: z.enum(INCIDENT_KIND_NAMES),
  from: z.string().describe('Time of the first evidence'),
  to: z.string().nullable().describe('Time of the first evidence of recovery; null while the incident is open'),
  ...inLanguages(
    { title: z.string(), cause: z.string(), remedy: z.string() },
    { title: Text, cause: Text, remedy: Text },
  ),
};

export const IncidentOfTrace = z.object({
  ...HEAD,
  effect: z
    .enum([...EFFECTS, ...RELATIONS])
    .describe(
      'What the incident did to this transaction. `late`: the failed peer committed it late or still lacks it, and its client did not wait for that peer. `unknown`: its outcome is unknown. These two are not counted in the incident’s `transactions`',
    ),
});

const Proof = z.object({
  consenter: z.int(),
  view: z.int(),
  number: z.int().describe('The block number that both blocks have'),
  previousHash: z.string().describe('Hash of the channel’s previous block'),
  configBlock: z.int().describe('The configuration block that gives the consenter this certificate'),
  certificate: z.string().describe('PEM'),
  commits: z.array(
    z.object({
      blockHash: z.string(),
      dataHash: z.string(),
      message: z.string().describe('The signed bytes in base64: block metadata, identifier header and block header'),
      signature: z.string().describe('Base64'),
    }),
  ),
  commands: z.array(z.string()).describe('Lines of a shell script that checks the proof with OpenSSL 3'),
});

const Accusation = z.object({
  basis: z
    .enum(ACCUSATION_BASES)
    .describe(
      '`proved`: FTL has verified the suspect’s signatures. `corroborated`: more consenters report it than may be faulty. `reported`: neither',
    ),
  suspect: z.string().nullable().describe('ID of the orderer. It is in `nodes` only if the basis is `proved`'),
  reporters: z.array(z.string()).describe('IDs of the nodes that report it'),
  toleratedFaults: z
    .int()
    .nullable()
    .describe('Number of consenters that may be faulty. Null without the configuration, and for reports of peers'),
  proof: Proof.nullable().describe('Two commit signatures of the suspect for different blocks of one view and number'),
});

const Observation = z.object({
  at: z.string(),
  node: z.string().nullable().describe('The node that reported it or was asked; null for blocks'),
  message: z.string(),
  translations: Translations,
  text: Text,
  records: z.array(z.string()),
});

const CauseProof = z.object({
  kind: z.enum(PROOF_KINDS),
  message: z.string(),
  translations: Translations,
  records: z
    .array(z.string())
    .describe(
      'IDs of the records that prove it. Empty for limited accounts, and if the incident was stored without them',
    ),
});

const ErrorGroup = Observation.extend({
  node: z.string().nullable().describe('The node that was called or, if no record names it, that logged the error'),
  stage: z.enum(['endorse', 'order']),
  error: z.string().describe('The innermost part of the first call’s error'),
  count: z.int().describe('A lower bound, because only a sample of the records is read in a flood of failures'),
});

const RelatedObservation = Observation.extend({
  node: z.string().nullable().describe('The first node that it concerns; null if it concerns no known node'),
  relation: z
    .object({ kind: z.enum(RELATION_NAMES), message: z.string(), translations: Translations })
    .describe('Why it belongs to this incident'),
});

const unlessStated = (what: string) =>
  z.string().nullable().describe(`${what}. Null if FTL knows none, or if the incident’s cause or remedy says it`);

const Candidate = z.object({
  ...inLanguages(
    {
      cause: z.string(),
      against: unlessStated('The evidence against it, or other causes that would look the same'),
      test: unlessStated('The step that decides whether it is the cause'),
      remedy: unlessStated('What to do if it is the cause'),
    },
    { cause: Text, against: Text.nullable(), test: Text.nullable(), remedy: Text.nullable() },
  ),
  isStated: z.boolean().describe('The incident’s title, cause and remedy already say all about it'),
  isUnranked: z
    .boolean()
    .optional()
    .describe(
      'True if no evidence speaks for it. It is listed because it can cause the same error, and its position in the list means nothing',
    ),
});

const Clue = Observation.extend({
  type: z
    .enum(CLUE_TYPES)
    .describe('A change, a new log message, a deviating metric, failed links between nodes, or a setting of a node'),
  block: z.int().optional().describe('The block that made the change'),
  series: z
    .array(z.object({ node: z.string(), points: z.array(z.array(z.number()).length(2)) }))
    .optional()
    .describe('A metric’s values or a message’s counts, as pairs of milliseconds since 1970 and value'),
  links: z
    .array(z.object({ from: z.string(), to: z.string() }))
    .optional()
    .describe('The links that failed'),
});

export const IncidentSummary = z.object({
  ...HEAD,
  causeId: z
    .string()
    .optional()
    .describe('Present if the incident is about an error that the catalogue of causes knows: the ID of its entry'),
  area: z.enum(AREAS),
  severity: z.enum(['warning', 'error', 'critical']),
  channel: z
    .string()
    .nullable()
    .describe('Null if the incident concerns several channels of a node, or if its channel is unknown'),
  nodes: z.array(z.string()).describe('IDs of the nodes at fault or, unless the cause is established, under suspicion'),
  certainty: z
    .enum(CERTAINTIES)
    .describe('How sure the cause is. With `unknown`, only the harm and its place are known'),
  hasGuessInTitle: z.literal(true).optional().describe('Present if the title ends with the most likely cause'),
  proof: CauseProof.optional().describe(
    'Why the cause is established. Incidents that a release before 0.3.0 stored have none',
  ),
  place: z
    .object({
      stage: z.enum(STAGE_NAMES).nullable(),
      party: z
        .enum(PARTIES)
        .nullable()
        .describe('`own`: an organisation whose nodes’ logs are collected. `ordering`: the ordering service'),
      organization: z.string().nullable().describe('MSP ID'),
      nodes: z.array(z.string()),
      chaincode: z.string().nullable(),
    })
    .describe('Where the fault is. A field is null or empty if the evidence does not determine it'),
  responsibility: z
    .object({
      side: z.enum(SIDES).describe('An organisation is `own` if FTL reads the log of one of its nodes'),
      organizations: z.array(z.string()).describe('MSP IDs of the members on that side'),
      isCertain: z.boolean().describe('False if the side is only the most likely one, or `unknown`'),
      message: z.string(),
      translations: Translations,
    })
    .optional()
    .describe('Whose problem it is. Incidents that a release before 0.5.0 stored do not say'),
  accusation: Accusation.optional().describe('Present if the incident is about the misbehaviour of an orderer'),
  relapses: z.int().describe('How often the fault returned before the incident ended, such as crashes after a restart'),
  transactions: z
    .record(z.enum(EFFECTS), z.int())
    .describe('Number of affected transactions that the user may see. `/traces?incident=ID` lists them'),
  isNotice: z
    .literal(true)
    .optional()
    .describe(
      'Something is new, and no call is known to be harmed. It notifies nobody, and does not change the verdict',
    ),
  isCountPartial: z
    .literal(true)
    .optional()
    .describe(
      'FTL cannot see all calls that the fault may have harmed. Read `transactions` as “at least”, even if zero',
    ),
  clues: z.array(Clue.omit({ series: true, links: true })).describe('Only the first clue. `/incidents/{id}` has all'),
  acknowledgement: z
    .object({ at: z.string(), by: z.string(), verified: z.boolean(), note: z.string().nullable() })
    .nullable()
    .describe('The current acknowledgement. It does not end the incident'),
});

export const Incident = IncidentSummary.extend({
  isWithdrawn: z
    .literal(true)
    .optional()
    .describe('Present if later evidence does not support the incident. Lists leave it out'),
  clues: z
    .array(Clue)
    .describe('Facts that match the incident’s time and place, the best match first. A clue need not be the cause'),
  errors: z
    .array(ErrorGroup)
    .describe('The failed calls by error, stage and node, the largest group first. Empty for limited accounts'),
  mayHaveMoreErrors: z.boolean().describe('`errors` has reached its limit, so smaller groups may be missing'),
  observations: z
    .array(RelatedObservation)
    .describe('Observations other than the one in the title, the oldest first. Empty for limited accounts'),
  candidates: z
    .array(Candidate)
    .describe(
      'Possible causes without a proof. Only the title says whether one is the most likely. Empty if the cause is established',
    ),
  evidence: z.array(Observation),
  lanes: z
    .array(
      z.object({
        node: z.string(),
        periods: z.array(z.object({ state: z.enum(LANE_STATES), from: z.string(), to: z.string() })),
      }),
    )
    .describe('What each node did around the incident. The node’s state between two periods is unknown'),
  blockTimes: z.array(z.string()).describe('Times of the channel’s blocks around the incident'),
});

const anyOf = <T extends z.ZodType>(value: T, what: string) =>
  z.array(value).min(1).max(100).describe(`${what}. Several values are repeated or comma-separated`).optional();

export const IncidentListQuery = z.strictObject({
  from: Iso.describe('Only incidents that are open or ended at this time or later').optional(),
  to: Iso.describe('Only incidents that began before this time').optional(),
  channel: anyOf(z.string().max(249), 'Channel. Incidents of a whole node have none, and are always included'),
  node: anyOf(z.string().max(512), 'ID or name of a node at fault or under suspicion: `peer0.org1.example.com`'),
  kind: anyOf(z.enum(INCIDENT_KIND_NAMES), 'Kind'),
  open: z
    .enum(['true', 'false'])
    .describe('Only open incidents, or only ended ones')
    .transform((value) => value === 'true')
    .optional(),
  ...STRICT,
  limit: z.coerce.number().int().min(1).max(1000).describe('Default: 100').optional(),
  cursor: z.string().max(1024).optional(),
});

export const IncidentList = z.object({
  at: z.string().nullable().describe('The time at which the open incidents are open; null without records'),
  isLive: z.boolean().describe('Whether a collector is reading, so that `at` is now'),
  items: z.array(Incident),
  total: z.int().describe('Number of matching incidents on all pages'),
  next: z.string().nullable(),
  ...NAME_NOTICES,
});

const State = z.enum(VERDICT_STATES);

export const Status = z.object({
  state: State.describe('`ok` only if all that FTL can see is in order'),
  about: z
    .enum(MOMENTS)
    .describe(
      'What `at` is: now, the end of what a collector read before it stopped, or the end of imported logs. `nothing_read`: there are no records',
    ),
  at: z.string().nullable(),
  ...inLanguages({ headline: z.string(), detail: z.string().nullable() }, { headline: Text, detail: Text.nullable() }),
  areas: z.array(
    z.object({
      area: z.enum(AREAS),
      state: State,
      ...inLanguages(
        { summary: z.string(), hint: z.string().nullable().describe('How to give FTL the evidence that it lacks') },
        { summary: Text, hint: Text.nullable() },
      ),
      incidents: z.array(z.string()).describe('IDs of its open incidents'),
    }),
  ),
  open: z
    .array(IncidentSummary)
    .describe('The open incidents, the most severe first. The headline is the title of the first incident'),
  ended: z.array(IncidentSummary).describe('The 20 latest ended incidents, the latest first'),
  endedCount: z.int(),
  unrecognized: z
    .array(
      z.object({
        node: z.string(),
        from: z.string(),
        to: z.string(),
        message: z.string().describe('As the node wrote it'),
        count: z.int().describe('The node logged at least this many such lines'),
        isLast: z.boolean().describe('The node has written no record since'),
        isCurrent: z.boolean().describe('The error may still apply, so `state` is not `ok`'),
      }),
    )
    .describe('Errors of nodes that FTL cannot explain: at most 20, current ones first'),
  checks: z
    .array(
      z.object({
        id: z.string().describe('As in `/network-findings`'),
        code: z.enum(NETWORK_FINDING_CODES),
        severity: z.enum(SEVERITIES),
        message: z.string(),
        translations: Translations,
      }),
    )
    .describe('Configuration findings, the most severe first'),
  lag: Lag.optional().describe('Present while FTL itself is behind. `state` is then not `ok`'),
  completeness: Completeness.extend({ message: z.string(), translations: Translations })
    .optional()
    .describe('Present while a part of the history has not been read. It does not change `state`'),
  read: z.object({
    nodes: z.int().describe('Number of nodes whose logs were read'),
    hasBlocks: z.boolean(),
    hasTransactions: z.boolean(),
    lastRecordAt: z.string().nullable(),
  }),
});
