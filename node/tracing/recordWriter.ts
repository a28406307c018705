import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { identityId, type PartialIdentity } from '#trace/record/identity.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { lastRecord, savedEnd } from './lastRecord.ts';
import { LineBuffer } from './lineBuffer.ts';
import type { LineSink } from './lineSink.ts';
import { RecordChain, type StreamEnd } from '#trace/record/recordChain.ts';
import { type RecordFields, RecordLines } from './recordLines.ts';
import { RotatingFile, type RotatingFileOptions } from './rotatingFile.ts';
import { sealedText } from '#trace/record/seal.ts';
import { hasQuote, redactFields } from '#trace/record/redactRecord.ts';
import { StandardOutput } from './standardOutput.ts';
import type { TraceStatistics } from './traceMetrics.ts';
import { type RecordClock, ANCHORED_CLOCK } from './wallClock.ts';

/** A record's fields, and the W3C trace ID of its transaction; null for a record without a transaction. */
export interface MadeRecord {
  readonly fields: RecordFields;
  readonly traceId: string | null;
}

export type RecordDestination =
  | ({ readonly kind: 'file' } & RotatingFileOptions)
  | {
      readonly kind: 'stdout';
      /** Stores the end of the stream across restarts, because standard output cannot be read again. */
      readonly stateFile?: string;
    };

export interface SealOptions {
  /** Number of records after which a seal is written; default 1,000. */
  readonly everyRecords?: number;
  /** Seconds after which a seal is written if there are new records; default 60. */
  readonly everySeconds?: number;
}

export interface RecordWriterOptions {
  readonly serviceType: 'fabric-peer' | 'fabric-orderer';
  readonly destination: RecordDestination;
  /** Maximum number of buffered characters. Further records are dropped and counted. Default 16 Mi. */
  readonly maxWaiting?: number;
  /** Signs the stream at intervals. If absent, there are no seals. */
  readonly seal?: SealOptions;
  /** How long `close` waits for a blocked destination. Default 5,000. */
  readonly closeTimeoutMs?: number;
}

export interface RecordWriterModules {
  /** The node's identity. Its certificate names the node, and its key signs seals. */
  readonly signer: Signer;
  readonly clock?: RecordClock;
  /** Replaces the destination's own sink. */
  readonly sink?: LineSink;
  /** Called once with the error when writes start to fail, and with null when they work again. */
  readonly onTrouble?: (error: unknown) => void;
}

const DEFAULTS = { maxWaiting: 16 * 1024 * 1024, closeTimeoutMs: 5000, everyRecords: 1000, everySeconds: 60 };
const FLUSH_TIMEOUT_MS = 5000;
/** Maximum number of records whose creation is postponed. Further ones are created at once, so that the size of the buffer is known. */
const MAX_UNMADE = 512;

interface UnmadeRecord {
  readonly micros: number;
  readonly make: () => MadeRecord;
}

/**
 * Writes a node's records as a stream of lines, each numbered and chained to the previous one. Records are created and written in batches
 * in the background. Nothing here throws into the caller or makes it wait. Records that exceed the buffer are dropped, counted and
 * reported.
 */
export class RecordWriter implements AsyncDisposable {
  /** The node's name in its records. */
  readonly self: PartialIdentity;
  readonly #options: RecordWriterOptions;
  readonly #signer: Signer;
  readonly #chain: RecordChain;
  readonly #buffer: LineBuffer;
  readonly #lines: RecordLines;
  readonly #clock: RecordClock;
  readonly #sealTimer: NodeJS.Timeout | null;
  /** End of the previous stream, until the first record contains it. */
  #previous: StreamEnd | null;
  #unmade: UnmadeRecord[] = [];
  #records = 0;
  #milliseconds = 0;
  #dropped = 0;
  #droppedUntold = 0;
  #sealedUpTo = -1;
  #sealing: Promise<void> | null = null;
  #tellCertificate = true;
  #closing: Promise<void> | null = null;

  private constructor(
    options: RecordWriterOptions,
    modules: RecordWriterModules,
    opened: { readonly sink: LineSink; readonly previous: StreamEnd | null },
  ) {
    const { signer } = modules;
    // The same name that other nodes use in their records.
    const { commonName, fingerprint } = IdentityView.fromBytes(signer.identity);
    const name = commonName ?? signer.certificate.fingerprint;
    this.#options = options;
    this.#signer = signer;
    this.self = {
      id: identityId(signer.mspId, name),
      kind: options.serviceType === 'fabric-peer' ? 'peer' : 'orderer',
      msp: signer.mspId,
      name,
      ...(fingerprint === null ? {} : { fingerprint }),
    };
    this.#previous = opened.previous;
    this.#chain = new RecordChain(name, randomBytes(8).toString('hex'));
    this.#buffer = new LineBuffer(
      { maxCharacters: options.maxWaiting ?? DEFAULTS.maxWaiting },
      { sink: opened.sink, makeExpected: () => this.#makeAll(), onTrouble: modules.onTrouble },
    );
    this.#lines = new RecordLines(options.serviceType, name);
    this.#clock = modules.clock ?? ANCHORED_CLOCK;
    this.#sealTimer = this.#startSealing();
  }

  /**
   * Starts a stream, whose first record contains the end of the previous one. A full or failing disk is tolerated, as it is later.
   * @throws file system errors for a path that cannot be used
   */
  static open(options: RecordWriterOptions, modules: RecordWriterModules): RecordWriter {
    const { destination } = options;
    if (destination.kind === 'stdout') {
      const previous = destination.stateFile === undefined ? null : savedEnd(destination.stateFile);
      return new RecordWriter(options, modules, { sink: modules.sink ?? new StandardOutput(), previous });
    }
    const previous = lastRecord(destination.path);
    const sink = modules.sink ?? RotatingFile.open(destination);
    return new RecordWriter(options, modules, { sink, previous });
  }

  /** The end of the stream so far; null before its first record. */
  get end(): StreamEnd | null {
    this.#makeAll();
    return this.#chain.end;
  }

  get stream(): string {
    return this.#chain.stream;
  }

  /** Records dropped since the start. */
  get dropped(): number {
    this.#makeAll();
    return this.#dropped;
  }

  /** Number of records since the start. */
  get statistics(): TraceStatistics {
    this.#makeAll();
    const { bytes, characters, failing } = this.#buffer;
    const seconds = this.#milliseconds / 1000;
    return { records: this.#records, bytes, dropped: this.#dropped, seconds, waiting: characters, failing };
  }

  write(fields: RecordFields, traceId: string | null = null): void {
    this.record(() => ({ fields, traceId }));
  }

  /**
   * Records an event with the current time. @param make returns the fields. It is called once, a little later, so that it does not slow
   * down the recorded operation. The data that it reads must not change in between. If it throws, the record counts as dropped.
   */
  record(make: () => MadeRecord): void {
    if (this.#closing !== null) {
      this.#drop();
      return;
    }
    this.#unmade.push({ micros: this.#clock.now(), make });
    if (this.#unmade.length >= MAX_UNMADE) {
      this.#makeAll();
    } else {
      this.#buffer.expect();
    }
  }

  /** @returns whether all records so far have reached their destination; false on a timeout. Never rejects. */
  flush(timeoutMs: number = FLUSH_TIMEOUT_MS): Promise<boolean> {
    this.#makeAll();
    this.#tellDroppedIfRoom();
    return this.#buffer.flush(timeoutMs);
  }

  /** Writes a last seal and the buffered records. Later records are dropped. May be called again. Never rejects. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #close(): Promise<void> {
    clearInterval(this.#sealTimer ?? undefined);
    this.#makeAll();
    if (this.#options.seal !== undefined) {
      await this.#sealing;
      await this.#seal();
    }
    this.#tellDroppedIfRoom();
    const lost = await this.#buffer.close(this.#options.closeTimeoutMs ?? DEFAULTS.closeTimeoutMs);
    this.#keepState();
    const untold = lost + this.#droppedUntold;
    if (untold > 0) {
      process.stderr.write(`failed to write ${untold} trace records to their destination\n`);
    }
  }

  /** Creates the records that were postponed. */
  #makeAll(): void {
    if (this.#unmade.length === 0) {
      return;
    }
    const startedAt = performance.now();
    const unmade = this.#unmade;
    this.#unmade = [];
    for (const one of unmade) {
      this.#make(one);
    }
    this.#milliseconds += performance.now() - startedAt;
    const { everyRecords = DEFAULTS.everyRecords } = this.#options.seal ?? {};
    if (this.#options.seal !== undefined && this.#chain.next - this.#sealedUpTo > everyRecords) {
      void this.#seal();
    }
  }

  #make({ micros, make }: UnmadeRecord): void {
    if (!this.#buffer.hasRoom) {
      this.#drop();
      return;
    }
    try {
      const { fields, traceId } = make();
      this.#tellDropped();
      // A secret cannot be removed later without breaking the chain.
      this.#line(hasQuote(fields) ? redactFields(fields) : fields, traceId, micros);
    } catch {
      // A block or an identity that the record needs cannot be read. This counts as a dropped record.
      this.#drop();
    }
  }

  /**
   * Counts a record that could not be created or did not fit into the buffer. Its number stays unused, and a later record reports the loss.
   */
  #drop(): void {
    this.#dropped++;
    this.#droppedUntold++;
    this.#chain.skip();
  }

  #line(fields: RecordFields, traceId: string | null, micros: number): void {
    const line = this.#lines.line(fields, traceId, micros, this.#previous);
    this.#previous = null;
    this.#records++;
    this.#buffer.push(this.#chain.add(line));
  }

  #tellDroppedIfRoom(): void {
    if (this.#buffer.hasRoom) {
      this.#tellDropped();
    }
  }

  #tellDropped(): void {
    if (this.#droppedUntold > 0) {
      const dropped = this.#droppedUntold;
      this.#droppedUntold = 0;
      this.#line({ point: 'seal', stage: 'dropped', dropped, sender: this.self }, null, this.#clock.now());
    }
  }

  #startSealing(): NodeJS.Timeout | null {
    const { seal } = this.#options;
    if (seal === undefined) {
      return null;
    }
    const timer = setInterval(() => void this.#seal(), (seal.everySeconds ?? DEFAULTS.everySeconds) * 1000);
    return timer.unref();
  }

  /** Signs the stream up to its last record. Further records may appear between that record and the seal. */
  #seal(): Promise<void> {
    this.#makeAll();
    const { end } = this.#chain;
    if (this.#sealing === null && end !== null && end.seq > this.#sealedUpTo) {
      this.#sealing = this.#writeSeal(end).finally(() => {
        this.#sealing = null;
      });
    }
    return this.#sealing ?? Promise.resolve();
  }

  async #writeSeal(end: StreamEnd): Promise<void> {
    const before = this.#sealedUpTo;
    // Prevents a second seal for the same records while this one is being created.
    this.#sealedUpTo = end.seq;
    try {
      const signature = await this.#signer.sign(Buffer.from(sealedText(this.#chain.node, end)));
      if (!this.#buffer.hasRoom) {
        this.#sealedUpTo = before;
        return;
      }
      const { seq, chain } = end;
      const certificate = this.#tellCertificate ? { certificate: this.#signer.certificate.pem } : {};
      this.#tellCertificate = false;
      const seal = { seq, chain, signature: Buffer.from(signature).toString('base64'), ...certificate };
      this.#tellDropped();
      // Count the seal itself as sealed if no other record came in between, so that a seal alone does not cause another seal.
      this.#sealedUpTo = this.#chain.next === end.seq + 1 ? this.#chain.next : end.seq;
      this.#line({ point: 'seal', stage: 'signed', sender: this.self, seal }, null, this.#clock.now());
    } catch {
      this.#sealedUpTo = before;
    }
  }

  #keepState(): void {
    const { destination } = this.#options;
    const { end } = this.#chain;
    if (destination.kind === 'stdout' && destination.stateFile !== undefined && end !== null) {
      try {
        writeFileSync(destination.stateFile, `${JSON.stringify(end)}\n`);
      } catch {
        // Ignore the error. The next stream then starts without a reference to this one.
      }
    }
  }
}
