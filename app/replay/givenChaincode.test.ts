import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { parsePackage } from '#node/chaincode/packages/chaincodePackage.ts';
import { createPackage } from '#node/chaincode/packages/createPackage.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { packChaincode, placeOf } from './givenChaincode.ts';

const PACKAGE = readFileSync(vectorPath('user-reports', 'replay-from-package', 'basic.tar.gz'));
const { code, metadataBytes } = await parsePackage(PACKAGE);
const SERVICE = await createPackage({ label: 'basic', type: 'ccaas', connection: { address: 'basic.example:9999' } });
const folder = temporaryFolder();
afterAll(folder.remove);

function fileWith(name: string, content: Uint8Array | string): string {
  writeFileSync(join(folder.path, name), content);
  return join(folder.path, name);
}

it('uses a chaincode package unchanged, whatever its file name and whichever option names it', async () => {
  const file = fileWith('basic.bin', PACKAGE);
  for (const place of [{ path: file }, { address: file }, placeOf(file)]) {
    const { packageId, bytes, isService } = await packChaincode('basic', place);
    expect([packageId.split(':')[0], PACKAGE.equals(bytes), isService]).toEqual(['basic_1.0', true, false]);
  }
});

it("treats a connection.json as a service, also in PowerShell's encoding", async () => {
  const file = fileWith('connection.json', Buffer.from('\ufeff{"address":"basic.example:9999"}', 'utf16le'));
  expect(await packChaincode('basic', placeOf(file))).toMatchObject({ isService: true });
});

it.each([
  ['an archive of the source', code, 'unpack it and specify the folder'],
  ['a package that is cut off', PACKAGE.subarray(0, 500), 'cannot be read as a chaincode package'],
  ['the package of a service', SERVICE, 'of type ccaas'],
  ['a file of the source', '{"name":"basic"}', 'specify the source folder'],
])('names the remedy for %s', async (_, content, advice) => {
  await expect(packChaincode('basic', { path: fileWith('given', content) })).rejects.toThrow(advice);
});

it('names the remedy for an unpacked package', async () => {
  fileWith('metadata.json', metadataBytes);
  fileWith('code.tar.gz', code);
  await expect(packChaincode('basic', { path: folder.path })).rejects.toThrow('is an unpacked chaincode package');
});
