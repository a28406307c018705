import { keepPreviousData, useQuery, useQueryClient } from '@tanstack/react-query';
import { useSearchParams } from 'react-router';
import type { Coverage, Transfer } from '#ledger/assets/answers.ts';
import { type ApiError, ask } from '../shared/api/client.ts';
import type { Input } from '../shared/api/types.ts';
import { whileIndexing } from '../shared/assets/assetQueries.ts';
import { type Direction, readChoices, startingWith, type Trail, walk } from './model/trail.ts';
import type { Scope } from './scope.ts';

const FLOWS = 30;
const TRANSFERS_IN_BLOCK = 1000;
const KEPT_MS = 60_000;

/** Loads the steps that the address names, and the transfers at which they start. */
export function useTrail(scope: Scope) {
  const queries = useQueryClient();
  const [params] = useSearchParams();
  const account = params.get('account') ?? '';
  const at = params.get('transfer') ?? undefined;
  // Each step is cached, so that one more step costs one request.
  const load = <Step extends Coverage>(key: readonly unknown[], queryFn: () => Promise<Step>) =>
    queries.fetchQuery({
      queryKey: ['assets', 'step', ...key],
      queryFn,
      staleTime: ({ state }) => (whileIndexing([state.data]) === false ? KEPT_MS : 0),
      retry: false,
    });
  const loadStart = async (place: string) => {
    const [block, txIndex] = place.split(':');
    const query = { ...scope, account, firstBlock: block, block, limit: TRANSFERS_IN_BLOCK };
    const { items } = await load(['transfers', query], () => ask('listTransfers', query));
    return items.filter((one) => one.txIndex === Number(txIndex));
  };
  const loadSide = async (direction: Direction, start: readonly Transfer[]) => {
    const loadStep = (from: Pick<Input<'getFlows'>, 'account' | 'asset' | 'at'>) => {
      const query = { ...scope, ...from, direction, limit: FLOWS };
      return load(['flows', query], () => ask('getFlows', query));
    };
    const first = startingWith(start, await loadStep({ account, at }), direction);
    // A statement links to a counterparty by its ID, because it does not know the position of that flow.
    const named = params.get(direction === 'back' ? 'payer' : 'payee');
    const choices = params.get(direction);
    return walk(
      first,
      choices === null ? [first.flows.findIndex((flow) => flow.account?.id === named)] : readChoices(choices),
      loadStep,
    );
  };
  return useQuery<Trail & { readonly start: readonly Transfer[] }, ApiError>({
    queryKey: ['assets', 'trail', scope, params.toString()],
    async queryFn() {
      const start = at === undefined ? [] : await loadStart(at);
      const [back, forward] = await Promise.all([loadSide('back', start), loadSide('forward', start)]);
      return { start, back, forward };
    },
    placeholderData: keepPreviousData,
    refetchInterval: ({ state: { data } }) => whileIndexing(data && [...data.back, ...data.forward]),
  });
}
