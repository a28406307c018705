/** A fixed measurement for a `NodeClient`, so that the load of the test's machine cannot change how a timeout is judged. */
export const starvedIf = (isStarved: () => boolean) => () => ({ isStarved: isStarved(), [Symbol.dispose]() {} });

export const NEVER_STARVED = starvedIf(() => false);
