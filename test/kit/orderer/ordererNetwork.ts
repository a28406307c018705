import { createHash } from 'node:crypto';
import { common, msp, orderer } from '@hyperledger/fabric-protos';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { ORDER_BY_ID } from '#fabric/channel/capabilities.ts';
import { computeUpdate } from '#fabric/channel/computeUpdate.ts';
import type { Config, ConfigGroup, ConfigValue } from '#fabric/channel/configGroup.ts';
import { encodeConfigUpdate } from '#fabric/channel/configUpdate.ts';
import { configUpdateEnvelope, signConfigUpdate } from '#fabric/client/signConfigUpdate.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { authority, type Holder, type HolderOptions, issue } from '#test/kit/organization/authority.ts';
import { encodeBlock } from '#fabric/protos/blockEncoder.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { readWriteSet, signedTransaction } from '#test/kit/blocks/signedBlocks.ts';
import {
  channelConfig,
  genesisEnvelope,
  makeOrganization,
  type TestOrganization,
} from '#test/kit/channel/signedChannel.ts';
import { bftMetadata, type TestBftOptions, withBftConsenters, withV3 } from './bftChannel.ts';
import { withOrderers } from './deliveringOrderer.ts';

export interface TestChannelOptions {
  readonly channelId?: string;
  readonly maxMessageCount?: number;
  readonly preferredMaxBytes?: number;
  readonly absoluteMaxBytes?: number;
  readonly batchTimeout?: string;
  readonly maintenance?: boolean;
  readonly consensusType?: string;
  /** Makes `kafka` the default consensus type. */
  readonly kafkaBrokers?: readonly string[];
  /** Makes `BFT` the default consensus type. These options override the tests' short timeouts. */
  readonly bft?: TestBftOptions;
  /** Whether a new channel has the capability V3_0. Default: with `bft`. */
  readonly v3?: boolean;
  /** By default, the setting is left unchanged. It is off in a new channel. */
  readonly orderById?: boolean;
  readonly maxInflightBlocks?: number;
  readonly tickInterval?: string;
  readonly electionTick?: number;
  readonly snapshotIntervalSize?: number;
  /** The addresses from which followers pull blocks. Empty by default, so that no test dials a port that it does not own. */
  readonly endpoints?: readonly string[];
}

/** A consenter's TLS certificate, with its `host:port` if others dial it. */
export interface TestConsenter extends Holder {
  readonly address?: string;
  /** The consenter's ID and signer, for BFT. The defaults are 1 and the network's `signer`. */
  readonly id?: number;
  readonly signer?: Signer;
}

const NOTHING = new Uint8Array(0);

/** A network's organisations, keys and TLS certificates, freshly generated. Its channels have one etcdraft consenter. */
export class OrdererNetwork {
  readonly org1: TestOrganization;
  readonly ordererOrg: TestOrganization;
  readonly tlsAuthority: Holder;
  /** The orderer's TLS server certificate. */
  readonly server: Holder;
  /** An administrator's TLS client certificate. */
  readonly client: Holder;

  constructor(
    org1: TestOrganization = makeOrganization('Org1MSP', 'peer'),
    organization: TestOrganization = makeOrganization('OrdererMSP', 'orderer'),
    tlsAuthority: Holder = authority('tlsca.orderers'),
  ) {
    this.tlsAuthority = tlsAuthority;
    this.org1 = org1;
    this.server = this.tlsHolder('orderer0.example.com');
    this.client = this.tlsHolder('admin.example.com');
    this.ordererOrg = { ...organization, config: withTlsRoot(organization.config, this.tlsAuthority.pem) };
  }

  /** The orderer's own signer. */
  get signer(): Signer {
    return this.ordererOrg.node;
  }

  tlsHolder(name: string, options: HolderOptions = {}): Holder {
    return issue(this.tlsAuthority, { name, ...options });
  }

  config(options: TestChannelOptions = {}, consenters: readonly TestConsenter[] = [this.server]): Config {
    const config = withEndpoints(channelConfig([this.org1], this.ordererOrg), options.endpoints ?? []);
    const isV3 = options.v3 ?? options.bft !== undefined;
    return this.#withOrdering(isV3 ? withV3(config) : config, options, consenters);
  }

  genesis(options: TestChannelOptions = {}, consenters?: readonly TestConsenter[]): BlockView {
    const { channelId = 'mychannel' } = options;
    return genesisBlock(genesisEnvelope(channelId, this.config(options, consenters)));
  }

  /** Returns a transaction from one of the organisation's clients. */
  transaction(
    parts: { readonly channelId?: string; readonly creator?: Signer; readonly bytes?: number } = {},
  ): Uint8Array {
    const { channelId = 'mychannel', creator = this.org1.client, bytes = 10 } = parts;
    return signedTransaction({
      channelId,
      creator,
      endorsers: [],
      chaincode: 'basic',
      results: readWriteSet([{ namespace: 'basic', writes: [{ key: 'k', value: 'v'.repeat(bytes) }] }]),
    });
  }

  /** Builds an update of the ordering service's configuration, signed by its administrators by default. */
  async update(
    bundle: ChannelBundle,
    options: TestChannelOptions,
    parts: {
      readonly signers?: readonly Signer[];
      readonly consenters?: readonly TestConsenter[];
      readonly creator?: Signer;
    } = {},
  ): Promise<Uint8Array> {
    const { signers = [this.ordererOrg.client], consenters = [this.server], creator = this.org1.client } = parts;
    const config = options.endpoints === undefined ? bundle.config : withOrderers(bundle.config, options.endpoints);
    const next = this.#withOrdering(config, options, consenters);
    const configUpdate = encodeConfigUpdate(computeUpdate(bundle.channelId, bundle.config, next));
    const signatures = await Promise.all(signers.map((signer) => signConfigUpdate(configUpdate, signer)));
    return configUpdateEnvelope(bundle.channelId, { configUpdate, signatures }, creator);
  }

  #withOrdering(config: Config, options: TestChannelOptions, consenters: readonly TestConsenter[]): Config {
    const next = withOrdererValues(config, ordererValues(options, consenters));
    const members = consenters.map(({ id = 1, signer = this.signer, address = 'orderer0.example.com:7050', pem }) => ({
      id,
      signer,
      address,
      pem,
    }));
    return options.bft === undefined ? next : withBftConsenters(next, members);
  }
}

export function genesisBlock(envelope: Uint8Array): BlockView {
  return BlockView.fromBytes(
    encodeBlock({
      number: 0,
      previousHash: NOTHING,
      dataHash: createHash('sha256').update(envelope).digest(),
      data: [envelope],
      metadata: Array.from({ length: 5 }, () => NOTHING),
    }),
  );
}

export function bundleOf(genesis: BlockView): ChannelBundle {
  return ChannelBundle.fromBlock(genesis);
}

function withTlsRoot(config: Uint8Array, root: Uint8Array): Uint8Array {
  const outer = msp.MSPConfig.deserializeBinary(config);
  const fabric = msp.FabricMSPConfig.deserializeBinary(outer.getConfig_asU8());
  fabric.setTlsRootCertsList([root]);
  outer.setConfig(fabric.serializeBinary());
  return outer.serializeBinary();
}

function withEndpoints(config: Config, endpoints: readonly string[]): Config {
  const root = config.channelGroup as ConfigGroup;
  const values = new Map(root.values);
  values.set('OrdererAddresses', { ...(values.get('OrdererAddresses') as ConfigValue), value: NOTHING });
  return withOrderers({ ...config, channelGroup: { ...root, values } }, endpoints);
}

function withOrdererValues(config: Config, values: ReadonlyMap<string, Uint8Array>): Config {
  const root = config.channelGroup as ConfigGroup;
  const section = root.groups.get('Orderer') as ConfigGroup;
  const merged = new Map(section.values);
  for (const [name, value] of values) {
    merged.set(name, { ...((section.values.get(name) ?? section.values.get('BatchSize')) as ConfigValue), value });
  }
  const groups = new Map(root.groups).set('Orderer', { ...section, values: merged });
  return { ...config, channelGroup: { ...root, groups } };
}

function ordererValues(
  options: TestChannelOptions,
  consenters: readonly TestConsenter[],
): ReadonlyMap<string, Uint8Array> {
  const size = new orderer.BatchSize();
  size.setMaxMessageCount(options.maxMessageCount ?? 10);
  size.setAbsoluteMaxBytes(options.absoluteMaxBytes ?? 1024 * 1024);
  size.setPreferredMaxBytes(options.preferredMaxBytes ?? 512 * 1024);
  const timeout = new orderer.BatchTimeout();
  timeout.setTimeout(options.batchTimeout ?? '20ms');
  const { ConsensusType } = orderer;
  const consensus = new ConsensusType();
  const usual = options.bft === undefined ? 'etcdraft' : 'BFT';
  consensus.setType(options.consensusType ?? (options.kafkaBrokers === undefined ? usual : 'kafka'));
  consensus.setState(
    options.maintenance === true ? ConsensusType.State.STATE_MAINTENANCE : ConsensusType.State.STATE_NORMAL,
  );
  consensus.setMetadata(options.bft === undefined ? raftMetadata(consenters, options) : bftMetadata(options.bft));
  const brokers = new orderer.KafkaBrokers();
  brokers.setBrokersList([...(options.kafkaBrokers ?? [])]);
  return new Map([
    ...(options.kafkaBrokers === undefined ? [] : [['KafkaBrokers', brokers.serializeBinary()] as const]),
    ['BatchSize', size.serializeBinary()],
    ['BatchTimeout', timeout.serializeBinary()],
    ...(options.orderById === undefined ? [] : [['Capabilities', capabilities(options.orderById)] as const]),
    ['ConsensusType', consensus.serializeBinary()],
  ]);
}

function capabilities(orderById: boolean): Uint8Array {
  const message = new common.Capabilities();
  for (const name of orderById ? [ORDER_BY_ID, 'V2_0'] : ['V2_0']) {
    message.getCapabilitiesMap().set(name, new common.Capability());
  }
  return message.serializeBinary();
}

function raftMetadata(consenters: readonly TestConsenter[], channel: TestChannelOptions): Uint8Array {
  const { etcdraft } = orderer;
  const options = new etcdraft.Options();
  options.setTickInterval(channel.tickInterval ?? '500ms');
  options.setElectionTick(channel.electionTick ?? 10);
  options.setHeartbeatTick(1);
  options.setMaxInflightBlocks(channel.maxInflightBlocks ?? 5);
  options.setSnapshotIntervalSize(channel.snapshotIntervalSize ?? 16 * 1024 * 1024);
  const metadata = new etcdraft.ConfigMetadata();
  metadata.setOptions(options);
  for (const [index, { pem, address = `orderer${index}.example.com:7050` }] of consenters.entries()) {
    const [host = '', port] = address.split(':');
    const consenter = new etcdraft.Consenter();
    consenter.setHost(host);
    consenter.setPort(Number(port));
    consenter.setClientTlsCert(pem);
    consenter.setServerTlsCert(pem);
    metadata.addConsenters(consenter);
  }
  return metadata.serializeBinary();
}

/** Returns the name of the `common.Status` and the info of a broadcast response. */
export function answerOf(response: Uint8Array): { readonly status: string; readonly info: string } {
  const message = orderer.BroadcastResponse.deserializeBinary(response);
  const [status] = Object.entries(common.Status).find(([, number]) => number === message.getStatus()) ?? ['?'];
  return { status, info: message.getInfo() };
}
