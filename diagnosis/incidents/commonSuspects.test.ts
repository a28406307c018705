import { expect, test } from 'vitest';
import { callOf, times } from '#test/kit/trace/exampleHarm.ts';
import { answerOf, hypothesisOf as fault, textOf } from '#test/kit/trace/exampleHypothesis.ts';
import { P01, P02 } from '#test/kit/trace/exampleNetwork.ts';
import type { Hypothesis } from '../hypotheses/hypothesis.ts';
import { explained } from '../signals/seen.ts';
import type { Answer } from '../clues/clue.ts';
import { withCommonSuspects } from './commonSuspects.ts';
import type { Examined } from './statement.ts';
import { english } from '#trace/texts/render.ts';

const examined = (hypothesis: Hypothesis, calls: number, ...clues: Answer[]): Examined => ({
  hypothesis,
  proof: null,
  clues,
  ties: { harmed: times(calls, (at) => callOf(at)), related: [] },
});
const [MESSAGE, CHANGE] = [answerOf('message', 1, 'X'), answerOf('change', 1, 'Y')];
const LAG = examined(fault('peer_behind', [P01]), 8, MESSAGE);
const [LIMIT, DISK] = [fault('limit_reached'), fault('disk_full', [P02])];
const restartOf = (node: typeof P01) =>
  examined(Object.assign(fault('node_down', [node], { ifHarmless: 'drop' }), { outage: { node: node.id } }), 1);

test.for<[string, Examined[], string]>([
  ['a symptom and a cause with one suspect', [LAG, examined(LIMIT, 2, MESSAGE)], 'limit_reached 10'],
  ['the error of a few calls', [LAG, examined(LIMIT, 1, MESSAGE)], 'peer_behind 9'],
  ['a node’s fault that no call names', [LAG, examined(DISK, 0, MESSAGE)], 'disk_full 8'],
  ['two suspects', [LAG, examined(LIMIT, 2, CHANGE)], 'peer_behind 8,limit_reached 2'],
  [
    'a suspect that returns later',
    [LAG, examined({ ...LIMIT, from: 91_000 }, 2, MESSAGE)],
    'peer_behind 8,limit_reached 2',
  ],
  [
    'two causes with a message',
    [examined(DISK, 1, MESSAGE), examined(LIMIT, 2, MESSAGE)],
    'disk_full 1,limit_reached 2',
  ],
  ['two causes with a change', [examined(DISK, 1, CHANGE), examined(LIMIT, 2, CHANGE)], 'limit_reached 3'],
  [
    'two causes of the same errors',
    [examined(LIMIT, 3), examined({ ...DISK, fit: ({ at }) => (at < 2 ? 'by_cause' : null) }, 0)],
    'limit_reached 3',
  ],
  ['the restarts around a fault', [restartOf(P01), LAG, restartOf(P01)], 'peer_behind 10'],
  ['the restart of another node', [restartOf(P02), LAG], 'node_down 1,peer_behind 8'],
])('merges or separates %s', ([, all, incidents]) => {
  expect(
    withCommonSuspects(all)
      .map(({ hypothesis, ties }) => `${hypothesis.kind} ${ties.harmed.length}`)
      .join(),
  ).toBe(incidents);
});

const crash = (node: typeof P01, fields: Partial<Hypothesis>, message = 'panic') =>
  examined(
    fault('node_down', [node], {
      title: textOf(node.msp),
      cause: explained(null, { node: node.id, message }),
      ...fields,
    }),
    0,
  );

test('reports nodes that fail together with the same message as one incident, which an open fault describes', () => {
  const merged = withCommonSuspects([crash(P01, {}), crash(P02, { from: 10_000, to: null })]);
  expect(merged.map(({ hypothesis: { nodes, title } }) => [nodes, english(title)])).toEqual([
    [[P01.id, P02.id], 'Org2MSP (and 1 similar fault)'],
  ]);
  expect(withCommonSuspects([crash(P01, {}), crash(P02, { from: 10_001 })])).toHaveLength(2);
  expect(withCommonSuspects([crash(P01, {}), crash(P02, {}, 'other')])).toHaveLength(2);
});

test('keeps each clue of merged incidents once, and suspects only what the main incident suspects', () => {
  const [merged] = withCommonSuspects([
    examined(LAG.hypothesis, 8, MESSAGE, answerOf('link', 1, 'Z')),
    examined(LIMIT, 2, MESSAGE),
  ]);
  expect(merged!.clues).toEqual([MESSAGE, answerOf('link', 1)]);
});
