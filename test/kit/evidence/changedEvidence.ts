import { createHash } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { join } from 'node:path';
import { common } from '@hyperledger/fabric-protos';
import { ArchiveReader } from '#evidence/archive/archiveReader.ts';
import { ArchiveWriter } from '#evidence/archive/archiveWriter.ts';
import { type FileExporter, keyFingerprint, ownExporter } from '#evidence/exporter.ts';
import { MANIFEST, type Manifest, type Part, PUBLIC_KEY, SIGNATURE, TRACES } from '#evidence/format.ts';
import type { ProofStatus } from '#evidence/verify/report.ts';
import { NO_TRUST, type Trust } from '#evidence/verify/trust.ts';
import { type Verification, verifyEvidence } from '#evidence/verify/verifyEvidence.ts';
import type { Trace } from '#trace/trace.ts';

/** The path of a file in `test/vectors/evidence/`. */
export const evidenceVector = (name: string): string => join(import.meta.dirname, '../../vectors/evidence', name);

/** Returns the distinct codes of the statements with this status. */
export const codesOf = ({ statements }: Verification, status: ProofStatus): string[] => [
  ...new Set(statements.filter((one) => one.verdict === status).map(({ code }) => code)),
];

/** The contents of an evidence archive, which a test can modify. */
export class EvidenceFiles {
  readonly files: Map<string, Buffer>;
  manifest: Manifest;

  constructor(files: ReadonlyMap<string, Buffer>) {
    this.files = new Map(files);
    this.manifest = JSON.parse(this.text(MANIFEST)) as Manifest;
  }

  static async read(path: string): Promise<ReadonlyMap<string, Buffer>> {
    using archive = await ArchiveReader.open(path);
    const files = new Map<string, Buffer>();
    for (const name of archive.names) {
      files.set(name, (await archive.read(name, Infinity)) as Buffer);
    }
    return files;
  }

  text(name: string): string {
    return (this.files.get(name) as Buffer).toString();
  }

  /** The path of the first part of a kind. */
  path(kind: Part['kind']): string {
    return (this.manifest.parts.find((part) => part.kind === kind) as Part).path;
  }

  edit(name: string, change: (text: string) => string): void {
    this.files.set(name, Buffer.from(change(this.text(name))));
  }

  editLines(name: string, change: (lines: string[]) => string[]): void {
    this.edit(name, (text) => `${change(text.trimEnd().split('\n')).join('\n')}\n`);
  }

  /** @param fits whether to recompute the data hash in the header */
  editBlock(number: number, change: (block: common.Block) => void, fits = false): void {
    const path = (this.manifest.parts.find((part) => part.number === number) as Part).path;
    const block = common.Block.deserializeBinary(this.files.get(path) as Buffer);
    change(block);
    if (fits) {
      const digest = createHash('sha256');
      block
        .getData()
        ?.getDataList_asU8()
        .forEach((one) => digest.update(one));
      block.getHeader()?.setDataHash(new Uint8Array(digest.digest()));
    }
    this.files.set(path, Buffer.from(block.serializeBinary()));
  }

  /** Removes files and their entries in the manifest. */
  removeParts(isRemoved: (part: Part) => boolean): void {
    for (const { path } of this.manifest.parts.filter(isRemoved)) {
      this.files.delete(path);
    }
    this.manifest.parts = this.manifest.parts.filter((part) => !isRemoved(part));
  }

  /** Changes the traces, and the list of transactions with them. Null removes a transaction. */
  editTraces(change: (trace: Trace) => Trace | null): void {
    const lines = this.text(TRACES).trimEnd().split('\n');
    const traces = lines.flatMap((line) => change(JSON.parse(line) as Trace) ?? []);
    this.editLines(TRACES, () => traces.map((one) => JSON.stringify(one)));
    this.manifest.transactions = traces.map(({ channel, txId, state, code, block }) => ({
      channel,
      txId,
      state,
      code,
      block: block?.number ?? null,
      index: block?.index ?? null,
    }));
  }

  /** Signs the files with the key in the folder, and checks them. */
  async verified(folder: string, trust: Trust = NO_TRUST): Promise<Verification> {
    const path = join(folder, 'signedAgain.zip');
    this.sign(ownExporter(join(folder, 'evidence-key.pem')));
    await this.write(path);
    return verifyEvidence(path, { trust });
  }

  /** Lists the files in their current state and signs the list, like an exporter who forges evidence. */
  sign(exporter: FileExporter): void {
    const { publicKey } = exporter;
    this.manifest.exporter.key = keyFingerprint(publicKey);
    for (const part of this.manifest.parts) {
      const bytes = this.files.get(part.path);
      if (bytes !== undefined) {
        part.bytes = bytes.length;
        part.sha256 = createHash('sha256').update(bytes).digest('hex');
      }
    }
    const manifest = Buffer.from(JSON.stringify(this.manifest));
    this.files.set(MANIFEST, manifest);
    this.files.set(SIGNATURE, exporter.sign(manifest));
    this.files.set(PUBLIC_KEY, Buffer.from(publicKey.export({ type: 'spki', format: 'pem' })));
  }

  async write(path: string): Promise<void> {
    const archive = new ArchiveWriter(createWriteStream(path), new Date(0));
    for (const [name, bytes] of this.files) {
      await archive.add(name, [bytes]);
    }
    await archive.end();
  }
}
