import type { Visibility } from '#trace/visibility.ts';

/** Users with the same visibility share its store and figures. A thread keeps them for this many visibilities. */
export const MAX_VISIBILITIES = 64;

export const visibilityKey = ({ organizations, channels }: Visibility): string =>
  JSON.stringify([organizations, channels]);
