import type { Registry } from 'prom-client';
import { type ChannelVerification, readVerification } from '#trace/checkpoints/verificationMarks.ts';
import type { WholeReader } from '#trace/reader.ts';
import { wholeRun } from '#trace/verification/verifiedBlocks.ts';
import { gaugesOf } from './backlogMetrics.ts';

export function createVerificationMetrics(registry: Registry, store: Pick<WholeReader, 'checkpoints'>): void {
  const declareGauge = gaugesOf(registry, () => readVerification(store), ['channel']);
  const declare = (name: string, help: string, valueOf: (found: ChannelVerification) => number) =>
    declareGauge(name, help, (all) => all.map((found) => [{ channel: found.channel }, valueOf(found)]));
  declare(
    'ftl_verification_faults',
    'Checks of blocks and transactions that have failed since the store was created.',
    ({ faults }) => faults.reduce((sum, { count }) => sum + count, 0),
  );
  declare(
    'ftl_verification_waiting_blocks',
    'Blocks that wait for verification.',
    ({ backlog }) => backlog?.blocks ?? 0,
  );
  declare(
    'ftl_verification_height',
    'Blocks that were validated in their order from block 0 on.',
    (found) => (wholeRun(found)?.last ?? -1) + 1,
  );
}
