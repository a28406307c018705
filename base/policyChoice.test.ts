import { expect, test } from 'vitest';
import { choosePolicies } from './policyChoice.ts';

/** A key is written as `collection/key`. Keys that begin with `own` have a policy, and so has the collection `guarded`. */
function chosenFor(...written: string[]): string[] {
  const keys = written.map((text) => ({ collection: text.split('/')[0]!, key: text.split('/')[1]! }));
  const chosen = choosePolicies(keys, {
    ofChaincode: 'chaincode',
    ofCollection: (collection) => (collection === 'guarded' ? collection : null),
    ofKey: ({ key }) => (key.startsWith('own') ? key : null),
  });
  return Array.from(chosen, ({ policy }) => policy);
}

test.for([
  [[], ['chaincode']],
  [['/a', '/b', 'open/c'], ['chaincode']],
  [
    ['/own1', '/own2'],
    ['own1', 'own2'],
  ],
  [['guarded/a', 'guarded/b'], ['guarded']],
  [['guarded/own'], ['own']],
  [
    ['/own', 'guarded/a', 'open/b'],
    ['own', 'guarded', 'chaincode'],
  ],
])('applies to the writes %j the policies %j', ([written, expected]) => {
  expect(chosenFor(...written!)).toEqual(expected);
});
