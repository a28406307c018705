import type { z } from 'zod';
import { inBatches } from '#base/inBatches.ts';
import { MAX_KEY_POLICIES, type PolicyGap } from '#trace/keys/keyPolicy.ts';
import type { ListedKey } from '#trace/keys/keyHistory.ts';
import type { TraceReader } from '#trace/reader.ts';
import { blocksMissingSinceDefinition, policyOfKey } from './policyOfKey.ts';
import type { KeyList, KeyListQuery, PolicyOfKey } from './schemas.ts';

/** A page of the keys that were written, on request with the endorsement policy of each. */
export async function keyList(
  store: TraceReader,
  { chaincode, exact, policies, system, ...query }: z.output<typeof KeyListQuery>,
): Promise<z.output<typeof KeyList>> {
  const { items, next } = await store.keys({
    ...query,
    namespace: chaincode,
    isWhole: exact === 'true',
    withoutSystem: system === 'false',
  });
  const found = new Map<ListedKey, { readonly policy: z.output<typeof PolicyOfKey> }>();
  for (const [channel, keys] of Map.groupBy(policies === 'true' ? items : [], (one) => one.channel)) {
    const history = await store.channelHistory(channel);
    const missing = new Map<string, PolicyGap | undefined>();
    for (const namespace of new Set(keys.map((key) => key.namespace))) {
      missing.set(namespace, await blocksMissingSinceDefinition(store, history, { channel, namespace }, Infinity));
    }
    for await (const some of inBatches(keys, MAX_KEY_POLICIES)) {
      const own = await store.keyPolicies(channel, some);
      some.forEach((key, n) =>
        found.set(key, { policy: policyOfKey(history, key, own[n]!, Infinity, missing.get(key.namespace)) }),
      );
    }
  }
  return { items: items.map((key) => Object.assign({}, key, found.get(key))), next };
}
