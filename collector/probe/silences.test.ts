import { expect, it } from 'vitest';
import type { ProbedNode } from '#trace/record/probe.ts';
import { Silences } from './silences.ts';

const node = (outcome: 'ok' | 'failed', at: number): ProbedNode => ({
  id: `A/${at}`,
  kind: 'orderer',
  msp: 'A',
  address: 'a:1',
  channels: [],
  hasResponded: true,
  answers: [{ question: 'connect', outcome, at, since: at }],
});
function firstOf(silences: Silences, ...nodes: ProbedNode[]) {
  silences.weigh(nodes, 10);
  return nodes[0]!.answers.map(({ all_silent }) => (all_silent ? 'link' : 'node'));
}

it('blames a silent node only after another node has responded', () => {
  expect(firstOf(new Silences(), node('failed', 5), node('ok', 4))).toEqual([]);
  expect(firstOf(new Silences(), node('failed', 5), node('ok', 6))).toEqual(['node']);
});

it("suspects FTL's link if all nodes are silent, until the node fails again while another responds", () => {
  const silences = new Silences();
  expect(firstOf(silences, node('failed', 5), node('failed', 6))).toEqual(['link']);
  expect(firstOf(silences, node('failed', 5), node('ok', 11))).toEqual(['link']);
  expect(firstOf(silences, node('failed', 12), node('ok', 13))).toEqual(['node']);
});
