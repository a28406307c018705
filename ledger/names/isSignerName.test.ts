import { expect, it } from 'vitest';
import { isSignerName } from './isSignerName.ts';

it('accepts the short names of a signer, but no other beginning', () => {
  const names = ['bob', 'bob@org1', 'Org1MSP/bob', 'bob@org1.example.com'];
  const others = ['bo', 'Bob', 'bob@org', 'Org2MSP/bob'];
  expect([...names, ...others].filter((name) => isSignerName(name, 'Org1MSP/bob@org1.example.com'))).toEqual(names);
});
