import type { TableDefinition } from '#ledger/questions/savedTable.ts';
import { extentAt, type Moment } from '#ledger/tables/extentAt.ts';
import { startOf } from '#store/ledgerIndex/indexDatabase.ts';
import type { OpenLedger } from '#store/ledgerIndex/ledgerIndexes.ts';
import type { SourceExtent, SourceName } from '#store/questions/sourceExtent.ts';

export interface Source extends SourceName {
  readonly ledger: OpenLedger;
  readonly saved: readonly TableDefinition[];
}

export function extentOf({ ledger, ...name }: Source, moment: Moment): SourceExtent {
  const { block, omissions } = extentAt(ledger, name.chaincode, moment);
  return { ...name, block, omissions: ledger.facts.omissions(name.chaincode, name.type, block, omissions) };
}

/** While it stays the same, only new facts change what a source says about the moment. It tells networks and visibilities apart. */
export function stampOf(source: Source, moment: Moment): string {
  const { facts, lastBlock } = source.ledger;
  const { block, omissions } = extentOf(source, moment);
  return JSON.stringify([facts.stamp(), source.saved, omissions, block < lastBlock ? block : 'last']);
}

/** For each source of a question: the last block that was read, and all else that decides its rows up to that block. */
export type SourceMarks = readonly { readonly block: number; readonly stamp: string }[];

/**
 * Says whether an answer about a moment may have changed since `before`. It reads only the new blocks in the ledger index, so the
 * transactions of other chaincodes start no process for questions.
 */
export async function sourceChanges(
  sources: readonly Source[],
  moment: Moment,
  before: SourceMarks | null,
): Promise<{ readonly hasChanged: boolean; readonly marks: SourceMarks }> {
  const marks = [];
  let hasChanged = false;
  for (const [n, source] of sources.entries()) {
    const { chaincode, type } = source;
    const { facts, lastBlock } = source.ledger;
    const stamp = stampOf(source, moment);
    const earlier = before?.[n];
    marks.push({ block: lastBlock, stamp });
    hasChanged ||=
      earlier?.stamp !== stamp ||
      earlier.block > lastBlock ||
      (earlier.block < extentOf(source, moment).block &&
        (await hasFacts(facts.pages(chaincode, type, startOf(earlier.block + 1)))));
  }
  return { hasChanged, marks };
}

async function hasFacts(pages: AsyncIterable<{ readonly transactions: readonly unknown[] }>): Promise<boolean> {
  for await (const { transactions } of pages) {
    if (transactions.length > 0) {
      return true;
    }
  }
  return false;
}
