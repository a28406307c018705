import type { peer } from '@hyperledger/fabric-protos';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { definedRules, type EndorsementRules, lifecycleRules } from '#fabric/validation/policies/endorsementRules.ts';
import type { ChaincodeDefinition } from '#fabric/definitions/chaincodeDefinition.ts';
import type { ChannelPeer, KnownPeers } from '#node/gossip/gossipPeer.ts';
import { LIFECYCLE_NAMESPACE } from '#fabric/protos/lifecycleView.ts';
import { collectionMembers } from './collectionMembers.ts';
import { DiscoveryError, UpgradeInProgressError } from './discoveryError.ts';
import { endorsementLayouts } from './endorsementLayouts.ts';
import type { EndorsementPlan, EndorsementPlanner } from './endorsementPlan.ts';
import { callPolicies } from './callPolicies.ts';

const NOT_INSTALLED = 'required chaincodes are not installed on sufficient peers';

export interface EndorsementAnalyzerModules {
  readonly peers: Pick<KnownPeers, 'channelPeers'>;
  readonly channels: { channel(channelId: string): { readonly bundle: ChannelBundle } | null };
  /** Null for a chaincode that the channel does not define. */
  readonly definitions: {
    definition(channelId: string, name: string): Promise<{ readonly definition: ChaincodeDefinition } | null>;
  };
}

/** A chaincode of an invocation, and what the channel's state says about it. */
interface Call {
  readonly message: peer.ChaincodeCall;
  readonly rules: EndorsementRules;
  /** Null for `_lifecycle`, which every peer has. */
  readonly definition: ChaincodeDefinition | null;
}

/** Computes which peers, and how many, must endorse an invocation to satisfy all its policies (Fabric, discovery/endorsement). */
export class EndorsementAnalyzer implements EndorsementPlanner {
  readonly #modules: EndorsementAnalyzerModules;

  constructor(modules: EndorsementAnalyzerModules) {
    this.#modules = modules;
  }

  async plan(channelId: string, interest: peer.ChaincodeInterest): Promise<EndorsementPlan> {
    const [first] = interest.getChaincodesList();
    if (first === undefined) {
      throw new DiscoveryError('bad_request', 'chaincode interest must contain at least one chaincode');
    }
    const { bundle, calls } = await this.#calls(channelId, interest);
    const members = this.#members(channelId, bundle, calls);
    const policies = calls.map(({ message, rules }) => callPolicies(message, rules));
    const found = await endorsementLayouts(policies, members.filter(hasChaincodes(calls)), bundle);
    if (found !== null) {
      return { chaincode: first.getName(), ...found };
    }
    if ((await endorsementLayouts(policies, members.filter(hasChaincodes(calls, 'any')), bundle)) !== null) {
      throw new UpgradeInProgressError('not_installed', NOT_INSTALLED);
    }
    throw (await endorsementLayouts(policies, members, bundle)) === null
      ? new DiscoveryError('no_peers', 'no peer combination can satisfy the endorsement policy')
      : new DiscoveryError('not_installed', NOT_INSTALLED);
  }

  /**
   * Returns the peers that have all chaincodes of an interest, and may read its private data. An empty interest returns all peers.
   * @throws DiscoveryError `no_chaincode`, `no_collection`
   */
  async authorizedPeers(
    channelId: string,
    interest: peer.ChaincodeInterest | undefined,
  ): Promise<readonly ChannelPeer[]> {
    if (interest === undefined || interest.getChaincodesList().length === 0) {
      return this.#reachable(channelId);
    }
    const { bundle, calls } = await this.#calls(channelId, interest);
    return this.#members(channelId, bundle, calls).filter(hasChaincodes(calls));
  }

  /** As in Fabric, discovery leaves out peers without an address for other organisations. */
  #reachable(channelId: string): readonly ChannelPeer[] {
    return this.#modules.peers.channelPeers(channelId).filter(({ endpoint }) => endpoint !== '');
  }

  #members(channelId: string, bundle: ChannelBundle, calls: readonly Call[]): readonly ChannelPeer[] {
    const filters = calls.map(({ message, definition }) => collectionMembers(message, definition, bundle.mspManager));
    return this.#reachable(channelId).filter((one) => filters.every((isMember) => isMember(one)));
  }

  async #calls(
    channelId: string,
    interest: peer.ChaincodeInterest,
  ): Promise<{ readonly bundle: ChannelBundle; readonly calls: readonly Call[] }> {
    const bundle = this.#modules.channels.channel(channelId)?.bundle;
    const calls: Call[] = [];
    for (const message of interest.getChaincodesList()) {
      const name = message.getName();
      const isLifecycle = name === LIFECYCLE_NAMESPACE && bundle?.applicationCapabilities.lifecycleV20 === true;
      const found =
        bundle === undefined || isLifecycle ? null : await this.#modules.definitions.definition(channelId, name);
      if (bundle === undefined || (found === null && !isLifecycle)) {
        throw new DiscoveryError('no_chaincode', `No metadata was found for chaincode ${name} in channel ${channelId}`);
      }
      const definition = found?.definition ?? null;
      const rules = definition === null ? lifecycleRules(bundle) : definedRules(definition, bundle);
      calls.push({ message, definition, rules });
    }
    return { bundle: bundle as ChannelBundle, calls };
  }
}

/** In gossip, a peer announces a definition's sequence number as its version, except for chaincode from before Fabric 2.0. */
function announcedVersion({ legacy, version, sequence }: ChaincodeDefinition): string {
  return legacy === true ? version : String(sequence);
}

function hasChaincodes(
  calls: readonly Call[],
  sequence: 'defined' | 'any' = 'defined',
): (peer: ChannelPeer) => boolean {
  return ({ chaincodes }) =>
    calls.every(
      ({ message, definition }) =>
        definition === null ||
        chaincodes.some(
          ({ name, version }) =>
            name === message.getName() && (sequence === 'any' || version === announcedVersion(definition)),
        ),
    );
}
