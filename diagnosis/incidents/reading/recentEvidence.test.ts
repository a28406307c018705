import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { containerOf } from '#test/kit/trace/stubTimeline.ts';
import { isoOf } from '../../signals/time.ts';
import { recentEvidence, standingFacts } from './recentEvidence.ts';

const fact = (at: number, ftl: object = {}, event = 'exited') =>
  stub<Parameters<typeof standingFacts>[0][number]>(containerOf(at, 'p', event, {}, ftl));

test('keeps the last of each repeated fact, and all other facts', () => {
  const config = { point: 'channel.config' };
  const facts = [
    fact(1, config),
    fact(2, config),
    fact(3, { error: 'code 1' }),
    fact(4, { error: 'code 2' }),
    fact(5),
    fact(6, {}, 'started'),
  ];
  expect(standingFacts(facts).map(({ id }) => id)).toEqual(['1', '2', '4', '5', '6']);
});

test('keeps what lasts beyond a time, and the last start until then', () => {
  const periods = [{ to: isoOf(5) }, { to: isoOf(6) }];
  const all = {
    network: { facts: [fact(5), fact(6)], events: periods, leaders: () => [...periods, { to: null }] },
    nodes: [{ starts: [4, 5, 6].map(isoOf) }, { starts: [6, 7].map(isoOf) }],
    transactions: [{ at: 5 }, { at: 6 }],
  };
  const { network, nodes, transactions } = recentEvidence(stub(all), 5, [fact(1)]);
  expect(network.factsAt('container.event')).toEqual([fact(1), fact(6)]);
  expect([network.events, network.leaders('c')]).toEqual([[periods[1]], [periods[1], { to: null }]]);
  expect(nodes).toEqual([{ starts: [5, 6].map(isoOf) }, all.nodes[1]]);
  expect(transactions).toEqual([{ at: 6 }]);
});
