import {
  type MutateOptions,
  type QueryClient,
  type QueryKey,
  type UseMutationOptions,
  useQuery,
  type UseQueryOptions,
  type UseQueryResult,
} from '@tanstack/react-query';
import { type ApiError, ask } from './client.ts';
import type { Answer, Exact, Input, OperationId } from './types.ts';
import { useAction } from './useAction.ts';

type Settings<Id extends OperationId> = [
  options?: Omit<UseQueryOptions<Answer<Id>, ApiError>, 'queryKey' | 'queryFn'> | undefined,
  client?: QueryClient,
];

/** Reads an operation's answer. The function makes the input for each request, so it may use the time. A disabled query never calls it. */
export function useApi<Id extends OperationId, const Given extends Input<Id>>(
  queryKey: QueryKey,
  id: Id,
  makeInput: () => Exact<Given, Input<Id>>,
  ...settings: Settings<Id>
): UseQueryResult<Answer<Id>, ApiError>;
/** Reads an operation's answer. `call` keeps a function that makes a wrong input from passing as an input without parameters. */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- `Exact` needs the inferred type.
export function useApi<Id extends OperationId, const Given extends Input<Id>>(
  queryKey: QueryKey,
  id: Id,
  input: Exact<Given, Input<Id>> & { readonly call?: never },
  ...settings: Settings<Id>
): UseQueryResult<Answer<Id>, ApiError>;
export function useApi<Id extends OperationId, Given extends Input<Id>>(
  queryKey: QueryKey,
  id: Id,
  input: Exact<Given, Input<Id>> | (() => Exact<Given, Input<Id>>),
  ...[options, client]: Settings<Id>
) {
  return useQuery<Answer<Id>, ApiError>(
    {
      ...options,
      queryKey,
      queryFn: ({ signal }) => ask<Id, Given>(id, typeof input === 'function' ? input() : input, signal),
    },
    client,
  );
}

interface Change<Id extends OperationId> {
  readonly input: Input<Id>;
}

/** Asks an operation that changes something. Its `mutate` checks the input as `ask` does. */
export function useApiMutation<Id extends OperationId>(
  id: Id,
  options: Omit<UseMutationOptions<Answer<Id>, ApiError, Change<Id>>, 'mutationFn'>,
) {
  const mutation = useAction<Answer<Id>, ApiError, Change<Id>>({
    ...options,
    mutationFn: ({ input }) => ask<Id, Input<Id>>(id, input as Exact<Input<Id>, Input<Id>>),
  });
  return {
    ...mutation,
    mutate: <const Given extends Input<Id>>(
      input: Exact<Given, Input<Id>>,
      callbacks?: MutateOptions<Answer<Id>, ApiError, Change<Id>>,
    ) => mutation.mutate({ input }, callbacks),
  };
}
