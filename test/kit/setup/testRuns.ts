/** `TEST_RUNS` asks for the long form of tests that try many cases. */
export const IS_LONG = process.env['TEST_RUNS'] !== undefined;

/** How many cases or rounds a costly test tries: all of them in its long form, otherwise a quarter. */
export function runs(all: number): number {
  return IS_LONG ? all : Math.ceil(all / 4);
}

/** The cases of a costly matrix: all of them in its long form, otherwise every `step`-th, beginning at `first`. */
export function sampled<T>(all: readonly T[], step: number, first = 0): T[] {
  return all.filter((_, index) => IS_LONG || index % step === first);
}
