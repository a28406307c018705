import type { peer } from '@hyperledger/fabric-protos';
import { sleep } from '#base/clock.ts';
import { shuffled } from '#node/deliver/ordererEndpoints.ts';
import { UpgradeInProgressError } from '#node/discovery/discoveryError.ts';
import type { EndorsementPlan, EndorserGroup } from '#node/discovery/endorsementPlan.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { PeerChannel } from '#node/peer/peerChannel.ts';
import { textOfError } from '#base/errorText.ts';
import type { Layout } from './endorsementCollector.ts';
import type { GatewayEndorser } from './endorsers.ts';
import type { GatewayModules } from './gatewayModules.ts';

/** The combinations of endorsers that satisfy a proposal's policies, in order of preference. */
export interface RankedPlan {
  readonly layouts: readonly Layout[];
  readonly groups: ReadonlyMap<EndorserGroup, readonly GatewayEndorser[]>;
}

export const NO_COMBINATION = 'no combination of peers can be derived which satisfy the endorsement policy';

/** Peers commit a new chaincode definition at slightly different times, so a proposal waits up to a second for the others. */
const UPGRADE_RETRIES = 40;
const UPGRADE_RETRY_MS = 25;

/**
 * Plans the endorsements. It prefers combinations that include the `first` endorser, and then combinations with fewer endorsers.
 * @throws RpcError FAILED_PRECONDITION if the reachable peers cannot satisfy the policies
 */
export async function planEndorsement(
  channel: PeerChannel,
  interest: peer.ChaincodeInterest,
  first: GatewayEndorser | null,
  { planner, endorsers }: Pick<GatewayModules, 'planner' | 'endorsers'>,
): Promise<RankedPlan> {
  let plan: EndorsementPlan;
  try {
    plan = await planAfterUpgrade(() => planner.plan(channel.channelId, interest));
  } catch (cause) {
    throw new RpcError('FAILED_PRECONDITION', `${NO_COMBINATION}: ${textOfError(cause)}`, { cause });
  }
  const groups = new Map(Array.from(plan.endorsers, ([name, peers]) => [name, endorsers.ranked(channel, peers)]));
  const layouts = plan.layouts.filter((layout) =>
    layout.entries().every(([group, count]) => (groups.get(group)?.length ?? 0) >= count),
  );
  if (layouts.length === 0) {
    const available = new Set(Array.from(groups.values(), (found) => found.map(({ pkiId }) => pkiId)).flat());
    const unavailable = [...plan.endorsers.values()].flat().flatMap(({ pkiId }) => (available.has(pkiId) ? [] : pkiId));
    const reason =
      'failed to select a set of endorsers that satisfy the endorsement policy due to unavailability of peers';
    throw new RpcError('FAILED_PRECONDITION', `${reason}: [${unavailable.join(' ')}]`);
  }
  const costOf = (layout: Layout): number => {
    const size = layout.values().reduce((sum, count) => sum + count, 0);
    const includesFirst = layout.keys().some((group) => groups.get(group)?.some(({ pkiId }) => pkiId === first?.pkiId));
    return includesFirst ? size - 1 : size;
  };
  // Shuffle first, so that combinations of equal cost share the load.
  const inTurns = shuffled(layouts, Math.random);
  return { layouts: inTurns.toSorted((one, other) => costOf(one) - costOf(other)), groups };
}

/**
 * As {@link planEndorsement}, but for a proposal with transient data: only members of the private data collections that it writes may see
 * the data.
 */
export async function planForTransientData(
  channel: PeerChannel,
  interest: peer.ChaincodeInterest,
  first: GatewayEndorser,
  modules: Pick<GatewayModules, 'planner' | 'endorsers'>,
): Promise<RankedPlan> {
  const guarded = interest.clone();
  const collections: string[] = [];
  for (const call of guarded.getChaincodesList()) {
    if (call.getNoPrivateReads()) {
      call.setNoPrivateReads(false);
      collections.push(...call.getCollectionNamesList());
    }
  }
  try {
    return await planEndorsement(channel, guarded, first, modules);
  } catch (error) {
    if (collections.length > 0 && (await isPossible(() => planEndorsement(channel, interest, first, modules)))) {
      const reason = `requires endorsement from organisation(s) that are not in the distribution policy of the private data collection(s): [${collections.join(' ')}]`;
      throw new RpcError(
        'FAILED_PRECONDITION',
        `${reason}; retry specifying trusted endorsing organizations to protect transient data`,
        { cause: error },
      );
    }
    throw error;
  }
}

async function planAfterUpgrade(plan: () => Promise<EndorsementPlan>): Promise<EndorsementPlan> {
  for (let retries = 0; ; retries++) {
    try {
      return await plan();
    } catch (error) {
      if (!(error instanceof UpgradeInProgressError) || retries === UPGRADE_RETRIES) {
        throw error;
      }
    }
    await sleep(UPGRADE_RETRY_MS);
  }
}

async function isPossible(plan: () => Promise<unknown>): Promise<boolean> {
  return plan().then(
    () => true,
    () => false,
  );
}
