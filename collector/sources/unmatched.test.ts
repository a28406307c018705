import { expect, it } from 'vitest';
import { findUnmatched } from './unmatched.ts';

it('reports a path that a shell would have expanded', async () => {
  const [unmatched] = await findUnmatched(['~/logs/*.log']);
  expect(unmatched?.reason).toBe('~ is only supported by shells. Use the full path');
});
