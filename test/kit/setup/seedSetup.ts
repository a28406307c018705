import { configureGlobal } from 'fast-check';

/**
 * Property-based tests try the same cases in every run, so that a failure is caused by a code change. TEST_SEED selects other cases, and is
 * a number or `random`.
 */
const given = process.env['TEST_SEED'] ?? '1';
if (given !== 'random') {
  configureGlobal({ seed: Number(given) });
}
