import { definedMappings } from '#ledger/assets/definedMappings.ts';
import { type SavedChoices, SavedMapping } from '#ledger/assets/savedMapping.ts';
import { readerChoices } from '#store/ledgerIndex/readerChoices.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { AssetsContext } from '../assets/openAssets.ts';
import { NEEDS_RIGHT } from '../assets/routes.ts';
import { channelOfChaincode } from '../contents/chaincodeChannel.ts';
import { given } from '../http/given.ts';
import { jsonOperation } from '../http/operation.ts';
import { ApiProblem } from '../http/problems.ts';
import type { Seen } from '../http/seenVersion.ts';
import { omitFromTrail } from '../http/soughtContents.ts';
import { requireSeenEntry } from '../journal/decisionSchemas.ts';
import { CHANGE_PROBLEMS } from '../register/routes.ts';
import type { LedgerIndexOptions } from '#store/ledgerIndex/ledgerIndexes.ts';
import { changeChoices, type ChoicesContext, ENTITLED, refusal, rightsToSave } from './changeChoices.ts';
import * as EXAMPLES from './examples.ts';
import { LineageChoice, MappingRemoval, NewLineageChoice, NewMapping, PlaceQuery } from './schemas.ts';

const TEXTS = defineTexts('mappingRoutes', {
  tooMany: [
    'the chaincode has {count} saved mappings already. Remove one first',
    '该链码已有 {count} 个已保存的映射。请先移除一个',
  ],
  sameName: ['another mapping of this chaincode has this name', '该链码已有同名映射'],
  defaultInFile: [
    'ftl.yaml sets the default mapping of this chaincode. Save this one as an additional mapping',
    'ftl.yaml 已设置该链码的默认映射。请将此映射保存为附加映射',
  ],
  notSaved: [
    'No mapping named {name} is saved for this chaincode. A mapping of ftl.yaml can be changed only there.',
    '该链码没有名为 {name} 的已保存映射。ftl.yaml 中的映射只能在该文件中修改。',
  ],
  ofOthers: [
    'An account without limits saved this. Your account can save a choice of its own, but cannot remove this one.',
    '此内容由不受限制的账户保存。您的账户可以保存自己的选择，但不能将其移除。',
  ],
});

/** Each mapping has a book in the index. */
const MAX_MAPPINGS = 10;

const CHANGE = { method: 'post', tag: 'decisions', problems: [...CHANGE_PROBLEMS, 'chaincode_not_found'] } as const;
const OF_MAPPING = { ...CHANGE, problems: [...CHANGE.problems, 'assets_not_found'] } as const;

type Context = ChoicesContext & { readonly options: { readonly ledgers?: LedgerIndexOptions } };

export const saveMapping = jsonOperation({
  ...OF_MAPPING,
  id: 'saveMapping',
  shows: 'onlyContents',
  path: '/api/v1/mappings',
  summary: 'Save a new or changed mapping, or confirm a guess',
  description: `To confirm a guess, save its name with \`use\`. A chaincode has at most ${MAX_MAPPINGS} saved mappings. ${ENTITLED}`,
  body: {
    name: 'NewMapping',
    schema: NewMapping,
    example: { ...EXAMPLES.PLACE, name: 'money', rules: EXAMPLES.RULES, by: 'Ann Meyer' },
  },
  answer: { name: 'SavedMapping', schema: SavedMapping, description: 'The saved mapping', example: EXAMPLES.SAVED },
  async handle({ body, principal, request }, context: Context) {
    // Names and rules can repeat contents. The journal has them.
    omitFromTrail(request, 'name', 'replaces', 'rules');
    const { chaincode, name, rules, isDefault = false, replaces, seen } = body;
    const mapping = { name, isDefault, rules };
    const { saved } = await changeChoices(principal, context, body, (choices) => {
      // A limited account cannot replace a shared mapping. Its own one hides the shared one of the same name.
      const edited = replaces === undefined ? undefined : savedMapping(choices.applying, replaces, seen);
      const inFile = definedMappings(context.options.ledgers?.mappings ?? [], [], { ...choices, chaincode });
      const others = choices.applying.mappings.filter((one) => one !== edited);
      if ([...inFile, ...others].some((one) => one.name === name)) {
        throw refusal('name', TEXTS.sameName());
      }
      if (isDefault && inFile.some(({ isAdditional }) => !isAdditional)) {
        throw refusal('isDefault', TEXTS.defaultInFile());
      }
      if (choices.own.mappings.filter((one) => one.name !== replaces).length >= MAX_MAPPINGS) {
        throw refusal('name', TEXTS.tooMany({ count: MAX_MAPPINGS }));
      }
      return given({ mapping, removes: replaces });
    });
    return { body: { ...mapping, saved } };
  },
});

export const removeMapping = jsonOperation({
  ...OF_MAPPING,
  id: 'removeMapping',
  shows: 'onlyContents',
  path: '/api/v1/mappings/removals',
  summary: 'Remove a saved mapping',
  description: `The journal keeps the mapping, and who removed it. ${ENTITLED}`,
  body: {
    name: 'MappingRemoval',
    schema: MappingRemoval,
    example: { ...EXAMPLES.PLACE, name: 'money', by: 'Ann Meyer' },
  },
  answer: { name: 'SavedMapping', schema: SavedMapping, description: 'The removed mapping', example: EXAMPLES.SAVED },
  async handle({ body, principal, request }, context: ChoicesContext) {
    omitFromTrail(request, 'name');
    const { before } = await changeChoices(principal, context, body, ({ applying, own }) => {
      savedMapping(applying, body.name, body.seen);
      if (!own.mappings.some(({ name }) => name === body.name)) {
        throw new ApiProblem('forbidden', { detail: TEXTS.ofOthers() });
      }
      context.contents.noteShown();
      return { removes: body.name };
    });
    return { body: savedMapping(before, body.name) };
  },
});

/** @throws ApiProblem `decided_meanwhile`, `assets_not_found` */
function savedMapping({ mappings }: SavedChoices, name: string, seen?: Seen): SavedMapping {
  const mapping = mappings.find((one) => one.name === name);
  requireSeenEntry(seen, mapping?.saved);
  if (mapping === undefined) {
    throw new ApiProblem('assets_not_found', { detail: TEXTS.notSaved({ name }) });
  }
  return mapping;
}

const LINEAGE = {
  path: '/api/v1/mappings/lineage',
  answer: { name: 'LineageChoice', schema: LineageChoice, description: 'The choice', example: EXAMPLES.LINEAGE },
} as const;

export const getLineageChoice = jsonOperation({
  ...LINEAGE,
  id: 'getLineageChoice',
  shows: 'onlyContents',
  tag: 'decisions',
  summary: "The saved choice of a chaincode's fields of lineage",
  description: NEEDS_RIGHT,
  query: PlaceQuery,
  exampleQuery: 'channel=mychannel&chaincode=token',
  problems: ['forbidden', 'audit_trail_unavailable', 'chaincode_not_found'],
  async handle({ query, principal }, { store, contents }: AssetsContext) {
    contents.noteShown();
    const choices = await readerChoices(store, await channelOfChaincode(store, query));
    return { body: { ...rightsToSave(principal), choice: choices(query.chaincode).lineage } };
  },
});

export const saveLineageChoice = jsonOperation({
  ...CHANGE,
  ...LINEAGE,
  id: 'saveLineageChoice',
  shows: 'onlyContents',
  summary: "Save or remove the choice of a chaincode's fields of lineage",
  description: `It applies to each question about lineage that makes no choice of its own. ${ENTITLED}`,
  body: {
    name: 'NewLineageChoice',
    schema: NewLineageChoice,
    example: { ...EXAMPLES.PLACE, fields: EXAMPLES.FIELDS, by: 'Ann Meyer' },
  },
  async handle({ body, principal, request }, context: ChoicesContext) {
    const { fields, seen } = body;
    // The names of fields are contents too. The trail still shows whether the choice was removed.
    omitFromTrail(request, ...(fields === null ? [] : ['fields']));
    const { saved } = await changeChoices(principal, context, body, ({ applying, own }) => {
      requireSeenEntry(seen, applying.lineage?.saved);
      if (fields === null && own.lineage === null && applying.lineage !== null) {
        throw new ApiProblem('forbidden', { detail: TEXTS.ofOthers() });
      }
      return { lineage: fields };
    });
    return { body: { ...rightsToSave(principal), choice: fields && { fields, saved } } };
  },
});
