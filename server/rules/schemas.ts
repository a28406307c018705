import { z } from 'zod';
import { formatTime } from '#base/timestamps.ts';
import { Omission } from '#ledger/tables/omission.ts';
import { RULE_GROUPS, RuleDefinition, Threshold, WatchedRecords } from '#trace/rules/rule.ts';
import type { RuleFinding as Finding } from '#trace/rules/ruleFindings.ts';
import { TraceSummary, Translations } from '#trace/trace.ts';
import type { Frozen } from '#base/frozen.ts';
import { seenField } from '../http/seenVersion.ts';
import { Iso } from '../http/schemas.ts';
import { By, DecidedBy, Decider } from '../journal/decisionSchemas.ts';
import { NAME_NOTICES } from '../names/nameNotices.ts';
import { GainedRow, WatchedAnswer } from './questions/schemas.ts';
import { OwnRuleDefinition } from './ruleDefinition.ts';
import { MAX_MATCHES, type RuleResult } from './ruleWatch.ts';

export const LISTED_FINDINGS = 100;
const LISTED_TRANSACTIONS = 20;

const RuleFinding = z.object({
  id: z.string().describe('The `id` of the subject `rule_finding` of acknowledgements and follow-ups'),
  subject: z
    .string()
    .nullable()
    .describe('The client or organisation; null if it is unknown, or all are counted together'),
  firstAt: z.string().describe('Start of its first transaction, or when FTL noticed its row'),
  lastAt: z.string(),
  count: z.int().describe('Number of its transactions'),
  sum: z.string().describe('For a threshold with `sum`: the exact sum of its transactions').optional(),
  sumOnce: z
    .string()
    .describe(
      'Present if these transactions rewrote a record: the sum that counts each record once, with its highest number. The threshold tests this sum, unless it has `everyWrite`',
    )
    .optional(),
  row: GainedRow.describe('For a rule on a question, in place of transactions').optional(),
  isOpen: z.boolean().describe('Nobody has acknowledged it'),
  transactions: z
    .array(
      TraceSummary.pick({
        channel: true,
        txId: true,
        startedAt: true,
        chaincode: true,
        function: true,
        state: true,
        code: true,
        block: true,
      }).extend({
        key: z.string().describe('For a rule on changes: the first record whose change matches').optional(),
      }),
    )
    .describe(`The first ${LISTED_TRANSACTIONS}`),
});

export const RuleOutcome = z.object({
  matches: z.int().describe('Number of transactions that the search selects, or of rows in the answer to the question'),
  answer: WatchedAnswer.describe('For a rule on a question: its latest answer').optional(),
  examinedFrom: z
    .string()
    .nullable()
    .describe(`Start of the oldest match that was examined, if there are more than ${MAX_MATCHES}; otherwise null`),
  unattributed: z
    .int()
    .describe('Matches that are not counted, because their client or organisation is unknown or hidden'),
  unsummed: z
    .int()
    .describe('Present if the summed field of some matches is missing, masked, cut, negative or not a number')
    .optional(),
  omissions: z
    .array(Omission)
    .describe(
      'Present if a rule on changes or on a question may have missed matches, or if a sum may count a record again',
    )
    .optional(),
  total: z.int().describe('Number of findings'),
  open: z.int().describe('Number of unacknowledged findings'),
  findings: z
    .array(RuleFinding)
    .describe(`At most ${LISTED_FINDINGS}: open findings first, and newest first within each group`),
  ...NAME_NOTICES,
});

const Names = z.array(z.string()).nullable();
export const SavedRule = z.object({
  id: z.string(),
  ...OwnRuleDefinition.shape,
  search: RuleDefinition.shape.search,
  from: z.string().nullable().describe('Findings that end earlier are not raised; null for no limit'),
  scope: z.object({ organizations: Names, channels: Names }).describe('What its author may see; null for all'),
  usesContents: z.boolean().describe('Only users with the right to see contents see the rule'),
  saved: z.object(DecidedBy).nullable().describe('The latest edit. Null for a rule from the `--rules` file'),
  author: z.object(DecidedBy).nullable().describe('Who first saved it. Null for a rule from the `--rules` file'),
  selectsSince: z.string().nullable().describe('When the parts that select its findings last changed; null if unknown'),
  isNameSent: z
    .boolean()
    .describe('False for a rule on contents that 0.5.0 knew. Notifications then have its ID in place of its name'),
});

export const RuleList = z.object({
  decider: Decider,
  items: z.array(
    SavedRule.extend({
      outcome: RuleOutcome.nullable().describe('Null if no search has succeeded yet'),
      hasFailed: z.boolean().describe('The latest search failed, so the outcome may be out of date'),
      refusal: z
        .object({ message: z.string(), translations: Translations })
        .describe('Why the rule’s question cannot be answered')
        .optional(),
    }),
  ),
});

export const RuleListQuery = z.strictObject({
  txId: z.string().min(1).max(256).describe('Only findings with the transaction that has this full ID').optional(),
  channel: z.string().min(1).max(249).describe('With `txId`, its channel').optional(),
  from: Iso.describe('Only findings that were raised at this time or later').optional(),
  to: Iso.describe('Only findings that were raised before this time').optional(),
  organization: z
    .string()
    .min(1)
    .max(255)
    .describe('Only findings with a transaction that this MSP started')
    .optional(),
});

export const PreviewQuery = z.strictObject({
  search: RuleDefinition.shape.search.optional(),
  changes: WatchedRecords.shape.chaincode
    .describe('A chaincode. `search` then filters the changes of its records')
    .optional(),
  channel: WatchedRecords.shape.channel.describe('With `changes`, if several channels have the chaincode').optional(),
  moreThan: z.string().max(100).describe('A number, which adds a threshold').optional(),
  sum: Threshold.shape.sum,
  everyWrite: z.enum(['true', 'false']).describe('As in a threshold').optional(),
  within: Threshold.shape.within.describe('Default: `1h`').optional(),
  per: z.enum(RULE_GROUPS).describe('Default: `client`').optional(),
});

const SeenRule = seenField('`saved.at` of the rule that is edited or removed');

export const NewRule = OwnRuleDefinition.extend({
  includesPast: z
    .boolean()
    .describe('Also raises findings for earlier transactions or rows. Default: false, or as in the edited rule')
    .optional(),
  replaces: z.string().max(64).describe('The ID of the saved rule to edit').optional(),
  seen: SeenRule,
  by: By,
});
export const RuleRemoval = z.strictObject({ id: z.string().max(64), seen: SeenRule, by: By });

/** Returns whether a query selects a finding. */
export function selectedBy({
  from,
  to,
  organization,
  txId,
  channel,
}: z.infer<typeof RuleListQuery>): (finding: Finding) => boolean {
  const [start, end] = [from ? Date.parse(from) : -Infinity, to ? Date.parse(to) : Infinity];
  return ({ raised, matches }) =>
    raised / 1000 >= start &&
    raised / 1000 < end &&
    (txId === undefined ||
      matches.some((match) => match.txId === txId && match.channel === (channel ?? match.channel))) &&
    (organization === undefined || matches.some((match) => match.organization === organization));
}

export function outcomeOf(result: RuleResult, open: readonly Finding[]): Frozen<z.infer<typeof RuleOutcome>> {
  const { matches, isComplete, unattributed, omissions, findings, answer } = result;
  const unsummed = matches.filter(({ summed }) => summed?.isComplete === false).length;
  const opened = new Set(open);
  const listed = [...open, ...findings.filter((finding) => !opened.has(finding))].slice(0, LISTED_FINDINGS);
  return {
    matches: answer?.count ?? matches.length,
    ...(answer && { answer }),
    examinedFrom: isComplete ? null : (matches[0]?.startedAt ?? null),
    unattributed,
    ...(unsummed > 0 && { unsummed }),
    ...(omissions.length > 0 && { omissions }),
    total: findings.length,
    open: open.length,
    findings: listed.map((finding) => ({
      id: finding.id,
      subject: finding.subject,
      firstAt: finding.matches[0]?.startedAt ?? formatTime(finding.raised),
      lastAt: finding.matches.at(-1)?.startedAt ?? formatTime(finding.raised),
      count: finding.matches.length,
      sum: finding.sum,
      sumOnce: finding.sumOnce,
      row: finding.row,
      isOpen: opened.has(finding),
      transactions: finding.matches
        .slice(0, LISTED_TRANSACTIONS)
        .map(({ time: _time, client: _client, organization: _organization, summed: _summed, ...shown }) => shown),
    })),
  };
}
