import { expect, it } from 'vitest';
import type { Difference, TraceWithoutFindings } from '../assemble/traceWithoutFindings.ts';
import { mapValues } from '../texts/mapValues.ts';
import { english } from '../texts/render.ts';
import { paragraph } from '../texts/templates.ts';
import { endorsementsDiffer } from './endorsementsDiffer.ts';
import { withoutValue } from './endorserResults.ts';

type Logged = Omit<Difference, 'endorsers' | 'record'>;

const INTRODUCTION = 'Endorsers returned different results: ';

function textOf(logged: readonly Logged[], endorsers = ['OneMSP/a.example', 'TwoMSP/b.example']) {
  const differences = logged.map((one) => ({ ...one, endorsers, record: 'r' }));
  return paragraph(...endorsementsDiffer({ edges: [], differences } as unknown as TraceWithoutFindings)!.message);
}

const told = (...logged: readonly Logged[]): string =>
  english(textOf(logged)).replace(INTRODUCTION, '').replaceAll('.example', '');

const NO_EVENT = 'chaincodeId: , name: , value: ';
const EVENT = 'chaincodeId: cc, name: Sold, value: 7';

// These are all types that Go's gateway logs, with its texts for an endorser that did nothing.
it.each([
  ['read value mismatch', '7', '9', 'a read the version from block 7 and b read the version from block 9.'],
  ['missing read', '9', '0', 'a read the version from block 9 and b read no version.'],
  ['extraneous read', '0', '9', 'a read no version and b read the version from block 9.'],
  ['write value mismatch', '0', '9', 'a wrote “0” and b wrote “9”.'],
  ['missing write', 'x', undefined, 'a wrote “x” and b wrote no value.'],
  ['extraneous write', undefined, 'x', 'a wrote no value and b wrote “x”.'],
  ['write metadata mismatch', 'x', 'y', 'a set the metadata “x” and b set the metadata “y”.'],
  ['missing metadata write', 'x', undefined, 'a set the metadata “x” and b set no metadata.'],
  ['extraneous metadata write', undefined, 'x', 'a set no metadata and b set the metadata “x”.'],
  [
    'write metadata mismatch (SBE policy)',
    'x',
    'y',
    'a set the endorsement policy “x” and b set the endorsement policy “y”.',
  ],
  [
    'missing metadata write (SBE policy)',
    'x',
    undefined,
    'a set the endorsement policy “x” and b set no endorsement policy.',
  ],
  [
    'extraneous metadata write (SBE policy)',
    undefined,
    'x',
    'a set no endorsement policy and b set the endorsement policy “x”.',
  ],
  ['private collection hash mismatch', 'aa', 'bb', 'a and b wrote different private data.'],
  ['private collection hash mismatch', undefined, 'bb', 'a wrote no private data and b wrote private data.'],
  ['chaincode event mismatch', EVENT, NO_EVENT, `a emitted the event “${EVENT}” and b emitted no event.`],
  ['chaincode response mismatch', 'x', 'y', 'a returned “x” and b returned “y”.'],
  ['a later kind of mismatch', 'x', 'y', 'a has “x” and b has “y”.'],
  // Go logs this if the first endorser deleted a key that the second did not write, although the name says the opposite.
  ['extraneous write', undefined, undefined, 'extraneous write between a and b.'],
])('words a %s of %j and %j', (type, initial, invoked, words) => {
  expect(told({ type, initial, invoked })).toBe(words);
});

const definitionRead = { type: 'missing read', namespace: '_lifecycle', key: 'cc', initial: '9', invoked: '0' };
const privateWrite = (collection: string, side: 'initial' | 'invoked' = 'initial'): Logged => ({
  type: 'private collection hash mismatch',
  namespace: 'cc',
  collection,
  [side]: 'aa',
});

it('names an implicit collection that only its owner wrote, and not the reads that follow from that', () => {
  expect(told(definitionRead, definitionRead, definitionRead, privateWrite('_implicit_org_OneMSP'))).toBe(
    'a wrote private data and b wrote no private data in cc/_implicit_org_OneMSP. If the chaincode is meant to write the implicit ' +
      'collection of OneMSP only on that organisation’s peers, the client must ask only OneMSP to endorse.',
  );
});

it.each<[string, Logged[], string[]?]>([
  ['an explicit collection', [privateWrite('bids')]],
  ['the collection of another organisation', [privateWrite('_implicit_org_TwoMSP')]],
  ['two collections', [privateWrite('_implicit_org_OneMSP'), privateWrite('_implicit_org_TwoMSP', 'invoked')]],
  ['different data', [{ ...privateWrite('_implicit_org_OneMSP'), invoked: 'bb' }]],
  ['two peers of one organisation', [privateWrite('_implicit_org_OneMSP')], ['OneMSP/a.example', 'OneMSP/b.example']],
])('does not advise a single organisation for %s', (_, logged, endorsers) => {
  expect(english(textOf(logged, endorsers))).not.toContain('must ask');
});

it('keeps reads of a definition if nothing else differs, or if the peers read different definitions', () => {
  expect(told(definitionRead)).toBe('a read the version from block 9 and b read no version for key cc in _lifecycle.');
  const older = { ...definitionRead, type: 'read value mismatch', invoked: '5' };
  expect(told(older, privateWrite('bids'))).toContain('b read the version from block 5 for key cc in _lifecycle');
});

it.each([
  'write value mismatch',
  'write metadata mismatch',
  'write metadata mismatch (SBE policy)',
  'chaincode event mismatch',
  'chaincode response mismatch',
  'private collection hash mismatch',
  'a later kind of mismatch',
])('hides the values of a %s from readers without the right to contents', (type) => {
  const text = textOf([{ type, initial: 'secret1', invoked: 'secret2' }]);
  expect(JSON.stringify(mapValues(text, withoutValue))).not.toContain('secret');
});
