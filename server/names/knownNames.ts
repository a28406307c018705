import { nearest } from '#base/nearest.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { valuesOf } from '#store/core/searchQuery.ts';
import { termsOf } from '#trace/search/expression.ts';
import type { AnyOf, TraceQuery } from '#trace/search/traceQuery.ts';
import type { UserStore } from '#store/traceStore.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { isBound } from '#trace/visibility.ts';
import { joined, LIST_COMMA } from '#trace/texts/phrases.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';
import { noticesOf } from './nameNotices.ts';
import type { InputIssue } from '../http/parseInput.ts';
import { absenceText, ofVisible } from '../http/unknownText.ts';

const TEXTS = defineTexts('knownNames', {
  channel: ['no record contains the channel {channel}', '没有记录包含通道 {channel}'],
  chaincode: ['chaincode', '链码'],
  function: ['function', '函数'],
  organization: ['no record contains the organisation {mspId}', '没有记录包含组织 {mspId}'],
  noCall: ['no transaction is known to call the {what} {name}', '没有已知调用 {what} {name} 的交易'],
  isOrganization: [
    '{participant} is an organisation. Use one of its members ({members}), or search for the text {participant}/',
    '{participant} 是组织。请使用其成员之一（{members}），或搜索文本 {participant}/',
  ],
  participant: [
    'no participant has the name {participant}. Organisations: {organisations}. Nodes: {nodes}',
    '没有名为 {participant} 的参与方。组织：{organisations}。节点：{nodes}',
  ],
  more: ['and {more} more', '另外 {more} 个'],
});

type Store = Pick<UserStore, 'certificates' | 'channelHistory' | 'channels' | 'nodes' | 'traces' | 'visibility'>;
type Name = 'channel' | 'participant' | 'startedBy' | 'endorsedBy' | 'chaincode' | 'function';
type Names = Partial<Readonly<Record<Name, AnyOf<string> | undefined>>>;
export type Search = Names & Pick<TraceQuery, 'where' | 'reported'> & { readonly not?: Names | undefined };

const MAX_NAMES = 20;
/** The number of reported names is limited, because each costs one search of the store. */
const MAX_ISSUES = 20;
/** Suggestions for chaincodes and functions come from this many of the newest transactions. */
const NEWEST = 1000;

/**
 * Explains an empty result by names that no record contains. Without this, a misspelt channel or participant would read as "nothing
 * went wrong". An empty store knows no names, so nothing is reported.
 */
export async function unknownNames(
  store: Store,
  { not = {}, where, reported, ...names }: Search,
): Promise<readonly InputIssue[]> {
  const issues: InputIssue[] = [];
  for (const [prefix, group] of [['', names] as const, ['not.', not] as const]) {
    for (const name of NAMES) {
      for (const value of valuesOf(group[name]) ?? []) {
        const isReported = reported !== undefined && (await isUsed(store, { [name]: value, reported }));
        const message =
          issues.length < MAX_ISSUES && !isReported ? await EXPLANATIONS[name](store, value, names) : null;
        if (message !== null) {
          issues.push({ path: `${prefix}${name}`, ...messageOf(message) });
        }
      }
    }
  }
  for (const term of where ? termsOf(where) : []) {
    issues.push(
      ...(issues.length < MAX_ISSUES ? await unknownNames(store, { ...term, ...(reported && { reported }) }) : []),
    );
  }
  return issues;
}

/** Null if the name is known, or if there are no names to compare it with. */
type Explain = (store: Store, value: string, names: Names) => Promise<Text | null>;

const EXPLANATIONS: Readonly<Record<Name, Explain>> = {
  async channel(store, channel) {
    if (channel === '') {
      return null;
    }
    const known = (await store.channels()).map((one) => one.channel).filter((name) => name !== '');
    if (known.length === 0 || known.includes(channel) || (await isUsed(store, { channel }))) {
      return null;
    }
    const what = TEXTS.channel({ channel });
    return absenceText(store, what, channel, few(known, channel));
  },
  async participant(store, participant) {
    const nodes = (await store.nodes()).filter(({ kind }) => kind === 'peer' || kind === 'orderer');
    const isKnown = nodes.length === 0 || nodes.some(({ id }) => id.endsWith(participant));
    return isKnown || (await isUsed(store, { participant })) ? null : participantText(store, participant, nodes);
  },
  startedBy: explainOrganization,
  endorsedBy: explainOrganization,
  chaincode: (store, chaincode) =>
    explainCalled(
      store,
      { what: noCall(TEXTS.chaincode(), chaincode), value: chaincode, query: { chaincode } },
      (trace) => trace.chaincode,
    ),
  function: (store, name, { chaincode }) =>
    explainCalled(store, { what: noCall(TEXTS.function(), name), value: name, query: { function: name } }, (trace) =>
      valuesOf(chaincode)?.includes(trace.chaincode ?? '') === false ? null : trace.function,
    ),
};

const NAMES = Object.keys(EXPLANATIONS) as Name[];

async function isUsed(store: Store, query: TraceQuery): Promise<boolean> {
  return (await store.traces({ ...query, limit: 1 })).items.length > 0;
}

async function explainOrganization(store: Store, mspId: string): Promise<Text | null> {
  const ofNodes = organizationsOf(await store.nodes());
  const takesPart = async () => (await isUsed(store, { startedBy: mspId })) || isUsed(store, { endorsedBy: mspId });
  if (ofNodes.includes(mspId) || (await takesPart())) {
    return null;
  }
  const { items } = await store.traces({ limit: NEWEST });
  const ofTraces = items.flatMap(({ participants }) => participants.flatMap((id) => mspIdOf(id) ?? []));
  const known = [...new Set([...ofNodes, ...ofTraces])].toSorted();
  return known.length === 0 || known.includes(mspId) || (await isMember(store, mspId))
    ? null
    : absenceText(store, TEXTS.organization({ mspId }), mspId, few(known, mspId));
}

/** Checks configurations and certificates, because a member organisation may have neither a node nor a transaction. */
async function isMember(store: Store, mspId: string): Promise<boolean> {
  const histories = await Promise.all((await store.channels()).map(({ channel }) => store.channelHistory(channel)));
  const configured = histories.flatMap((history) => history?.configs ?? []).flatMap(({ value }) => value.organizations);
  return [...configured, ...(await store.certificates())].some(({ msp }) => msp === mspId);
}

/** The function of a transaction that is in no block can be unknown, so the text only says that no call was found. */
const noCall = (what: Text, name: string) => TEXTS.noCall({ what, name });

interface Called {
  readonly what: Text;
  readonly value: string;
  readonly query: TraceQuery;
}

async function explainCalled(
  store: Store,
  { what, value, query }: Called,
  nameOf: (trace: TraceSummary) => string | null,
): Promise<Text | null> {
  if (await isUsed(store, query)) {
    return null;
  }
  const { items } = await store.traces({ limit: NEWEST });
  const known = [...new Set(items.flatMap((trace) => nameOf(trace) ?? []))].toSorted();
  return items.length === 0 ? null : absenceText(store, what, value, few(known, value));
}

/** Returns the unknown names of an empty search, or of one with alternatives or exclusions, where a typo leaves matches. */
export async function unknownNamesOfSearch(
  store: Store,
  query: Search,
  isEmpty: boolean,
): Promise<readonly InputIssue[]> {
  const hasAlternatives =
    (query.not ?? query.where) !== undefined || NAMES.some((name) => (valuesOf(query[name])?.length ?? 0) > 1);
  return isEmpty || hasAlternatives ? unknownNames(store, query) : [];
}

/**
 * The field `notices` of a response about one channel.
 * @throws ApiProblem `invalid_request` if `strict`
 */
export async function channelNotices(
  store: Store,
  { channel, strict }: { readonly channel?: string | undefined; readonly strict?: boolean | undefined },
  isEmpty: boolean,
): Promise<ReturnType<typeof noticesOf>> {
  return noticesOf(isEmpty ? await unknownNames(store, { channel }) : [], strict);
}

function participantText(
  { visibility }: Store,
  participant: string,
  nodes: readonly { readonly id: string; readonly msp: string | null }[],
): Text {
  const organisations = organizationsOf(nodes);
  const ids = nodes.map(({ id }) => id);
  if (organisations.includes(participant)) {
    const members = ids.filter((id) => id.startsWith(`${participant}/`));
    return TEXTS.isOrganization({ participant, members: joined(few(members), LIST_COMMA) });
  }
  const none = TEXTS.participant({
    participant,
    organisations: joined(few(organisations), LIST_COMMA),
    nodes: joined(few(ids), LIST_COMMA),
  });
  return isBound(visibility) ? ofVisible(none) : none;
}

function organizationsOf(nodes: readonly { readonly msp: string | null }[]): string[] {
  return [...new Set(nodes.flatMap(({ msp }) => msp ?? []))].toSorted();
}

/**
 * Shortens a list of names.
 * @param given the name nearest to this one is always kept, so that it can be suggested
 */
function few(names: readonly string[], given = ''): readonly TextValue[] {
  const more = names.length - MAX_NAMES;
  const shown = () => [...new Set([nearest(given, names) ?? [], names].flat())].slice(0, MAX_NAMES);
  return more <= 0 ? names : [...shown(), TEXTS.more({ more })];
}

/** The names of several networks, for a setting that they share. */
export function namesOfAll(stores: readonly Store[]): Store {
  const all = async <T>(ask: (store: Store) => Promise<readonly T[]>) => (await Promise.all(stores.map(ask))).flat();
  return {
    certificates: () => all((store) => store.certificates()),
    channels: () => all((store) => store.channels()),
    nodes: () => all((store) => store.nodes()),
    traces: async (query) => ({ items: await all(async (store) => (await store.traces(query)).items), next: null }),
    channelHistory: async (channel) => ({
      configs: await all(async (store) => (await store.channelHistory(channel))?.configs ?? []),
      definitions: [],
    }),
  };
}
