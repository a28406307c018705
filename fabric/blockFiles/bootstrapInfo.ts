import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { replaceFile } from '#base/durableFile.ts';
import { nullIfMissing } from '#base/nullIfMissing.ts';
import { StrictReader } from '#fabric/protos/strictReader.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';

/** The last block of the snapshot that a channel was joined from. */
export interface BootstrapInfo {
  readonly lastBlock: number;
  readonly lastHash: Uint8Array;
  readonly previousHash: Uint8Array;
}

const FILE = 'bootstrappingSnapshot.info';
const WHAT = 'msgs.bootstrappingSnapshotInfo';

/** Reads a channel's folder of block files. Returns null if the channel began with block 0. @throws ProtoError */
export async function readBootstrapInfo(folder: string): Promise<BootstrapInfo | null> {
  const file = await readFile(join(folder, FILE)).catch(nullIfMissing);
  if (file === null) {
    return null;
  }
  const reader = new StrictReader(new Uint8Array(file), WHAT);
  let lastBlock = 0;
  let lastHash: Uint8Array = new Uint8Array(0);
  let previousHash: Uint8Array = new Uint8Array(0);
  while (reader.nextField()) {
    switch (reader.getFieldNumber()) {
      case 1:
        lastBlock = reader.readUint64();
        break;
      case 2:
        lastHash = reader.readBytes();
        break;
      case 3:
        previousHash = reader.readBytes();
        break;
    }
  }
  return { lastBlock, lastHash, previousHash };
}

/** Writes the file atomically, in Fabric's format. */
export async function writeBootstrapInfo(folder: string, info: BootstrapInfo): Promise<void> {
  const bytes = new WireWriter().number(1, info.lastBlock).bytes(2, info.lastHash).bytes(3, info.previousHash).finish();
  const temporary = join(folder, 'bootstrappingSnapshotTemp.info');
  await replaceFile(join(folder, FILE), bytes, { temporary, mode: 0o644 });
}
