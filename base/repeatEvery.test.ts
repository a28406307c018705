import { expect, test } from 'vitest';
import { repeatEvery } from './repeatEvery.ts';

test('continues after errors, and does not report an error that follows the abort', async () => {
  const ending = new AbortController();
  const errors: unknown[] = [];
  const fail = async () => {
    if (errors.length === 2) {
      ending.abort();
    }
    throw new Error('closed');
  };
  await repeatEvery(0, ending.signal, fail, (error) => errors.push(error));
  expect(errors).toHaveLength(2);
});
