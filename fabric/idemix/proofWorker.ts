import { parentPort } from 'node:worker_threads';
import { BoundedMap } from '#base/boundedMap.ts';
import { type IssuerKey, readIssuerKey } from './issuerKey.ts';
import { credentialProblem, signatureProblem } from './proofs.ts';
import type { ProofJob } from './proofQueue.ts';

/** The thread that verifies proofs. It answers each job with the reason why it is invalid, or with null. */

/** Tables of multiples make a key's bases five times as fast, and take about 1 MB for each key. */
const WINDOW_BITS = 5;
const keys = new BoundedMap<string, IssuerKey>(16);

function keyOf({ issuerKey, rules }: ProofJob): IssuerKey {
  const name = `${rules} ${Buffer.from(issuerKey).toString('latin1')}`;
  let key = keys.get(name);
  if (key === undefined) {
    key = readIssuerKey(issuerKey, rules);
    for (const base of [key.hSk, key.hRand, ...key.hAttrs].filter((point) => !point.is0())) {
      base.precompute(WINDOW_BITS);
    }
    keys.set(name, key);
  }
  return key;
}

parentPort?.on('message', (job: ProofJob) => {
  const key = keyOf(job);
  parentPort?.postMessage('proof' in job ? credentialProblem(key, job) : signatureProblem(key, job));
});
