import { useQueryClient } from '@tanstack/react-query';
import { type ApiError, ask } from '../shared/api/client.ts';
import { SELDOM } from '../shared/api/monitoring.ts';
import type { RegisterKind } from '../shared/api/types.ts';
import { useApi } from '../shared/api/useApi.ts';
import { useAction } from '../shared/api/useAction.ts';
import type { NewItem } from './model/registerItem.ts';

const KEY = 'register';

export function useRegister() {
  return useApi([KEY], 'getRegister', {}, { meta: SELDOM });
}

export function useRegisterChanges() {
  return useApi([KEY, 'changes'], 'listRegisterChanges', {}, { meta: SELDOM });
}

export type RegisterUpdate =
  | { readonly what: 'add'; readonly items: readonly NewItem[]; readonly note?: string; readonly by?: string }
  | {
      readonly what: 'addSeen';
      readonly until?: string;
      readonly kinds: readonly RegisterKind[];
      readonly note?: string;
      readonly by?: string;
    }
  | {
      readonly what: 'remove';
      readonly items: readonly Pick<NewItem, 'kind' | 'name'>[];
      readonly reason: string;
      readonly wasExpected: boolean;
      readonly by?: string;
    };

function send(update: RegisterUpdate & { readonly seen: string | null | undefined }) {
  const { by, seen } = update;
  if (update.what === 'addSeen') {
    // It needs no version, because it skips every item that somebody has registered or removed.
    return ask('registerSeen', { body: { until: update.until, kinds: [...update.kinds], note: update.note, by } });
  }
  if (update.what === 'add') {
    return ask('addRegisterItems', { body: { items: [...update.items], note: update.note, by, seen } });
  }
  const { items, reason, wasExpected } = update;
  return ask('removeRegisterItems', { body: { items: [...items], reason, wasExpected, by, seen } });
}

/** Changes the register, and loads everything that depends on it again. */
export function useUpdateRegister() {
  const queries = useQueryClient();
  return useAction<Awaited<ReturnType<typeof send>>, ApiError, Parameters<typeof send>[0]>({
    mutationFn: send,
    onSuccess: () => Promise.all([KEY, 'networkFindings'].map((key) => queries.invalidateQueries({ queryKey: [key] }))),
  });
}
