import { lettersIn } from './textWidth.ts';

/** Pixels at zoom 1. */
export const NODE_WIDTH = 132;
export const NODE_HEIGHT = 46;

/** The smallest font size in a graph, in pixels at zoom 1. */
export const LABEL_SIZE = 12;

/** A graph of this width fits a laptop's screen unscaled, and A4 with texts of 8 pt. */
export const PAGE_WIDTH = 740;

/** The longest texts in a box, in letters. */
export const NAME_LETTERS = 16;
export const CAPTION_LETTERS = 20;

/** Font size of a name, so that it fits into its box. */
export const nameSize = (name: string): number => (lettersIn(name) > 14 ? LABEL_SIZE : 13);
