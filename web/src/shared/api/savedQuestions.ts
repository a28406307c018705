import { useQueryClient } from '@tanstack/react-query';
import { useApi, useApiMutation } from './useApi.ts';

const KEY = ['savedQuestions'];

export const useSavedQuestions = () => useApi(KEY, 'listSavedQuestions', {});

/** Both operations answer with the new list. */
export function useSavedQuestionChange<Id extends 'saveQuestion' | 'removeSavedQuestion'>(id: Id) {
  const queries = useQueryClient();
  return useApiMutation(id, { onSuccess: (list) => queries.setQueryData(KEY, list) });
}
