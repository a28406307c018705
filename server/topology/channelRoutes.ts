import type { z } from 'zod';
import type { ChaincodeDefinition, ChannelConfig } from '#trace/record/recordedNetwork.ts';
import { ruleText } from '#trace/topology/principals.ts';
import type { FromBlock } from '#trace/topology/summaries.ts';
import { isRevokedBy, revocationsOf, revokedIn } from '#trace/topology/revocations.ts';
import type { UserStore } from '#store/traceStore.ts';
import { ApiProblem } from '../http/problems.ts';
import { ChannelDetails, ChannelParams, ConfigUpdateList, ConfigUpdateQuery } from './channelSchemas.ts';
import { jsonOperation } from '../http/operation.ts';

type Details = z.output<typeof ChannelDetails>;
type ConfigUpdate = z.output<typeof ConfigUpdateList>['items'][number];

const UPDATES = 20;

export const getChannel = jsonOperation({
  id: 'getChannel',
  shows: 'records',
  path: '/api/v1/channels/{channel}',
  tag: 'network',
  summary: 'A channel’s members, orderers, policies and chaincode definitions',
  description:
    'Configurations and definitions come from collected blocks. If the newest ones were not collected, the response is outdated: compare `configuration.block` with `height`.',
  params: ChannelParams,
  answer: {
    name: 'ChannelDetails',
    schema: ChannelDetails,
    description: 'The channel',
    example: {
      channel: 'mychannel',
      height: 5,
      configuration: {
        block: 0,
        at: '2026-11-21T00:20:17.000000Z',
        sequence: 0,
        organizations: [
          {
            msp: 'Org1MSP',
            role: 'application',
            anchorPeers: ['peer0.org1.example.com:7051'],
            ordererEndpoints: [],
            endorsementPolicy: "OR('Org1MSP.peer')",
          },
        ],
        ordererAddresses: [],
        consensus: 'etcdraft',
        consenters: [{ address: 'orderer1.example.com:7050', name: 'orderer1.example.com', msp: 'OrdererMSP' }],
        batchTimeoutUs: 500_000,
        maxMessageCount: 10,
        endorsementPolicy: 'MAJORITY Endorsement',
      },
      chaincodes: [
        {
          name: 'basic',
          definitions: [
            {
              block: 3,
              at: '2026-11-21T00:20:42.047429Z',
              sequence: 1,
              version: '1.0',
              endorsementPolicy: '/Channel/Application/Endorsement',
            },
          ],
        },
      ],
    },
  },
  problems: ['channel_not_found'],
  exampleParams: { channel: 'mychannel' },
  async handle({ params: { channel } }, { store }) {
    const [known, history] = await Promise.all([store.channels(), store.channelHistory(channel)]);
    const summary = known.find((one) => one.channel === channel);
    if (summary === undefined && history === null) {
      throw new ApiProblem('channel_not_found');
    }
    const newest = history?.configs.at(-1);
    return {
      body: {
        channel,
        height: summary?.height ?? 0,
        configuration: newest === undefined ? null : configurationOf(newest),
        chaincodes: chaincodesOf(history?.definitions ?? []),
      },
      cache: 'revalidate',
    };
  },
});

export const listConfigUpdates = jsonOperation({
  id: 'listConfigUpdates',
  shows: 'records',
  path: '/api/v1/channels/{channel}/config-updates',
  tag: 'network',
  summary: 'Changes of a channel’s configuration, newest first, with who requested and signed them',
  params: ChannelParams,
  query: ConfigUpdateQuery,
  answer: {
    name: 'ConfigUpdateList',
    schema: ConfigUpdateList,
    description: 'A page of updates',
    example: {
      items: [
        {
          block: 67,
          at: '2026-11-21T00:22:05.000000Z',
          sequence: 1,
          txId: 'block:67:0',
          author: 'Org2MSP/Admin@org2.example.com',
          signers: ['Org1MSP/Admin@org1.example.com', 'Org2MSP/Admin@org2.example.com'],
          changes: [{ path: '/Channel/Application/Org3MSP', kind: 'group', change: 'added' }],
          truncated: false,
          revoked: [],
        },
      ],
      next: null,
    },
  },
  problems: ['channel_not_found'],
  exampleParams: { channel: 'mychannel' },
  async handle({ params: { channel }, query: { before = Infinity, limit = UPDATES } }, { store }) {
    const history = await store.channelHistory(channel);
    if (history === null && !(await store.channels()).some((one) => one.channel === channel)) {
      throw new ApiProblem('channel_not_found');
    }
    const older = (history?.configs ?? []).filter(({ block }) => block < before).toReversed();
    const revocations = revocationsOf(channel, history?.configs ?? []);
    const certificates = Map.groupBy(
      revocations.length === 0 ? [] : await store.certificates(),
      ({ serial }) => serial,
    );
    const items: ConfigUpdate[] = [];
    for (const config of older.slice(0, limit)) {
      const revoked = revokedIn(revocations, channel, config.block).map((one) => ({
        msp: one.msp,
        serial: one.serial,
        name: certificates.get(one.serial)?.find((certificate) => isRevokedBy(certificate, one))?.name ?? null,
      }));
      items.push({ ...(await updateOf(store, channel, config)), revoked });
    }
    return { body: { items, next: older.length > limit ? (items.at(-1)?.block ?? null) : null } };
  },
});

/** Reads the changes and signers of a configuration update from its transaction, which is alone in its block. */
export async function updateOf(
  store: UserStore,
  channel: string,
  { block, at, value: { sequence } }: FromBlock<ChannelConfig>,
): Promise<Omit<ConfigUpdate, 'revoked'>> {
  const found = await store.block(channel, block);
  const id = found?.txs[0]?.id;
  const txId = id === '' ? `block:${block}:0` : (id ?? null);
  const update = txId === null ? undefined : (await store.trace({ channel, txId }))?.configUpdate;
  return {
    block,
    at,
    sequence,
    txId,
    author: update?.author ?? null,
    signers: [...(update?.signers ?? [])],
    changes: update === undefined ? null : [...update.changes],
    truncated: update?.truncated === true,
  };
}

function configurationOf({ block, at, value }: FromBlock<ChannelConfig>): Details['configuration'] {
  return {
    block,
    at,
    sequence: value.sequence,
    organizations: value.organizations.map((one) => ({
      msp: one.msp,
      role: one.role,
      anchorPeers: one.anchor_peers ?? [],
      ordererEndpoints: one.orderer_endpoints ?? [],
      endorsementPolicy: one.endorsement === undefined ? null : ruleText(one.endorsement),
    })),
    ordererAddresses: value.orderer_addresses ?? [],
    consensus: value.consensus ?? null,
    ...(value.order_by_id && { orderById: true }),
    consenters: (value.consenters ?? []).map(({ address, name, msp }) => ({
      address,
      name: name ?? null,
      msp: msp ?? null,
    })),
    batchTimeoutUs: value.batch_timeout_us ?? null,
    maxMessageCount: value.max_message_count ?? null,
    endorsementPolicy: value.endorsement?.expression ?? null,
  };
}

function chaincodesOf(definitions: readonly FromBlock<ChaincodeDefinition>[]): Details['chaincodes'] {
  return [...Map.groupBy(definitions, ({ value }) => value.name)]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, own]) => {
      const written: Details['chaincodes'][number]['definitions'] = [];
      for (const { block, at, value } of own) {
        const { sequence, version = null, expression } = value;
        const before = written[0];
        // `unchanged` means that the policy is that of the previous definition, if that definition was collected.
        const inherited = before?.sequence === sequence - 1 ? before.endorsementPolicy : null;
        const endorsementPolicy = expression === 'unchanged' ? inherited : expression;
        if (before?.block !== block || before.sequence !== sequence) {
          written.unshift({ block, at, sequence, version, endorsementPolicy });
        }
      }
      return { name, definitions: written };
    });
}
