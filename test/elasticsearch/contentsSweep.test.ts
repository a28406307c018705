import { expect, test } from 'vitest';
import { differing, leaksOf, sweptServers } from '#test/kit/server/contentsSweep.ts';
import { IS_LONG } from '#test/kit/setup/testRuns.ts';
import type { Call } from '#test/kit/server/everyCall.ts';
import { newPlace } from './freshStore.ts';

/** In these operations the store itself searches contents. server/visibility/contentsSweep.test.ts covers all operations. */
const SEARCHING = ['searchTraces', 'previewRule', 'listRules', 'getContents', 'listUnusual'];
const isSearching = ({ operation }: Call) => IS_LONG || SEARCHING.includes(operation);

test('reveals no contents through a search, a count or a rule, without the right or outside the organisation', async () => {
  await using servers = await sweptServers(() => newPlace().open());
  const told = differing(await servers.sweep('holder', isSearching)).map(({ call }) => call.operation);
  expect(told).toEqual(expect.arrayContaining(SEARCHING));
  for (const user of ['administrator', 'otherOrganisation', 'otherChannel'] as const) {
    expect(leaksOf(await servers.sweep(user, isSearching))).toEqual([]);
  }
});
