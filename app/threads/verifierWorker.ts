import { parentPort } from 'node:worker_threads';
import { openFileVerifier } from '#collector/verification/fileVerifier.ts';
import type { Delivered, Verifier, VerifierSetUp } from '#collector/verification/verifierApi.ts';
import { verifyOnThisThread } from '#fabric/crypto/verify.ts';
import { emit, serve } from './thread.ts';

// The thread that verifies the blocks of all networks.

/** A verifier asks for an earlier block, and waits for `deliver`. */
export interface VerifierEvent {
  readonly channel: string;
  readonly number: number;
}

const verifiers = new Map<number, Verifier>();
const asking = new Map<number, (found: Delivered | null) => void>();

const api = {
  async open(network: number, setUp: VerifierSetUp): Promise<void> {
    const fetch = (channel: string, number: number) =>
      new Promise<Delivered | null>((resolve) => {
        asking.set(network, resolve);
        emit(parentPort!, network, { channel, number } satisfies VerifierEvent);
      });
    verifiers.set(network, await openFileVerifier(setUp, fetch));
  },
  async deliver(network: number, found: Delivered | null): Promise<void> {
    asking.get(network)?.(found);
  },
  take: (network: number, ...values: Parameters<Verifier['take']>) => verifiers.get(network)!.take(...values),
  expire: (network: number, before: number) => verifiers.get(network)!.expire(before),
  async close(network: number): Promise<void> {
    await verifiers.get(network)?.close();
    verifiers.delete(network);
  },
};
export type VerifierApi = typeof api;

verifyOnThisThread();
serve(parentPort!, api);
