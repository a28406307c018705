import { expect, test } from 'vitest';
import { mvccConflict } from '../../../test/kit/web/fixtures.ts';
import { measure } from '../../../test/kit/web/textMeasure.ts';
import type { Palette } from '../shared/theme.ts';
import { layOut, PAPER_WIDTH } from './model/graphLayout.ts';
import { graphModelOf } from './model/graphModel.ts';
import { trajectoryOptions } from './trajectoryOptions.ts';

const palette = {} as Palette;

test('gives each node and edge a default value for every style that is faded before its step', () => {
  const { data, node, edge } = trajectoryOptions(layOut(graphModelOf(mvccConflict), PAPER_WIDTH, measure), palette);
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
