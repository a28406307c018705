import { common, orderer, peer } from '@hyperledger/fabric-protos';
import { ORDER_BY_ID } from '#fabric/channel/capabilities.ts';
import type { ConfigGroup, ConfigValue } from '#fabric/channel/configGroup.ts';
import { mspConfigOf } from '#fabric/msp/mspDefinition.ts';
import { readMspFolder } from '#fabric/msp/mspFolder.ts';
import { bftConsenter, bftMetadata, consenterMapping, quorumPolicy } from './bftSection.ts';
import {
  type ApplicationProfile,
  BATCH_DEFAULTS,
  type ChannelProfile,
  type ConsenterProfile,
  type OrdererProfile,
  type OrganizationProfile,
  type PeerOrganizationProfile,
  type PolicyRules,
  RAFT_DEFAULTS,
} from './channelProfile.ts';
import { addresses, capabilities, group, policies, value } from './configParts.ts';

const META_POLICIES: PolicyRules = { Readers: 'ANY Readers', Writers: 'ANY Writers', Admins: 'MAJORITY Admins' };
/** The only width that Fabric supports. It means no Merkle tree. */
const HASHING_WIDTH = 0xffff_ffff;

/**
 * Returns the root group of a new channel configuration, with the same groups, values and modification policies as configtxgen (Fabric,
 * `internal/configtxgen/encoder`).
 * @throws MspError if an MSP folder is invalid, PolicyError if a policy is invalid
 */
export function channelGroup(profile: ChannelProfile): ConfigGroup {
  const channel = profile.orderer.bft === undefined ? 'V2_0' : 'V3_0';
  const chosen = { channel, orderer: 'V2_0', application: 'V2_5', ...profile.capabilities } as const;
  const hashing = new common.HashingAlgorithm();
  hashing.setName('SHA256');
  const structure = new common.BlockDataHashingStructure();
  structure.setWidth(HASHING_WIDTH);
  return group({
    groups: new Map([
      ['Orderer', ordererGroup(profile.orderer, chosen.orderer)],
      ['Application', applicationGroup(profile.application, chosen.application)],
    ]),
    values: new Map([
      ['HashingAlgorithm', value(hashing)],
      ['BlockDataHashingStructure', value(structure)],
      ['Capabilities', capabilities(chosen.channel)],
    ]),
    policies: policies({ ...META_POLICIES, ...profile.policies }),
  });
}

function ordererGroup(profile: OrdererProfile, capability: string): ConfigGroup {
  const size = { ...BATCH_DEFAULTS, ...profile.batchSize };
  const batchSize = new orderer.BatchSize();
  batchSize.setMaxMessageCount(size.maxMessageCount);
  batchSize.setAbsoluteMaxBytes(size.absoluteMaxBytes);
  batchSize.setPreferredMaxBytes(size.preferredMaxBytes);
  const batchTimeout = new orderer.BatchTimeout();
  batchTimeout.setTimeout(profile.batchTimeout ?? '2s');
  const brokers = new orderer.KafkaBrokers();
  brokers.setBrokersList([...(profile.kafkaBrokers ?? [])]);
  const isKafka = brokers.getBrokersList().length > 0;
  const consensus = new orderer.ConsensusType();
  const { bft } = profile;
  consensus.setType(bft ? 'BFT' : isKafka ? 'kafka' : 'etcdraft');
  consensus.setMetadata((bft ? bftMetadata(bft) : raftMetadata(profile)).serializeBinary());
  const mapping = bft && profile.consenters.map((one, index) => bftConsenter(one, index + 1));
  return group({
    groups: new Map(
      profile.organizations.map((one) => [
        one.name ?? one.mspId,
        organizationGroup(one, ordererPolicies(one.mspId), [['Endpoints', value(addresses(one.endpoints))]]),
      ]),
    ),
    values: new Map([
      ['BatchSize', value(batchSize)],
      ['BatchTimeout', value(batchTimeout)],
      ['ChannelRestrictions', value(new orderer.ChannelRestrictions())],
      ['Capabilities', capabilities(capability, ...(profile.orderById === true ? [ORDER_BY_ID] : []))],
      ['ConsensusType', value(consensus)],
      ...(isKafka ? ([['KafkaBrokers', value(brokers)]] as const) : []),
      ...(mapping ? ([['Orderers', value(consenterMapping(mapping))]] as const) : []),
    ]),
    policies: new Map([
      ...policies({ ...META_POLICIES, BlockValidation: 'ANY Writers', ...profile.policies }),
      ...(mapping ? ([['BlockValidation', quorumPolicy(mapping)]] as const) : []),
    ]),
  });
}

function raftMetadata(profile: OrdererProfile): orderer.etcdraft.ConfigMetadata {
  const chosen = { ...RAFT_DEFAULTS, ...profile.raft };
  const options = new orderer.etcdraft.Options();
  options.setTickInterval(chosen.tickInterval);
  options.setElectionTick(chosen.electionTick);
  options.setHeartbeatTick(chosen.heartbeatTick);
  options.setMaxInflightBlocks(chosen.maxInflightBlocks);
  options.setSnapshotIntervalSize(chosen.snapshotIntervalBytes);
  const metadata = new orderer.etcdraft.ConfigMetadata();
  metadata.setConsentersList(profile.consenters.map(consenterMessage));
  metadata.setOptions(options);
  return metadata;
}

export function consenterMessage(profile: ConsenterProfile): orderer.etcdraft.Consenter {
  const message = new orderer.etcdraft.Consenter();
  message.setHost(profile.host);
  message.setPort(profile.port);
  message.setClientTlsCert(profile.clientTlsCertificate);
  message.setServerTlsCert(profile.serverTlsCertificate);
  return message;
}

function applicationGroup(profile: ApplicationProfile, capability: string): ConfigGroup {
  const acls = new peer.ACLs();
  for (const [resource, policy] of Object.entries(profile.acls ?? {})) {
    const one = new peer.APIResource();
    one.setPolicyRef(policy);
    acls.getAclsMap().set(resource, one);
  }
  return group({
    groups: new Map(profile.organizations.map((one) => [one.name ?? one.mspId, peerOrganizationGroup(one)])),
    values: new Map([
      ...(profile.acls === undefined ? [] : ([['ACLs', value(acls)]] as const)),
      ['Capabilities', capabilities(capability)],
    ]),
    policies: policies({
      ...META_POLICIES,
      Endorsement: 'MAJORITY Endorsement',
      LifecycleEndorsement: 'MAJORITY Endorsement',
      ...profile.policies,
    }),
  });
}

/**
 * Returns the group of an organisation with peers, for the group `Application` of a channel.
 * @throws MspError if the MSP folder is invalid
 */
export function peerOrganizationGroup(profile: PeerOrganizationProfile): ConfigGroup {
  const anchors = new peer.AnchorPeers();
  for (const { host, port } of profile.anchorPeers ?? []) {
    const anchor = new peer.AnchorPeer();
    anchor.setHost(host);
    anchor.setPort(port);
    anchors.addAnchorPeers(anchor);
  }
  // Like configtxgen, omit the value for an organisation without anchor peers.
  const values: [string, ConfigValue][] =
    anchors.getAnchorPeersList().length === 0 ? [] : [['AnchorPeers', value(anchors)]];
  return organizationGroup(profile, peerPolicies(profile.mspId), values);
}

function organizationGroup(
  { mspId, mspFolder, policies: rules }: OrganizationProfile,
  usual: PolicyRules,
  values: readonly [string, ConfigValue][],
): ConfigGroup {
  return group({
    values: new Map([['MSP', value(mspConfigOf(readMspFolder(mspFolder, mspId)))], ...values]),
    policies: policies({ ...usual, ...rules }),
  });
}

function ordererPolicies(mspId: string): PolicyRules {
  const members = `OR('${mspId}.member')`;
  return { Readers: members, Writers: members, Admins: `OR('${mspId}.admin')` };
}

function peerPolicies(mspId: string): PolicyRules {
  return {
    Readers: `OR('${mspId}.admin', '${mspId}.peer', '${mspId}.client')`,
    Writers: `OR('${mspId}.admin', '${mspId}.client')`,
    Admins: `OR('${mspId}.admin')`,
    Endorsement: `OR('${mspId}.peer')`,
  };
}
