import { getOrMake } from '#base/getOrMake.ts';
import type { ChaincodeDefinitionSource, EndorsementInfo, InstalledPackage } from '#node/chaincode/chaincodeSupport.ts';
import type { CommittedBlock } from '#node/commit/blockStages.ts';
import type { ChaincodeDefinition } from '#fabric/definitions/chaincodeDefinition.ts';
import { cachedDefinition, findLegacyDefinition } from '#fabric/definitions/chaincodeDefinitions.ts';
import { fieldKey, LEGACY_NAMESPACE, NAMESPACES } from '#fabric/definitions/definitionState.ts';
import type { QueryExecutor } from '#node/ledger/simulator/queryExecutor.ts';
import type { PeerChannel, PeerChannels } from '#node/peer/peerChannel.ts';
import { VALID } from '#fabric/protos/enumNames.ts';
import { LIFECYCLE_NAMESPACE } from '#fabric/protos/lifecycleView.ts';
import {
  approvalName,
  CHAINCODE_SOURCES,
  currentSequence,
  findDefinition,
  localPackageStructure,
  parametersStructure,
} from './definition.ts';
import { definedNames } from './commitDefinition.ts';
import { during, LifecycleError } from '#fabric/definitions/lifecycleError.ts';
import type { InstalledPackages } from './installedPackages.ts';
import { OrganizationHashes, PublicState } from './lifecycleState.ts';
import { isMetadataSerialized, mismatches } from './stateSerializer.ts';

/** A committed definition, and whether this peer's organisation approved and installed it. */
export interface LocalDefinition {
  readonly name: string;
  readonly definition: ChaincodeDefinition;
  /** Whether this organisation approved it. */
  readonly approved: boolean;
  /** The package that this organisation approved, if it is installed here; otherwise null. */
  readonly installed: InstalledPackage | null;
}

/** The cached part, without the installed package, because packages are installed independently of the channel. */
type CachedDefinition = Omit<LocalDefinition, 'installed'> & {
  /** Hash of the approved package's ID; null if none is approved. */
  readonly packageHash: Uint8Array | null;
};

export interface ChaincodeDefinitionCacheOptions {
  /** This peer's organisation. */
  readonly mspId: string;
  /** Development mode: chaincode that registers itself as `name:version` replaces a package that is not installed. */
  readonly userRunsChaincode?: boolean;
}

export interface ChaincodeDefinitionCacheModules {
  readonly channels: Pick<PeerChannels, 'channel' | 'list'>;
  readonly packages: InstalledPackages;
}

/** Chaincodes of one channel, by name; null for a name without a definition. */
type ChannelDefinitions = Map<string, Promise<CachedDefinition | null>>;

/**
 * For each channel, the chaincodes as this peer can run them: definition, this organisation's approval, and installed package. Cached until
 * a block writes to `_lifecycle` (Fabric, core/chaincode/lifecycle `Cache`).
 */
export class ChaincodeDefinitionCache implements ChaincodeDefinitionSource {
  readonly #mspId: string;
  readonly #userRunsChaincode: boolean;
  readonly #channels: ChaincodeDefinitionCacheModules['channels'];
  readonly #packages: InstalledPackages;
  readonly #byChannel = new WeakMap<PeerChannel, ChannelDefinitions>();
  readonly #listeners = new Set<(channelId: string) => void>();

  constructor(options: ChaincodeDefinitionCacheOptions, modules: ChaincodeDefinitionCacheModules) {
    this.#mspId = options.mspId;
    this.#userRunsChaincode = options.userRunsChaincode ?? false;
    this.#channels = modules.channels;
    this.#packages = modules.packages;
  }

  /**
   * Reads the sequence through the caller's query, so that the transaction becomes invalid if the definition changes before its commit.
   * @throws LifecycleError `not_approved`, `changed`, `legacy`, `no_channel`, `state`
   */
  async endorsementInfo(channelId: string, name: string, query: QueryExecutor): Promise<EndorsementInfo | null> {
    const channel = this.#channel(channelId);
    const sequence = channel.bundle.applicationCapabilities.lifecycleV20
      ? await during(`could not get current sequence for chaincode '${name}' on channel '${channelId}'`, () =>
          currentSequence(name, new PublicState(query)),
        )
      : 0;
    if (sequence === 0) {
      // A Go peer reads this key too, because it then searches the definitions of the 1.x lifecycle.
      if ((await query.getState(LEGACY_NAMESPACE, name)) !== null) {
        throw legacy(name, channelId);
      }
      return null;
    }
    const local = await this.definition(channelId, name);
    const cachedSequence = local?.definition.sequence ?? 0;
    if (local === null || cachedSequence !== sequence) {
      throw new LifecycleError(
        'changed',
        `chaincode cache at sequence ${cachedSequence} but current sequence is ${sequence}, chaincode definition for '${name}' changed during invoke`,
      );
    }
    if (!local.approved) {
      throw new LifecycleError(
        'not_approved',
        `chaincode definition for '${name}' at sequence ${sequence} on channel '${channelId}' has not yet been approved by this org`,
      );
    }
    const { version, initRequired, endorsementPlugin } = local.definition;
    const standIn = this.#userRunsChaincode ? `${name}:${version}` : null;
    return {
      version,
      enforceInit: initRequired,
      packageId: local.installed?.packageId ?? standIn,
      endorsementPlugin,
    };
  }

  /** The definition in the channel's current state; null for a name without one. @throws LifecycleError */
  async definition(channelId: string, name: string): Promise<LocalDefinition | null> {
    const cached = await this.#cached(this.#channel(channelId), name);
    return cached === null ? null : this.#local(cached);
  }

  /** Like `definition`, but also finds a chaincode that only `lscc` defines, which other peers may run. @throws LifecycleError */
  async anyDefinition(channelId: string, name: string): Promise<Pick<LocalDefinition, 'definition'> | null> {
    const local = await this.definition(channelId, name);
    if (local !== null) {
      return local;
    }
    await using query = await this.#channel(channelId).query();
    const definition = await during(`could not get the definition of '${name}' in lscc`, () =>
      findLegacyDefinition(name, (key) => query.getState(LEGACY_NAMESPACE, key)),
    );
    return definition === null ? null : { definition };
  }

  /** All chaincodes of a channel, sorted by name. @throws LifecycleError */
  async definitions(channelId: string): Promise<readonly LocalDefinition[]> {
    const channel = this.#channel(channelId);
    const query = await channel.query();
    let names: readonly string[];
    try {
      names = await definedNames(new PublicState(query));
    } finally {
      await query.done();
    }
    const found = await Promise.all(names.map((name) => this.#cached(channel, name)));
    return found.filter((one) => one !== null).map((one) => this.#local(one));
  }

  /**
   * Finds the chaincodes that a package runs, in all channels.
   * @returns chaincodes by channel; empty if the package runs none
   */
  async references(
    packageId: string,
  ): Promise<ReadonlyMap<string, readonly { readonly name: string; readonly version: string }[]>> {
    const found = new Map<string, readonly { readonly name: string; readonly version: string }[]>();
    for (const channelId of this.#channels.list()) {
      const channel = this.#channels.channel(channelId);
      const all = channel === null ? [] : await this.definitions(channelId);
      const own = all.filter(({ installed }) => installed?.packageId === packageId);
      if (own.length > 0) {
        found.set(
          channelId,
          own.map(({ name, definition }) => ({ name, version: definition.version })),
        );
      }
    }
    return found;
  }

  /**
   * Called after a block is committed that may have changed a channel's definitions or approvals. @returns the function that unsubscribes
   */
  onChange(listener: (channelId: string) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Call it when a channel is opened, so that `onChange` covers it. Reading the channel's definitions has the same effect. */
  watch(channel: PeerChannel): void {
    this.#of(channel);
  }

  #channel(channelId: string): PeerChannel {
    const channel = this.#channels.channel(channelId);
    if (channel === null) {
      throw new LifecycleError('no_channel', `could not get channel config for channel '${channelId}'`);
    }
    return channel;
  }

  #of(channel: PeerChannel): ChannelDefinitions {
    return getOrMake(this.#byChannel, channel, () => {
      const known: ChannelDefinitions = new Map();
      channel.onCommit((block) => {
        if (writesTo(block, LIFECYCLE_NAMESPACE)) {
          known.clear();
          this.#listeners.forEach((listener) => listener(channel.channelId));
        }
      });
      return known;
    });
  }

  #cached(channel: PeerChannel, name: string): Promise<CachedDefinition | null> {
    return cachedDefinition(this.#of(channel), name, () => this.#read(channel, name));
  }

  async #read(channel: PeerChannel, name: string): Promise<CachedDefinition | null> {
    const { channelId } = channel;
    await using query = await channel.query();
    const definition = await during(`could not get chaincode definition for '${name}' on channel '${channelId}'`, () =>
      findDefinition(name, new PublicState(query)),
    );
    if (definition === null) {
      return null;
    }
    const hashes = new OrganizationHashes(query, this.#mspId);
    const privateName = approvalName(name, definition.sequence);
    const differing = await during(`could not check opaque org state for '${name}' on channel '${channelId}'`, () =>
      mismatches(NAMESPACES, privateName, parametersStructure(definition), hashes),
    );
    if (differing.length > 0) {
      return { name, definition, approved: false, packageHash: null };
    }
    const source = localPackageStructure('');
    const hasSource = await during(
      `could not check opaque org state for chaincode source for '${name}' on channel '${channelId}'`,
      () => isMetadataSerialized(CHAINCODE_SOURCES, privateName, source, hashes),
    );
    const key = fieldKey(CHAINCODE_SOURCES, privateName, 'PackageID');
    return { name, definition, approved: true, packageHash: hasSource ? await hashes.getHash(key) : null };
  }

  #local({ name, definition, approved, packageHash }: CachedDefinition): LocalDefinition {
    const installed = packageHash === null ? null : this.#packages.findByApproval(packageHash);
    return { name, definition, approved, installed };
  }
}

/** Whether a valid transaction in a block writes to a namespace, publicly or privately. */
function writesTo(block: CommittedBlock, namespace: string): boolean {
  return block.view.envelopes.some((envelope, tx) => {
    if (block.transactions[tx]?.code !== VALID || envelope.channelHeader.typeName !== 'ENDORSER_TRANSACTION') {
      return false;
    }
    const set = envelope.transaction.action.readWriteSet.namespace(namespace);
    return set !== null && (set.writes.length > 0 || set.collections.some(({ writes }) => writes.length > 0));
  });
}

function legacy(name: string, channelId: string): LifecycleError {
  return new LifecycleError(
    'legacy',
    `chaincode '${name}' on channel '${channelId}' was defined by the lifecycle of Fabric 1.x, whose packages this peer does not run. Enable the application capability V2_0, and define it again with 'peer lifecycle chaincode'`,
  );
}
