import { X509Certificate } from 'node:crypto';
import { afterAll, describe, expect, it } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import { realBlock } from '#test/kit/blocks/changedBlock.ts';
import { codesOf, EvidenceFiles, evidenceVector } from '#test/kit/evidence/changedEvidence.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { LIMITS, TRACES } from '../format.ts';
import { verifyEvidence } from './verifyEvidence.ts';

const folder = temporaryFolder();
afterAll(folder.remove);
const trust = { certificates: [], blocks: [BlockView.fromBytes(realBlock(0))] };

it.each([
  ['another network whose reduced block 0 has the trusted header', 'forged-network.zip', 'reduced_configuration'],
  ['one transaction listed 500 times', 'one-tx-counted-500.zip', 'listed_twice'],
  ["a node's records signed with a key of another CA", 'records-of-unknown-key.zip', 'record_signer'],
])('refuses %s, and reports nothing in the file as proved or trusted', async (_name, file, code) => {
  const verification = await verifyEvidence(evidenceVector(`forged/${file}`), { trust });
  expect(verification).toMatchObject({ result: 'wrong', authorities: [] });
  expect(codesOf(verification, 'failed')).toContain(code);
  expect(codesOf(verification, 'proved')).toEqual(['exporter_signature']);
});

describe('a file that would exhaust the memory', () => {
  it('refuses a manifest of five million entries before parsing it', async () => {
    await expect(verifyEvidence(evidenceVector('forged/manifest-15MiB.zip'))).rejects.toMatchObject({
      code: 'too_large',
    });
  });

  it.each<[string, string, string, () => string]>([
    ['only line ends', TRACES, 'bad_archive', () => '\n'.repeat(1_000_000)],
    ['a line without an end', TRACES, 'too_large', () => ' '.repeat(LIMITS.lineBytes + 1)],
    ['a line of empty objects', TRACES, 'too_large', () => `[${'{},'.repeat(300_000)}{}]\n`],
    ['deeply nested lists', TRACES, 'too_large', () => `${'['.repeat(10_000)}${']'.repeat(10_000)}\n`],
    ['a huge certificate', 'certificate', 'too_large', () => 'A'.repeat(LIMITS.certificateBytes + 1)],
  ])('refuses a file with %s', async (_name, path, code, content) => {
    const evidence = new EvidenceFiles(await EvidenceFiles.read(evidenceVector('reduced-1.zip')));
    evidence.edit(path === 'certificate' ? evidence.path(path) : path, content);
    await expect(evidence.verified(folder.path)).rejects.toMatchObject({ code });
  });
});

it('refuses a trace with a duplicate field, because programs differ in which value they read', async () => {
  const evidence = new EvidenceFiles(await EvidenceFiles.read(evidenceVector('reduced-1.zip')));
  evidence.edit(TRACES, (text) => text.replace('{', '{"creator":"Org2MSP/other",'));
  await expect(evidence.verified(folder.path)).rejects.toMatchObject({ code: 'bad_archive' });
});

it("refuses a node's and an exporter's certificate whose key cannot be decoded", async () => {
  const evidence = new EvidenceFiles(await EvidenceFiles.read(evidenceVector('transaction-1.zip')));
  const path = 'certificates/Org2MSP/peer1.org2.example.com.pem';
  const { raw, publicKey } = new X509Certificate(evidence.text(path));
  const key = publicKey.export({ type: 'spki', format: 'der' });
  const end = raw.indexOf(key) + key.length;
  // Zero the key's last 32 bytes, so that it is not a point on the curve.
  const pem = new X509Certificate(Buffer.from(raw).fill(0, end - 32, end)).toString();
  evidence.edit(path, () => pem);
  evidence.manifest.exporter.certificate = pem;
  expect(codesOf(await evidence.verified(folder.path), 'failed')).toEqual(['exporter_certificate', 'record_signature']);
});

it('does not prove the block hash of a trace that lacks it', async () => {
  const evidence = new EvidenceFiles(await EvidenceFiles.read(evidenceVector('transaction-1.zip')));
  const proof = async (): Promise<string | undefined> =>
    (await evidence.verified(folder.path)).statements.find(({ code }) => code === 'trace_matches')?.text;
  expect(await proof()).toContain('block hash');
  evidence.editTraces((trace) => ({ ...trace, block: trace.block && { ...trace.block, hash: null } }));
  expect(await proof()).not.toContain('block hash');
});
