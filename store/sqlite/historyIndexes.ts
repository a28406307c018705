import { steppedIndex, type SteppedIndex } from './steppedIndex.ts';
import { IS_ODD_ID } from './txId.ts';

/** The keys of a small chaincode beside a large one. The rest of the primary key, the name, follows the scope. */
export const KEYS_BY_SCOPE = steppedIndex({ name: 'key_name_scope', table: 'key_name', columns: 'scope', key: 'name' });

/** Without them, some statements read a whole table, with the same result. They are built in this order. */
export const HISTORY_INDEXES: readonly SteppedIndex[] = [
  // The blocks of a quiet channel beside a busy one.
  steppedIndex({ name: 'block_channel', table: 'block', columns: 'channel, number' }),
  // The IDs that a word can be part of.
  steppedIndex({ name: 'tx_odd', table: 'tx', columns: 'id', where: IS_ODD_ID }),
  KEYS_BY_SCOPE,
  // What retention examines.
  steppedIndex({ name: 'block_base', table: 'block', columns: 'base' }),
  steppedIndex({ name: 'tx_base', table: 'tx', columns: 'base' }),
  steppedIndex({ name: 'loose_time', table: 'loose', columns: 'time', key: 'id' }),
];
