import type { Question } from '#ledger/questions/question.ts';
import { ContentsAccess } from '#server/contents/contentsAccess.ts';
import { askerFor } from '#server/http/ask.ts';
import { withTables } from '#server/questions/askTables.ts';
import { queryTables } from '#server/questions/routes.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { VisibleStore } from '#store/visible/visibleStore.ts';

/** The stores of a test file usually share this account, and so one process. */
const ANALYST = 'analyst';

/** Kills the process that has the facts. */
export const endEngine = (name = ANALYST): Promise<void> =>
  withTables({ name, contents: true }, [], {}, async (engine) => engine.end());

/** Asks questions through the API's operation. @param organization limits the account to the transactions of an organisation */
export function tablesIn(whole: TraceStore, organization: string | null = null, name = ANALYST) {
  const principal = { name, contents: true };
  const indexes = new LedgerIndexes({ mappings: [] });
  const decisions = { shown: async () => [], check: async () => {} };
  const store =
    organization === null
      ? whole
      : new VisibleStore(whole, { organizations: [organization], channels: null }, decisions);
  const ask = askerFor(principal, { store, contents: new ContentsAccess(principal, null, () => indexes) });
  return {
    query: (question: Question) => ask(queryTables, { question: JSON.stringify(question), limit: 1000 }),
    buildIndex: async (channel: string) => void (await indexes.open(store, channel)),
    [Symbol.dispose]: () => indexes.close(),
  };
}
export type Tables = ReturnType<typeof tablesIn>;
