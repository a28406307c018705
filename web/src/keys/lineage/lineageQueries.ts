import { keepPreviousData } from '@tanstack/react-query';
import { useParams, useSearchParams } from 'react-router';
import { spelt } from '#ledger/questions/cells.ts';
import type { LineageHead } from '#ledger/lineage/answers.ts';
import type { LineageFields } from '#ledger/lineage/lineageFields.ts';
import { useApi } from '../../shared/api/useApi.ts';
import { whileIndexing } from '../../shared/assets/assetQueries.ts';
import { keyPath, keyReportPath } from '../../shared/model/paths.ts';
import { usePutAddress } from '../../shared/parts/usePutAddress.ts';
import { useSession } from '../../shared/session/useSession.ts';
import { choiceIn, choiceQuery, CHOICES } from './model/choice.ts';

const lifePart = (number = 0): string => (number > 0 ? `&life=${number}` : '');

/** The record and the choice of fields in the page's address, and the addresses that keep this choice. */
export function useLineageAddress() {
  const { channel = '', namespace = '' } = useParams();
  const [params] = useSearchParams();
  const [key, choice] = [spelt(params.get('key') ?? ''), choiceIn(params)];
  const life = Number(params.get('life'));
  const hasChoice = Object.keys(choice).length > 0;
  const kept = hasChoice ? `&${new URLSearchParams(choice)}` : '';
  return {
    query: { channel, chaincode: namespace, key, ...(life > 0 && { life }), ...choice },
    hasChoice,
    recordPath: (other: string, number?: number) =>
      keyPath({ channel, namespace, key: other }) + lifePart(number) + kept,
    recallPath: `${keyReportPath({ channel, namespace, key })}&view=recall${lifePart(life)}${kept}`,
  };
}

/** Puts a choice of fields into the address. Null returns to the saved choice. */
export function useChooseFields(): (choice: LineageFields | null) => void {
  const put = usePutAddress();
  return (choice) => {
    const query = choice === null ? {} : choiceQuery(choice);
    put(Object.fromEntries(CHOICES.map((part) => [part, query[part] ?? null])));
  };
}

/** The previous answer stays while another choice of fields is loaded, so give the caller a React key for each record. */
function useLineageRequest(isWanted = true) {
  const { query } = useLineageAddress();
  const options = {
    // Do not ask without the right, because each refusal would be an entry in the audit trail.
    enabled: useSession().data?.contents === true && query.key !== '' && isWanted,
    placeholderData: keepPreviousData,
    refetchInterval: ({ state }: { state: { data: LineageHead | undefined } }) => whileIndexing([state.data]),
  };
  return { query, options };
}

export function useLineage(isWanted = true) {
  const { query, options } = useLineageRequest(isWanted);
  return useApi(['lineage', query], 'getLineage', query, options);
}

export function useRecallList(steps: number) {
  const { query, options } = useLineageRequest();
  return useApi(['lineage', 'recall', query, steps], 'getRecallList', { ...query, steps }, options);
}
