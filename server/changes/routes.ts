import type { z } from 'zod';
import type { UserStore } from '#store/traceStore.ts';
import { configChanges } from '#trace/changes/configChanges.ts';
import { approversOf, definitionChanges } from '#trace/changes/definitionChanges.ts';
import type { RuleChange } from '#trace/changes/ruleChange.ts';
import type { ChaincodeDefinition, ChannelConfig } from '#trace/record/recordedNetwork.ts';
import { messageOf } from '#trace/texts/render.ts';
import type { Certificate } from '#trace/topology/certificates.ts';
import { isRevokedBy, revocationsOf } from '#trace/topology/revocations.ts';
import type { ChannelHistory, FromBlock } from '#trace/topology/summaries.ts';
import { jsonOperation } from '../http/operation.ts';
import { ApiProblem } from '../http/problems.ts';
import { updateOf } from '../topology/channelRoutes.ts';
import { ChangeList, ChangeQuery } from './schemas.ts';
import { leadingUpTo, type UnloadedUpdate, withUndos } from './undos.ts';
import { confirmedChannels } from '../topology/confirmedChannels.ts';

type Listed = z.output<typeof ChangeList>['items'][number];
type Item = Omit<Listed, 'changes'> & { readonly changes: readonly RuleChange[] };

/** A change before its transaction is loaded. */
interface Entry extends UnloadedUpdate<Item> {
  /** Sorts by time, and is the cursor. */
  readonly key: string;
}

const PAGE = 50;
/** The maximum number of lifecycle transactions that are examined in one block. */
const MAX_CANDIDATES = 20;

export const listChanges = jsonOperation({
  id: 'listChanges',
  shows: 'records',
  path: '/api/v1/changes',
  tag: 'network',
  summary: 'Changes to the rules, newest first, with who signed them',
  description:
    'Each item is a configuration block or a chaincode definition, with what it changed: policies, versions, members, consenters, revocations, collections and settings. Only collected blocks count.',
  query: ChangeQuery,
  answer: {
    name: 'ChangeList',
    schema: ChangeList,
    description: 'A page of changes',
    example: {
      items: [
        {
          channel: 'mychannel',
          block: 67,
          at: '2026-11-21T00:22:05.000000Z',
          chaincode: null,
          txId: 'block:67:0',
          author: 'Org2MSP/Admin@org2.example.com',
          signers: ['Org1MSP/Admin@org1.example.com', 'Org2MSP/Admin@org2.example.com'],
          approvedBy: [],
          changes: [
            {
              kind: 'member',
              message: 'Org3MSP joined the channel.',
              translations: { 'zh-CN': 'Org3MSP 加入了通道。' },
            },
          ],
        },
      ],
      total: 1,
      next: null,
      channelsWithoutBlocks: [],
    },
  },
  problems: ['channel_not_found'],
  async handle({ query }, { store }) {
    return { body: await readChanges(store, query) };
  },
});

export async function readChanges(store: UserStore, query: z.output<typeof ChangeQuery>) {
  const list = await readUpdates(store, query);
  return { ...list, items: Array.from(list.items, (one): Listed => ({ ...one, changes: one.changes.map(inWords) })) };
}

/** @throws ApiProblem `channel_not_found` */
export async function readUpdates(
  store: UserStore,
  { channel: asked, from, to, limit = PAGE, cursor }: z.output<typeof ChangeQuery>,
) {
  const channels = asked === undefined ? await confirmedChannels(store) : [asked];
  const histories = await Promise.all(channels.map((channel) => store.channelHistory(channel)));
  if (asked !== undefined && histories[0] === null && !(await store.channels()).some((one) => one.channel === asked)) {
    throw new ApiProblem('channel_not_found');
  }
  const [start, end] = [from ? Date.parse(from) : -Infinity, to ? Date.parse(to) : Infinity];
  let known: Promise<readonly Certificate[]> | undefined;
  const certificates = () => (known ??= store.certificates());
  const all = channels
    .flatMap((channel, at) => (histories[at] ? entriesOf(store, channel, histories[at], certificates) : []))
    .toSorted((a, b) => (a.key < b.key ? 1 : -1));
  const entries = all.filter(({ millis }) => millis >= start && millis < end);
  const left = entries.filter(({ key }) => cursor === undefined || key < cursor);
  const items: Item[] = [];
  const page = left.slice(0, limit);
  for (const { load } of page) {
    items.push(await load());
  }
  const earlier = await leadingUpTo(items, all.slice(all.findLastIndex((one) => one === page.at(-1)) + 1));
  const next = left.length > limit ? (left[limit - 1]?.key ?? null) : null;
  const channelsWithoutBlocks = channels.filter((_, at) => histories[at] === null);
  return {
    items: withUndos([...items, ...earlier]).slice(0, page.length),
    total: entries.length,
    next,
    channelsWithoutBlocks,
  };
}

function entriesOf(
  store: UserStore,
  channel: string,
  history: ChannelHistory,
  certificates: () => Promise<readonly Certificate[]>,
): Entry[] {
  const entry = ({ at, block }: FromBlock<unknown>, name: string, load: Entry['load']): Entry => ({
    key: `${at} ${channel} ${String(block).padStart(16, '0')} ${name}`,
    millis: Date.parse(at),
    load,
  });
  const entries = [
    ...history.configs.map((one) => entry(one, '', () => configItem(store, channel, history, one, certificates))),
    ...history.definitions.map((one) => entry(one, one.value.name, () => definitionItem(store, channel, history, one))),
  ];
  // Remove duplicates, because copies of a block can yield the same fact twice.
  return [...new Map(entries.map((one) => [one.key, one])).values()];
}

async function configItem(
  store: UserStore,
  channel: string,
  { configs }: ChannelHistory,
  config: FromBlock<ChannelConfig>,
  certificates: () => Promise<readonly Certificate[]>,
): Promise<Item> {
  const { block, at, txId, author, signers, changes, truncated } = await updateOf(store, channel, config);
  const revocations = revocationsOf(channel, configs);
  const known = revocations.length === 0 ? [] : await certificates();
  const found = configChanges({
    config,
    configs,
    changes,
    truncated,
    revocations,
    holderOf: (revocation) => known.find((one) => isRevokedBy(one, revocation))?.name ?? null,
  });
  return { channel, block, at, chaincode: null, txId, author, signers, approvedBy: [], changes: found };
}

async function definitionItem(
  store: UserStore,
  channel: string,
  history: ChannelHistory,
  definition: FromBlock<ChaincodeDefinition>,
): Promise<Item> {
  const { block, at, value } = definition;
  const { items } = await store.traces({
    channel,
    block,
    chaincode: '_lifecycle',
    state: 'valid',
    limit: MAX_CANDIDATES,
  });
  const traces = await Promise.all(items.map(({ txId }) => store.trace({ channel, txId })));
  const written = `namespaces/fields/${value.name}/Sequence`;
  const trace = traces.find((one) =>
    one?.readWriteSets.some(({ writes }) => writes.some(({ key }) => key === written)),
  );
  return {
    channel,
    block,
    at,
    chaincode: value.name,
    txId: trace?.txId ?? null,
    author: trace?.creator ?? null,
    signers: [...(trace?.endorsers ?? [])],
    approvedBy: approversOf(definition, history),
    changes: definitionChanges(definition, history),
  };
}

export const inWords = ({
  text,
  effect: _effect,
  element: _element,
  policy: _policy,
  transition: _transition,
  ...change
}: RuleChange): Listed['changes'][number] => ({
  ...change,
  ...messageOf(text),
});
