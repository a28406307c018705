import { expect, test } from 'vitest';
import { stub, times } from '#test/kit/trace/exampleHarm.ts';
import { answerOf, candidateOf, signalsOf, textOf, titled } from '#test/kit/trace/exampleObservation.ts';
import { reportOf, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { english } from '#trace/texts/render.ts';
import { paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { IncidentKind } from '../basics/kinds.ts';
import type { Candidate } from '../checks/candidate.ts';
import type { Answer } from '../clues/clue.ts';
import { type Group, withMember, withStandstill } from '../observations/group.ts';
import { judge } from '../proofs/judge.ts';
import { explained } from '../signals/seen.ts';
import { narrativeOf } from './groupNarrative.ts';
import { statementOf } from './statement.ts';

/** The log of `p` proves that it is down. */
const SIGNALS = signalsOf(stubTimeline({ reports: [reportOf(1000, 'p', 'stopped')] }));
const fault = (kind: IncidentKind, fields: object = {}) => titled(kind, kind, fields);
const UNEXPLAINED = { type: 'absence', fact: { organization: 'A', share: 1 } };
const [BEHIND, WAITED] = [fault('peer_behind'), titled('Waited', 'transactions_slow')];
const LEADERLESS = fault('no_leader', { severity: 'critical' });
const SLOW = candidateOf('node_slow', { against: textOf('Measure.') });
const [DOWN, PROVED] = [candidateOf('node_down'), candidateOf('node_down', { suspects: ['p'] })];
const [TEST, REPAIR] = [{ test: textOf('Test.') }, { remedy: textOf('Repair.') }];
const [MESSAGE, CHANGE] = [answerOf('message', 1, 'X'), answerOf('change', 0.9, 'Y')];
const altered = (clue: Answer, fields: object): Answer => ({ ...clue, suspicion: { ...clue.suspicion!, ...fields } });
const AMBIGUOUS = altered(MESSAGE, { name: null, test: textOf('Test both.') });

const stated = (group: Group, offered: Candidate[] = [], clues: Answer[] = [], missing: Text | null = null) =>
  statementOf(SIGNALS, group, judge(SIGNALS, stub({ group, clues }), offered), missing);

/** `Seen.` and `Look.` stand for the statement and the next step of the observation. */
function wordsOf(group: Group, offered: Candidate[], clues: Answer[]): string {
  const { certainty, title, cause, remedy } = stated(group, offered, clues);
  const { statements, nextStep } = narrativeOf(SIGNALS, group);
  const words = [certainty, ...[title, cause, remedy].map((text) => english(text))].join(' | ');
  return words.replace(english(statements[0]!), 'Seen.').replace(english(nextStep), 'Look.');
}

test.for<[string, Group, Candidate[], Answer[], string]>([
  ['a symptom with a weak clue', BEHIND, [], [answerOf('metric', 0.59, 'X')], 'unknown | peer_behind | Seen. | Look.'],
  [
    'a symptom with a clue at its place',
    BEHIND,
    [],
    [answerOf('link', 1), answerOf('metric', 0.6, 'X')],
    'suspected | peer_behind. Most likely: X | Clue. Seen. | Test X.',
  ],
  [
    'a symptom with a change behind its message',
    BEHIND,
    [],
    [MESSAGE, CHANGE],
    'suspected | peer_behind. Most likely: Y | Clue. Seen. | Test Y.',
  ],
  [
    'the remedy of a clue',
    BEHIND,
    [],
    [altered(MESSAGE, REPAIR)],
    'suspected | peer_behind. Most likely: X | Clue. Seen. | Test X. If this is the cause: Repair.',
  ],
  [
    'an ambiguous message',
    fault('peer_behind', UNEXPLAINED),
    [],
    [AMBIGUOUS],
    'suspected | peer_behind | Clue. Seen. | Test both.',
  ],
  [
    'a cause that its check does not doubt',
    WAITED,
    [DOWN],
    [MESSAGE],
    'suspected | Waited. Most likely: node_down | Seen. | Look. No record proves this cause.',
  ],
  [
    'a candidate with a possible change',
    WAITED,
    [SLOW],
    [answerOf('change', 0.89, 'Y')],
    'suspected | Waited. Most likely: node_slow | Seen. | Look. Measure.',
  ],
  [
    'a candidate with a remedy',
    WAITED,
    [{ ...SLOW, ...REPAIR, reasons: [textOf('Reason.')] }],
    [],
    'suspected | Waited. Most likely: node_slow | Reason. Seen. | Measure. If this is the cause: Repair.',
  ],
  [
    'a candidate with a test',
    WAITED,
    [{ ...SLOW, ...TEST, ...REPAIR }],
    [],
    'suspected | Waited. Most likely: node_slow | Seen. | Test. Measure. If this is the cause: Repair.',
  ],
  [
    'a mere doubt',
    fault('peer_behind', UNEXPLAINED),
    [{ ...SLOW, name: null }],
    [],
    'suspected | peer_behind | Seen. | Look. Measure.',
  ],
  ['an unranked candidate', WAITED, [{ ...PROVED, isUnranked: true }], [], 'unknown | Waited | Seen. | Look.'],
  ['an observation that suggests a cause', fault('node_down'), [], [], 'suspected | node_down | Seen. | Look.'],
  [
    'an unknown error',
    fault('repeated_error', UNEXPLAINED),
    [],
    [],
    'unknown | repeated_error | Seen. The cause is unknown. | Look.',
  ],
  [
    'a candidate with a proved change',
    WAITED,
    [SLOW],
    [CHANGE],
    'suspected | Waited. Most likely: Y | Clue. Seen. | Test Y.',
  ],
  [
    'a standstill with a suspect',
    LEADERLESS,
    [],
    [MESSAGE],
    'suspected | no_leader. Most likely: X | Clue. Seen. | Test X.',
  ],
  ['a standstill with an ambiguous message', LEADERLESS, [], [AMBIGUOUS], 'unknown | no_leader | Seen. | Look.'],
])('without a proof, words %s', ([, group, offered, clues, words]) => {
  expect(wordsOf(group, offered, clues)).toBe(words);
});

test.for<[string, object, Answer[], string]>([
  ['a message', {}, [MESSAGE], 'Seen. | Look.'],
  ['a change', {}, [CHANGE], 'Seen. Clue. | Look.'],
  ['a change that only one channel may see', {}, [altered(CHANGE, { channel: 'c' })], 'Seen. | Look.'],
  ['its test', TEST, [], 'Seen. | Test.'],
  ['its remedy', { ...TEST, ...REPAIR }, [], 'Seen. | Repair.'],
])('keeps a proved cause as the title beside %s', ([, fields, clues, words]) => {
  expect(wordsOf(WAITED, [{ ...PROVED, ...fields }], clues)).toBe(`established | node_down | ${words}`);
});

test('lists the clue before the candidates of checks, and none beside a proof', () => {
  const listed = (offered: Candidate) => judge(SIGNALS, stub({ group: WAITED, clues: [CHANGE] }), [offered]).candidates;
  expect([listed(SLOW), listed(PROVED)]).toEqual([[CHANGE.suspicion, SLOW], []]);
});

const [A, B, C, D] = [textOf('A.'), textOf('B.'), textOf('C.'), textOf('D.')];
const SEEN = narrativeOf(SIGNALS, WAITED).statements[0]!;
const QUOTE = explained(null, { node: 'p', message: 'One. Two. Three. Four.' });

test.for<[string, Text[], Text[], Text[]]>([
  ['keeps three statements, and returns the others as details', [A, B, C, D], [A, B, C], [D, SEEN]],
  ['says nothing twice', [A, A, SEEN], [A, SEEN], []],
  ['does not count the sentences inside a quote', [QUOTE, A], [QUOTE, A, SEEN], []],
  ['does not turn a quote into a detail, which every account could read', [A, B, C, QUOTE], [A, B, C], [SEEN]],
])('%s', ([, reasons, kept, rest]) => {
  const { cause, details } = stated(WAITED, [{ ...SLOW, reasons }]);
  expect([english(cause), details]).toEqual([kept.map((text) => english(text)).join(' '), rest]);
});

test('keeps room for a standstill, and mentions missing calls last', () => {
  const group = withStandstill(WAITED, { channel: 'c', state: 'leaderless' });
  const { cause, details } = stated(group, [{ ...SLOW, reasons: [A, B, C] }], [], D);
  expect([english(cause), details]).toEqual([
    'A. B. The channel c has no leader, so nothing can be ordered.',
    [C, SEEN, D],
  ]);
});

test('counts all similar faults, and names five', () => {
  const others = times(6, (n) => titled(`F${n}`, 'node_down', { nodes: [`q${n}`] }));
  const group = [...others, BEHIND, fault('node_down')].reduce(
    (all, one) => withMember(all, one, 'error'),
    fault('node_down', { nodes: ['q'] }),
  );
  expect(wordsOf(group, [], [])).toBe(
    'suspected | node_down (and 6 similar faults) | Seen. Similar faults: F0, F1, F2, F3 and F4. | Look.',
  );
});

test('says a sentence only once, even if two statements begin with it', () => {
  const reasons = ['First.', 'Second.'].map((words) => paragraph(textOf('Expired.'), textOf(words)));
  const { cause } = stated(BEHIND, [candidateOf('node_slow', { reasons })]);
  expect(english(cause)).toMatch(/^Expired\. First\. Second\./);
});
