import { expect, test } from 'vitest';
import { missingIds } from './missingIds.ts';

const [ID, OTHER] = ['be8ab01d'.repeat(8), '47c673c8'.repeat(8)];
const rows = [{ txId: ID }, { txId: 'bfda939f' }];

test('names each requested ID that has no row once', () => {
  expect(missingIds([ID, OTHER, OTHER], rows)).toEqual([OTHER]);
  expect(missingIds(['be8ab01d', 'bfda939f'.repeat(8)], rows)).toEqual([]);
});

test('reports no missing ID for a search for a single ID, because the empty list already says so', () => {
  expect(missingIds([OTHER], [])).toEqual([]);
  expect(missingIds(undefined, rows)).toEqual([]);
});
