import { gunzipSync, gzipSync } from 'node:zlib';
import { writeTar } from '#node/chaincode/packages/tarArchive.ts';

const END_OF_TAR = 1024;

/** A small chaincode package whose code has this many files of 1 MiB. One file is compressed and repeated, which gzip allows. */
export async function packageOfZeros(files: number): Promise<Uint8Array> {
  const tar = gunzipSync(await writeTar([{ name: 'zeros', bytes: new Uint8Array(1024 * 1024) }]));
  const file = gzipSync(tar.subarray(0, -END_OF_TAR));
  const code = Buffer.concat([...Array.from({ length: files }, () => file), gzipSync(tar.subarray(-END_OF_TAR))]);
  return writeTar([
    { name: 'metadata.json', bytes: Buffer.from('{"type":"ccaas","label":"zeros"}') },
    { name: 'code.tar.gz', bytes: code },
  ]);
}
