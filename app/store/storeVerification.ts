import type { Logger } from 'pino';
import { Verification } from '#collector/verification/verification.ts';
import type { Summaries } from '#store/summaryLoop.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { openVerifierInThread } from '../threads/verifierThread.ts';

interface Modules {
  readonly store: TraceStore;
  readonly summaries: Summaries;
  readonly logger: Logger;
}

/** Without a collector: verifies the imported blocks that are not verified yet, and follows retention. @returns a function that stops it */
export function verifyStore(path: string | null, { store, summaries, logger }: Modules): () => Promise<void> {
  const verification = new Verification(
    { path },
    {
      store,
      logger,
      clock: Date.now,
      openVerifier: openVerifierInThread,
      async save(records, marks) {
        const checkpoints = new Map(marks.map((mark) => mark.checkpoint()).filter((one) => one !== null));
        if (records.length + checkpoints.size > 0 && (await store.append(records, checkpoints)).added > 0) {
          summaries.wake();
        }
      },
    },
  );
  void verification.settle();
  return () => verification.stop().catch(() => {});
}
