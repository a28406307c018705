import { expect, test } from 'vitest';
import { recordsOf } from './recordSources.ts';

test('lets other work run between the pages of a store that answers without waiting', async () => {
  const order: string[] = [];
  setImmediate(() => order.push('other'));
  const exportRecords = async (after: string | null) => {
    order.push('page');
    return { records: [], next: after === null ? 'second' : null };
  };
  await Array.fromAsync(recordsOf({ exportRecords }));
  expect(order).toEqual(['page', 'other', 'page']);
});
