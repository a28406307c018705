import { type MspVersion, mspVersionOf } from '#fabric/msp/mspVersion.ts';
import { ChannelError } from './channelError.ts';

/**
 * FTL's own capability of the Orderer section. Go's peers do not check that section's capabilities, so they commit the channel's blocks.
 * Go's orderers refuse the channel. A separate consensus type would lock out the peers of Fabric 3.
 */
export const ORDER_BY_ID = 'FTL_ORDER_BY_ID';

const KNOWN = {
  Channel: ['V1_1', 'V1_3', 'V1_4_2', 'V1_4_3', 'V2_0', 'V3_0'],
  Orderer: ['V1_1', 'V1_4_2', 'V2_0', ORDER_BY_ID],
  Application: [
    'V1_1',
    'V1_2',
    'V1_3',
    'V1_4_2',
    'V2_0',
    'V2_5',
    'V1_1_PVTDATA_EXPERIMENTAL',
    'V1_1_RESOURCETREE_EXPERIMENTAL',
  ],
} as const;

/** Capabilities that a section of the configuration enables. */
class Capabilities<Name extends string> {
  readonly section: keyof typeof KNOWN;
  readonly names: ReadonlySet<string>;

  constructor(section: keyof typeof KNOWN, names: Iterable<string>) {
    this.section = section;
    this.names = new Set(names);
  }

  /**
   * A node that does not support a capability cannot know its effects, and must stop processing the channel.
   * @throws ChannelError `unsupported_capability`
   */
  requireSupported(): void {
    for (const name of this.names) {
      if (!(KNOWN[this.section] as readonly string[]).includes(name)) {
        const message = `${this.section} capability ${name} is required but not supported`;
        throw new ChannelError('unsupported_capability', null, message, {
          // This is the message of Go's orderer, which repeats this part of the text.
          words: `config requires unsupported ${this.section.toLowerCase()} capabilities: ${message}: ${message}`,
        });
      }
    }
  }

  protected any(...names: readonly Name[]): boolean {
    return names.some((name) => this.names.has(name));
  }
}

/** Features that the channel's own capabilities enable (Fabric, `common/capabilities/channel.go`). */
export class ChannelCapabilities extends Capabilities<(typeof KNOWN.Channel)[number]> {
  constructor(names: Iterable<string>) {
    super('Channel', names);
  }

  get mspVersion(): MspVersion {
    return mspVersionOf(this.names);
  }

  get consensusTypeMigration(): boolean {
    return this.any('V1_4_2', 'V1_4_3', 'V2_0', 'V3_0');
  }

  /** Whether organisations of the ordering service list their own endpoints. */
  get orgSpecificOrdererEndpoints(): boolean {
    return this.consensusTypeMigration;
  }

  /** Whether blocks may be signed in the BFT form, and only organisations list the orderers' endpoints. */
  get consensusTypeBft(): boolean {
    return this.any('V3_0');
  }
}

/** `common/capabilities/orderer.go`. */
export class OrdererCapabilities extends Capabilities<(typeof KNOWN.Orderer)[number]> {
  constructor(names: Iterable<string>) {
    super('Orderer', names);
  }

  get predictableChannelTemplate(): boolean {
    return this.any('V1_1', 'V1_4_2', 'V2_0');
  }

  /** Whether messages are validated again and re-ordered if the configuration has changed since their first validation. */
  get resubmission(): boolean {
    return this.any('V1_1', 'V1_4_2', 'V2_0');
  }

  /** Whether messages of clients with an expired certificate are rejected. */
  get expirationCheck(): boolean {
    return this.any('V1_1', 'V1_4_2', 'V2_0');
  }

  get consensusTypeMigration(): boolean {
    return this.any('V1_4_2', 'V2_0');
  }

  get useChannelCreationPolicyAsAdmins(): boolean {
    return this.any('V2_0');
  }

  /** Whether consensus orders only the hashes of envelopes, while the orderers exchange the envelopes separately. */
  get orderById(): boolean {
    return this.any(ORDER_BY_ID);
  }
}

/** `common/capabilities/application.go`. */
export class ApplicationCapabilities extends Capabilities<(typeof KNOWN.Application)[number]> {
  constructor(names: Iterable<string>) {
    super('Application', names);
  }

  get acls(): boolean {
    return this.any('V1_2', 'V1_3', 'V1_4_2', 'V2_0', 'V2_5');
  }

  get forbidDuplicateTxIdInBlock(): boolean {
    return this.any('V1_1', 'V1_2', 'V1_3', 'V1_4_2', 'V2_0', 'V2_5');
  }

  get privateChannelData(): boolean {
    return this.any('V1_1_PVTDATA_EXPERIMENTAL', 'V1_2', 'V1_3', 'V1_4_2', 'V2_0', 'V2_5');
  }

  get collectionUpgrade(): boolean {
    return this.any('V1_2', 'V1_3', 'V1_4_2', 'V2_0', 'V2_5');
  }

  get v11Validation(): boolean {
    return this.any('V1_1', 'V1_2', 'V1_3', 'V1_4_2', 'V2_0', 'V2_5');
  }

  get v12Validation(): boolean {
    return this.any('V1_2', 'V1_3', 'V1_4_2', 'V2_0', 'V2_5');
  }

  get v13Validation(): boolean {
    return this.any('V1_3', 'V1_4_2', 'V2_0', 'V2_5');
  }

  /** Key-level endorsement policies. */
  get keyLevelEndorsement(): boolean {
    return this.any('V1_3', 'V1_4_2', 'V2_0', 'V2_5');
  }

  /** Whether private data of invalid transactions is stored. */
  get storePvtDataOfInvalidTx(): boolean {
    return this.any('V1_4_2', 'V2_0', 'V2_5');
  }

  /** The 2.0 chaincode lifecycle, and implicit collections for every organisation. */
  get v20Validation(): boolean {
    return this.any('V2_0', 'V2_5');
  }

  get lifecycleV20(): boolean {
    return this.any('V2_0', 'V2_5');
  }

  get purgePvtData(): boolean {
    return this.any('V2_5');
  }
}
