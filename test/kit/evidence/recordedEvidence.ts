import { createWriteStream, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { BlockSource } from '#collector/blocks/blockSource.ts';
import type { ContentsOptions } from '#collector/contents/contentsSettings.ts';
import { decodeRecord } from '#collector/decoders/ftlRecord.ts';
import { contentId } from '#collector/pipeline/recordId.ts';
import { type BlockProvider, headersOf } from '#evidence/export/blockProvider.ts';
import { exportEvidence, type ExportOptions } from '#evidence/export/exportEvidence.ts';
import type { WrittenRecord } from '#evidence/export/streamSegments.ts';
import { type FileExporter, ownExporter } from '#evidence/exporter.ts';
import type { Manifest } from '#evidence/format.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { RecordWriter } from '#node/tracing/recordWriter.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { type VERSIONS, vendoredRecording } from '#test/kit/blocks/recordedBlocks.ts';

/** A store with the blocks of a recorded network, and what an export needs. */
export interface RecordedEvidence extends AsyncDisposable {
  readonly store: TraceStore;
  readonly blocks: BlockProvider;
  readonly exporter: FileExporter;
  /** Writes an evidence file into the folder. */
  write(
    name: string,
    options: Omit<ExportOptions, 'ftl'>,
  ): Promise<{ readonly path: string; readonly manifest: Manifest }>;
}

/** @param folder for the exporter's key, the node's records and the evidence files */
export function recordedEvidence(
  version: (typeof VERSIONS)[number],
  folder: string,
  seenBy: SeenBy | null = null,
): Promise<RecordedEvidence> {
  return evidenceOfBlocks(vendoredRecording(version), folder, seenBy);
}

/** A node that writes records about a transaction. */
interface SeenBy {
  readonly signer: Signer;
  readonly txId: string;
}

export async function evidenceOfBlocks(
  {
    blocks: recorded,
    channel,
  }: { readonly channel: string; readonly blocks: readonly { readonly number: number; readonly bytes: Uint8Array }[] },
  folder: string,
  seenBy: SeenBy | null = null,
  contents?: ContentsOptions,
): Promise<RecordedEvidence> {
  const store = await openSqliteStore(':memory:');
  const source = new BlockSource(contents && { contents });
  for (const { bytes } of recorded) {
    await store.append(source.decode(bytes));
  }
  const written = seenBy === null ? [] : await nodeRecords(join(folder, 'records.ndjson'), channel, seenBy);
  await store.append(written.map(({ stored }) => stored));
  await store.refresh({ limit: 10_000 });
  const block = (name: string, number: number): Promise<BlockView | null> => {
    const found = name === channel ? recorded.find((one) => one.number === number) : undefined;
    return Promise.resolve(found === undefined ? null : BlockView.fromBytes(found.bytes));
  };
  const blocks: BlockProvider = { block, headers: (name, from, to) => headersOf({ block }, name, from, to) };
  const exporter = ownExporter(join(folder, 'evidence-key.pem'));
  return {
    store,
    blocks,
    exporter,
    async write(name, options) {
      const path = join(folder, name);
      const modules = { store, blocks, records: () => Readable.from(written), exporter };
      const manifest = await exportEvidence({ ftl: 'test', ...options }, modules, () => createWriteStream(path));
      return { path, manifest };
    },
    [Symbol.asyncDispose]: () => store.close(),
  };
}

/** Writes the records of one of FTL's own nodes about a transaction, followed by a seal. */
async function nodeRecords(
  path: string,
  channel: string,
  { signer, txId }: SeenBy,
): Promise<(WrittenRecord & { readonly stored: StoredRecord })[]> {
  const writer = RecordWriter.open(
    { serviceType: 'fabric-peer', destination: { kind: 'file', path }, seal: { everySeconds: 3600 } },
    { signer },
  );
  for (const status of [200, 201, 202, 203, 204]) {
    writer.write({ point: 'endorse.response', channel, tx_id: txId, status, receiver: writer.self });
  }
  await writer.close();
  return readFileSync(path, 'utf8')
    .trimEnd()
    .split('\n')
    .flatMap((line) =>
      decodeRecord(line).records.map((record) => ({
        record,
        line: () => line,
        stored: { id: contentId(signer.mspId, line), record },
      })),
    );
}

/** A peer of an organisation that the recorded networks do not have. */
export const testNode = (): Signer => makeOrganization('Org9MSP', 'peer').node;
