import { readFile } from 'node:fs/promises';
import { ArchiveError, type FileContent, type ObjectStore } from '#node/ledger/archive/objectStore.ts';

/** For unit tests: a bucket in memory, which can fail. */
export class MemoryObjects implements ObjectStore {
  readonly name = 's3://memory';
  readonly objects = new Map<string, Uint8Array>();
  isDown = false;
  reads = 0;

  async probe(): Promise<void> {
    if (this.isDown) {
      throw new ArchiveError('unavailable', 'object storage: connection refused');
    }
  }

  async list(prefix: string) {
    await this.probe();
    const keys = [...this.objects.keys()].filter((key) => key.startsWith(prefix)).toSorted();
    return keys.map((key) => ({ key, size: this.objects.get(key)?.length ?? 0 }));
  }

  async *get(key: string, range?: { readonly offset: number; readonly length: number }) {
    this.reads++;
    await this.probe();
    const bytes = this.objects.get(key);
    if (bytes === undefined) {
      throw new ArchiveError('missing', `object storage: no ${key}`);
    }
    yield range === undefined ? bytes : bytes.subarray(range.offset, range.offset + range.length);
  }

  async create(key: string, { path }: FileContent): Promise<void> {
    await this.probe();
    this.objects.set(key, this.objects.get(key) ?? (await readFile(path)));
  }

  close(): void {}
}
