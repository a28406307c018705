import type { ChannelInput } from '../layoutSchema.ts';

/**
 * Policies in the syntax of configuration files: `ANY Readers` for implicit meta policies, `OR('Org1MSP.admin')` for signature policies.
 */
export type PolicyRules = Readonly<Record<string, string>>;

/** The configuration of a new channel, equivalent to a profile in `configtx.yaml`. */
export interface ChannelProfile {
  readonly channelId: string;
  readonly capabilities?: {
    /** Default `V2_0`, for BFT `V3_0`. With `V3_0`, all orderer organisations need endpoints. */
    readonly channel?: 'V2_0' | 'V3_0';
    readonly orderer?: 'V2_0';
    /** Default `V2_5`. */
    readonly application?: 'V2_0' | 'V2_5';
  };
  readonly orderer: OrdererProfile;
  readonly application: ApplicationProfile;
  /** Override or extend the defaults `Readers: ANY Readers`, `Writers: ANY Writers` and `Admins: MAJORITY Admins`. */
  readonly policies?: PolicyRules;
}

export interface OrganizationProfile {
  /** Name of the configuration group (default: the MSP ID). */
  readonly name?: string;
  readonly mspId: string;
  /** The organisation's MSP folder. */
  readonly mspFolder: string;
  /** Override or extend the default policies, which use NodeOU roles. */
  readonly policies?: PolicyRules;
}

export interface OrdererOrganizationProfile extends OrganizationProfile {
  /** `host:port`. */
  readonly endpoints: readonly string[];
}

export interface PeerOrganizationProfile extends OrganizationProfile {
  readonly anchorPeers?: readonly { readonly host: string; readonly port: number }[];
}

export interface OrdererProfile {
  readonly organizations: readonly OrdererOrganizationProfile[];
  readonly consenters: readonly ConsenterProfile[];
  /**
   * `host:port`. If there are brokers, the consensus type is `kafka`, otherwise `etcdraft`. Both list their consenters in Raft's metadata.
   */
  readonly kafkaBrokers?: readonly string[];
  readonly orderById?: boolean;
  readonly raft?: Partial<RaftOptions>;
  /** If set, the consensus type is `BFT`, and the consenters are numbered from 1. */
  readonly bft?: GivenBftOptions;
  readonly batchSize?: Partial<{
    readonly maxMessageCount: number;
    readonly absoluteMaxBytes: number;
    readonly preferredMaxBytes: number;
  }>;
  /** A duration in Go's format; default `2s`. */
  readonly batchTimeout?: string;
  /** The defaults are those of the channel and `BlockValidation: ANY Writers`. */
  readonly policies?: PolicyRules;
}

export interface ConsenterProfile {
  readonly host: string;
  readonly port: number;
  readonly mspId: string;
  /** The certificate that signs blocks. It is in PEM, like the two TLS certificates. */
  readonly identity: Uint8Array;
  readonly clientTlsCertificate: Uint8Array;
  readonly serverTlsCertificate: Uint8Array;
}

type Complete<Given> = { readonly [K in keyof Given]-?: NonNullable<Given[K]> };

/** Durations are in Go's format. */
export type RaftOptions = Complete<NonNullable<ChannelInput['raft']>>;

/** Durations are in Go's format. A `requestMaxBytes` of 0 means the maximum size of a batch. */
export type BftOptions = Complete<GivenBftOptions>;
export type GivenBftOptions = NonNullable<ChannelInput['bft']>;

export interface ApplicationProfile {
  readonly organizations: readonly PeerOrganizationProfile[];
  /** The defaults are those of the channel, and `MAJORITY Endorsement` for `Endorsement` and `LifecycleEndorsement`. */
  readonly policies?: PolicyRules;
  /** Policy paths by resource, such as `peer/Propose` → `/Channel/Application/Writers`. */
  readonly acls?: Readonly<Record<string, string>>;
}

/** The defaults of configtxgen (Fabric, `internal/configtxgen/genesisconfig`). */
export const RAFT_DEFAULTS: RaftOptions = {
  tickInterval: '500ms',
  electionTick: 10,
  heartbeatTick: 1,
  maxInflightBlocks: 5,
  snapshotIntervalBytes: 16 * 1024 * 1024,
};

export const BFT_DEFAULTS: BftOptions = {
  requestBatchMaxInterval: '50ms',
  requestForwardTimeout: '2s',
  requestComplainTimeout: '20s',
  requestAutoRemoveTimeout: '3m0s',
  requestMaxBytes: 0,
  requestPoolSize: 400,
  incomingMessageBufferSize: 200,
  viewChangeResendInterval: '5s',
  viewChangeTimeout: '20s',
  leaderHeartbeatTimeout: '1m0s',
  leaderHeartbeatCount: 10,
  collectTimeout: '1s',
  syncOnStart: false,
  speedUpViewChange: false,
  leaderRotation: false,
  decisionsPerLeader: 3,
};

export const BATCH_DEFAULTS = {
  maxMessageCount: 500,
  absoluteMaxBytes: 10 * 1024 * 1024,
  preferredMaxBytes: 2 * 1024 * 1024,
};
