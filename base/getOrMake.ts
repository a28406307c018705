/** A `Map`, a `WeakMap` or a cache. */
interface MapLike<K, V> {
  get(key: K): V | undefined;
  set(key: K, value: V): unknown;
}

/** Returns the value of a key in a map. If there is none, creates and inserts it. */
export function getOrMake<K, V>(map: MapLike<K, V>, key: K, make: () => NoInfer<V>): V {
  let found = map.get(key);
  if (found === undefined) {
    found = make();
    map.set(key, found);
  }
  return found;
}

/** Adds a value to the list of a key. A new list is created with its value, because a push would reserve room for 17 elements. */
export function appendTo<K, V>(lists: Map<K, V[]>, key: K, value: V): void {
  const list = lists.get(key);
  if (list === undefined) {
    lists.set(key, [value]);
  } else {
    list.push(value);
  }
}
