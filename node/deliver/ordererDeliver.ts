import { POLICY_PATHS } from '#fabric/policy/policyManager.ts';
import type { SignedData } from '#fabric/policy/policy.ts';
import type { Chain } from './chain.ts';
import { blockResponse } from '#fabric/client/deliverResponse.ts';
import type { Delivery } from './deliverService.ts';

/**
 * `orderer.AtomicBroadcast/Deliver`. It requires the channel's Readers policy, and in maintenance mode the orderers' Readers policy, which
 * excludes peers (Fabric, orderer/common/server).
 */
export const ORDERER_DELIVERY: Delivery = { dataType: 'block', authorize: mayRead, respond: blockResponse };

async function mayRead({ bundle }: Chain, signed: SignedData): Promise<string | null> {
  const path = bundle.orderer?.maintenance === true ? POLICY_PATHS.ordererReaders : POLICY_PATHS.channelReaders;
  const policy = bundle.policies.policy(path);
  if (policy === null) {
    return `could not find policy ${path}`;
  }
  const result = await policy.evaluate([signed]);
  return result.satisfied ? null : result.reason;
}
