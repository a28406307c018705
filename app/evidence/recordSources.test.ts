import { expect, test } from 'vitest';
import { recordsOf } from './recordSources.ts';

test('yields to the event loop between pages when the store responds synchronously', async () => {
  const order: string[] = [];
  setImmediate(() => order.push('other'));
  const exportRecords = async (after: string | null) => {
    order.push('page');
    return { records: [], next: after === null ? 'second' : null };
  };
  await Array.fromAsync(recordsOf({ exportRecords }));
  expect(order).toEqual(['page', 'other', 'page']);
});
