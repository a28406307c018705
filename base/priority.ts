import { AsyncLocalStorage } from 'node:async_hooks';

const IS_LOW = new AsyncLocalStorage<boolean>();

/** Runs a query that may take long. A store may delay it, and all work that it starts, to keep capacity for other work. */
export const withLowPriority = <T>(work: () => T): T => IS_LOW.run(true, work);

/** Restores normal priority for shared work that a low-priority query may start, and that the verdict or alerts then wait for. */
export const withNormalPriority = <T>(work: () => T): T => IS_LOW.run(false, work);

export const hasLowPriority = (): boolean => IS_LOW.getStore() === true;
