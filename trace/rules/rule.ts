import { z } from 'zod';
import { SEVERITIES } from '../severities.ts';
import type { Visibility } from '../visibility.ts';

export const RULE_GROUPS = ['client', 'organization', 'all'] as const;

export const MAX_COUNT_THRESHOLD = 10_000;

export const Threshold = z.strictObject({
  moreThan: z
    .union([z.number(), z.string().max(100)])
    .describe(
      `A finding needs more matching transactions than this, from 1 to ${MAX_COUNT_THRESHOLD}. With \`sum\`, it needs a larger sum, and a string keeps all digits`,
    ),
  sum: z
    .string()
    .trim()
    .min(1)
    .max(200)
    .describe('A field of the contents to add up, such as `event.value`')
    .optional(),
  everyWrite: z
    .boolean()
    .describe('With `sum` of a written field: adds every write. By default, each record counts once')
    .optional(),
  within: z.string().max(20).describe('The length of the sliding window, from `1s` to `31d`'),
  per: z.enum(RULE_GROUPS).describe('Whose transactions are counted together'),
});
export type Threshold = z.infer<typeof Threshold>;

export const WatchedRecords = z.strictObject({
  channel: z.string().min(1).max(249),
  chaincode: z.string().min(1).max(255),
});
export type WatchedRecords = z.infer<typeof WatchedRecords>;

/** A rule as people write it, on the page or in a file. */
export const RuleDefinition = z.strictObject({
  name: z.string().trim().min(1).max(100),
  search: z.string().trim().max(1000).describe('As in the search box, without `since:`, `until:` and `incident:`'),
  changes: WatchedRecords.describe(
    'The rule selects the transactions that changed records of this chaincode. `search` is then a filter of `/state/changes`',
  ).optional(),
  severity: z.enum(SEVERITIES),
  threshold: Threshold.describe('Without it, each matching transaction is a finding').optional(),
});
export type RuleDefinition = z.infer<typeof RuleDefinition>;

export interface Rule extends RuleDefinition {
  readonly id: string;
  /** Findings that end earlier are not raised (ISO 8601); null for no limit. */
  readonly from: string | null;
  /** The visibility of the rule's author. The rule selects and counts nothing outside it. */
  readonly scope: Visibility;
  /** Whether the rule's search tests contents. */
  readonly usesContents: boolean;
  /** Null for a rule that comes from the rules file. */
  readonly saved: { readonly at: string; readonly by: string; readonly verified: boolean } | null;
}

export const EVERYTHING: Visibility = { organizations: null, channels: null };

export interface RuleViewer {
  readonly visibility?: Visibility;
  readonly contents?: boolean;
}

/**
 * Whether a viewer may see a rule, its findings and its alerts. The search itself can name hidden things, so the viewer must be allowed to
 * see everything that the rule searches.
 */
export function maySeeRule(
  { visibility = EVERYTHING, contents = false }: RuleViewer,
  { scope, usesContents }: Pick<Rule, 'scope' | 'usesContents'>,
): boolean {
  return (contents || !usesContents) && seesAllOf(visibility, scope);
}

export const seesAllOf = (viewer: Visibility, part: Visibility): boolean =>
  covers(viewer.organizations, part.organizations) && covers(viewer.channels, part.channels);

export const seesTheSame = (a: Visibility, b: Visibility): boolean => seesAllOf(a, b) && seesAllOf(b, a);

const covers = (allowed: readonly string[] | null, needed: readonly string[] | null): boolean =>
  allowed === null || needed?.every((name) => allowed.includes(name)) === true;
