import { z } from 'zod';
import { tryParseJson } from '#base/json.ts';
import { MappingFit, RejectedMapping, UsedMapping } from '#ledger/assets/answers.ts';
import { isFittingName, MappingRules, NAME_PATTERN } from '#ledger/assets/mapping.ts';
import { MappingSource } from '#ledger/assets/mappingSources.ts';
import { SavedLineageFields } from '#ledger/assets/savedMapping.ts';
import { LineageFields } from '#ledger/lineage/lineageFields.ts';
import { Omission } from '#ledger/tables/omission.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { ScopeQuery } from '../assets/schemas.ts';
import { issueMessage } from '../http/issueTexts.ts';
import { seenField } from '../http/seenVersion.ts';
import { By, Decider } from '../journal/decisionSchemas.ts';

const TEXTS = defineTexts('mappingSchemas', {
  name: [
    'must be 1 to 40 letters or digits, with spaces, dots or dashes between them',
    '必须是 1 至 40 个字母、汉字或数字，中间可以有空格、点或连字符',
  ],
  shippedName: [
    'must be the same as `use`, or without `use` be neither `custom` nor the name of a mapping that FTL ships',
    '必须与 `use` 相同；没有 `use` 时，不能是 `custom` 或 FTL 内置映射的名称',
  ],
  none: ['only ftl.yaml can say that a chaincode has no assets', '只有 ftl.yaml 可以声明某个链码没有资产'],
  tooManyRules: ['must have at most 20 rules', '最多只能有 20 条规则'],
});

const MAX_TRANSFER_RULES = 20;

const Name = z
  .string()
  .trim()
  .refine((name) => NAME_PATTERN.test(name), issueMessage(TEXTS.name()));
const Rules = MappingRules.refine(({ use }) => use !== 'none', {
  path: ['use'],
  message: issueMessage(TEXTS.none()),
}).refine(({ transfers = [] }) => transfers.length <= MAX_TRANSFER_RULES, {
  path: ['transfers'],
  message: issueMessage(TEXTS.tooManyRules()),
});

export const PlaceQuery = ScopeQuery.pick({ chaincode: true, channel: true });

export const MappingPreviewQuery = PlaceQuery.extend({
  rules: z
    .string()
    .max(4096)
    .describe('The settings of a mapping as JSON, without `chaincode`, `channel` and `name`')
    .transform((text) => tryParseJson(text) ?? text)
    .pipe(Rules),
});

const SeenMapping = seenField('`saved.at` of the mapping that is replaced or removed');

export const NewMapping = PlaceQuery.extend({
  name: Name,
  rules: Rules,
  isDefault: z
    .boolean()
    .describe("Whether it takes the place of FTL's guess in questions that name no mapping. Default: false")
    .optional(),
  replaces: Name.describe('The saved mapping that this one changes').optional(),
  seen: SeenMapping,
  by: By,
}).refine(({ name, rules }) => isFittingName(name, rules), {
  path: ['name'],
  message: issueMessage(TEXTS.shippedName()),
});
export type NewMapping = z.infer<typeof NewMapping>;

export const MappingRemoval = PlaceQuery.extend({ name: Name, seen: SeenMapping, by: By });
export type MappingRemoval = z.infer<typeof MappingRemoval>;

export const NewLineageChoice = PlaceQuery.extend({
  fields: LineageFields.nullable().describe('Null removes the saved choice'),
  seen: seenField('`saved.at` of the choice, or null for none'),
  by: By,
});
export type NewLineageChoice = z.infer<typeof NewLineageChoice>;

export const Rights = {
  decider: Decider,
  isLimited: z.boolean().describe('Whether what this client saves applies only to accounts with the same limits'),
};

export const ListedMapping = UsedMapping.extend({
  rules: MappingRules.nullable().describe(
    'Null for a mapping of `ftl.yaml` if the account is limited to organisations',
  ),
  isShipped: z.boolean().describe('Whether FTL ships these rules, so that `use` can name them'),
  fit: MappingFit.describe('Present if FTL guessed the mapping').optional(),
});
export type ListedMapping = z.infer<typeof ListedMapping>;

export const MappingList = z.object({
  channel: z.string(),
  chaincode: z.string(),
  ...Rights,
  items: z.array(ListedMapping).describe('The default first'),
  rejected: z.array(RejectedMapping).describe('The guesses that failed'),
  isDefaultInFile: z.boolean().describe('Whether `ftl.yaml` sets the default, which the page then cannot change'),
  sources: z.array(MappingSource).describe('The kinds of records and the events, from a sample'),
  omissions: z.array(Omission),
});
export type MappingList = z.infer<typeof MappingList>;

export const LineageChoice = z.object({ ...Rights, choice: SavedLineageFields.nullable() });
export type LineageChoice = z.infer<typeof LineageChoice>;
