import { getOrMake } from '#base/getOrMake.ts';
import type { SimulationResults } from '#node/ledger/simulator/txSimulator.ts';
import { VALIDATION_PARAMETER } from '#fabric/state/stateMetadata.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { sortedKeys } from '#fabric/state/keyOrder.ts';

/** The parts of a transaction's effect on one namespace that its endorsement depends on. */
interface Touched {
  /**
   * For each collection (empty: public keys), whether the policy of the chaincode or collection applies, and not only key-level policies.
   */
  readonly policyCounts: Map<string, boolean>;
  /** Policies of the public and private keys that were written: serialised `common.SignaturePolicyEnvelope`s. */
  readonly keyPolicies: Uint8Array[];
}

/**
 * Lists the chaincodes and collections that the simulation accessed, as a serialised `protos.ChaincodeInterest`. A client (or gateway) uses
 * it to find out which endorsements the transaction needs. It is built as in Fabric's endorser, but sorted by name where Fabric has no
 * order.
 *
 * @param isSystem identifies system chaincodes, which are omitted
 */
export function chaincodeInterest(results: SimulationResults, isSystem: (name: string) => boolean): Uint8Array {
  const touched = new Map<string, Touched>();
  const of = (namespace: string): Touched => {
    return getOrMake(touched, namespace, () => ({ policyCounts: new Map(), keyPolicies: [] }));
  };
  for (const { namespace, collection, metadata } of results.writtenKeys) {
    const one = of(namespace);
    if (!one.policyCounts.has('')) {
      one.policyCounts.set('', false);
    }
    const policy = metadata.get(VALIDATION_PARAMETER);
    if (policy === undefined) {
      one.policyCounts.set(collection ?? '', true);
    } else {
      one.keyPolicies.push(policy);
    }
  }
  for (const namespace of results.namespaces) {
    if (!touched.has(namespace) && !isSystem(namespace)) {
      of(namespace).policyCounts.set('', true);
    }
  }
  for (const [namespace, collections] of results.privateReads) {
    for (const collection of collections) {
      of(namespace).policyCounts.set(collection, true);
    }
  }
  const writer = new WireWriter(256);
  for (const namespace of sortedKeys(touched.keys())) {
    if (!isSystem(namespace)) {
      const reads = results.privateReads.get(namespace);
      writeCalls(writer, namespace, touched.get(namespace) as Touched, reads);
    }
  }
  return writer.finish();
}

function writeCalls(
  writer: WireWriter,
  namespace: string,
  { policyCounts, keyPolicies }: Touched,
  privateReads: ReadonlySet<string> | undefined,
): void {
  for (const collection of sortedKeys(policyCounts.keys())) {
    if (collection !== '') {
      writer.message(1, (call) => {
        call
          .string(1, namespace)
          .string(2, collection)
          .bool(3, privateReads?.has(collection) !== true);
      });
      continue;
    }
    const counts = policyCounts.get('') === true;
    if (counts || keyPolicies.length > 0) {
      writer.message(1, (call) => {
        call.string(1, namespace);
        for (const policy of keyPolicies) {
          call.element(5, policy);
        }
        call.bool(6, !counts);
      });
    }
  }
}
