import { expect, test } from 'vitest';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { nodeState } from '#test/kit/trace/nodeState.ts';
import { settingRows } from './compareSettings.ts';
import { rolloutsOf, transitionsOf } from './transitions.ts';

type Given = Parameters<typeof nodeState>[0];

const names = (changes: readonly { readonly name: string }[] = []) =>
  changes.map(({ name }) => name.split('.').at(-1)!);

function between(before: Given, after: Given) {
  const [transition] = transitionsOf([nodeState(before), nodeState(after)]);
  return { edits: names(transition?.edits), newDefaults: names(transition?.newDefaults) };
}

const OLD = { role: 'orderer', release: '3.1.5', stated: 'General.Throttling.Rate=0' } as const;
const DELIVER = 'General.Limits.Concurrency.DeliverService';

test('takes the new keys of a release for defaults, unless they have another value', () => {
  expect(between(OLD, { ...OLD, release: '3.1.6', stated: `${OLD.stated} ${DELIVER}=100` })).toEqual({
    edits: [],
    newDefaults: expect.arrayContaining(['DeliverService']),
  });
  const edited = between(OLD, { ...OLD, release: '3.1.6', stated: `General.Throttling.Rate=5 ${DELIVER}=1` });
  expect(edited.edits.toSorted()).toEqual(['DeliverService', 'Rate']);
});

test('sees no edit in a downgrade, in a release that it does not know, or in an upgrade that failed before the release was logged', () => {
  const upgraded = { ...OLD, release: '3.1.6', stated: `${OLD.stated} ${DELIVER}=100` };
  expect(between(upgraded, OLD).edits).toEqual([]);
  expect(between(upgraded, { ...upgraded, release: '3.9.0', stated: `${upgraded.stated} General.Novel=7` })).toEqual({
    edits: [],
    newDefaults: ['Novel'],
  });
  expect(between(OLD, { ...upgraded, release: '3.1.5' }).edits).toEqual([]);
});

test('sees no edit in another spelling, in a default that is written out, or in what an earlier FTL did not keep', () => {
  const timeout = 'chaincode.executetimeout';
  expect(between({ stated: `${timeout}=120s` }, { stated: `${timeout}=2m` }).edits).toEqual([]);
  expect(between({ stated: 'peer.a=1' }, { stated: `peer.a=1 ${timeout}=30s` }).edits).toEqual([]);
  expect(
    between({ stated: 'peer.a=1', isPartial: true }, { stated: 'peer.a=1 metrics.provider=statsd' }).edits,
  ).toEqual([]);
  expect(between({ stated: 'peer.a=1' }, { stated: 'peer.a=(removed)' }).edits).toEqual([]);
});

test('compares a variable only with a start whose variables are known', () => {
  const set = { stated: 'peer.a=1', variables: 'ledger.state.maxrwsetsize=9' };
  expect(between({ stated: 'peer.a=1', variables: '' }, set).edits).toEqual(['maxRWSetSize']);
  expect(between({ stated: 'peer.a=1' }, set).edits).toEqual([]);
});

test('marks the rows in which twins differ, apart from their own addresses and from unknown values', () => {
  const rows = settingRows([
    nodeState({ stated: 'peer.address=a:1 ledger.state.totalquerylimit=5 peer.b=1' }),
    nodeState({ stated: 'peer.address=b:1 ledger.state.totalquerylimit=100000 peer.b=(removed)' }),
    { ...nodeState({ stated: '' }), settings: null },
  ]);
  expect(rows.filter(({ differs }) => differs)).toMatchObject([
    { name: 'ledger.state.totalQueryLimit', cells: [{ value: '5' }, { value: '100000' }, undefined] },
  ]);
});

const editsAt = (node: string, ...minutes: number[]) =>
  transitionsOf([-1, ...minutes].map((at, n) => nodeState({ node, from: at * MINUTE_MS, stated: `peer.a=${n}` })));

test('makes one rollout of the same change on several nodes, until it pauses for long or returns to a node', () => {
  const rollouts = rolloutsOf([...editsAt('A/a', 0, 5), ...editsAt('A/b', 2, 6), ...editsAt('A/c', 60)]);
  expect(rollouts.map(({ transitions }) => transitions.map(({ at }) => at / MINUTE_MS))).toEqual([
    [0, 2],
    [5, 6],
    [60],
  ]);
});
