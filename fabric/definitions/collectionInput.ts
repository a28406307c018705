import { peer } from '@hyperledger/fabric-protos';
import { z } from 'zod';
import { parsePolicy } from '#fabric/policy/policyDsl.ts';
import { CollectionConfig } from './collectionConfig.ts';

const PolicyInput = z.object({ signaturePolicy: z.string().nullish(), channelConfigPolicy: z.string().nullish() });
export type PolicyInput = z.infer<typeof PolicyInput>;

/** An entry of `--collections-config`, as Fabric's `peer` command accepts it. Peers check the values. */
export const CollectionInput = z.object({
  name: z.string(),
  policy: z.string(),
  requiredPeerCount: z.int32().nullish(),
  maxPeerCount: z.int32().nullish(),
  blockToLive: z.int().min(0).nullish(),
  memberOnlyRead: z.boolean().nullish(),
  memberOnlyWrite: z.boolean().nullish(),
  endorsementPolicy: PolicyInput.nullish(),
});

export function policyMessage(policy: PolicyInput): peer.ApplicationPolicy {
  const message = new peer.ApplicationPolicy();
  if (policy.signaturePolicy) {
    message.setSignaturePolicy(parsePolicy(policy.signaturePolicy));
  } else if (policy.channelConfigPolicy) {
    message.setChannelConfigPolicyReference(policy.channelConfigPolicy);
  }
  return message;
}

export function collectionConfig(collection: z.infer<typeof CollectionInput>): CollectionConfig {
  const { name, policy, endorsementPolicy } = collection;
  return CollectionConfig.create({
    name,
    memberOrgsPolicy: parsePolicy(policy),
    requiredPeerCount: collection.requiredPeerCount ?? 0,
    maximumPeerCount: collection.maxPeerCount ?? 1,
    blockToLive: collection.blockToLive ?? 0,
    memberOnlyRead: collection.memberOnlyRead ?? false,
    memberOnlyWrite: collection.memberOnlyWrite ?? false,
    ...(endorsementPolicy?.signaturePolicy || endorsementPolicy?.channelConfigPolicy
      ? { endorsementPolicy: policyMessage(endorsementPolicy) }
      : {}),
  });
}
