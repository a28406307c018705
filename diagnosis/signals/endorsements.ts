import { implicitOwner } from '#base/implicitCollections.ts';
import type { KeyPolicy } from '#trace/keys/keyPolicy.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { allOf, isSatisfied } from '#trace/policies/evaluate.ts';
import { implicitRequirement, keyRequirement, type Requirement, requirementOf } from '#trace/policies/requirement.ts';
import { choosePolicies } from '#base/policyChoice.ts';
import type { Network } from '#trace/topology/network.ts';
import type { TraceSummary } from '#trace/trace.ts';

/** The keys that a transaction wrote in one chaincode or collection, and that have the same policy of their own, or none. */
export interface WrittenPlace {
  readonly namespace: string;
  readonly collection: string | undefined;
  readonly own: KeyPolicy;
}

/** A transaction. If its writes are unknown, the policy of its chaincode is assumed. */
interface Endorsed {
  readonly summary: TraceSummary;
  readonly written?: readonly WrittenPlace[] | undefined;
}

export const failedPolicy = ({ code, block }: TraceSummary): boolean =>
  code === 'ENDORSEMENT_POLICY_FAILURE' && block !== null;

const UNKNOWN: Requirement = { expression: '', rule: null };
const NEVER: Requirement = { expression: '', rule: { n: 1, rules: [] } };

/** Evaluates each policy that applies under the definitions and the configuration of a block. A key counts with its last known policy. */
function resultsOf(network: Network, { summary, written = [] }: Endorsed, block: number) {
  const { channel, chaincode } = summary;
  const endorsers = summary.endorsers.map((id) => ({ id, msp: mspIdOf(id) }));
  const config = network.config(channel, block - 1);
  const names = new Set([chaincode ?? '', ...written.map(({ namespace }) => namespace)]);
  return [...names].flatMap((name) => {
    const definition = network.definition(channel, name, block);
    const chosen = choosePolicies(
      written.filter(({ namespace }) => namespace === name),
      {
        ofChaincode: definition ? requirementOf(definition, config) : UNKNOWN,
        ofCollection(collection) {
          const owner = implicitOwner(collection);
          if (owner !== null) {
            return implicitRequirement(owner, config) ?? UNKNOWN;
          }
          const defined = definition?.collections?.find((one) => one.name === collection);
          const own = defined?.policies?.endorsement;
          // No client can have endorsed a write to a collection for a definition that lacks the collection.
          return definition && !defined ? NEVER : own ? requirementOf(own, config) : null;
        },
        // No endorsements suffice for a key whose policy changed earlier in the block, so they are not what is wrong.
        ofKey: ({ own }) => (own.changedBy ? UNKNOWN : (keyRequirement(own) ?? (own.setBy ? UNKNOWN : null))),
      },
    );
    return Array.from(chosen, ({ level, policy, key }) => ({
      setBy: level === 'key' ? (key.own.changedBy ?? key.own.setBy) : undefined,
      result: endorsers.length === 0 ? null : isSatisfied(policy, endorsers, config),
    }));
  });
}

/** Whether the endorsements satisfy the transaction's policies at a block. Undefined if a policy or the endorsers are unknown. */
export function isEndorsedEnough(
  network: Network,
  transaction: Endorsed,
  block = transaction.summary.block?.number ?? 0,
): boolean | undefined {
  return allOf(resultsOf(network, transaction, block).map(({ result }) => result)) ?? undefined;
}

/** The transaction that set the key-level policy which made this transaction invalid. Undefined if another policy may have failed. */
export function setterAtFault(network: Network, transaction: Endorsed): KeyPolicy['setBy'] {
  const { summary } = transaction;
  const results = resultsOf(network, transaction, summary.block?.number ?? 0).filter(({ result }) => result !== true);
  const failed = results.find(({ setBy, result }) => setBy !== undefined && result === false);
  // A policy that was not recorded is at fault if the endorsements would have been enough without it.
  const isOnlySuspect =
    results.every(({ setBy }) => setBy !== undefined) && isEndorsedEnough(network, { summary }) === true;
  return (failed ?? (isOnlySuspect ? results[0] : undefined))?.setBy;
}
