import { orderer } from '@hyperledger/fabric-protos';
import { sameBytes } from '#base/bytes.ts';
import { checkBftConfig } from '#fabric/channel/bftPolicy.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { type ConfigGroup } from '#fabric/channel/configGroup.ts';
import { goDurationError, parseGoDuration } from '#base/goDuration.ts';
import type { Consenter, OrdererSection } from '#fabric/channel/ordererSection.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { MAX_BLOCK_BYTES, MAX_BLOCK_TRANSACTIONS } from '#fabric/protos/blockView.ts';
import { textOfError, rejected, asOrdererError, rejecting } from './ordererError.ts';

/** Fabric's options of the same names. Durations are in milliseconds. */
export interface BftOptions {
  readonly requestBatchMaxCount: number;
  readonly requestBatchMaxBytes: number;
  readonly requestBatchMaxInterval: number;
  readonly requestMaxBytes: number;
  readonly requestPoolSize: number;
  readonly requestForwardTimeout: number;
  readonly requestComplainTimeout: number;
  readonly requestAutoRemoveTimeout: number;
  readonly viewChangeResendInterval: number;
  readonly viewChangeTimeout: number;
  readonly leaderHeartbeatTimeout: number;
  readonly leaderHeartbeatCount: number;
  readonly collectTimeout: number;
  readonly syncOnStart: boolean;
  readonly speedUpViewChange: boolean;
  /** 0 turns leader rotation off. */
  readonly decisionsPerLeader: number;
}

/** What the last configuration block says. */
export interface BftConfig {
  /** The IDs of the consenters, in any order. */
  readonly nodes: readonly number[];
  readonly options: BftOptions;
  /** The sequence of the channel configuration. */
  readonly verificationSequence: number;
}

export const BFT = 'BFT';

/** The maximum size of a batch, which leaves room for the parts of a block other than its envelopes. */
const MAX_BATCH_BYTES = MAX_BLOCK_BYTES - 8 * 1024 * 1024;
/** Go's orderers compare the size of a batch with this default of `RequestMaxBytes`, whatever the channel sets. */
const MIN_BATCH_BYTES = 10 * 1024;
const NO_CONSENTERS = 'bft consenters are missing. List them in consenter_mapping of the value Orderers';

/**
 * The consenters and options of a configuration of type BFT. It refuses what Go's orderers cannot run with.
 * @throws OrdererError `config_rejected`
 */
export function checkedBftConfig(bundle: ChannelBundle): BftConfig {
  const section = bundle.orderer as OrdererSection;
  if (!bundle.isBft) {
    // Go accepts BFT without the capability. But then nobody verifies a BFT signature, not even on the block that would enable it.
    throw rejected(
      'consensus type BFT needs the channel capability V3_0. Enable it first, or peers could verify no later block',
    );
  }
  if (section.capabilities.orderById) {
    throw rejected('a BFT channel cannot order by ID. Remove that capability from the Orderer section');
  }
  checkConsenters(bundle, section.consenters);
  return {
    nodes: section.consenters.map(({ id }) => id),
    options: optionsOf(section),
    verificationSequence: bundle.sequence,
  };
}

/** Validates the configuration that results from an update of a BFT channel. @throws OrdererError `config_rejected` */
export function validateBftUpdate(next: ChannelBundle): void {
  checkedBftConfig(next);
  try {
    checkBftConfig(next.config.channelGroup as ConfigGroup);
  } catch (error) {
    throw asOrdererError(error);
  }
}

/** @throws OrdererError `config_rejected` */
export function validateMigration(current: ChannelBundle, next: ChannelBundle): void {
  checkMigratedConsenters(current, next);
  // Check the policy now. Go's orderers accept a migration without it, and then refuse the update that ends maintenance mode.
  validateBftUpdate(next);
}

/** A migration from Raft keeps the consenters, with their addresses and TLS certificates. @throws OrdererError `config_rejected` */
export function checkMigratedConsenters(current: ChannelBundle, next: ChannelBundle): void {
  const from = current.orderer as OrdererSection;
  if (from.consensusType !== 'etcdraft') {
    throw rejected(`attempted to change consensus type from ${from.consensusType} to BFT, transition not supported`);
  }
  rejecting('invalid BFT metadata configuration', () => checkMigratedOptions(next.orderer as OrdererSection));
  const before = from.raftMetadata()?.getConsentersList() ?? [];
  const after = (next.orderer as OrdererSection).consenters;
  const context = 'invalid BFT consenter mapping configuration';
  if (after.length === 0) {
    throw rejected(`${context}: Invalid new config: ${NO_CONSENTERS}`);
  }
  if (before.length !== after.length) {
    throw rejected(
      `${context}: Invalid new config: the number of bft consenters: ${after.length} is not equal to the number of raft consenters: ${before.length}`,
    );
  }
  const missing = before.find((one) => !after.some((other) => isSameConsenter(one, other)));
  if (missing !== undefined) {
    throw rejected(
      `${context}: No suitable BFT consenter for Raft consenter: ${missing.getHost()}:${missing.getPort()}. Host, port and both TLS certificates must stay the same`,
    );
  }
}

/** Only during a migration, Go's orderers also check the two options that `BatchSize` replaces. */
function checkMigratedOptions(section: OrdererSection): void {
  optionsOf(section);
  const given = section.bftOptions() as orderer.smartbft.Options;
  const minBytes = Math.max(positive('RequestBatchMaxCount', given.getRequestBatchMaxCount()), MIN_BATCH_BYTES);
  if (given.getRequestBatchMaxBytes() < minBytes) {
    throw rejected(`config validation failed: RequestBatchMaxBytes must be at least ${minBytes}`);
  }
}

function isSameConsenter(raft: orderer.etcdraft.Consenter, bft: Consenter): boolean {
  return (
    raft.getHost() === bft.host &&
    raft.getPort() === bft.port &&
    sameBytes(raft.getServerTlsCert_asU8(), bft.serverTlsCert) &&
    sameBytes(raft.getClientTlsCert_asU8(), bft.clientTlsCert)
  );
}

function checkConsenters({ mspManager }: ChannelBundle, consenters: readonly Consenter[]): void {
  if (consenters.length === 0) {
    throw rejected(NO_CONSENTERS);
  }
  const ids = new Set<number>();
  for (const { id, mspId, identity, clientTlsCert, serverTlsCert } of consenters) {
    if (id === 0 || ids.has(id)) {
      throw rejected(`consenter ID ${id} is ${id === 0 ? 'not permitted' : 'used twice'}. Give each its own ID from 1`);
    }
    ids.add(id);
    if (!mspManager.has(mspId)) {
      throw rejected(`consenter ${id}: no MSP found for MSP with ID of ${mspId}`);
    }
    const certificates = { identity, client_tls_cert: clientTlsCert, server_tls_cert: serverTlsCert };
    for (const [field, pem] of Object.entries(certificates)) {
      try {
        Certificate.fromPem(pem);
      } catch (error) {
        throw rejected(`consenter ${id} has an invalid certificate in ${field}: ${textOfError(error)}`);
      }
    }
  }
}

/** As in Fabric, `BatchSize` sets the limits of a batch, and the BFT options with the same names are ignored. */
function optionsOf(section: OrdererSection): BftOptions {
  const given = rejecting('failed to unmarshal consensus metadata', () => section.bftOptions()!);
  const { maxMessageCount, absoluteMaxBytes } = section.batchSize;
  const rotates = given.getLeaderRotation() === orderer.smartbft.Options.Rotation.ROTATION_ON;
  const requestBatchMaxBytes = Math.min(absoluteMaxBytes, MAX_BATCH_BYTES);
  positive('IncomingMessageBufferSize', given.getIncomingMessageBufferSize());
  const options: BftOptions = {
    requestBatchMaxCount: Math.min(maxMessageCount, MAX_BLOCK_TRANSACTIONS),
    requestBatchMaxBytes,
    requestBatchMaxInterval: duration('RequestBatchMaxInterval', given.getRequestBatchMaxInterval()),
    requestMaxBytes: Math.min(given.getRequestMaxBytes() || Infinity, requestBatchMaxBytes),
    requestPoolSize: positive('RequestPoolSize', given.getRequestPoolSize()),
    requestForwardTimeout: duration('RequestForwardTimeout', given.getRequestForwardTimeout()),
    requestComplainTimeout: duration('RequestComplainTimeout', given.getRequestComplainTimeout()),
    requestAutoRemoveTimeout: duration('RequestAutoRemoveTimeout', given.getRequestAutoRemoveTimeout()),
    viewChangeResendInterval: duration('ViewChangeResendInterval', given.getViewChangeResendInterval()),
    viewChangeTimeout: duration('ViewChangeTimeout', given.getViewChangeTimeout()),
    leaderHeartbeatTimeout: duration('LeaderHeartbeatTimeout', given.getLeaderHeartbeatTimeout()),
    leaderHeartbeatCount: positive('LeaderHeartbeatCount', given.getLeaderHeartbeatCount()),
    collectTimeout: duration('CollectTimeout', given.getCollectTimeout()),
    syncOnStart: given.getSyncOnStart(),
    speedUpViewChange: given.getSpeedUpViewChange(),
    decisionsPerLeader: rotates ? positive('DecisionsPerLeader', given.getDecisionsPerLeader()) : 0,
  };
  for (const [lower, upper] of [
    ['requestForwardTimeout', 'requestComplainTimeout'],
    ['requestComplainTimeout', 'requestAutoRemoveTimeout'],
    ['viewChangeResendInterval', 'viewChangeTimeout'],
  ] as const) {
    if (options[lower] > options[upper]) {
      throw rejected(`config validation failed: ${capitalised(lower)} is bigger than ${capitalised(upper)}`);
    }
  }
  const minBytes = Math.max(maxMessageCount, MIN_BATCH_BYTES);
  if (absoluteMaxBytes < minBytes) {
    throw rejected(`config validation failed: with BFT, BatchSize.AbsoluteMaxBytes must be at least ${minBytes}`);
  }
  return options;
}

/** In milliseconds. */
function duration(name: string, text: string): number {
  const nanoseconds = parseGoDuration(text);
  if (nanoseconds === null) {
    throw rejected(`bad config metadata option ${name}: ${goDurationError(text)}`);
  }
  return positive(name, Number(nanoseconds) / 1e6);
}

function positive(name: string, value: number): number {
  if (value <= 0) {
    throw rejected(`config validation failed: ${name} should be greater than zero`);
  }
  return value;
}

function capitalised(name: string): string {
  return name.charAt(0).toUpperCase() + name.slice(1);
}
