import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { ownExporter } from '#evidence/exporter.ts';
import { EvidenceFiles, evidenceVector } from '#test/kit/evidence/changedEvidence.ts';
import { LARGE_EVIDENCE } from '#test/kit/evidence/largeEvidence.ts';
import { measuredVerify } from '#test/kit/evidence/measuredVerify.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

const folder = temporaryFolder();
afterAll(folder.remove);

it.each([
  ['period-1.zip', 0, /^Proved by hashes and signatures, if the CA certificates below are genuine and /m],
  ['reduced-1.zip', 2, /^Missing$/m],
  ['forged/one-tx-counted-500.zip', 1, /^The file is WRONG/m],
])('`ftl evidence verify` exits for %s with status %i', async (name, status, text) => {
  expect(await measuredVerify(evidenceVector(name))).toMatchObject({ status, stdout: expect.stringMatching(text) });
});

it.each(['150 MiB of line ends', 'a transaction that decodes to millions of actions'] as const)(
  '`ftl evidence verify` refuses %s in one sentence, with less than 500 MB',
  async (name) => {
    const evidence = new EvidenceFiles(await EvidenceFiles.read(evidenceVector('reduced-1.zip')));
    LARGE_EVIDENCE[name](evidence);
    evidence.sign(ownExporter(join(folder.path, 'key.pem')));
    const path = join(folder.path, 'large.zip');
    await evidence.write(path);
    const { status, stderr, peakBytes } = await measuredVerify(path);
    expect({ status, stderr }).toEqual({ status: 1, stderr: expect.stringMatching(/^ftl: .*\.\n$/) });
    expect(peakBytes).toBeLessThan(500e6);
  },
);
