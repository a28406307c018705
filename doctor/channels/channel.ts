import type { msp as protos } from '@hyperledger/fabric-protos';
import type { Certificate } from '#fabric/crypto/certificate.ts';
import type { X509Msp } from '#fabric/msp/x509Msp.ts';
import type { ChannelConfig } from '#trace/record/recordedNetwork.ts';
import type { NodeKind } from '../nodes/nodeSource.ts';
import type { Address } from '../tls/address.ts';

export interface ChannelOrganization {
  readonly kind: NodeKind;
  readonly mspId: string;
  /** Null if it is unknown, or has no certificates. */
  readonly msp: X509Msp | null;
  readonly isIdemix: boolean;
  /** The folder that a profile takes it from. */
  readonly folder: string | null;
  /** The orderers' endpoints, or the anchor peers. */
  readonly endpoints: readonly Address[];
  /** The principals of the policy that its nodes sign for: Endorsement, or the orderers' Writers. Null if there is no such list. */
  readonly signers: readonly protos.MSPPrincipal[] | null;
}

export interface ChannelConsenter extends Address {
  readonly server: Certificate | null;
  readonly client: Certificate | null;
  /** With BFT, the certificate that signs blocks. */
  readonly identity: Certificate | null;
}

/** How sure it is that nodes work with a block or profile: a node's settings name it, it is made for the given nodes, or neither. */
export type ChannelUse = 'loaded' | 'likely' | 'unproven';

/** What a configuration block and a profile of `configtx.yaml` have in common. */
export interface Channel {
  readonly file: string;
  /** The name of the channel, or else of the profile or the file. */
  readonly name: string;
  /** As it appears in a sentence: `channel trade`, or `profile TwoOrgs`. */
  readonly title: string;
  readonly isProfile: boolean;
  readonly consensusType: string | null;
  readonly use: ChannelUse;
  /** Whether the files show that an update adds anchor peers. */
  readonly setsAnchorPeersLater: boolean;
  /** Why Fabric 3.1.6 refuses a configuration that older releases accept. */
  readonly refusal?: string | undefined;
  /** The input of the rules in `diagnosis/configuration/`. */
  readonly config: ChannelConfig;
  /** With the members of a system channel's consortiums. */
  readonly organizations: readonly ChannelOrganization[];
  readonly consenters: readonly ChannelConsenter[];
  /** The orderers' addresses for the whole channel. */
  readonly addresses: readonly Address[];
}

export const SIGNER_POLICIES = { peer: 'Endorsement', orderer: 'Writers' } as const;

/** How to get a changed certificate, address or MSP into the channel. */
export const howToChange = ({ isProfile }: Channel): string =>
  isProfile
    ? 'correct configtx.yaml'
    : 'create the genesis block again (for a running channel, update its configuration and give FTL the latest configuration block)';

/** An organisation with a usable MSP, and the channel that defines it. */
export type Defined = ChannelOrganization & { readonly msp: X509Msp; readonly channel: Channel };

export const isInUse = ({ use }: Channel): boolean => use !== 'unproven';

export const definedIn = (channels: readonly Channel[]): Defined[] =>
  channels.flatMap((channel) =>
    channel.organizations.flatMap(({ msp, ...rest }) => (msp === null ? [] : { ...rest, msp, channel })),
  );

/** A genesis block has the sequence 0, or 1 if a system channel created it. */
export const isFirst = ({ config }: Channel): boolean => config.sequence <= 1;
