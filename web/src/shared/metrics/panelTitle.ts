import { CONTAINER_PANELS, PANELS } from '#diagnosis/metricPanels.ts';
import { translated } from '../model/serverText.ts';
import type { ChartPanel } from './panel.ts';

const TITLES = new Map([...PANELS, ...CONTAINER_PANELS].map(({ id, title }) => [id, title]));

/** A chart's title in the current language. */
export const panelTitle = ({ id, title }: Pick<ChartPanel, 'id' | 'title'>): string =>
  translated(title, TITLES.get(id));
