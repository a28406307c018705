import { modelTexts } from '../../shared/model/texts.ts';
import { networkTexts } from '../../shared/map/texts.ts';
import type { Call } from '../../shared/map/calls.ts';

const { text } = networkTexts;

const POINTS = ['gateway', 'endorse', 'broadcast', 'deliver', 'gossip', 'commit'] as const;

/** `endorse, gateway` */
export const pointWords = (points: Call['points']): string =>
  points
    .map((point) => {
      const known = POINTS.find((one) => one === point);
      return known === undefined ? point : text(`point_${known}`);
    })
    .join(modelTexts.text('comma'));
