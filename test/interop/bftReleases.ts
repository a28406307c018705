import { releasesFrom } from './releasesFrom.ts';

/** The releases with BFT orderers. */
export const bftReleases = (): ReturnType<typeof releasesFrom> => releasesFrom('3.0');
