import { expect, test } from 'vitest';
import { firstGroups, groupOrder } from './groupOrder.ts';

const group = (chaincode: string | null, count: number, failed = 0) => ({ chaincode, count, submitted: count, failed });

test('lists the chaincodes of applications before system chaincodes, unless the system chaincodes failed', () => {
  const groups = [group('_lifecycle', 7), group(null, 3), group('basic', 1), group('qscc', 2, 1)];
  expect(groupOrder(groups).map(({ chaincode }) => chaincode)).toEqual(['qscc', 'basic', '_lifecycle', null]);
});

test('lists unknown functions after all known functions, but keeps a row for their failures', () => {
  const groups = [
    { ...group('basic', 90, 90), function: null },
    { ...group('basic', 50), function: 'Read' },
    { ...group('basic', 50, 2), function: 'Update' },
  ];
  expect(groupOrder(groups).map((one) => one.function)).toEqual(['Update', 'Read', null]);
  expect(firstGroups(groups, 2).map((one) => one.function)).toEqual(['Update', null]);
});
