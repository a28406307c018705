import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { z } from 'zod';
import type * as schemas from '../../../../server/rules/schemas.ts';
import { type ApiError, changeJson, getJson, paths } from './client.ts';

export type RuleList = z.infer<typeof schemas.RuleList>;
export type ListedRule = RuleList['items'][number];
export type RuleOutcome = z.infer<typeof schemas.RuleOutcome>;
export type RuleFinding = RuleOutcome['findings'][number];
export type RulePreviewQuery = z.infer<typeof schemas.PreviewQuery>;
export type NewRule = z.infer<typeof schemas.NewRule>;

const AGAIN_MS = 15_000;
/** The key begins with `decisions`, so that an acknowledgement refetches the list of rules too. */
const KEY = ['decisions', 'rules'];

export function useRules(enabled = true) {
  return useQuery<RuleList, ApiError>({
    queryKey: KEY,
    queryFn: ({ signal }) => getJson<RuleList>(paths.rules(), signal),
    refetchInterval: AGAIN_MS,
    enabled,
  });
}

/** The rules with only the findings of a period or a transaction. They do not change while they are read. */
export function useRulesOfPeriod(query: z.infer<typeof schemas.RuleListQuery>) {
  return useQuery<RuleList, ApiError>({
    queryKey: [...KEY, query],
    queryFn: ({ signal }) => getJson<RuleList>(paths.rules(query), signal),
  });
}

export function useRulePreview(query: RulePreviewQuery | null) {
  return useQuery<RuleOutcome, ApiError>({
    queryKey: ['rulePreview', query],
    queryFn: ({ signal }) => getJson<RuleOutcome>(paths.rulePreview(query ?? {}), signal),
    enabled: query !== null,
  });
}

export const useAddRule = () => useChange<NewRule>(paths.rules());
export const useRemoveRule = () => useChange<z.infer<typeof schemas.RuleRemoval>>(paths.ruleRemovals());

function useChange<Change>(path: string) {
  const queries = useQueryClient();
  return useMutation<unknown, ApiError, Change>({
    mutationFn: (change) => changeJson('POST', path, change),
    onSettled: () => queries.invalidateQueries({ queryKey: KEY }),
  });
}
