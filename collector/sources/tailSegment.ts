import { type FileHandle, open } from 'node:fs/promises';
import { UnpackingReader } from './contentReader.ts';
import { type FileInfo, HEAD_BYTES, readHandleInfo, readHead, sameInode, statOf } from './fileIdentity.ts';

/** An open file of a stream. `size` is its size when it was opened. */
export interface Segment extends FileInfo {
  /** Reader for a compressed file. */
  readonly packed: UnpackingReader | null;
  /** Handle of an uncompressed file. */
  readonly handle: FileHandle | null;
  head: Buffer;
  mtimeNs: bigint;
  /** Whether this is the live file at the stream's path, which may be truncated at any time. */
  readonly live: boolean;
  /** Whether a newer file has content. Then this one is read to the end once more and closed. */
  succeeded: boolean;
  /** State of a damaged compressed file when it was reported. */
  tornAt: string;
  /** New path of a renamed file; null while it is at the stream's path. */
  movedTo: string | null;
  /** Whether the renamed file was not found. */
  isLost: boolean;
}

/** Returns null if the file was replaced meanwhile. */
export async function openSegment(look: FileInfo, live: boolean, offset: number): Promise<Segment | null> {
  const begun = { live, succeeded: false, tornAt: '', movedTo: null, isLost: false };
  if (look.compression !== null) {
    const packed = await UnpackingReader.open(look.path, look.compression, offset);
    // Check the inode again, because a rotation may meanwhile have given the name to another file.
    const named = await statOf(look.path);
    if (named === null || !sameInode(named, look)) {
      await packed.close();
      return null;
    }
    return { ...look, ...begun, packed, handle: null };
  }
  const handle = await open(look.path, 'r');
  const opened = await readHandleInfo(handle, look.path);
  if (!sameInode(opened, look) || !opened.head.subarray(0, look.head.length).equals(look.head)) {
    await handle.close();
    return null;
  }
  return { ...opened, ...begun, packed: null, handle };
}

export async function closeSegment({ handle, packed }: Segment): Promise<void> {
  await handle?.close();
  await packed?.close();
}

/** Returns whether the start of the file is unchanged. Saves more bytes of a file that was short before. */
export async function checkHead(segment: Segment, handle: FileHandle, isLocal = false): Promise<boolean> {
  const head = await readHead(handle, 0, isLocal);
  if (head.length < segment.head.length || !head.subarray(0, segment.head.length).equals(segment.head)) {
    return false;
  }
  if (segment.head.length < HEAD_BYTES) {
    segment.head = head;
  }
  return true;
}
