import { AsyncLocalStorage } from 'node:async_hooks';

const IS_LOW = new AsyncLocalStorage<boolean>();

/** For a question that may take long. A store may let it wait, with everything that it starts, to keep room for other work. */
export const withLowPriority = <T>(work: () => T): T => IS_LOW.run(true, work);

/** For shared work that such a question may start, and that the verdict or alerts then wait for. */
export const withNormalPriority = <T>(work: () => T): T => IS_LOW.run(false, work);

export const hasLowPriority = (): boolean => IS_LOW.getStore() === true;
