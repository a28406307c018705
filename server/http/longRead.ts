/**
 * Declares that the work of a handler can grow with the store. It then waits in a queue, and may run in a worker thread. In every thread,
 * such a handler gets a copy of its input, no HTTP request, and only the store and the contents as its context. It must not read
 * incidents, which a worker would derive again.
 */
export interface LongRead {
  /** `ledger` if it needs the ledger index. */
  readonly reads: 'store' | 'ledger';
  /** The `import.meta.url` of the module that declares the handler. A worker loads only the modules that it needs. */
  readonly module: string;
}

interface Declared {
  readonly id: string;
  readonly long?: LongRead | undefined;
}

const declared = new Map<string, Declared>();

/** Remembers a handler if it is long. A worker finds the handler by loading its module, even if the module does not export it. */
export function rememberIfLong<Handler extends Declared>(handler: Handler): Handler {
  if (handler.long !== undefined) {
    if (declared.has(handler.id)) {
      throw new TypeError(`The long read ${handler.id} is declared twice`);
    }
    declared.set(handler.id, handler);
  }
  return handler;
}

/** The long handlers of the modules that this thread has loaded, by their IDs, in the order of loading. */
export const declaredLongReads = (): ReadonlyMap<string, Declared> => declared;
