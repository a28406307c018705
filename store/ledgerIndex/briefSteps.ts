import { AsyncLocalStorage } from 'node:async_hooks';

// A server's main thread updates a ledger index only in steps of a few milliseconds. A job that needs more ends with `LongJob`, and
// continues in a thread (indexJobs.ts). Every step is saved by itself, so nothing is lost by that.

/** What a brief step aims at. */
export const BRIEF_STEP = { transactions: 25, bytes: 16 << 10 } as const;
/** A step cannot split a block or a transaction, so it may reach these limits. */
export const MAX_BRIEF_STEP = { transactions: 200, bytes: 128 << 10 } as const;
export const MAX_BRIEF_STEPS = 100;

export class LongJob extends Error {
  override readonly name = 'LongJob';
}

const BRIEF = new AsyncLocalStorage<true>();

/** @throws LongJob */
export const inBriefSteps = <T>(job: () => Promise<T>): Promise<T> => BRIEF.run(true, job);

export const isBrief = (): boolean => BRIEF.getStore() === true;

/** Call it before a step that takes long whatever it handles. @throws LongJob if the job must take brief steps */
export function beginLongStep(): void {
  if (isBrief()) {
    throw new LongJob();
  }
}

/** Call it before a step handles that much. @throws LongJob if the job must take brief steps, and this one is too large */
export function beginStep({ transactions = 0, bytes = 0 }): void {
  if (transactions > MAX_BRIEF_STEP.transactions || bytes > MAX_BRIEF_STEP.bytes) {
    beginLongStep();
  }
}
