import type { Outdated } from './rebuild.ts';

/**
 * Summaries of format 6 keep their edges in nested documents, and lack `readBasis` and `dependence`. They may also include the log lines of
 * another transaction with the same shortened ID, or lack the finding `records_unchecked`. Contents of format 6 need no conversion, because
 * searches scan the texts that have no trigrams.
 */
export const toFormat7 = async (): Promise<Outdated> => 'summaries';
