import { useQueryClient } from '@tanstack/react-query';
import { useNavigate } from 'react-router';
import { readHash } from '#trace/search/writtenHash.ts';
import { fitForAddress } from '#trace/texts/errorExcerpt.ts';
import { tracePath } from '../shared/api/client.ts';
import { busyUntil } from '../shared/busy/pendingWork.ts';
import { onlyShortId, readPasted, shortIdText } from '../shared/model/pasted.ts';
import { explanationQuery, isTransaction } from './searchQueries.ts';

/** Returns the handler of the search box. It opens the transaction that a text names, and searches for any other text. */
export function useSubmitSearch(setText: (text: string) => void): (written: string) => Promise<void> {
  const navigate = useNavigate();
  const queries = useQueryClient();
  return async (written) => {
    // The name of a file or the spaces in a hash would be read as further words of the search.
    const typed = (/[\s:]/.test(written.trim()) && readHash(written)) || written;
    const pasted = readPasted(typed);
    const { blockHash, txIds } = pasted;
    const [txId] = txIds;
    const question = explanationQuery(typed.trim());
    // If the request fails, the text is still searched for.
    const answer = question.enabled && txId !== undefined ? await queries.fetchQuery(question).catch(() => null) : null;
    const hasCause = answer !== null && answer.causes.length > 0;
    // A full ID may also be the hash of a block or the ID of a container, so open the trace only if the text or the store says otherwise.
    const isNamed = blockHash === null && (answer === null || answer.txIds.some((id) => id === txId));
    if (!hasCause && txId !== undefined && txIds.length === 1 && (isNamed || (await busyUntil(isTransaction(txId))))) {
      void navigate(tracePath(undefined, txId));
    } else {
      const shortId = onlyShortId(typed, pasted);
      setText(shortId === null ? fitForAddress(typed.trim()) : shortIdText(shortId));
    }
  };
}
