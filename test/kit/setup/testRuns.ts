/** `TEST_RUNS` asks for the long form of tests that try many cases. */
export const IS_LONG = process.env['TEST_RUNS'] !== undefined;

/** How many cases or rounds a costly test tries: all of them in its long form, otherwise a quarter. */
export function runs(all: number): number {
  return IS_LONG ? all : Math.ceil(all / 4);
}
