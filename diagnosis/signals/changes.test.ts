import { expect, test } from 'vitest';
import { callOf, stub, timelineOf } from '#test/kit/trace/exampleHarm.ts';
import { CHANNEL, P01, stored } from '#test/kit/trace/exampleNetwork.ts';
import { effectsOn } from './changeEffects.ts';
import { changesOf } from './changes.ts';
import { buildNetwork } from '#trace/topology/buildNetwork.ts';

test('compares the settings of a peer across a change of its MSP ID', () => {
  const dumps = ['Org1MSP', 'Org9MSP'].map((msp, n) =>
    stored(n * 1e8, P01, {
      point: 'node.identity',
      sender: { kind: 'peer', name: P01.name, msp },
      settings: [`peer.localmspid=${msp}`],
    }),
  );
  const timeline = timelineOf();
  const network = buildNetwork(dumps);
  Object.assign(timeline.evidence, { network, ledgerChanges: [] });
  expect(changesOf(timeline).at(-1)).toMatchObject({ node: P01.id, names: ['peer.localmspid'] });
});

function effectOf(chaincode: string, undoneAt: number) {
  const timeline = timelineOf();
  const ledgerChanges = [0, undoneAt].map((at) => ({
    at,
    channel: CHANNEL,
    block: 1,
    chaincode,
    element: 'x/approval',
    words: [],
  }));
  Object.assign(timeline.evidence, { ledgerChanges });
  const transactions = [0, 15_000, 30_000].map((at) => callOf(at));
  const place = { nodes: [], stage: 'endorse', chaincode: 'prices' };
  return effectsOn(
    timeline,
    stub({ from: 0, to: 30_000, channel: CHANNEL, place, transactions, involved: new Set() }),
  )[0]!;
}

test('relates a change to a chaincode that is called through another one', () => {
  expect(['prices', 'other'].map((name) => effectOf(name, 40_000).isAtPlace)).toEqual([true, false]);
});

test('lets a harm of rare calls end up to two pauses before the next change', () => {
  expect([50_000, 51_000].map((at) => effectOf('prices', at).endedWithNext)).toEqual([true, false]);
});
