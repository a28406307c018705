// Which endorsement policies a transaction must satisfy (Fabric, core/common/validation/statebased). FTL's peer validates by this rule, and
// the tracer explains and predicts by it. Each has its own form of a policy, so the rule does not look into one.

/** The policies of one chaincode. */
export interface ChaincodePolicies<Key, Policy> {
  readonly ofChaincode: Policy;
  /** Null if the collection has no policy of its own. An implicit collection has the policy of its organisation. */
  ofCollection(collection: string): Policy | null;
  /** Null if the key has no policy of its own. */
  ofKey(key: Key): Policy | null;
}

/** A policy that applies. `key` is the first written key that it applies to, and null if the transaction wrote none. */
export type ChosenPolicy<Key, Policy> =
  | { readonly level: 'key' | 'collection'; readonly policy: Policy; readonly key: Key }
  | { readonly level: 'chaincode'; readonly policy: Policy; readonly key: Key | null };

/** A key is public if its collection is empty or absent. */
interface InCollection {
  readonly collection?: string | undefined;
}

/**
 * Yields the policies that apply in one chaincode. Peers check the chaincode that was called, and each other chaincode that the transaction
 * wrote to. For each written key, the key's own policy applies, or else its collection's policy, or else the chaincode's policy. The policy
 * of a collection or of the chaincode is yielded only once. It is a generator, because a peer stops at the first policy that fails.
 *
 * @param written the keys whose value or policy the transaction wrote or deleted in this chaincode
 */
export function* choosePolicies<Key extends InCollection, Policy>(
  written: Iterable<Key>,
  policies: ChaincodePolicies<Key, Policy>,
): Generator<ChosenPolicy<Key, Policy>> {
  let collections: Set<string> | undefined;
  let [hasKeys, hasChaincode] = [false, false];
  for (const key of written) {
    hasKeys = true;
    const own = policies.ofKey(key);
    const { collection = '' } = key;
    if (own !== null) {
      yield { level: 'key', policy: own, key };
    } else if (collections?.has(collection) !== true) {
      const policy = collection === '' ? null : policies.ofCollection(collection);
      if (policy !== null) {
        (collections ??= new Set()).add(collection);
        yield { level: 'collection', policy, key };
      } else if (!hasChaincode) {
        hasChaincode = true;
        yield { level: 'chaincode', policy: policies.ofChaincode, key };
      }
    }
  }
  // A transaction that writes nothing must still be endorsed.
  if (!hasKeys) {
    yield { level: 'chaincode', policy: policies.ofChaincode, key: null };
  }
}
