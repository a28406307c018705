import type { RelatedRecords, Unsearched } from '#ledger/related/answers.ts';
import { findRelated, type SearchedChaincode } from '#ledger/related/findRelated.ts';
import { addOmissions, type Omission } from '#ledger/tables/omission.ts';
import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';
import { type ChaincodeChoice, channelNames, channelOfChaincode } from '../contents/chaincodeChannel.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import type { RequestContext } from '../http/operation.ts';

/** The records that a page waits for: of one chaincode, and of all together. */
export const QUICK_SEARCH = { each: 25_000, all: 100_000 };
const ROWS = 5;

interface Query extends ChaincodeChoice {
  readonly key: string;
  readonly block?: number | undefined;
  readonly limit?: number | undefined;
  readonly search?: 'quick' | 'all' | undefined;
}

type Context = RequestContext & ContentsContext;

const placeName = ({ channel, chaincode }: Omit<SearchedChaincode, 'ledger'>): string => `${channel}/${chaincode}`;

/** Searches every chaincode that the user may see, and says where it could not look. */
export async function relatedRecords(context: Context, query: Query): Promise<RelatedRecords> {
  const { store } = context;
  const { chaincode, key, block = Infinity, limit: rows = ROWS, search } = query;
  const channel = await channelOfChaincode(store, query);
  const others = (await channelNames(store)).filter((name) => name !== channel);
  const opened = [];
  for (const name of block === Infinity ? [channel, ...others] : [channel]) {
    opened.push(await openChannel(context, name, block));
  }
  const all = opened.flatMap(({ searched }) => searched);
  const home = all.find((one) => one.channel === channel && one.chaincode === chaincode);
  // Without its own value, a record may still be named by others.
  const first = home ?? { channel, chaincode, ledger: NO_RECORDS };
  const limits = search === 'all' ? { each: Infinity, all: Infinity } : QUICK_SEARCH;
  const found = await findRelated([first, ...all.filter((one) => one !== home)], { key, block, rows, limits });
  const reasons: Unsearched[] = [
    { reason: 'contents', places: opened.flatMap(({ withoutContents }) => withoutContents) },
    { reason: 'private', places: opened.flatMap(({ withPrivateData }) => withPrivateData) },
    { reason: 'limit', places: found.stopped.map(placeName) },
    { reason: 'block', places: block === Infinity ? [] : others },
  ];
  const unsearched = reasons.filter(({ places }) => places.length > 0);
  if ((store.visibility?.channels ?? null) !== null) {
    unsearched.push({ reason: 'hidden', places: [] });
  }
  const omissions = addOmissions(...opened.map((one) => one.omissions), found.omissions);
  const isComplete = unsearched.length + omissions.length === 0;
  return { channel, chaincode, key, id: found.id, groups: found.groups, isComplete, unsearched, omissions };
}

const NO_RECORDS: SearchedChaincode['ledger'] = {
  entry: () => undefined,
  lastEntry: () => undefined,
  async *state() {},
};

/** These omissions are the same for each chaincode of a channel, so they count once. */
const OF_CHANNEL: ReadonlySet<Omission['kind']> = new Set(['indexing', 'hidden', 'blocks', 'retention']);

const isPrivate = ({ kind }: Omission): boolean => kind === 'private';

async function openChannel({ store, contents }: Context, channel: string, block: number) {
  if (!(await store.hasContents({ organizations: null, channels: [channel] }))) {
    return { searched: [], withoutContents: [channel], withPrivateData: [], omissions: [] };
  }
  const ledger = await contents.ledger(store, channel);
  const names = ledger.chaincodes().filter((name) => !SYSTEM_CHAINCODES.has(name));
  const lacking = ledger.incompleteChaincodes().filter((name) => !SYSTEM_CHAINCODES.has(name) && !names.includes(name));
  const ofChaincodes = names.map((name) =>
    ledger.facts
      .omissions(name, 'writes', block, ledger.omissions(name, block))
      .filter(({ kind }) => !OF_CHANNEL.has(kind)),
  );
  const ofChannel = ledger.omissions('', block).filter(({ kind }) => OF_CHANNEL.has(kind));
  return {
    searched: names.map((chaincode): SearchedChaincode => ({ channel, chaincode, ledger })),
    withoutContents: lacking.map((chaincode) => placeName({ channel, chaincode })),
    withPrivateData: names
      .filter((_, n) => ofChaincodes[n]!.some(isPrivate))
      .map((chaincode) => placeName({ channel, chaincode })),
    omissions: addOmissions(ofChannel, ...ofChaincodes).filter((one) => !isPrivate(one)),
  };
}
