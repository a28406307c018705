import {
  type QueryClient,
  replaceEqualDeep,
  // oxlint-disable-next-line no-restricted-imports -- This is the one use, which all others go through.
  useMutation,
  type UseMutationOptions,
} from '@tanstack/react-query';
import { useState } from 'react';
import { busyUntil } from '../busy/pendingWork.ts';
import { ignoreRestOfGesture } from './repeatedGesture.ts';

/**
 * What a form or a button does. It is `useMutation`, except that it runs once however fast the clicks come. A button's `loading` cannot
 * ensure that, because it is drawn only after the next click may have come.
 */
export function useAction<Result, Failure = Error, Variables = void>(
  options: UseMutationOptions<Result, Failure, Variables>,
  client?: QueryClient,
) {
  const { mutateAsync, ...state } = useMutation(options, client);
  const [running] = useState(() => new Set<unknown>());
  const mutate = (...call: Parameters<typeof mutateAsync>): void => {
    const [variables] = call;
    // Other variables mean another action, such as the removal of the next row of a list.
    if ([...running].some((other) => replaceEqualDeep(other, variables) === other)) {
      return;
    }
    running.add(variables);
    ignoreRestOfGesture();
    void busyUntil(mutateAsync(...call))
      // The caller shows `error`.
      .catch(() => {})
      .finally(() => running.delete(variables));
  };
  return { ...state, mutate };
}
