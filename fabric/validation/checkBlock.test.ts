import { common } from '@hyperledger/fabric-protos';
import { expect, it } from 'vitest';
import { ApplicationCapabilities } from '#fabric/channel/capabilities.ts';
import { type BlockModules, checkBlock } from './checkBlock.ts';
import type { CheckedTransaction } from '#fabric/validation/checkSignatures.ts';
import { Code, invalid, VALID } from '#fabric/validation/validationResult.ts';

const { CONFIG, ENDORSER_TRANSACTION } = common.HeaderType;
const REFUSED = invalid(Code.BAD_PAYLOAD, 'refused before');

/** Creates a transaction that has passed every check except the one for duplicate IDs. */
const checked = (type: number, txId: string, result = VALID): CheckedTransaction =>
  ({ type, txId, result, written: null, endorsers: null }) as unknown as CheckedTransaction;

const modules = {
  state: {},
  bundle: { applicationCapabilities: new ApplicationCapabilities(['V2_0']) },
  blocks: { hasTxIds: async (txIds: readonly string[]) => txIds.map((txId) => txId === 'old') },
} as unknown as BlockModules;

// The cases follow Fabric's txvalidator/v20/validator.go: `checkTxIdDupsLedger` and `markTXIdDuplicates`.
it.each<readonly [what: string, transactions: readonly CheckedTransaction[], codes: readonly number[]]>([
  ['an ID of the ledger', [checked(ENDORSER_TRANSACTION, 'old')], [Code.DUPLICATE_TXID]],
  [
    'an ID twice in the block',
    [checked(ENDORSER_TRANSACTION, 'new'), checked(ENDORSER_TRANSACTION, 'new')],
    [Code.VALID, Code.DUPLICATE_TXID],
  ],
  [
    'after one that was refused',
    [checked(ENDORSER_TRANSACTION, 'new', REFUSED), checked(ENDORSER_TRANSACTION, 'new')],
    [Code.BAD_PAYLOAD, Code.VALID],
  ],
  ['of one that was refused already', [checked(ENDORSER_TRANSACTION, 'old', REFUSED)], [Code.BAD_PAYLOAD]],
  [
    'of configurations, whose IDs do not count',
    [checked(CONFIG, 'old'), checked(CONFIG, 'old')],
    [Code.VALID, Code.VALID],
  ],
  ['none', [], []],
])('checks for duplicate transaction IDs: %s', async (_what, transactions, codes) => {
  expect((await checkBlock(transactions, modules)).map(({ code }) => code)).toEqual(codes);
});
