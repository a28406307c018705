import { compareKeys, sortedKeys } from '#fabric/state/keyOrder.ts';
import type { Height } from '#fabric/state/height.ts';
import type { StateReader } from '#fabric/state/stateReader.ts';
import type { StateUpdates } from '#fabric/state/stateUpdates.ts';

export interface PresentKey {
  readonly key: string;
  readonly version: Height;
}

/**
 * The keys of a range as they are after the valid transactions earlier in the block: the committed state, overlaid with the block's
 * updates. `includeEnd` adds the end key itself as the last one (core/ledger/kvledger/txmgmt/validation/combined_iterator.go).
 */
export async function* combinedRange(
  state: Pick<StateReader, 'get' | 'range'>,
  updates: StateUpdates,
  namespace: string,
  start: string,
  end: string,
  includeEnd: boolean,
): AsyncGenerator<PresentKey, void> {
  const changed = updates.public.get(namespace);
  const written = sortedKeys(changed?.keys() ?? [])
    .filter((key) => compareKeys(key, start) >= 0 && (end === '' || compareKeys(key, end) < 0))
    .flatMap((key) => {
      const { value, version } = changed!.get(key)!;
      return value === null ? [] : [{ key, version }];
    });
  let next = 0;
  for await (const { key, version } of state.range(namespace, start, end)) {
    while (next < written.length && compareKeys(written[next]!.key, key) <= 0) {
      yield written[next++]!;
    }
    if (changed?.has(key) !== true) {
      yield { key, version };
    }
  }
  yield* written.slice(next);
  if (includeEnd) {
    const last = updates.getPublic(namespace, end) ?? (await state.get(namespace, end));
    if (last !== null && last.value !== null) {
      yield { key: end, version: last.version };
    }
  }
}
