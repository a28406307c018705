import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { ChaincodeDefinitions } from '#fabric/definitions/chaincodeDefinitions.ts';
import type { CollectionNames } from '#node/ledger/simulator/queryExecutor.ts';
import { implicitCollection } from '#base/implicitCollections.ts';
import { LIFECYCLE_NAMESPACE } from '#fabric/protos/lifecycleView.ts';

/**
 * The collections that a chaincode's code may name: those of its definition and one for each organisation of the channel. Null for a
 * name that the channel did not define (Fabric, core/chaincode/lifecycle `ValidatorCommitter`).
 */
export function collectionNames(bundle: () => ChannelBundle): CollectionNames {
  return async (namespace, state) => {
    const definition = namespace === LIFECYCLE_NAMESPACE ? null : await new ChaincodeDefinitions(state).find(namespace);
    if (namespace !== LIFECYCLE_NAMESPACE && definition === null) {
      return null;
    }
    if (definition?.legacy === true) {
      const { byName } = definition.collections;
      return byName.size === 0 ? null : new Set(byName.keys());
    }
    const implicit = (bundle().application?.organizations ?? []).map(({ mspId }) => implicitCollection(mspId));
    return new Set([...(definition?.collections.byName.keys() ?? []), ...implicit]);
  };
}
