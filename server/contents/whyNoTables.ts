import { z } from 'zod';
import { Omission, type OmissionKind } from '#ledger/tables/omission.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';
import type { RequestContext } from '../http/operation.ts';
import type { ContentsContext } from './contentsAccess.ts';
import { openLedgers, unopenedChannels } from './openLedgers.ts';

export const WhyNoTables = z
  .array(Omission)
  .describe('Only if there are no tables: what FTL lacks. It is empty if the ledger has nothing to make a table from')
  .optional();

/** Says what FTL lacks to make tables. Collected contents give none while the validation codes are unknown, for example. */
export async function whyNoTables(
  { store, contents }: RequestContext & ContentsContext,
  only: { readonly channel?: string | undefined; readonly chaincode?: string | undefined },
): Promise<Omission[]> {
  if (!(await store.hasContents())) {
    return [{ kind: 'contents' }];
  }
  const kinds = new Set<OmissionKind>();
  const opened = await Array.fromAsync(openLedgers(store, (name) => contents.ledger(store, name), only.channel));
  for (const { ledger } of opened) {
    const chaincodes =
      only.chaincode === undefined
        ? ledger.incompleteChaincodes().filter((name) => !SYSTEM_CHAINCODES.has(name))
        : [only.chaincode];
    // The empty name gives what the whole channel lacks. Each chaincode repeats that, so the counts cannot be added.
    for (const { kind } of ['', ...chaincodes].flatMap((name) => ledger.omissions(name, Infinity))) {
      kinds.add(kind);
    }
  }
  for (const { kind } of await unopenedChannels(store, opened, only.channel)) {
    kinds.add(kind);
  }
  return Array.from(kinds, (kind) => ({ kind }));
}

/** @param contentsAdvice how to collect contents. It is given only if contents are missing. */
export function noTablesText(reasons: readonly Omission[] | undefined, contentsAdvice: string): string {
  const sentences = (reasons ?? []).map((one) =>
    one.kind === 'contents' ? `They need arguments and values. ${contentsAdvice}` : omissionText(one).en,
  );
  return ['FTL knows no such tables.', ...sentences].join(' ');
}
