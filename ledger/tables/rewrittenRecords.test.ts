import { expect, test } from 'vitest';
import type { RecordWrite } from './contributions.ts';
import type { Tally } from './groupedSums.ts';
import { NO_VERSIONS } from './keyVersions.ts';
import { RewrittenRecords } from './rewrittenRecords.ts';

const scope = { channel: 'trade', chaincode: 'basic', function: null, event: null, field: 'write.v' };
const writeOf = (key: string): RecordWrite => ({
  id: key,
  chaincode: 'basic',
  key,
  items: [{ scope, values: [], amount: '5' }],
  figures: '5',
});

test('reports a record beyond the limit only if it has an earlier version', async () => {
  const tally: Tally = { count: 0, sum: null };
  const versions = {
    ...NO_VERSIONS,
    writesBefore: ({ key }: { key: string }) => ({ txIds: key === 'old' ? ['aa'] : [], hasUnknown: false }),
  };
  const records = new RewrittenRecords(
    () => tally,
    async () => versions,
    1,
  );
  for (const [n, key] of ['kept', 'new', 'old', 'kept'].entries()) {
    await records.add(writeOf(key), { channel: 'trade', block: 9 - n, index: 0 });
  }
  expect([tally.repeated, records.omissions()]).toEqual([
    '5',
    [
      { kind: 'repeated', count: 1 },
      { kind: 'earlier_record', count: 1 },
    ],
  ]);
});
