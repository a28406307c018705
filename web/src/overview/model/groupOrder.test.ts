import { expect, test } from 'vitest';
import { groupOrder } from './groupOrder.ts';

const group = (chaincode: string | null, count: number, failed = 0) => ({ chaincode, count, submitted: count, failed });

test('lists the chaincodes of applications before system chaincodes, unless the system chaincodes failed', () => {
  const groups = [group('_lifecycle', 7), group(null, 3), group('basic', 1), group('qscc', 2, 1)];
  expect(groupOrder(groups).map(({ chaincode }) => chaincode)).toEqual(['qscc', 'basic', '_lifecycle', null]);
});
