import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { stubTimeline, textNames } from '#test/kit/trace/stubTimeline.ts';
import { withContainer } from './containerEvidence.ts';

const fault = (name: string, fields: object) => ({
  kind: 'node_down',
  severity: 'error',
  nodes: ['p'],
  channel: null,
  from: 100_000,
  to: 200_000,
  title: { id: `example.${name}` },
  cause: { id: `example.${name}` },
  remedy: { id: `example.${name}` },
  evidence: [{ node: 'p', text: { id: `example.${name}` } }],
  element: { part: 'supervisor' },
  fit: () => null,
  ...fields,
});
const merged = (added: object, ...stated: object[]) =>
  withContainer(
    stubTimeline(),
    stated.map((one) => stub(fault('log', one))),
    stub(
      fault('platform', {
        container: { node: 'p', role: 'peer' },
        periods: [
          { from: 0, to: 1 },
          { from: 100_000, to: 200_000 },
        ],
        proves: 'reason',
        ...added,
      }),
    ),
  );
const APART = ['log log', 'platform platform'];
const MENTIONED = ['log platform log'];
const EXPLAINED = ['platform platform log'];
const OF_CODE = { container: { node: 'p', role: 'chaincode', workload: 'basic-1' } };
const code = (chaincode: string) => ({ kind: 'chaincode_unavailable', element: { chaincode } });
const KNOWN = { evidence: [{ node: 'q' }, { node: 'p', text: { id: 'example.platform' } }] };

test.for<[string, object, object, string[]]>([
  ['a reason gives its title to a fault up to 30 s older', {}, { from: 70_000 }, EXPLAINED],
  ['an older fault keeps its title', {}, { from: 69_999 }, MENTIONED],
  ['so does a fault of two nodes', {}, { nodes: ['p', 'q'] }, MENTIONED],
  ['so does a lost quorum', {}, { kind: 'quorum_lost' }, MENTIONED],
  ['so does another reason', {}, { container: {}, proves: 'reason' }, MENTIONED],
  ['a reason explains the failure of a container', {}, { container: {}, proves: 'failure' }, EXPLAINED],
  ['a reason replaces the text of a symptom', {}, { kind: 'no_leader' }, ['platform platform']],
  ['a failure is mentioned each time', { proves: 'failure' }, KNOWN, MENTIONED],
  ['what proves nothing is mentioned', { proves: 'nothing' }, {}, MENTIONED],
  ['it is not mentioned twice', { proves: 'nothing' }, KNOWN, ['log log']],
  ['it stays apart from a fault that may be dropped', { proves: 'nothing' }, { ifHarmless: 'drop' }, APART],
  ['it joins one if both may be dropped', { proves: 'nothing', ifHarmless: 'drop' }, { ifHarmless: 'drop' }, MENTIONED],
  ['nothing joins it', {}, { container: {}, proves: 'nothing' }, APART],
  ['another node stays apart', {}, { nodes: ['q'] }, APART],
  ['another time stays apart', {}, { from: 200_001, to: null }, APART],
  ['a minor event alone is dropped', { ifHarmless: 'drop' }, { nodes: ['q'] }, ['log log']],
  ['a chaincode’s container is mentioned for that chaincode', OF_CODE, code('basic'), MENTIONED],
  ['it stays apart from another chaincode', OF_CODE, code('other'), APART],
  ['it stays apart from its peer', OF_CODE, {}, APART],
])('%s', ([, added, stated, titlesAndCauses]) => {
  expect(merged(added, stated).map(({ title, cause }) => textNames([title, cause]))).toEqual(titlesAndCauses);
});

test.for([
  ['nothing', 'warn', 'log'],
  ['failure', null, 'log'],
  ['reason', null, 'platform log'],
])('a proof of %s leaves the excuse %s and the remedies “%s”', ([proves, ...expected]) => {
  const [one] = merged({ proves }, { from: 50, ifHarmless: 'warn' });
  expect([one!.ifHarmless, textNames(one!.remedy)]).toEqual(expected);
});

test('a reason takes the channel of its latest effect, and stays open as long as any', () => {
  expect(merged({}, { openUntil: 300_000 }, { from: 100_001, channel: 'c' }, {})).toMatchObject([
    { channel: 'c', openUntil: 300_000 },
  ]);
});
