import { useQueryClient } from '@tanstack/react-query';
import type { Answer, Input } from './types.ts';
import { useApi, useApiMutation } from './useApi.ts';

export type RuleList = Answer<'listRules'>;
export type ListedRule = RuleList['items'][number];
export type RuleOutcome = Answer<'previewRule'>;
export type RuleFinding = RuleOutcome['findings'][number];
export type RulePreviewQuery = Partial<
  Record<'search' | 'changes' | 'channel', string> & NonNullable<NewRule['threshold']>
>;
export type NewRule = Input<'addRule'>['body'];

const AGAIN_MS = 15_000;
/** The key begins with `decisions`, so that an acknowledgement refetches the list of rules too. */
const KEY = ['decisions', 'rules'];

export function useRules(enabled = true) {
  return useApi(KEY, 'listRules', {}, { refetchInterval: AGAIN_MS, enabled });
}

/** The rules with only the findings of a transaction. They do not change while they are read. */
export function useRulesOfPeriod(query: Pick<Input<'listRules'>, 'txId' | 'channel'>) {
  return useApi([...KEY, query], 'listRules', query);
}

export function useRulePreview(query: RulePreviewQuery | null) {
  return useApi(
    ['rulePreview', query],
    'previewRule',
    { ...query, moreThan: query?.moreThan?.toString(), everyWrite: query?.everyWrite === true ? 'true' : undefined },
    { enabled: query !== null },
  );
}

export function useRuleChange<Id extends 'addRule' | 'removeRule'>(id: Id) {
  const queries = useQueryClient();
  return useApiMutation(id, { onSettled: () => queries.invalidateQueries({ queryKey: KEY }) });
}
