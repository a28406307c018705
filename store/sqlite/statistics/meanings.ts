import { BoundedMap } from '#base/boundedMap.ts';
import { callKey, kindOf, type TraceKind } from '../../core/statistics/traceCounts.ts';
import type { Shapes } from '../shapes.ts';

/** A row of `edges`. */
export interface Calls {
  /** `key` is null if the caller is unknown. */
  readonly own: readonly { readonly key: string | null; readonly hasFailed: boolean }[];
  readonly block: Calls | null;
}

/** Keeps what the keys of shapes and edges stand for in statistics. */
export class Meanings {
  readonly #shapes: Shapes;
  readonly #kinds = new BoundedMap<number, TraceKind>(50_000);
  readonly #calls = new BoundedMap<number, Calls>(10_000);
  // Many shapes share a kind, and many edges a call.
  readonly #sharedKinds = new BoundedMap<string, TraceKind>(50_000);
  readonly #sharedKeys = new BoundedMap<string, string>(50_000);

  constructor(shapes: Shapes) {
    this.#shapes = shapes;
  }

  kindOf(shape: number): TraceKind {
    return this.#kinds.get(shape) ?? keep(this.#kinds, shape, this.#readKind(shape));
  }

  callsOf(edges: number): Calls {
    return this.#calls.get(edges) ?? keep(this.#calls, edges, this.#readCalls(edges));
  }

  #readKind(shape: number): TraceKind {
    const kind = kindOf(this.#shapes.outline(shape));
    const json = JSON.stringify(kind);
    return this.#sharedKinds.get(json) ?? keep(this.#sharedKinds, json, kind);
  }

  #readCalls(edges: number): Calls {
    const { own, block } = this.#shapes.edgeParts(edges);
    const shared = (key: string) => this.#sharedKeys.get(key) ?? keep(this.#sharedKeys, key, key);
    return {
      own: own.map(([point, from, to, failed]) => ({
        key: from === null ? null : shared(callKey(point, from, to)),
        hasFailed: failed === 1,
      })),
      block: block === null ? null : this.callsOf(block),
    };
  }
}

function keep<Key, Value>(known: BoundedMap<Key, Value>, key: Key, value: Value): Value {
  known.set(key, value);
  return value;
}
