import { z } from 'zod';
import { compareLedgers } from '#diagnosis/ledgers/compareLedgers.ts';
import { LedgerComparison } from '#diagnosis/ledgers/ledgerComparison.ts';
import { channelNotices } from '../names/knownNames.ts';
import { NAME_NOTICES, STRICT } from '../names/nameNotices.ts';
import { jsonOperation } from '../http/operation.ts';

export const LedgerList = z.object({ items: z.array(LedgerComparison), ...NAME_NOTICES });
const LedgerListQuery = z.strictObject({ channel: z.string().max(249).optional(), ...STRICT });

const PEERS = ['Org1MSP/peer0.org1.example.com', 'Org2MSP/peer0.org2.example.com'] as const;

export const listLedgers = jsonOperation({
  id: 'listLedgers',
  shows: 'records',
  path: '/api/v1/ledgers',
  tag: 'network',
  summary: 'Whether the peers of each channel have the same ledger',
  description: `Compares the commit hashes that the peers recorded. A commit hash covers the validation codes and state changes of all blocks so far, so peers with the same commit hash had the same state. Later changes to a peer’s files are not detected.

\`state\` is \`same\` only if the commit hashes of all the channel’s peers are known and equal up to block \`upTo\`. It is \`partly_known\` if the known hashes are equal, and \`unknown\` if fewer than two can be compared. \`different\` means that nodes recorded conflicting hashes or validation codes; \`conflict\` has the first such block, as in the findings \`block_hash_diverges\` and \`codes_diverge\`.`,
  query: LedgerListQuery,
  answer: {
    name: 'LedgerList',
    schema: LedgerList,
    description: 'The channels',
    example: {
      items: [
        {
          channel: 'mychannel',
          height: 5,
          state: 'same',
          upTo: { number: 4, at: '2026-11-21T00:20:43.541870Z' },
          conflict: null,
          peers: PEERS.map((id) => ({
            id,
            lastBlock: 4,
            ledger: 'same' as const,
            reason: null,
            progress: 'current' as const,
            blocksBehind: 0,
            lacksSince: null,
          })),
        },
      ],
    },
  },
  exampleQuery: 'channel=mychannel',
  async handle({ query }, { store }) {
    const items = await compareLedgers(store, query.channel);
    return { body: { items, ...(await channelNotices(store, query, items.length === 0)) } };
  },
});
