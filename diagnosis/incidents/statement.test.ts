import { expect, test } from 'vitest';
import { answerOf, hypothesisOf as fault, textOf } from '#test/kit/trace/exampleHypothesis.ts';
import { P01, P02 } from '#test/kit/trace/exampleNetwork.ts';
import { english } from '#trace/texts/render.ts';
import type { Hypothesis } from '../checks/hypothesis.ts';
import type { Answer } from '../clues/clue.ts';
import { HARM } from '../harm/texts.ts';
import { statementOf } from './statement.ts';

const [BEHIND, DOWN] = [fault('peer_behind', [P01]), fault('node_down')];
const SLOW = fault('node_slow', [], { wouldTell: textOf('Measure.') });
const LEADERLESS = fault('no_leader', [], { severity: 'critical' });
const [MESSAGE, CHANGE] = [answerOf('message', 1, 'X'), answerOf('change', 0.9, 'Y')];
const AMBIGUOUS = { ...MESSAGE, suspicion: { id: 'both', remedy: textOf('Test both.') } };

test.for<[string, Hypothesis, Answer[], string]>([
  ['a symptom with a weak clue', BEHIND, [answerOf('metric', 0.59, 'X')], 'unknown peer_behind Seen. Look.'],
  [
    'a symptom with a clue at its place',
    BEHIND,
    [answerOf('link', 1), answerOf('metric', 0.6, 'X')],
    'suspected Suspected: X Clue. Seen. Test X.',
  ],
  [
    'a symptom with a change behind its message',
    BEHIND,
    [MESSAGE, CHANGE],
    'suspected Suspected: Y Clue. Seen. Test Y.',
  ],
  ['an ambiguous message', { ...BEHIND, cause: HARM.unknown() }, [AMBIGUOUS], 'suspected peer_behind Clue. Test both.'],
  ['a cause with a message', DOWN, [MESSAGE], 'established node_down Seen. Look.'],
  ['a cause with a change', DOWN, [CHANGE], 'established node_down Seen. Clue. Look.'],
  [
    'a suspicion with a possible change',
    SLOW,
    [answerOf('change', 0.89, 'Y')],
    'suspected Suspected: node_slow Seen. Measure. Look.',
  ],
  ['a standstill with a suspect', LEADERLESS, [MESSAGE], 'suspected no_leader Clue. Seen. Test X.'],
  ['a standstill with an ambiguous message', LEADERLESS, [AMBIGUOUS], 'established no_leader Seen. Look.'],
])('words %s', ([, hypothesis, clues, words]) => {
  const { certainty, title, cause, remedy } = statementOf({ hypothesis, clues });
  expect([certainty, ...[title, cause, remedy].map((text) => english(text))].join(' ')).toBe(words);
});

test('places a symptom at the nodes of its suspect', () => {
  const clues = [{ ...CHANGE, suspicion: { ...CHANGE.suspicion!, nodes: [P02.id] } }];
  expect(statementOf({ hypothesis: BEHIND, clues }).nodes).toEqual([P02.id]);
});
