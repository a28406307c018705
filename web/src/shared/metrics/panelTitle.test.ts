import { afterEach, expect, test } from 'vitest';
import { CONTAINER_PANELS, PANELS } from '#diagnosis/metricPanels.ts';
import { setLanguage } from '../i18n/i18n.ts';
import { panelTitle } from './panelTitle.ts';

afterEach(() => {
  setLanguage('en');
});

test.each([...PANELS, ...CONTAINER_PANELS])('$id has a Chinese title', ({ id, title: [title] }) => {
  const panel = { id, title };
  expect(panelTitle(panel)).toBe(panel.title);
  setLanguage('zh');
  expect(panelTitle(panel)).toMatch(/\p{Script=Han}/u);
});
