import { namesToAsk } from '#ledger/assets/definedMappings.ts';
import type { Holding } from '#ledger/lineage/describeRecord.ts';
import { CHOICES, LineageFields, MAX_CHOSEN_FIELDS } from '#ledger/lineage/lineageFields.ts';
import { RecordLineage } from '#ledger/lineage/lineageOf.ts';
import type { LinkReader } from '#ledger/lineage/linkReader.ts';
import { noStatistics } from '#ledger/lineage/statistics.ts';
import type { AccountNames } from '#ledger/names/accountNames.ts';
import type { OpenLedger } from '#store/ledgerIndex/ledgerIndexes.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { ApiProblem } from '../http/problems.ts';
import type { LineagePlace, RecallQuery } from './schemas.ts';

const TEXTS = defineTexts('lineageChoice', {
  tooMany: [
    'Choose at most {most} fields for each purpose, with at most 512 characters each.',
    '每种用途最多可选择 {most} 个字段，每个字段最多 512 个字符。',
  ],
});

const unreachable = (): never => {
  throw new Error('A ledger without contents has no records.');
};

/** Stands in for a chaincode without contents. */
const NO_LINKS: LinkReader = {
  lastBlock: 0,
  statistics: noStatistics(),
  omissions: [{ kind: 'contents' }],
  record: () => null,
  links: unreachable,
  namedBy: unreachable,
  version: unreachable,
  transaction: unreachable,
  isCompleteUntil: () => false,
};

/** Null if the query has no choice of its own. An empty one sets a stored choice aside. @throws ApiProblem `invalid_request` */
export function requestedChoice(query: RecallQuery): LineageFields | null {
  const given = CHOICES.filter((name) => query[name] !== undefined);
  const lists = given.map((name) => [name, query[name]!.split(',').flatMap((one) => one.trim() || [])] as const);
  const { data } = LineageFields.safeParse(Object.fromEntries(lists.filter(([, names]) => names.length > 0)));
  if (data === undefined) {
    throw new ApiProblem('invalid_request', { detail: TEXTS.tooMany({ most: MAX_CHOSEN_FIELDS }) });
  }
  return given.length === 0 ? null : data;
}

/** Only a mapping of single items says who holds a record. */
async function holdingRules(ledger: OpenLedger, chaincode: string): Promise<Holding[]> {
  const rules: Holding[] = [];
  for (const name of namesToAsk(ledger.definedMappings(chaincode))) {
    const assets = await ledger.assets(chaincode, undefined, name);
    const [mapping, isGuessed] = [assets?.wholeMapping, assets?.fit !== undefined];
    rules.push(...(mapping?.kind === 'items' && mapping.holdings ? [{ rule: mapping.holdings, isGuessed }] : []));
  }
  return rules;
}

export interface OpenLineage {
  readonly place: LineagePlace;
  readonly lineage: RecordLineage;
}

/**
 * @param ledger null if the store has no contents
 * @param ending ends the snapshot from which the questions read
 */
export async function openLineage(
  ledger: OpenLedger | null,
  query: RecallQuery & { readonly channel: string },
  names: AccountNames,
  ending: DisposableStack,
): Promise<OpenLineage> {
  const { channel, chaincode, key } = query;
  const requested = requestedChoice(query);
  const stored = requested === null ? ledger?.savedLineageFields(chaincode) : null;
  const hasContents = ledger?.chaincodes().includes(chaincode) === true;
  const holdings = hasContents ? await holdingRules(ledger, chaincode) : [];
  const omissions = [...NO_LINKS.omissions, ...(ledger?.omissions(chaincode, Infinity) ?? [])];
  const reader = hasContents
    ? await ledger.links(chaincode, ending)
    : { ...NO_LINKS, omissions, lastBlock: ledger?.lastBlock ?? 0 };
  const chosenBy = requested ? 'request' : stored ? 'stored' : 'ftl';
  return {
    place: { channel, chaincode, key, hasContents, chosenBy, ...(stored && { saved: stored.saved }) },
    lineage: new RecordLineage({ reader, names, holdings, choice: requested ?? stored?.fields ?? {} }, key, query.life),
  };
}
