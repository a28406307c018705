import { common } from '@hyperledger/fabric-protos';
import type { Config, ConfigGroup, ConfigValue } from '#fabric/channel/configGroup.ts';
import { signaturePolicyAsApplicationPolicy } from '#fabric/policy/applicationPolicy.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { validationCodeName } from '#fabric/protos/enumNames.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { channelConfig, genesisEnvelope } from '../channel/signedChannel.ts';
import { withOrderers } from '../orderer/deliveringOrderer.ts';
import { type ChainParts, configTransaction } from './configTransaction.ts';
import {
  type Blocks,
  calls,
  instantiations,
  type Members,
  privateCalls,
  unreadableState,
  upgrades,
} from './legacyCases.ts';
import { lsccCall, ORG2 } from './lsccTransactions.ts';
import { BlockMaker, definitionWrites, readWriteSet, signedTransaction } from './signedBlocks.ts';

/** The capabilities of each configuration section, separated by spaces. */
interface Stage {
  readonly channel: string;
  readonly orderer: string;
  readonly application: string;
}

const STAGES: readonly Stage[] = [
  { channel: '', orderer: '', application: '' },
  { channel: 'V1_1', orderer: 'V1_1', application: 'V1_1' },
  { channel: 'V1_1', orderer: 'V1_1', application: 'V1_1 V1_1_PVTDATA_EXPERIMENTAL' },
  { channel: 'V1_1', orderer: 'V1_1', application: 'V1_2' },
  { channel: 'V1_3', orderer: 'V1_1', application: 'V1_3' },
  { channel: 'V1_4_3', orderer: 'V1_4_2', application: 'V1_4_2' },
];
const UPGRADED: Stage = { channel: 'V2_0', orderer: 'V2_0', application: 'V2_0' };
/** The first stage in which a chaincode can have collections. */
const WITH_COLLECTIONS = 2;

/**
 * The blocks of a channel that begins without capabilities and is upgraded step by step to V2_0, with the same cases at each step. They
 * have no validation codes. Each transaction's nonce is its title.
 */
export async function legacyChain(parts: ChainParts): Promise<Uint8Array[]> {
  const { channelId, org1, org2, orderers } = parts;
  const members: Members = {
    client1: org1.client,
    client2: org2.client,
    peer1: org1.node,
    peer2: org2.node,
    orderer: orderers.node,
  };
  const maker = new BlockMaker(orderers.node);
  let config = withStage(firstConfig(parts), STAGES[0] as Stage);
  const blocks = [maker.next([genesisEnvelope(channelId, config)])];
  const add = ({ application }: Stage, cases: Blocks): void => {
    const usual = { channelId, creator: org1.client, endorsers: [org1.node, org2.node], chaincode: '' };
    for (const block of cases) {
      const transactions = block.map(([title, own]) => {
        const nonce = Buffer.from(`${application || 'none'}: ${title}`);
        return signedTransaction({ ...usual, results: readWriteSet([]), nonce, ...own });
      });
      blocks.push(maker.next(transactions));
    }
  };
  const enter = async (stage: Stage): Promise<void> => {
    const update = await configTransaction(config, withStage(config, stage), parts);
    config = update.config;
    blocks.push(maker.next([update.envelope]));
  };
  for (const [index, stage] of STAGES.entries()) {
    const n = String(index);
    if (index > 0) {
      await enter(stage);
    }
    add(stage, [...instantiations(n, members), ...calls(n, n, members), ...unreadableState(n, n)]);
    add(stage, index < WITH_COLLECTIONS ? [] : privateCalls(n, n, members));
    add(stage, upgrades(n, members));
  }
  await enter(UPGRADED);
  add(UPGRADED, afterUpgrade(String(STAGES.length - 1), members));
  return blocks;
}

/** With V2_0, chaincodes of `lscc` remain until `_lifecycle` defines them. */
function afterUpgrade(n: string, members: Members): Blocks {
  const name = `both${n}`;
  const definition = definitionWrites({ name, policy: signaturePolicyAsApplicationPolicy(ORG2) });
  const results = readWriteSet([{ namespace: name, writes: [{ key: 'k', value: 'v' }] }]);
  const byOrg2 = { chaincode: name, results, endorsers: [members.peer2] };
  return [
    [
      ['deploy', lsccCall('deploy', { name: 'late' })],
      ['upgrade', lsccCall('upgrade', { name, version: '9' })],
    ],
    // The omitted calls would fail in two namespaces with different codes, and a Go peer picks one of the codes at random.
    ...calls(n, 'upgraded', members).map((block) => block.filter(([title]) => !/^call .scc$/.test(title))),
    ...privateCalls(n, 'upgraded', members),
    [
      ['define in _lifecycle', { chaincode: '_lifecycle', results: readWriteSet([definition]) }],
      ['new policy in the block of its definition', byOrg2],
    ],
    [['new policy', byOrg2]],
  ];
}

/** Organisations cannot list their orderers before V1_4_2, and a peer of Fabric 3 pulls no blocks of a solo channel. */
function firstConfig({ org1, org2, orderers, ordererAddress }: ChainParts): Config {
  const config = withOrderers(channelConfig([org1, org2], orderers), [], 'etcdraft');
  const withoutEndpoints = (group: ConfigGroup): ConfigGroup => ({
    ...group,
    values: new Map([...group.values].filter(([name]) => name !== 'Endpoints')),
    groups: new Map(Array.from(group.groups, ([name, below]) => [name, withoutEndpoints(below)])),
  });
  const address = new WireWriter().string(1, ordererAddress).finish();
  const root = withoutEndpoints(config.channelGroup as ConfigGroup);
  return { ...config, channelGroup: withValue(root, 'OrdererAddresses', address) };
}

function withValue(group: ConfigGroup, name: string, value: Uint8Array): ConfigGroup {
  return { ...group, values: new Map(group.values).set(name, { ...(group.values.get(name) as ConfigValue), value }) };
}

function withCapabilities(group: ConfigGroup | null | undefined, names: string): ConfigGroup {
  const capabilities = new common.Capabilities();
  for (const name of names.match(/\S+/g) ?? []) {
    capabilities.getCapabilitiesMap().set(name, new common.Capability());
  }
  return withValue(group as ConfigGroup, 'Capabilities', capabilities.serializeBinary());
}

function withStage(config: Config, { channel, orderer, application }: Stage): Config {
  const root = withCapabilities(config.channelGroup, channel);
  const groups = new Map([
    ['Application', withCapabilities(root.groups.get('Application'), application)],
    ['Orderer', withCapabilities(root.groups.get('Orderer'), orderer)],
  ]);
  return { ...config, channelGroup: { ...root, groups } };
}

/** Returns the title and validation code of each transaction in a peer's copy of the chain, one line each. */
export function titledCodes(blocks: readonly BlockView[]): readonly string[] {
  return blocks.flatMap(({ envelopes, transactionsFilter }) =>
    envelopes.map(({ signatureHeader: { nonce } }, index) => {
      return `${Buffer.from(nonce).toString()}: ${validationCodeName(transactionsFilter[index] as number)}`;
    }),
  );
}
