import { expect, test } from 'vitest';
import { callOf, stub, summaryOf } from '#test/kit/trace/exampleHarm.ts';
import { described } from '#test/kit/trace/exampleObservation.ts';
import { failedCall, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { harmfulChange } from './harmfulChanges.ts';

const CHANGE = {
  at: 100_000,
  channel: 'c',
  element: '/Channel/Readers',
  words: ['word'],
  text: { id: 'example.changed' },
};
const failed = (at: number, fields: object = {}) =>
  callOf(at, summaryOf(1000, { channel: 'c', state: 'rejected', ...fields }), {
    errors: ['other', 'no word'].map((message) => stub({ message, by: 'p', at, says: new Set() })),
  });
const TWO = [100_000, 110_000];
const POLICY = { state: 'invalid', code: 'ENDORSEMENT_POLICY_FAILURE', block: { number: 5 } };
const ENDORSEMENT = { element: '/Endorsement', block: 1 };
const firstSuccess = ({ after = 0, isUnknown = false, isCommitted = false, chaincode = '' }) =>
  chaincode === 'basic' && (isUnknown || isCommitted) ? after + (isUnknown ? 2000 : 3000) : null;

test.for<[string, number[], { at?: number; change?: object; call?: object }, ...object[]]>([
  [
    'two errors that name a change prove it',
    TWO,
    {},
    {
      kind: 'misconfiguration',
      area: 'peers',
      subject: CHANGE.element,
      from: 100_000,
      to: 112_000,
      title: { id: 'incident.change.failing' },
      statements: [CHANGE.text, { values: { quote: { quote: 'no word' } } }],
      nextStep: { id: 'incident.change.undo' },
      isAmbiguous: false,
      candidates: [],
      evidence: [{}, { text: { values: { quote: { quote: 'no word' } } } }],
    },
  ],
  ['one error does not', [100_000], {}],
  ['nor do errors of valid calls', TWO, { call: { state: 'valid' } }],
  ['nor errors that began late', [115_001, 116_000], {}],
  ['nor errors that occurred before', [40_001, ...TWO], {}],
  ['an error a minute earlier is unrelated', [40_000, ...TWO], {}, {}],
  ['an undoing is not blamed', TWO, { change: { isUndoing: true } }],
  ['it stays open for twice the span of the errors', TWO, { at: 130_000 }, { to: null }],
  ['it ends after that', TWO, { at: 130_001 }, { to: 112_000 }],
  ['the next change ends the wait', TWO, { at: 120_000, change: { next: { at: 100_000 } } }, { to: 112_000 }],
  ['a pause of over five minutes ends it', [...TWO, 410_000, 710_001], {}, { to: 412_000 }],
  [
    'a setting of the orderers concerns ordering',
    TWO,
    { change: { element: '/Channel/Orderer/X', organization: 'A' } },
    { area: 'ordering', element: { organization: 'A' } },
  ],
  ['a definition concerns its chaincode', TWO, { change: { chaincode: 'basic' } }, { area: 'chaincode' }],
  [
    'a new policy is suspected for five minutes',
    [400_000],
    { change: ENDORSEMENT, call: POLICY },
    {
      kind: 'policy_changed',
      area: 'chaincode',
      subject: 'basic',
      from: 100_000,
      isAmbiguous: true,
      candidates: [{ name: null, against: { id: 'incident.errorCause.untested' } }],
      nextStep: { id: 'incident.harmfulChange.endorseAgain' },
    },
  ],
  ['it is suspected no longer', [400_001], { change: ENDORSEMENT, call: POLICY }],
  [
    'a key’s policy may harm much later',
    [400_001],
    { change: { failed: { has: () => true } }, call: POLICY },
    { kind: 'policy_changed', from: 400_001, statements: [CHANGE.text, { id: 'incident.harmfulChange.keyPolicy' }] },
  ],
])('%s', ([, calls, { at = 1e6, change, call }, ...expected]) => {
  const timeline = stubTimeline({
    at,
    network: { definition: () => null, config: () => null },
    evidence: { firstSuccess, ledgerChanges: [{ ...CHANGE, ...change }] },
  });
  const found = harmfulChange(stub({ timeline, harms: [], transactions: calls.map((one) => failed(one, call)) }));
  expect(found.map((one) => described({ timeline }, one))).toMatchObject(expected);
});

function blamed(change: object, transactions: object[]) {
  const timeline = stubTimeline({
    network: { definition: () => null, config: () => null },
    evidence: { ledgerChanges: [{ ...CHANGE, ...change }] },
  });
  return harmfulChange(stub({ timeline, harms: [], transactions }));
}

test.for([
  ['p', 'peers'],
  ['o1', 'ordering'],
])('a setting of %s that errors name concerns %s, and stays open without a success', ([node, area]) => {
  const calls = TWO.map((at) => failedCall(at, 'no word', {}, node));
  const faults = blamed({ node }, calls);
  expect(faults).toMatchObject([{ area, to: null }]);
  expect([...calls, failed(105_000)].map(faults[0]!.fit)).toEqual(['by_cause', 'by_cause', null]);
});

test('a policy is blamed although no error can name it', () => {
  expect(blamed({ ...ENDORSEMENT, words: [] }, [failed(100_000, POLICY)])).toHaveLength(1);
});
