import { expect, test } from 'vitest';
import { answerOf, hypothesisOf as fault, textOf } from '#test/kit/trace/exampleHypothesis.ts';
import { P01, P02 } from '#test/kit/trace/exampleNetwork.ts';
import { english } from '#trace/texts/render.ts';
import type { Hypothesis } from '../hypotheses/hypothesis.ts';
import type { Answer } from '../clues/clue.ts';
import { HARM } from '../hypotheses/ofHarm/texts.ts';
import type { CauseProof } from '../basics/proofKinds.ts';
import { statementOf } from './statement.ts';

const [BEHIND, DOWN] = [fault('peer_behind', [P01]), fault('node_down')];
const WAITED = { title: textOf('Waited'), nodes: [] };
const SLOW = fault('node_slow', [], { observed: WAITED, wouldTell: textOf('Measure.') });
const LEADERLESS = fault('no_leader', [], { severity: 'critical', observed: 'title' });
const [MESSAGE, CHANGE] = [answerOf('message', 1, 'X'), answerOf('change', 0.9, 'Y')];
const AMBIGUOUS = { ...MESSAGE, suspicion: { id: 'both', remedy: textOf('Test both.') } };

function wordsOf(hypothesis: Hypothesis, clues: readonly Answer[], proof: CauseProof | null): string {
  const { certainty, title, cause, remedy } = statementOf({ hypothesis, proof, clues });
  return [certainty, ...[title, cause, remedy].map((text) => english(text))].join(' | ');
}

test.for<[string, Hypothesis, Answer[], string]>([
  ['a symptom with a weak clue', BEHIND, [answerOf('metric', 0.59, 'X')], 'unknown | peer_behind | Seen. | Look.'],
  [
    'a symptom with a clue at its place',
    BEHIND,
    [answerOf('link', 1), answerOf('metric', 0.6, 'X')],
    'suspected | peer_behind. Most likely: X | Clue. Seen. | Test X.',
  ],
  [
    'a symptom with a change behind its message',
    BEHIND,
    [MESSAGE, CHANGE],
    'suspected | peer_behind. Most likely: Y | Clue. Seen. | Test Y.',
  ],
  [
    'an ambiguous message',
    { ...BEHIND, cause: HARM.unknown() },
    [AMBIGUOUS],
    'suspected | peer_behind | Clue. | Test both.',
  ],
  [
    'a cause that its check does not doubt',
    { ...DOWN, observed: WAITED },
    [MESSAGE],
    'suspected | Waited. Most likely: node_down | Seen. | No record proves this cause. Look.',
  ],
  [
    'a cause whose check names no observation',
    DOWN,
    [],
    'suspected | Most likely: node_down | Seen. | No record proves this cause. Look.',
  ],
  [
    'a suspicion with a possible change',
    SLOW,
    [answerOf('change', 0.89, 'Y')],
    'suspected | Waited. Most likely: node_slow | Seen. | Measure. Look.',
  ],
  ['an observation that suggests a cause', { ...DOWN, observed: 'title' }, [], 'suspected | node_down | Seen. | Look.'],
  [
    'an unknown error',
    fault('repeated_error', [], { observed: 'title' }),
    [],
    'unknown | repeated_error | Seen. | Look.',
  ],
  ['a suspicion with a proved change', SLOW, [CHANGE], 'suspected | Waited. Most likely: Y | Clue. Seen. | Test Y.'],
  [
    'a standstill with a suspect',
    LEADERLESS,
    [MESSAGE],
    'suspected | no_leader. Most likely: X | Clue. Seen. | Test X.',
  ],
  ['a standstill with an ambiguous message', LEADERLESS, [AMBIGUOUS], 'unknown | no_leader | Seen. | Look.'],
])('without a proof, words %s', ([, hypothesis, clues, words]) => {
  expect(wordsOf(hypothesis, clues, null)).toBe(words);
});

test.for<[string, Answer, string]>([
  ['a message', MESSAGE, 'established | node_down | Seen. | Look.'],
  ['a change', CHANGE, 'established | node_down | Seen. Clue. | Look.'],
])('keeps a proved cause as the title beside %s', ([, clue, words]) => {
  expect(wordsOf({ ...DOWN, observed: WAITED }, [clue], { kind: 'own_log', records: ['stop'] })).toBe(words);
});

test('names the nodes of the suspect of a symptom', () => {
  const clues = [{ ...CHANGE, suspicion: { ...CHANGE.suspicion!, nodes: [P02.id] } }];
  expect(statementOf({ hypothesis: BEHIND, proof: null, clues }).nodes).toEqual([P02.id]);
});
