import { peer } from '@hyperledger/fabric-protos';
import { decodeMessage } from '#node/protos/decodeMessage.ts';
import { COMMIT_FUNCTION } from '#node/protos/definitionArguments.ts';
import { type ApplicationPolicyView, applicationPolicyView } from '#node/protos/policyText.ts';
import type { InvocationView } from '#node/protos/transactionView.ts';

export interface CollectionPolicies {
  /** Null if the chaincode's policy applies. */
  readonly endorsement: ApplicationPolicyView | null;
  readonly memberOnlyRead: boolean;
  readonly memberOnlyWrite: boolean;
}

/**
 * By the name of the collection.
 * @param invocation of `CommitChaincodeDefinition`
 * @throws ProtoError
 */
export function collectionPoliciesOf({ args: [, argument] }: InvocationView): ReadonlyMap<string, CollectionPolicies> {
  const { CommitChaincodeDefinitionArgs } = peer.lifecycle;
  const asked = argument && decodeMessage(CommitChaincodeDefinitionArgs, argument, `lifecycle.${COMMIT_FUNCTION}Args`);
  const configs = asked?.getCollections()?.getConfigList() ?? [];
  return new Map(
    configs
      .flatMap((entry) => entry.getStaticCollectionConfig() ?? [])
      .map((config) => {
        const bytes = config.getEndorsementPolicy()?.serializeBinary();
        const policies = {
          endorsement: bytes === undefined || bytes.length === 0 ? null : applicationPolicyView(bytes),
          memberOnlyRead: config.getMemberOnlyRead(),
          memberOnlyWrite: config.getMemberOnlyWrite(),
        };
        return [config.getName(), policies];
      }),
  );
}
