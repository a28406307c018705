import { BoundedMap } from '#base/boundedMap.ts';
import { getOrMake } from '#base/getOrMake.ts';
import type { Cause } from '../causes/cause.ts';
import { findCause } from '../causes/findCause.ts';

const CAUSES = new BoundedMap<string, Cause | null>(50_000);

/** `findCause` with a cache, because the same messages are judged every few seconds. */
export function causeOf(message: string, release?: string): Cause | null {
  const key = release === undefined ? message : `${release}\0${message}`;
  return getOrMake(CAUSES, key, () => findCause(message, release));
}
