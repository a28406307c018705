import { parseRelease, type Release } from '#trace/releases/release.ts';

const TAG = /fabric-(?:peer|orderer):(?:[a-z]\w*-)?v?(\d(?:\.\d+){0,2})(?:[-@]|$)/;

/** The release that an image's tag names. Null for `latest`, which has meant different releases over time. */
export const releaseOf = (image: string): Release | null => parseRelease(TAG.exec(image)?.[1]);
