import { common, msp, orderer, peer } from '@hyperledger/fabric-protos';
import { type ConfigGroupNode, type ConfigParts, readCapabilities, readConfigEnvelope } from './configTree.ts';
import { type PolicyView, policyView } from './policyText.ts';
import { CertificateView, IdentityView } from './serializedIdentity.ts';
import { decodeMessage } from './decodeMessage.ts';
import type { MessageType } from './messageType.ts';
import { parseGoDuration } from '#base/goDuration.ts';

export interface OrganizationView {
  /** Name of its group in the configuration. Often, but not always, the same as the MSP ID. */
  readonly name: string;
  readonly mspId: string;
  readonly role: 'application' | 'orderer';
  readonly rootCertificates: readonly CertificateView[];
  readonly intermediateCertificates: readonly CertificateView[];
  /** Administrators that the MSP lists. Empty if it recognises them by their organisational unit. */
  readonly adminCertificates: readonly CertificateView[];
  /** TLS root and intermediate certificates. */
  readonly tlsCertificates: readonly CertificateView[];
  /** Certificate revocation lists, in PEM or DER. `revokedSerials` reads them. */
  readonly revocationLists: readonly Uint8Array[];
  /** Whether an X.509 MSP identifies roles by organisational units; null for other kinds of MSP. */
  readonly hasNodeOus: boolean | null;
  readonly isIdemix: boolean;
  readonly anchorPeers: readonly { readonly host: string; readonly port: number }[];
  /** `host:port`. */
  readonly ordererEndpoints: readonly string[];
  readonly policies: ReadonlyMap<string, PolicyView>;
}

export interface ConsenterView {
  /** BFT: the consenter ID in the configuration. Null with Raft, where blocks contain the IDs (`BlockView.consenterIds`). */
  readonly id: number | null;
  readonly host: string;
  readonly port: number;
  /**
   * From the configuration (BFT), or else the organisation whose TLS CA signed the consenter's certificate. Null if neither is available.
   */
  readonly mspId: string | null;
  readonly serverTls: CertificateView | null;
  readonly clientTls: CertificateView | null;
  /** BFT: the identity that signs blocks. */
  readonly identity: IdentityView | null;
}

export interface BatchView {
  readonly maxMessageCount: number | null;
  readonly absoluteMaxBytes: number | null;
  readonly preferredMaxBytes: number | null;
  /** As configured, e.g. `500ms`. */
  readonly timeout: string | null;
  readonly timeoutUs: number | null;
}

/**
 * A channel's configuration (`common.ConfigEnvelope`). Sections are decoded once, on first access. Getters throw ProtoError if their
 * bytes are malformed.
 */
export class ConfigView {
  readonly #parts: ConfigParts;
  #organizations: readonly OrganizationView[] | undefined;
  #consenters: readonly ConsenterView[] | undefined;
  #consensus: orderer.ConsensusType | null | undefined;

  private constructor(parts: ConfigParts) {
    this.#parts = parts;
  }

  /** @throws ProtoError */
  static fromBytes(bytes: Uint8Array): ConfigView {
    return new ConfigView(readConfigEnvelope(bytes));
  }

  /** Increases by one with each update. 0 or 1 in a genesis block. */
  get sequence(): number {
    return this.#parts.sequence;
  }

  get root(): ConfigGroupNode {
    return this.#parts.channelGroup;
  }

  /** Serialised envelope of the update that created this configuration, or null in a genesis block. */
  get lastUpdate(): Uint8Array | null {
    return this.#parts.lastUpdate;
  }

  get organizations(): readonly OrganizationView[] {
    this.#organizations ??= [
      ...organizationsOf(this.#application, 'application'),
      ...organizationsOf(this.#orderer, 'orderer'),
    ];
    return this.#organizations;
  }

  /** `host:port` of the channel-wide orderer addresses. Empty in v3, where each organisation lists its own endpoints. */
  get ordererAddresses(): readonly string[] {
    return value(this.root, 'OrdererAddresses', common.OrdererAddresses)?.getAddressesList() ?? [];
  }

  /** `etcdraft`, `BFT`, `solo`, `kafka`, or null without an orderer section. */
  get consensusType(): string | null {
    return this.#consensusType?.getType() ?? null;
  }

  /** Whether the ordering service accepts only configuration updates (maintenance mode). */
  get maintenance(): boolean {
    return this.#consensusType?.getState() === orderer.ConsensusType.State.STATE_MAINTENANCE;
  }

  get consenters(): readonly ConsenterView[] {
    this.#consenters ??= this.#readConsenters();
    return this.#consenters;
  }

  /** Raft: minimum time that followers wait for a silent leader, in microseconds. Null for other consensus types. */
  get electionTimeoutUs(): number | null {
    const options = this.consensusType === 'etcdraft' ? this.#raft?.getOptions() : undefined;
    const tick = options === undefined ? null : goDurationUs(options.getTickInterval());
    const timeout = (tick ?? 0) * (options?.getElectionTick() ?? 0);
    return timeout > 0 && Number.isSafeInteger(timeout) ? timeout : null;
  }

  /** BFT: the number of blocks after which the next consenter leads. Null if leaders do not rotate. */
  get decisionsPerLeader(): number | null {
    const consensus = this.#consensusType;
    if (consensus?.getType() !== 'BFT') {
      return null;
    }
    const options = decodeMessage(orderer.smartbft.Options, consensus.getMetadata_asU8(), 'smartbft.Options');
    const isOn = options.getLeaderRotation() === orderer.smartbft.Options.Rotation.ROTATION_ON;
    return isOn && options.getDecisionsPerLeader() > 0 ? options.getDecisionsPerLeader() : null;
  }

  get batch(): BatchView {
    const size = value(this.#orderer, 'BatchSize', orderer.BatchSize);
    const timeout = value(this.#orderer, 'BatchTimeout', orderer.BatchTimeout)?.getTimeout() ?? null;
    return {
      maxMessageCount: size?.getMaxMessageCount() ?? null,
      absoluteMaxBytes: size?.getAbsoluteMaxBytes() ?? null,
      preferredMaxBytes: size?.getPreferredMaxBytes() ?? null,
      timeout,
      timeoutUs: timeout === null ? null : goDurationUs(timeout),
    };
  }

  get capabilities(): Readonly<Record<'channel' | 'orderer' | 'application', readonly string[]>> {
    return {
      channel: capabilitiesOf(this.root),
      orderer: capabilitiesOf(this.#orderer),
      application: capabilitiesOf(this.#application),
    };
  }

  /** The policy at a path such as `/Channel/Application/Endorsement`, or null if it does not exist. */
  policy(path: string): PolicyView | null {
    const parts = path.split('/');
    if (parts[0] !== '' || parts[1] !== 'Channel' || parts.length < 3) {
      return null;
    }
    let group: ConfigGroupNode | undefined = this.root;
    for (const name of parts.slice(2, -1)) {
      group = group?.groups.get(name);
    }
    const policy = group?.policies.get(parts.at(-1) as string)?.getPolicy();
    return policy === undefined ? null : policyView(policy);
  }

  get #application(): ConfigGroupNode | undefined {
    return this.root.groups.get('Application');
  }

  get #orderer(): ConfigGroupNode | undefined {
    return this.root.groups.get('Orderer');
  }

  get #consensusType(): orderer.ConsensusType | null {
    this.#consensus ??= value(this.#orderer, 'ConsensusType', orderer.ConsensusType);
    return this.#consensus;
  }

  /** FTL's channels on Kafka list their consenters in the same message. */
  get #raft(): orderer.etcdraft.ConfigMetadata | null {
    const consensus = this.#consensusType;
    return consensus?.getType() === 'etcdraft' || consensus?.getType() === 'kafka'
      ? decodeMessage(orderer.etcdraft.ConfigMetadata, consensus.getMetadata_asU8(), 'etcdraft.ConfigMetadata')
      : null;
  }

  #readConsenters(): readonly ConsenterView[] {
    const mapping = value(this.#orderer, 'Orderers', common.Orderers)?.getConsenterMappingList() ?? [];
    if (mapping.length > 0) {
      return mapping.map((one) => ({
        id: one.getId(),
        host: one.getHost(),
        port: one.getPort(),
        mspId: one.getMspId() || null,
        serverTls: CertificateView.parse(one.getServerTlsCert_asU8()),
        clientTls: CertificateView.parse(one.getClientTlsCert_asU8()),
        identity: IdentityView.of(one.getMspId(), one.getIdentity_asU8()),
      }));
    }
    return (this.#raft?.getConsentersList() ?? []).map((one) => {
      const serverTls = CertificateView.parse(one.getServerTlsCert_asU8());
      const clientTls = CertificateView.parse(one.getClientTlsCert_asU8());
      return {
        id: null,
        host: one.getHost(),
        port: one.getPort(),
        mspId: this.#tlsOwner(serverTls) ?? this.#tlsOwner(clientTls),
        serverTls,
        clientTls,
        identity: null,
      };
    });
  }

  /** MSP ID of the organisation whose TLS CA signed a certificate. Orderer organisations take precedence. */
  #tlsOwner(certificate: CertificateView | null): string | null {
    if (certificate === null) {
      return null;
    }
    const owner = this.organizations
      .toSorted((a, b) => Number(b.role === 'orderer') - Number(a.role === 'orderer'))
      .find(({ tlsCertificates }) => tlsCertificates.some((authority) => certificate.issuedBy(authority)));
    return owner?.mspId ?? null;
  }
}

function capabilitiesOf(group: ConfigGroupNode | undefined): readonly string[] {
  const bytes = group?.values.get('Capabilities');
  return bytes === undefined ? [] : readCapabilities(bytes);
}

function organizationsOf(
  group: ConfigGroupNode | undefined,
  role: 'application' | 'orderer',
): readonly OrganizationView[] {
  return [...(group?.groups ?? [])].map(([name, organization]) => {
    const config = value(organization, 'MSP', msp.MSPConfig);
    // Decode both MSP types as X.509 (type 0). An Idemix MSP (type 1) has its name in the same field, but no certificates.
    const fabric =
      config === null ? null : decodeMessage(msp.FabricMSPConfig, config.getConfig_asU8(), 'msp.FabricMSPConfig');
    const isX509 = config?.getType() === 0;
    const certificates = (list: readonly Uint8Array[] | undefined): readonly CertificateView[] =>
      isX509 ? (list ?? []).map((bytes) => CertificateView.parse(bytes)).filter((one) => one !== null) : [];
    const anchors = value(organization, 'AnchorPeers', peer.AnchorPeers)?.getAnchorPeersList() ?? [];
    const policies = new Map<string, PolicyView>();
    for (const [policyName, policy] of organization.policies) {
      const content = policy.getPolicy();
      if (content !== undefined) {
        policies.set(policyName, policyView(content));
      }
    }
    return {
      name,
      mspId: fabric?.getName() || name,
      role,
      rootCertificates: certificates(fabric?.getRootCertsList_asU8()),
      intermediateCertificates: certificates(fabric?.getIntermediateCertsList_asU8()),
      adminCertificates: certificates(fabric?.getAdminsList_asU8()),
      tlsCertificates: [
        ...certificates(fabric?.getTlsRootCertsList_asU8()),
        ...certificates(fabric?.getTlsIntermediateCertsList_asU8()),
      ],
      revocationLists: isX509 ? (fabric?.getRevocationListList_asU8() ?? []) : [],
      isIdemix: config?.getType() === 1,
      hasNodeOus: isX509 ? fabric?.getFabricNodeOus()?.getEnable() === true : null,
      anchorPeers: anchors.map((anchor) => ({ host: anchor.getHost(), port: anchor.getPort() })),
      ordererEndpoints: value(organization, 'Endpoints', common.OrdererAddresses)?.getAddressesList() ?? [],
      policies,
    };
  });
}

function value<T extends object>(group: ConfigGroupNode | undefined, key: string, type: MessageType<T>): T | null {
  const bytes = group?.values.get(key);
  return bytes === undefined ? null : decodeMessage(type, bytes, `configuration value ${key}`);
}

/** A Go duration such as `500ms` or `1m30s` in whole microseconds, or null if the text is not a duration. */
export function goDurationUs(text: string): number | null {
  const ns = parseGoDuration(text) ?? -1n;
  const us = Number((ns + 500n) / 1000n);
  return ns >= 0n && Number.isSafeInteger(us) ? us : null;
}
