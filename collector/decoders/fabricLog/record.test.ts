import { expect, it } from 'vitest';
import { blockNumberOf, isReachable, prefixOf, statusOf, txIdOf } from './record.ts';

it.each<
  readonly [
    what: string,
    read: (text: string | undefined) => unknown,
    valid: readonly string[],
    others: readonly string[],
  ]
>([
  ['transaction ID', txIdOf, ['a', 'a'.repeat(256)], ['', 'a'.repeat(257)]],
  ['prefix of one', prefixOf, ['aaaa', 'a'.repeat(63), '😀'.repeat(4)], ['aaa', 'a'.repeat(64), '😀😀']],
  [
    'block number',
    (text) => blockNumberOf(text)?.toString(),
    ['0', '9007199254740991'],
    ['', '-1', 'x', '9007199254740992', '1'.repeat(17)],
  ],
  ['status', (text) => statusOf(text)?.toString(), ['0', '200', '999999999'], ['', 'OK', '1000000000']],
])('accepts a %s only within its limits', (_, read, valid, others) => {
  expect(valid.map(read)).toEqual(valid);
  expect([...others, undefined].map(read)).toEqual([...others, undefined].map(() => undefined));
});

it('accepts only addresses that other nodes can reach', () => {
  const addresses = [
    'peer0:7051',
    '10.0.0.1:7051',
    '[::1]:7051',
    'peer0',
    'peer0:0',
    '0.0.0.0:7051',
    '[::]:7051',
    ':::7051',
    ':7051',
  ];
  expect(addresses.filter(isReachable)).toEqual(addresses.slice(0, 3));
});
