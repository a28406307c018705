import type { Coverage } from '#ledger/assets/answers.ts';
import type { Exact, Input } from '../api/types.ts';
import { useApi } from '../api/useApi.ts';
import { useSession } from '../session/useSession.ts';

/** A chaincode. Without the name of a mapping, or the mapping of an answer, links lead to its default mapping. */
export type AssetPlace = Pick<Coverage, 'channel' | 'chaincode'> & {
  readonly mapping?: string | Coverage['mapping'] | undefined;
};
/** A chaincode, and the mapping that gave its transfers. */
export type AssetSource = Pick<Coverage, 'channel' | 'chaincode' | 'mapping'>;

type Progress = Partial<Pick<Coverage, 'omissions'>> & { readonly isIndexing?: boolean };

const INDEXING_MS = 2000;

const isIndexing = (answer: Progress | undefined): boolean =>
  answer?.isIndexing === true || answer?.omissions?.some(({ kind }) => kind === 'indexing') === true;

/** The interval for refetching answers. Complete answers are not refetched, so that figures do not change while somebody compares them. */
export const whileIndexing = (answers: readonly (Progress | undefined)[] = []): number | false =>
  answers.some((one) => isIndexing(one)) && INDEXING_MS;

type AssetOperation =
  | 'listAssets'
  | 'listAssetAccounts'
  | 'getAssetOverview'
  | 'getStatement'
  | 'listPatterns'
  | 'listDiscrepancies';

export function useAssets<Id extends AssetOperation, const Given extends Input<Id>>(
  id: Id,
  input: Exact<Given, Input<Id>>,
  enabled = true,
) {
  return useApi<Id, Given>(['assets', id, input], id, () => input, {
    enabled,
    refetchInterval: ({ state }) => whileIndexing([state.data]),
  });
}

/** The accounts with this ID, name or identity in all chaincodes. */
export function useAccounts(name: string) {
  // Do not ask without the right, because each refusal would be an entry in the audit trail.
  const isAllowed = useSession().data?.contents === true;
  return useAssets('listAssetAccounts', { name }, isAllowed && name !== '');
}
