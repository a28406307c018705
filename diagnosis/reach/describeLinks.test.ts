import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { reportOf, textNames } from '#test/kit/trace/stubTimeline.ts';
import { clearestFailure, describeLinks, faultsAmong, halvesOf } from './describeLinks.ts';
import type { Link } from './matrix.ts';

const linksOf = (pairs: string, failures: (string | null)[] = []) =>
  pairs.split(' ').map(([by, other], from) =>
    stub<Link>({
      from,
      ends: [by, other],
      reports: [
        reportOf(
          from,
          by!,
          'peer_unreachable',
          { other, failure: failures[from] },
          ...(failures[from] === null ? ['tls_failed'] : []),
        ),
      ],
    }),
  );

test.for([
  ['ab', 'oneWay', 'a|b'],
  ['ab cb', 'oneWay', 'b|a,c'],
  ['ab ba ac', 'had', 'a|b,c'],
  ['ab bc cd', 'across', 'a,c|b,d'],
  ['ab cb cd', 'some', 'a,c|b,d'],
  ['ab bc ca', 'some', undefined],
] as const)('describes the links %s as %s', ([pairs, text, halves]) => {
  expect([textNames(describeLinks(linksOf(pairs))), halvesOf(linksOf(pairs))?.join('|')]).toEqual([text, halves]);
});

test.for<[(string | null)[], string, number]>([
  [['closed', 'refused', 'refused'], 'refused', 1],
  [['closed', 'refused', null], 'tls', 2],
  [[], '', 0],
])('picks the clearest of the failures %j', ([failures, ...expected]) => {
  const { text, report } = clearestFailure(linksOf('ab ac ad', failures));
  expect([textNames(text), report.at]).toEqual(expected);
});

test('joins two groups through a later link', () => {
  const groups = faultsAmong(linksOf('ab cd ef bc dg'), (a, b) => a.ends.some((id) => b.ends.includes(id)));
  expect(groups.map((group) => group.map(({ from }) => from))).toEqual([[2], [0, 1, 3, 4]]);
});
