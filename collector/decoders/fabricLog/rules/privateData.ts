import type { TraceRecord } from '#trace/record/record.ts';
import type { Entry } from '../entry.ts';
import { blockNumberOf, makeRecord } from '../record.ts';
import { type LoggerRules, ofPeer, type Outcome } from '../rule.ts';
import type { FabricState } from '../state.ts';

/** Rules for missing private data that a peer is eligible for (gossip/privdata). */
export const privateDataRules: Readonly<Record<string, LoggerRules>> = {
  'gossip.privdata': ofPeer([
    // 2.2 to 2.4: "Could not fetch all 1 eligible…"; later: "Could not fetch (or mark to reconcile later) 1 eligible…".
    {
      starts: 'Could not fetch ',
      has: 'Will commit block with missing private write sets:[',
      multiline: true,
      apply: missing,
    },
  ]),
};

/** One write set per line: `txID: ID, seq: 0, namespace: NAME, collection: NAME`, with its hash in Fabric 2.4 and earlier. */
const WRITE_SET = /txID: (\S{1,256}), seq: (\d{1,9}), namespace: ([^\s,]{1,256}), collection: ([^\s,]{1,256})/g;

function missing(entry: Entry, state: FabricState): Outcome {
  const number = blockNumberOf(/ for block \[(\d+)\]/.exec(entry.message.slice(0, 300))?.[1]);
  const channel = entry.field('channel');
  if (number === undefined) {
    return 'unreadable';
  }
  const transactions = new Map<string, { index: number; collections: { namespace: string; collection: string }[] }>();
  for (const [, id, seq, namespace, collection] of entry.message.matchAll(WRITE_SET)) {
    const known = transactions.get(id as string) ?? { index: Number(seq), collections: [] };
    known.collections.push({ namespace: namespace as string, collection: collection as string });
    transactions.set(id as string, known);
  }
  return [...transactions].map(
    ([id, { index, collections }]): TraceRecord =>
      makeRecord(entry, state, 'private_data.missing', {
        ...(channel === undefined || channel === '' ? {} : { channel }),
        tx_id: id,
        block: { number },
        tx_index: index,
        collections: collections.toSorted((a, b) =>
          `${a.namespace}/${a.collection}`.localeCompare(`${b.namespace}/${b.collection}`),
        ),
        receiver: state.self(),
      }),
  );
}
