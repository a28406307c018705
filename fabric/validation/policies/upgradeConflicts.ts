import { peer } from '@hyperledger/fabric-protos';
import { LEGACY_NAMESPACE } from '#fabric/definitions/definitionState.ts';
import type { CheckedTransaction } from '#fabric/validation/checkSignatures.ts';
import { Code, invalid, type ValidationResult } from '#fabric/validation/validationResult.ts';
import { readLsccCall } from './lsccCall.ts';

/** The chaincodes that a block of a channel without V2_0 upgrades, by the index of each upgrade. */
export type Upgrades = ReadonlyMap<number, string>;

/**
 * The upgrades that satisfied their policies. One that turns out to be a duplicate or to have a read conflict still counts. As in all
 * releases of Fabric, only upgrades of Go chaincode count.
 */
export function upgradesIn(
  transactions: readonly CheckedTransaction[],
  results: readonly ValidationResult[],
): Upgrades {
  const upgrades = new Map<number, string>();
  for (const [index, { envelope, written }] of transactions.entries()) {
    if (results[index]?.code === Code.VALID && written?.chaincode === LEGACY_NAMESPACE) {
      const call = readLsccCall(envelope.transaction.action);
      if (typeof call !== 'string' && call.isUpgrade && call.language === peer.ChaincodeSpec.Type.GOLANG) {
        upgrades.set(index, call.name);
      }
    }
  }
  return upgrades;
}

/** The last upgrade of a chaincode invalidates its other upgrades and all its calls in the block, before and after it. */
export function markUpgradeConflicts(
  transactions: readonly CheckedTransaction[],
  upgrades: Upgrades,
  results: ValidationResult[],
): void {
  const last = new Map(Array.from(upgrades, ([index, name]) => [name, index]));
  for (const [index, { written }] of transactions.entries()) {
    const name = upgrades.get(index) ?? (results[index]?.code === Code.VALID ? written?.chaincode : undefined);
    const upgrade = name === undefined ? undefined : last.get(name);
    if (upgrade !== undefined && upgrade !== index) {
      const reason = `transaction ${upgrade} of this block upgrades chaincode ${name}`;
      results[index] = invalid(Code.CHAINCODE_VERSION_CONFLICT, reason);
    }
  }
}
