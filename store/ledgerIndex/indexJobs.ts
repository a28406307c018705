import type { ChosenMapping } from '#ledger/assets/chooseMapping.ts';
import { SHIPPED_MAPPINGS } from '#ledger/assets/shippedMappings.ts';
import type { IndexName } from './files/indexFolder.ts';
import type { Extent } from './indexedLedger.ts';
import type { Pace } from './jobQueue.ts';

/** All the work that updates a ledger index. Only `copy` has a result, which is how far the index then reaches. */
export type IndexJob =
  | { readonly type: 'clean' | 'copy' }
  | { readonly type: 'book'; readonly chaincode: string; readonly mapping: ChosenMapping; readonly extent: Extent }
  | { readonly type: 'links'; readonly chaincode: string; readonly extent: Extent }
  | { readonly type: 'habits'; readonly extent: Extent };

/** A job as plain data. Another thread has its own clock, and cannot receive the function of a shipped mapping. */
export interface SentJob {
  readonly name: IndexName;
  readonly job: IndexJob;
  readonly testsKeys: boolean;
  readonly waitMs: number;
  readonly isGentle: boolean;
}

/** The thread that does the long jobs of a store's indexes, on connections of its own. */
export interface IndexThread {
  /** Whether it has a job of this store, and so would keep others waiting for the write lock. */
  readonly isBusy: boolean;
  run(job: SentJob): Promise<Extent | null>;
}

export function sentJob(name: IndexName, job: IndexJob, { deadline, isGentle }: Pace): SentJob {
  const sent = { name, job, testsKeys: false, waitMs: deadline - performance.now(), isGentle };
  if (job.type !== 'book') {
    return sent;
  }
  // The order of a mapping's members identifies its book, and JSON keeps that order.
  const mapping = JSON.parse(JSON.stringify(job.mapping)) as ChosenMapping;
  return { ...sent, job: { ...job, mapping }, testsKeys: job.mapping.fitsKey !== undefined };
}

export function receivedJob({ job, testsKeys, waitMs, isGentle }: SentJob): readonly [IndexJob, Pace] {
  const pace = { deadline: performance.now() + waitMs, isGentle };
  if (job.type !== 'book' || !testsKeys) {
    return [job, pace];
  }
  const fitsKey = SHIPPED_MAPPINGS.find(({ name }) => name === job.mapping.name)!.fitsKey!;
  return [{ ...job, mapping: { ...job.mapping, fitsKey } }, pace];
}
