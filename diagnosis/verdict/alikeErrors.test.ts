import { expect, test } from 'vitest';
import { alikeErrors } from './alikeErrors.ts';

const error = (node: string, message: string, second: number) => ({
  node,
  message,
  to: `2026-01-01T00:00:0${second}Z`,
  count: 2,
  isLast: second === 1,
});

test('lists a message of several nodes once, also if its numbers differ', () => {
  const errors = [
    error('orderer1', 'view 3 of node 1 has digest 0af3c2d1', 1),
    error('peer0', 'disk is full', 1),
    error('orderer2', 'view 12 of node 2 has digest e9b1aa07', 5),
    error('orderer2', 'view 13 of node 2 has digest 77c0f00d', 4),
  ];
  expect(alikeErrors(errors)).toEqual([
    {
      nodes: ['orderer1', 'orderer2'],
      message: errors[0]!.message,
      to: errors[2]!.to,
      differs: true,
      count: 6,
      isLast: false,
    },
    { nodes: ['peer0'], message: 'disk is full', to: errors[1]!.to, differs: false, count: 2, isLast: true },
  ]);
});

test.each([
  ['refused with status 403', 'refused with status 507'],
  ['refused on channel ch1', 'refused on channel ch2'],
])('keeps "%s" apart from "%s"', (first, second) => {
  expect(alikeErrors([error('peer0', first, 1), error('peer1', second, 1)])).toHaveLength(2);
});
