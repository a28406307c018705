import { z } from 'zod';
import { inBatches } from '#base/inBatches.ts';
import { ranked, ranking } from '#trace/behaviour/activity.ts';
import type { KeyReader } from '#trace/keys/keyReader.ts';
import { DIRECTIONS } from '#trace/keys/provenance.ts';
import type { TraceKey } from '#trace/search/traceQuery.ts';

/** The number of followed transactions is limited, because each takes two store queries. */
export const MAX_FOLLOWED = 40;
const AT_ONCE = 5;

export const Counterparts = ranking(
  z.object({
    identity: z.string(),
    sources: z.int().describe('Number of the transactions that read a value written by this identity'),
    readers: z.int().describe('Number of the transactions whose writes this identity read'),
  }),
).extend({ transactions: z.int().describe('Number of the newest valid transactions that were followed') });
type Counterparts = z.infer<typeof Counterparts>;

/** The other clients that wrote keys which these transactions read, or read keys which they wrote. */
export async function counterpartsOf(
  store: Pick<KeyReader, 'provenance'>,
  keys: readonly TraceKey[],
  isOwn: (identity: string) => boolean,
): Promise<Counterparts> {
  const found = new Map<string, Counterparts['items'][number]>();
  for await (const some of inBatches(keys, AT_ONCE)) {
    const steps = await Promise.all(
      some.flatMap((key) => DIRECTIONS.map((direction) => store.provenance(key, direction))),
    );
    for (const { direction, links } of steps.filter((step) => step !== null)) {
      // Links through `_lifecycle` are left out, because reading a chaincode definition is not an interaction between clients.
      const others = links.filter(({ namespace }) => namespace !== '_lifecycle').flatMap((link) => link.transactions);
      for (const identity of new Set(others.map(({ creator }) => creator))) {
        if (identity !== null && !isOwn(identity)) {
          const counts = found.get(identity) ?? { identity, sources: 0, readers: 0 };
          found.set(identity, counts);
          counts[direction]++;
        }
      }
    }
  }
  return { ...ranked([...found.values()], ({ sources, readers }) => sources + readers), transactions: keys.length };
}
