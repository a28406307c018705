const ASKED = process.env['TEST_RUNS'];
if (ASKED !== undefined && !/^(?:all|[1-9]\d*)$/.test(ASKED)) {
  throw new Error(`TEST_RUNS must be "all" or a number of runs, but is "${ASKED}"`);
}

/** `TEST_RUNS` asks for the long form of tests that try many cases. */
export const IS_LONG = ASKED !== undefined;

const LONG_FACTOR = 4;

/** How many cases or rounds a costly test tries: all of them in its long form, otherwise a quarter. */
export function runs(all: number): number {
  return IS_LONG ? all : Math.ceil(all / LONG_FACTOR);
}

/**
 * How often a simulation runs. A number in `TEST_RUNS` suits one file only, because a run takes a millisecond in some simulations and
 * half a minute in others. So `all` multiplies the usual number of each.
 */
export function simulationRuns(usual: number): number {
  if (ASKED === undefined) {
    return usual;
  }
  return ASKED === 'all' ? usual * LONG_FACTOR : Number(ASKED);
}

/** The cases of a costly matrix: all of them in its long form, otherwise every `step`-th, beginning at `first`. */
export function sampled<T>(all: readonly T[], step: number, first = 0): T[] {
  return all.filter((_, index) => IS_LONG || index % step === first);
}
