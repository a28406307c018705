import { bisect } from '#base/bisect.ts';
import type { Ledger } from '../history/ledger.ts';
import type { BlockConnection } from './blockConnection.ts';

const BLOCK_TIMEOUT_MS = 30_000;

/** The ledger behind a connection. Its requests fail once the connection is closed. */
export function deliveredLedger(connection: BlockConnection, about: Omit<Ledger, 'blocks' | 'counter'>): Ledger {
  const { channel } = about;
  return {
    ...about,
    counter: 'deliveredBlocks',
    async *blocks(first, last, signal) {
      const range = (from: number, to: number, headersOnly = false) =>
        connection.range({ channel, from, to, headersOnly, signal }, BLOCK_TIMEOUT_MS);
      let isEmpty = true;
      for await (const block of range(first, last)) {
        isEmpty = false;
        yield block;
      }
      // A peer that joined from a snapshot does not report its first block, so search for it.
      const has = async (number: number) => (await Array.fromAsync(range(number, number, true))).length > 0;
      if (isEmpty && first < last && (await has(last))) {
        yield* range(await bisect(first + 1, last - 1, has), last);
      }
    },
  };
}
