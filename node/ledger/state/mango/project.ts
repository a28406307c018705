import type { JsonObject } from '#fabric/state/couch/goJson.ts';
import { isValue, valueAt } from './values.ts';

/**
 * The requested fields of a document. Nested fields are in the order of the request, as CouchDB lists them, because a Go peer sorts only
 * the outermost names of a result.
 */
export function project(document: JsonObject, paths: readonly (readonly string[])[]): JsonObject {
  const result = new Map<string, unknown>();
  for (const path of paths) {
    const value = valueAt(document, path);
    let parent = isValue(value) ? result : null;
    for (const name of path.slice(0, -1)) {
      if (parent?.has(name) === false) {
        parent.set(name, new Map());
      }
      const next: unknown = parent?.get(name);
      // Descend only into maps, which were created here. Any other object is part of the document, and already contains the value.
      parent = next instanceof Map ? (next as Map<string, unknown>) : null;
    }
    parent?.set(path.at(-1) as string, value);
  }
  return Object.fromEntries(result);
}
