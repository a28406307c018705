import { afterEach, expect, test } from 'vitest';
import { CONTAINER_PANELS } from '../../../../server/monitoring/containerPanels.ts';
import { PANELS } from '../../../../server/monitoring/panels.ts';
import { setLanguage } from '../i18n/i18n.ts';
import { panelTitle } from './panelTitle.ts';

afterEach(() => {
  setLanguage('en');
});

test.each([...PANELS, ...CONTAINER_PANELS])('$title has a Chinese title', (panel) => {
  expect(panelTitle(panel)).toBe(panel.title);
  setLanguage('zh');
  expect(panelTitle(panel)).toMatch(/\p{Script=Han}/u);
});
