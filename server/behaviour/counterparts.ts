import { z } from 'zod';
import { getOrMake } from '#base/getOrMake.ts';
import { inBatches } from '#base/inBatches.ts';
import { ranked, ranking } from '#trace/behaviour/activity.ts';
import type { KeyReader } from '#trace/keys/keyReader.ts';
import { DIRECTIONS, type Provenance, type ProvenanceLink } from '#trace/keys/provenance.ts';
import type { TraceKey } from '#trace/search/traceQuery.ts';
import type { KeyInChannel } from '#trace/keys/keySet.ts';

/** The number of followed transactions is limited, because each takes two store queries. */
export const MAX_FOLLOWED = 40;
const AT_ONCE = 5;
/** A version that this many valid transactions have read is a setting, such as a token's name. A balance changes with each use. */
export const SETTING_READERS = 3;
/** The readers of a value are looked up for at most this many writers. */
const MAX_WRITERS = 40;

type Store = Pick<KeyReader, 'provenance' | 'keySets'>;

export const Counterparts = ranking(
  z.object({
    identity: z.string(),
    sources: z.int().describe('Number of the transactions that read a value written by this identity'),
    readers: z.int().describe('Number of the transactions whose writes this identity read'),
  }),
).extend({ transactions: z.int().describe('Number of the newest valid transactions that were followed') });
type Counterparts = z.infer<typeof Counterparts>;

/** The other clients that wrote keys which these transactions read, or read keys which they wrote, except for settings. */
export async function counterpartsOf(
  store: Store,
  keys: readonly TraceKey[],
  isOwn: (identity: string) => boolean,
): Promise<Counterparts> {
  const found = new Map<string, Counterparts['items'][number]>();
  const ofWriters = new Map<string, Promise<Provenance | null>>();
  for await (const some of inBatches(keys, AT_ONCE)) {
    const steps = await Promise.all(
      some.flatMap((key) => DIRECTIONS.map((direction) => store.provenance(key, direction))),
    );
    for (const step of steps.filter((one) => one !== null)) {
      const others = (await interactions(store, step, ofWriters)).flatMap((link) => link.transactions);
      for (const identity of new Set(others.map(({ creator }) => creator))) {
        if (identity !== null && !isOwn(identity)) {
          const counts = found.get(identity) ?? { identity, sources: 0, readers: 0 };
          found.set(identity, counts);
          counts[step.direction]++;
        }
      }
    }
  }
  return { ...ranked([...found.values()], ({ sources, readers }) => sources + readers), transactions: keys.length };
}

const isSetting = ({ transactions: readers }: ProvenanceLink): boolean =>
  readers.filter(({ code }) => code === 'VALID').length >= SETTING_READERS;

const isSameKey = (a: KeyInChannel, b: KeyInChannel): boolean =>
  a.key === b.key && a.namespace === b.namespace && a.collection === b.collection;

/** Leaves out chaincode definitions and settings, because reading them is not an interaction between clients. */
async function interactions(
  store: Store,
  { channel, transaction, direction, links }: Provenance,
  ofWriters: Map<string, Promise<Provenance | null>>,
): Promise<ProvenanceLink[]> {
  const ofApplications = links.filter(
    ({ namespace, transactions }) => namespace !== '_lifecycle' && transactions.length > 0,
  );
  if (direction === 'readers' || ofApplications.length === 0) {
    return ofApplications.filter((link) => !isSetting(link));
  }
  const [own] = await store.keySets([{ channel, txId: transaction.txId }]);
  const readsSetting = async (link: ProvenanceLink) => {
    const { txId } = link.transactions[0]!;
    const name = `${channel} ${txId}`;
    if (
      own?.writes.some((write) => isSameKey(write, link)) ||
      (ofWriters.size >= MAX_WRITERS && !ofWriters.has(name))
    ) {
      return false;
    }
    const ofWriter = await getOrMake(ofWriters, name, () => store.provenance({ channel, txId }, 'readers'));
    return ofWriter?.links.some((one) => isSameKey(one, link) && isSetting(one)) === true;
  };
  const areSettings = await Promise.all(ofApplications.map(readsSetting));
  return ofApplications.filter((_, n) => !areSettings[n]);
}
