import type { Outdated } from './rebuild.ts';

/** The summaries of format 9 index the marks of policies and purges, which only a transaction's records can supply. */
export const toFormat9 = async (): Promise<Outdated> => 'summaries';
