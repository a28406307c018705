import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type ApiError, ask } from './client.ts';
import { SELDOM } from './monitoring.ts';
import type { ChangeList } from './types.ts';

export type RuleUpdate = ChangeList['items'][number];

const PAGE = 200;
const MAX_CHANGES = 1000;

/** The changes to the rules in a time range, newest first. Beyond 1,000, `next` is not null. */
export function useRuleChanges(range: { readonly from?: string; readonly to?: string }) {
  return useQuery<ChangeList, ApiError>({
    queryKey: ['channels', { changes: range }],
    queryFn: async ({ signal }) => {
      const read = (cursor: string | null) => ask('listChanges', { ...range, limit: PAGE, cursor }, signal);
      let list = await read(null);
      while (list.next !== null && list.items.length < MAX_CHANGES) {
        const page = await read(list.next);
        list = { ...page, items: list.items.concat(page.items) };
      }
      return list;
    },
    placeholderData: keepPreviousData,
    meta: SELDOM,
  });
}

/** An undo does not count, because it restores the rule that held shortly before. */
export const isWeakening = ({ changes }: Pick<RuleUpdate, 'changes'>): boolean =>
  changes.some(({ strength, undoes }) => strength === 'weakened' && undoes === undefined);
