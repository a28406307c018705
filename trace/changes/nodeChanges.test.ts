import { expect, test } from 'vitest';
import { nodeState } from '#test/kit/trace/nodeState.ts';
import { transitionsOf } from '../settings/transitions.ts';
import { english } from '../texts/render.ts';
import { changesOfTransition, nodeChanges, together } from './nodeChanges.ts';

/** Each statement is written as `name|subject|value`. */
const changesIn = (statements: string, node = 'A/p0') =>
  nodeChanges(
    node,
    statements.split(' ').map((one, at) => {
      const [name = '', of = '', value = ''] = one.split('|');
      return { at, name, of, value };
    }),
  ).filter(({ aspect }) => aspect !== 'start');

test.for([
  ['opened|a ready start opened|a ready', ''],
  ['opened|a start', ''],
  ['opened|a opened|b start opened|b ready start opened|b ready', 'p0 started without the channel a.'],
  ['joined|a left|a start ready', 'p0 joined the channel a. p0 left the channel a.'],
  ['expiry|TLS|1 expiry|enrollment|2 expiry|TLS|1', ''],
  ['expiry|TLS|1 expiry|TLS|2', 'p0 started with a different TLS certificate.'],
  ['identity||1 identity||1 identity||2', 'p0 got a new identity (PKI-ID).'],
  ['height|a|3', 'p0 went back to height 3 on a.'],
] as const)('describes %j', ([statements, expected]) => {
  expect(
    changesIn(statements)
      .map(({ text }) => english(text))
      .join(' ')
      .replaceAll('A/', ''),
  ).toBe(expected);
});

const editsOf = (node: string, before: string, after: string) =>
  transitionsOf([nodeState({ node, stated: before }), nodeState({ node, stated: after })]).flatMap(changesOfTransition);

test.for([
  ['a=1 b=1', 'a=2 c=3', 'A/p0 changed a from 1 to 2, stopped setting b to 1 and set c to 3.'],
  ['a=1 b=', 'a=1', ''],
] as const)('describes the settings %s and then %s', ([before, after, expected]) => {
  const texts = editsOf('A/p0', before, after).map(({ text }) => english(text));
  expect(texts.join().replace(/^p0/, 'A/p0')).toBe(expected);
});

test('gives each organisation its own clause', () => {
  const { text } = together(['A/p1', 'A/p0', 'B/q'].flatMap((node) => editsOf(node, 'a=', 'a=1')));
  expect(english(text).replaceAll(/\w\//g, '')).toBe('p0 and p1 set a to 1 and q set a to 1.');
});
