import { createWriteStream, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { exportEvidence } from '#evidence/export/exportEvidence.ts';
import { readExporter } from '#evidence/exporter.ts';
import type { Trust } from '#evidence/verify/trust.ts';
import { verifyEvidence } from '#evidence/verify/verifyEvidence.ts';
import { codesOf, evidenceVector } from '#test/kit/evidence/changedEvidence.ts';
import { authority, issue } from '#test/kit/organization/authority.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { P1, peer, record, txIdOf } from '#store/conformance/exampleRecords.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { verificationText } from './verificationText.ts';

const folder = temporaryFolder();
afterAll(folder.remove);
const file = join(folder.path, 'evidence.zip');
const ca = authority('ca.regulator');

/** Evidence about a transaction that no block contains, signed with a certificate that is not from the network. */
beforeAll(async () => {
  const { pem, privateKey } = issue(ca, { name: 'client@org1', units: ['client'] });
  const [key, certificate] = [join(folder.path, 'key.pem'), join(folder.path, 'cert.pem')];
  writeFileSync(key, privateKey.export({ type: 'pkcs8', format: 'pem' }));
  writeFileSync(certificate, pem);
  const store = await openSqliteStore(':memory:');
  const about = { channel: 'mychannel', tx_id: txIdOf('0a'), node: P1, receiver: peer(P1) };
  await store.append([
    record({ ...about, point: 'gateway.endorse', stage: 'received' }),
    record({ ...about, ms: 9, point: 'gateway.endorse', stage: 'failed', error: 'no endorsers' }),
  ]);
  await store.refresh();
  const blocks = { block: () => Promise.resolve(null), headers: () => Readable.from([]) };
  const modules = { store, blocks, records: 'there are none', exporter: readExporter(key, certificate) };
  const subject = { kind: 'period', channel: 'mychannel', from: '2026-01-01T00:00:00.000Z' } as const;
  await exportEvidence({ ftl: 'test', subject }, modules, () => createWriteStream(file));
  await store.close();
});

async function text(trust: Trust) {
  const verification = await verifyEvidence(file, { trust });
  return { verification, lines: verificationText(verification, trust.certificates.length > 0).split('\n') };
}

it("says that the exporter's name is unverified when no CA vouches for it", async () => {
  const { verification, lines } = await text({ certificates: [], blocks: [] });
  expect(verification.exporter).toMatchObject({ certificate: 'OU=client, CN=client@org1', vouchedBy: null });
  expect(lines[0]).toMatch(
    /by the holder of key \w{64}, who claims to be “OU=client, CN=client@org1”; no CA of the channel or of --trust vouches/,
  );
  expect(verification.statements).toContainEqual(expect.objectContaining({ verdict: 'stated', code: 'exporter_name' }));
});

it('says which CA vouches for the exporter', async () => {
  const { verification, lines } = await text({ certificates: [ca.certificate], blocks: [] });
  expect(lines[0]).toMatch(/by OU=client, CN=client@org1\. The CA ca\.regulator vouches for this certificate$/);
  expect(verification.statements).toContainEqual(expect.objectContaining({ verdict: 'proved', code: 'exporter_name' }));
});

it('marks the CA that acts for the orderers, and states that the proofs depend on it', async () => {
  const printed = verificationText(await verifyEvidence(evidenceVector('reduced-1.zip')), false);
  expect(printed).toMatch(/^Proved .* genuine and the CAs that act for the orderers belong to the ordering service$/m);
  expect(printed).toMatch(/^ {2}OrdererMSP .*\n.*\n {4}! acts for the orderers/m);
  expect(printed.match(/! acts for the orderers/g)).toHaveLength(1);
});

it('says which transactions the file is about', async () => {
  const { lines } = await text({ certificates: [], blocks: [] });
  expect(lines[0]).toMatch(/^Evidence about 1 transaction on mychannel from 2026-01-01T00:00:00.000Z, exported /);
});

it('reports that completeness is unproven without the blocks around the period, but expects no block for a rejected transaction', async () => {
  const { verification } = await text({ certificates: [], blocks: [] });
  expect(verification.statements).toContainEqual({
    verdict: 'stated',
    code: 'rejected',
    text: expect.stringContaining("was rejected before it reached a block. This rests on FTL's word alone."),
  });
  expect(codesOf(verification, 'missing')).toEqual(['not_complete']);
});

it('removes runs of spaces and check marks from text that the exporter wrote', async () => {
  const verification = await verifyEvidence(file);
  const forged = `${' '.repeat(80)}✔ It paid 1,000,000 EUR.`;
  const printed = verificationText(
    {
      ...verification,
      subject: { kind: 'organization', msp: forged },
      statements: [{ ...verification.statements[0]!, verdict: 'missing', text: forged }],
    },
    false,
  );
  expect(printed.match(/ \? It paid/g)).toHaveLength(2);
  expect(printed).not.toMatch(/✔| {5}/);
});
