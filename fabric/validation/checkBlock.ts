import { common } from '@hyperledger/fabric-protos';
import type { BlockReader } from '#fabric/blockFiles/blockReader.ts';
import { checkPolicies, type PolicyModules } from './policies/checkPolicies.ts';
import { markUpgradeConflicts, upgradesIn } from './policies/upgradeConflicts.ts';
import type { CheckedTransaction } from '#fabric/validation/checkSignatures.ts';
import { Code, invalid, VALID, type ValidationResult } from '#fabric/validation/validationResult.ts';

/** The inputs of checks that depend on earlier blocks. */
export interface BlockModules extends PolicyModules {
  readonly blocks: Pick<BlockReader, 'hasTxIds'>;
}

/**
 * Validates every transaction of a block, except for the versions that it read. Structure and signatures were checked before; the checks
 * here need the ledger. They run in Fabric's order, which decides the code if several would apply: duplicate ID in the ledger, chaincode
 * and writes, endorsement policies, duplicate ID in the block, an upgrade in the block.
 */
export async function checkBlock(
  transactions: readonly CheckedTransaction[],
  modules: BlockModules,
): Promise<readonly ValidationResult[]> {
  const duplicates = await committedBefore(transactions, modules.blocks);
  const results = transactions.map((one, index): ValidationResult => {
    if (one.result.code !== Code.VALID) {
      return one.result;
    }
    if (duplicates.has(index)) {
      return invalid(Code.DUPLICATE_TXID, `transaction ID ${one.txId} already exists in the ledger`);
    }
    return one.written?.result ?? VALID;
  });
  const toAsk = transactions.map((one, index) => (results[index]?.code === Code.VALID ? one : null));
  for (const [index, result] of (await checkPolicies(toAsk, modules)).entries()) {
    if (result.code !== Code.VALID) {
      results[index] = result;
    }
  }
  const { v20Validation, forbidDuplicateTxIdInBlock } = modules.bundle.applicationCapabilities;
  const upgrades = v20Validation ? null : upgradesIn(transactions, results);
  if (forbidDuplicateTxIdInBlock) {
    markDuplicatesInBlock(transactions, results);
  }
  if (upgrades !== null) {
    markUpgradeConflicts(transactions, upgrades, results);
  }
  return results;
}

async function committedBefore(
  transactions: readonly CheckedTransaction[],
  blocks: Pick<BlockReader, 'hasTxIds'>,
): Promise<ReadonlySet<number>> {
  const asked: number[] = [];
  for (const [index, one] of transactions.entries()) {
    if (one.result.code === Code.VALID && one.type === common.HeaderType.ENDORSER_TRANSACTION) {
      asked.push(index);
    }
  }
  const known = await blocks.hasTxIds(asked.map((index) => (transactions[index] as CheckedTransaction).txId));
  return new Set(asked.filter((_, position) => known[position] === true));
}

/** Marks transactions that repeat an ID within the block. The first valid transaction with the ID stays valid. */
function markDuplicatesInBlock(transactions: readonly CheckedTransaction[], results: ValidationResult[]): void {
  const seen = new Set<string>();
  for (const [index, { type, txId }] of transactions.entries()) {
    if (results[index]?.code !== Code.VALID || type !== common.HeaderType.ENDORSER_TRANSACTION) {
      continue;
    }
    if (seen.has(txId)) {
      results[index] = invalid(Code.DUPLICATE_TXID, `an earlier transaction in this block has the same ID ${txId}`);
    }
    seen.add(txId);
  }
}
