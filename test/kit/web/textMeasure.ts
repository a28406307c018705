import { lettersIn } from '../../../web/src/shared/graph/textWidth.ts';

/** Stands in for a canvas, with the average width of a wide font. Browser tests check the real widths. */
export const measure = (text: string, size: number, weight: number): number =>
  lettersIn(text) * size * (weight > 400 ? 0.625 : 0.5625);
