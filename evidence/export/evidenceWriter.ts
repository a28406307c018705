import { ArchiveWriter, type Content } from '../archive/archiveWriter.ts';
import { EvidenceError } from '../evidenceError.ts';
import { type Exporter, keyFingerprint } from '../exporter.ts';
import {
  type ExportedTransaction,
  FORMAT,
  FORMAT_VERSION,
  LIMITS,
  MANIFEST,
  type Manifest,
  type Missing,
  type Part,
  PUBLIC_KEY,
  SIGNATURE,
} from '../format.ts';
import { isWithinJsonLimits } from '../jsonLimits.ts';

export type PartAttributes = Omit<Part, 'path' | 'bytes' | 'sha256'>;

/** Adds parts to an evidence file, and signs the list of them. */
export class EvidenceWriter {
  readonly #archive: ArchiveWriter;
  readonly #createdAt: Date;
  readonly #parts: Part[] = [];
  readonly #missing: Missing[] = [];

  constructor(output: NodeJS.WritableStream, createdAt: Date) {
    this.#archive = new ArchiveWriter(output, createdAt);
    this.#createdAt = createdAt;
  }

  get parts(): readonly Part[] {
    return this.#parts;
  }

  get missing(): readonly Missing[] {
    return this.#missing;
  }

  async add(path: string, attributes: PartAttributes, content: Content): Promise<void> {
    this.#parts.push({ path, ...attributes, ...(await this.#archive.add(path, content)) });
  }

  /** Records what the file does not contain. The same text counts once. */
  miss(what: Missing['what'], text: string): void {
    if (!this.#missing.some((one) => one.text === text)) {
      this.#missing.push({ what, text });
    }
  }

  /** Writes the manifest, its signature and the exporter's public key. */
  async finish(
    about: Pick<Manifest, 'subject' | 'ftl' | 'searchedBlocks' | 'statement'> & {
      readonly transactions: readonly ExportedTransaction[];
    },
    exporter: Exporter,
  ): Promise<Manifest> {
    const manifest: Manifest = {
      format: FORMAT,
      version: FORMAT_VERSION,
      createdAt: this.#createdAt.toISOString(),
      ftl: about.ftl,
      subject: about.subject,
      exporter: { key: keyFingerprint(exporter.publicKey), certificate: exporter.certificate },
      ...(about.searchedBlocks === true && { searchedBlocks: true }),
      ...(about.statement && { statement: about.statement }),
      transactions: [...about.transactions],
      missing: this.#missing,
      parts: this.#parts,
    };
    const text = Buffer.from(`${JSON.stringify(manifest, null, 1)}\n`);
    if (this.#parts.length > LIMITS.parts || text.length > LIMITS.manifestBytes || !isWithinJsonLimits(text)) {
      throw new EvidenceError(
        'too_large',
        'The file would be too large to verify. Choose a shorter period, or one channel.',
      );
    }
    await this.#archive.add(MANIFEST, [text]);
    await this.#archive.add(SIGNATURE, [await exporter.sign(text)]);
    await this.#archive.add(PUBLIC_KEY, [exporter.publicKey.export({ type: 'spki', format: 'pem' })]);
    await this.#archive.end();
    return manifest;
  }

  async abort(error: unknown): Promise<void> {
    await this.#archive.abort(error);
  }
}
