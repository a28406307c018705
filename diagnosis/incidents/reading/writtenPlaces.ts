import { MAX_KEY_POLICIES } from '#trace/keys/keyPolicy.ts';
import { recordedKeys } from '#trace/keys/recordedKeys.ts';
import type { WholeReader } from '#trace/reader.ts';
import { withMostKeys } from '#trace/record/keyLimits.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { TraceSummary } from '#trace/trace.ts';
import type { WrittenPlace } from '../../signals/endorsements.ts';

/** Where a transaction wrote, with the keys' own policies. Undefined if its block was not collected. */
export async function readWrittenPlaces(
  store: WholeReader,
  { channel, block }: TraceSummary,
  records: readonly StoredRecord[],
): Promise<WrittenPlace[] | undefined> {
  const ftl = withMostKeys(records.map(({ record }) => record.ftl));
  if (ftl === undefined || block === null || block.index === null) {
    return undefined;
  }
  const keys = recordedKeys(ftl).writes.slice(0, MAX_KEY_POLICIES);
  const policies = await store.keyPolicies(channel, keys, { block: block.number, index: block.index });
  const places = keys.map(({ namespace, collection }, n) => ({ namespace, collection, own: policies[n]! }));
  return [...new Map(places.map((place) => [JSON.stringify(place), place])).values()];
}
