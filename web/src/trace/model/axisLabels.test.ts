import { expect, test } from 'vitest';
import { centredLabel, hasRoom } from './axisLabels.ts';

test('shows the whole label of a gap at the edge of the axis', () => {
  const text = '// 2 min 1 s //';
  expect(centredLabel(text, 31, 372).start).toBeGreaterThan(0);
  expect(centredLabel(text, 365, 372).start).toBeLessThan(372 - 90);
  expect(centredLabel(text, 200, 372).start).toBeCloseTo(150.5);
});

test('the labels of the axis do not cover each other', () => {
  const gap = centredLabel('// 2 min 1 s //', 31, 372);
  expect(hasRoom({ start: 58, text: '121.00 s' }, [gap], 372)).toBe(false);
  expect(hasRoom({ start: 120, text: '121.00 s' }, [gap], 372)).toBe(true);
  expect(hasRoom({ start: 340, text: '121.00 s' }, [gap], 372)).toBe(false);
});
