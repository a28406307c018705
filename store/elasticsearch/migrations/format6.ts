import type { Outdated } from './rebuild.ts';

/** Converts the formats 1 to 5. They lack data that only the records can supply: states, the times of blocks, and the history of keys. */
export const toFormat6 = async (): Promise<Outdated> => 'everything';
