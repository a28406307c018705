/** Checkpoints that say which masks have matched a field. They are only ever added, so that collectors cannot overwrite each other. */
export const MASK_MARK_PREFIX = 'mask:';

/** `missed`: contents were stored in which the mask found no field. */
export const maskMark = (outcome: 'matched' | 'missed', mask: string): string =>
  `${MASK_MARK_PREFIX}${outcome}:${mask}`;

/** The masks that were applied to contents and have never matched. */
export const unmatchedMasks = (masks: readonly string[], marks: Pick<ReadonlySet<string>, 'has'>): string[] =>
  masks.filter((mask) => marks.has(maskMark('missed', mask)) && !marks.has(maskMark('matched', mask)));
