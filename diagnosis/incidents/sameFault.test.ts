import { expect, test } from 'vitest';
import { harmWith } from '#test/kit/trace/exampleHarm.ts';
import { answerOf, hypothesisOf, textOf } from '#test/kit/trace/exampleHypothesis.ts';
import { P01, P02 } from '#test/kit/trace/exampleNetwork.ts';
import { explained } from '../signals/seen.ts';
import { haveSameSuspect, isSameFault } from './sameFault.ts';
import type { Examined } from './statement.ts';

const slow = (fields: object) => hypothesisOf('node_slow', [P01], { harm: harmWith([]), ...fields });
const ERROR = { kind: 'repeated_error' };

test.for<[string, object, object, boolean]>([
  ['begins 10 s after the end', {}, { from: 70_000, to: null }, true],
  ['begins later', {}, { from: 70_001, to: null }, false],
  ['ended 10 s before the start', { from: 70_000, to: null }, {}, true],
  ['ended earlier', { from: 70_001, to: null }, {}, false],
  ['shares one node', {}, { nodes: [P01.id, P02.id] }, true],
  ['is at another node', {}, { nodes: [P02.id] }, false],
  ['has another kind', {}, { kind: 'node_down' }, false],
  ['blames another part', {}, { element: { part: 'link' } }, false],
  ['is an outage', {}, { outage: {} }, false],
  ['has no harm', {}, { harm: undefined }, false],
  ['has no harm but repeats an outage', { outage: {} }, { harm: undefined }, true],
  ['is on the channel of a fault without nodes', { nodes: [] }, {}, true],
  ['is on another channel', { nodes: [] }, { channel: 'd' }, false],
  ['is the same error', ERROR, ERROR, true],
  ['is another error', ERROR, { ...ERROR, title: textOf('other') }, false],
])('decides whether a hypothesis repeats a fault if it %s', ([, root, other, isSame]) => {
  expect(isSameFault(slow(root), slow(other))).toBe(isSame);
});

const examined = (fields: object, ...clues: Examined['clues']): Examined => ({
  hypothesis: slow(fields),
  proof: null,
  clues,
  ties: { harmed: [], related: [] },
});
const QUOTING = { cause: explained(null, { node: 'p', message: 'panic' }) };
const DOUBT = { wouldTell: textOf('Try.') };

test.for<[string, object, object, boolean]>([
  ['begin together', {}, {}, true],
  ['are a suspicion and its later proof', DOUBT, { from: 50_000 }, true],
  ['are two suspicions at different times', DOUBT, { ...DOUBT, from: 50_000 }, false],
  ['are crash loops', { kind: 'node_crashing' }, { kind: 'node_crashing' }, false],
  ['differ in kind', {}, ERROR, false],
  ['come from a container', { container: {} }, {}, false],
  ['include an accusation', {}, { accusation: {} }, false],
])('decides whether faults with one message are alike if they %s', ([, first, next, isSame]) => {
  expect(haveSameSuspect(examined({ ...QUOTING, ...first }), examined({ ...QUOTING, ...next }))).toBe(isSame);
});

const suspecting = (id: string) =>
  examined(DOUBT, { ...answerOf('message', 1), suspicion: { id, remedy: textOf('Restart.') } });

test('keeps two suspects with the same remedy apart', () => {
  expect(['a', 'b'].map((id) => haveSameSuspect(suspecting('a'), suspecting(id)))).toEqual([true, false]);
});
