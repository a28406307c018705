import { inBatches } from '#base/inBatches.ts';
import type { UserStore } from '#store/traceStore.ts';
import { type KeyPolicy, MAX_KEY_POLICIES, NO_KEY_POLICY, NOT_LOOKED_UP } from '#trace/keys/keyPolicy.ts';
import type { KeyChange, KeyInChannel, KeySet } from '#trace/keys/keySet.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import type { TraceSummary } from '#trace/trace.ts';

/** The policies of a call's keys need a lookup at that call's position, so only some calls of each kind get one. */
const MAX_LOOKUPS = { ofKind: 10, calls: 300, keys: 5000, atOnce: 10 };
/** The number of keys whose present policy is looked up. */
const MAX_GUARDED = 1000;

type KeyedCall = TraceSummary & { readonly keys: KeySet | undefined };

/** A written key, with the policy of its own that it had before the write. */
export type WrittenKey = KeyChange & { readonly own: KeyPolicy };

/** Returns the first item of each list, then the second of each, and so on. */
function inTurns<T>(lists: readonly (readonly T[])[]): T[] {
  const ranked = lists.flatMap((list) => list.map((item, rank) => ({ item, rank })));
  return ranked.toSorted((a, b) => a.rank - b.rank).map(({ item }) => item);
}

/** Items at even distances, the last one first. */
function spread<T>(items: readonly T[], max: number): T[] {
  const length = Math.min(max, items.length);
  return Array.from({ length }, (_, n) => items.at(-1 - Math.floor((n * items.length) / length))!);
}

function kindOf({ chaincode, function: called, creator, endorsers, keys }: KeyedCall): string {
  const writes = keys!.writes.map((one) => [one.namespace, one.collection, one.action, one.policy?.change].join());
  const organizations = endorsers.map((id) => mspIdOf(id) ?? '').toSorted();
  return JSON.stringify([chaincode, called, mspIdOf(creator ?? ''), organizations, [...new Set(writes)].toSorted()]);
}

const nameOf = ({ namespace, collection, key }: KeyInChannel): string => JSON.stringify([namespace, collection, key]);

async function lookUp(store: UserStore, { channel, block, index, reads, writes }: KeySet): Promise<WrittenKey[]> {
  const policies = await store.keyPolicies(channel, writes.slice(0, MAX_KEY_POLICIES), { block, index });
  // A key that did not exist had no policy, whichever blocks FTL lacks.
  const absent = new Set(reads.filter(({ version }) => version === null).map(nameOf));
  return writes.map((key, n) => withOwn(key, absent.has(nameOf(key)) ? NO_KEY_POLICY : (policies[n] ?? NOT_LOOKED_UP)));
}

const withOwn = (key: KeyChange, own: KeyPolicy): WrittenKey => ({ ...key, own });

/**
 * The keys that each call wrote, with their policies at that time. Today's policies would be wrong for a function that creates a key and
 * gives it a policy. A call that is not looked up gets the keys of another call of its kind.
 */
export async function readWrittenKeys(
  store: UserStore,
  calls: readonly KeyedCall[],
): Promise<Map<KeyedCall, readonly WrittenKey[]>> {
  const writing = calls.filter(({ keys }) => keys !== undefined && keys.writes.length > 0);
  const kinds = [...Map.groupBy(writing, kindOf).values()].toSorted((a, b) => b.length - a.length);
  let count = 0;
  const samples = inTurns(kinds.map((alike) => spread(alike, MAX_LOOKUPS.ofKind)))
    .slice(0, MAX_LOOKUPS.calls)
    .filter(({ keys }) => (count += keys!.writes.length) <= MAX_LOOKUPS.keys);
  const written = new Map<KeyedCall, readonly WrittenKey[]>();
  for await (const some of inBatches(samples, MAX_LOOKUPS.atOnce)) {
    await Promise.all(some.map(async (call) => written.set(call, await lookUp(store, call.keys!))));
  }
  for (const alike of kinds) {
    const known = alike.filter((call) => written.has(call)).map((call) => written.get(call)!);
    for (const [n, call] of alike.filter((one) => !written.has(one)).entries()) {
      written.set(call, known[n % known.length] ?? call.keys!.writes.map((key) => withOwn(key, NOT_LOOKED_UP)));
    }
  }
  return written;
}

/** A key that has a policy of its own now. */
export type GuardedKey = KeyInChannel & { readonly own: KeyPolicy };

/** The keys that the calls show to have had a policy, and that still have one before block `until`. Each policy gets its turn. */
export async function readGuardedKeys(
  store: UserStore,
  channel: string,
  calls: readonly (KeyedCall & { readonly written: readonly WrittenKey[] })[],
  until: number,
): Promise<GuardedKey[]> {
  const latest = new Map<string, { readonly key: KeyInChannel; readonly policy: string }>();
  const note = ({ namespace, collection, key }: KeyInChannel, expression: string | null | undefined) =>
    expression &&
    latest.set(nameOf({ namespace, collection, key }), {
      key: { namespace, collection, key },
      policy: `${namespace} ${expression}`,
    });
  new Set(calls.map(({ written }) => written)).forEach((keys) => keys.forEach((key) => note(key, key.own.expression)));
  calls.forEach(({ keys }) => keys?.writes.forEach((key) => note(key, key.policy?.expression)));
  const byPolicy = Map.groupBy([...latest.values()].toReversed(), ({ policy }) => policy);
  const asked = inTurns([...byPolicy.values()]).slice(0, MAX_GUARDED);
  const guarded: GuardedKey[] = [];
  for await (const some of inBatches(asked, MAX_KEY_POLICIES)) {
    const keys = some.map(({ key }) => key);
    const policies = await store.keyPolicies(channel, keys, until < Infinity ? { block: until, index: 0 } : undefined);
    guarded.push(...keys.map((key, n) => Object.assign({ own: policies[n]! }, key)));
  }
  return guarded.filter(({ own }) => own.expression !== null);
}
