import { expect, test } from 'vitest';
import { mvccConflict } from '../../../test/kit/web/fixtures.ts';
import type { Palette } from '../shared/theme.ts';
import { graphModelOf } from './model/graphModel.ts';
import { trajectoryOptions } from './trajectoryOptions.ts';

const palette = { hulls: ['#eeeeee'] } as unknown as Palette;

test('gives each node and edge a default value for every style that is faded before its step', () => {
  const { data, node, edge } = trajectoryOptions(graphModelOf(mvccConflict), palette);
  for (const [elements, options] of [
    [data?.nodes, node],
    [data?.edges, edge],
  ] as const) {
    const faded = Object.keys(options?.state?.['later'] ?? {});
    expect(faded).not.toEqual([]);
    for (const { style } of elements ?? []) {
      expect(Object.keys(style ?? {})).toEqual(expect.arrayContaining(faded));
    }
  }
});
