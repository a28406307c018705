import { z } from 'zod';
import { chainStart } from '#trace/record/recordChain.ts';
import { RECORD_VERSION, type StreamCheck, type TraceRecord } from '#trace/record/record.ts';
import { BoundedMap } from '#base/boundedMap.ts';
import { chainAfter, isAsWritten } from './chain.ts';
import { type CheckStage, checkRecord, type StreamOwner } from './checkRecord.ts';
import { Seal, sealHolds } from './seal.ts';
import { type ChainedLine, FollowerSnapshot, StreamFollower } from './streamFollower.ts';

/** Maximum number of streams to remember. A file usually belongs to one node, with one stream per start. */
const MAX_STREAMS = 32;
const MAX_CERTIFICATES = 16;
const MAX_NAME = 512;

const Snapshot = z.object({
  file: z.number(),
  streams: z.array(FollowerSnapshot),
  certificates: z.array(z.tuple([z.string(), z.string()])),
  introduced: z.array(z.string()).optional(),
});
const EMPTY: z.infer<typeof Snapshot> = { file: 0, streams: [], certificates: [] };
const Previous = z.object({
  stream: z.string().max(64),
  seq: z.int().min(0),
  chain: z.string().regex(/^[0-9a-f]{64}$/),
});

const NOTHING: readonly TraceRecord[] = Object.freeze([]);

/**
 * Verifies the record streams in a source (see docs/reference/record-chain.md): the number and chain value of each record, the seals, and the
 * link from the first record of a stream to the previous stream. Errors are reported as `stream.check` records. Records before the first
 * known line of a node are not checked. Memory use is limited.
 */
export class RecordStreams {
  /** By node and stream, in order of their last use. */
  readonly #followers = new Map<string, StreamFollower>();
  /** The follower that was used last. */
  #lastUsed: StreamFollower | undefined;
  /** The latest stream of each node. */
  readonly #latest = new Map<string, StreamFollower>();
  /** Certificates (PEM) by fingerprint. */
  readonly #certificates: BoundedMap<string, string>;
  /** Fingerprints of nodes whose identity has been reported. */
  readonly #introduced: BoundedMap<string, true>;
  #file: number;
  #found: TraceRecord[] = [];

  constructor(snapshot?: unknown) {
    const { file, streams, certificates, introduced } = Snapshot.safeParse(snapshot).data ?? EMPTY;
    this.#file = file;
    for (const state of streams) {
      this.#remember(new StreamFollower({ ...state, known: state.known ?? [] }, this.#report));
    }
    this.#certificates = new BoundedMap(MAX_CERTIFICATES, certificates);
    // Snapshots of earlier releases only contain the certificates.
    const known = introduced ?? certificates.map(([fingerprint]) => fingerprint);
    this.#introduced = new BoundedMap(
      MAX_CERTIFICATES,
      known.map((fingerprint) => [fingerprint, true]),
    );
  }

  /**
   * @param line the original line without its line end
   * @param damaged whether a container runtime has lost a character, so that the hash cannot be verified
   * @returns records for the errors found
   */
  check(record: TraceRecord, line: string, damaged = false): readonly TraceRecord[] {
    const node = record['service.node.name'];
    const { ftl } = record;
    const { stream, seq, chain } = ftl;
    if (node === undefined || node.length > MAX_NAME) {
      return NOTHING;
    }
    if (ftl.point === 'node.start') {
      this.#isNewNode(ftl.sender?.fingerprint);
    }
    if (typeof stream !== 'string' || stream.length > 64 || seq === undefined || chain === undefined) {
      this.#latest.get(node)?.stray(record['@timestamp']);
      return this.#take();
    }
    const one: ChainedLine = {
      seq,
      chain,
      at: record['@timestamp'],
      text: line,
      asWritten: !damaged && isAsWritten(line, chain),
      damaged,
      dropped: ftl.point === 'seal' && typeof ftl['dropped'] === 'number' ? ftl['dropped'] : 0,
    };
    const follower = this.#follower(node, stream);
    if (follower === undefined) {
      this.#begin({ node, serviceType: record['service.type'] }, stream, one, ftl);
    } else {
      follower.line(one, this.#file);
    }
    if (ftl.point === 'seal' && ftl.stage === 'signed') {
      this.#seal(node, stream, one, record);
    }
    return this.#take();
  }

  /** Must be called before lines of another file, because they may be older. */
  newFile(): void {
    this.#file += 1;
  }

  /** Must be called at the end. Reports the ranges that could be read. */
  flush(): readonly TraceRecord[] {
    for (const follower of this.#followers.values()) {
      follower.tellRead();
    }
    return this.#take();
  }

  snapshot(): unknown {
    const latest = new Set(this.#latest.values());
    return {
      file: this.#file,
      streams: [...this.#followers.values()].map((follower) => follower.snapshot(latest.has(follower))),
      certificates: this.#certificates.entries(),
      introduced: this.#introduced.entries().map(([fingerprint]) => fingerprint),
    };
  }

  readonly #report = (owner: StreamOwner, stage: CheckStage, check: StreamCheck): void => {
    this.#found.push(checkRecord(owner, stage, check));
  };

  #take(): readonly TraceRecord[] {
    const found = this.#found;
    if (found.length === 0) {
      return NOTHING;
    }
    this.#found = [];
    return found;
  }

  #follower(node: string, stream: string): StreamFollower | undefined {
    const last = this.#lastUsed;
    if (last?.stream === stream && last.node === node && this.#latest.get(node) === last) {
      return last;
    }
    const follower = this.#followers.get(keyOf(node, stream));
    if (follower !== undefined) {
      this.#remember(follower);
    }
    return follower;
  }

  #remember(follower: StreamFollower): void {
    const key = keyOf(follower.node, follower.stream);
    this.#followers.delete(key);
    this.#followers.set(key, follower);
    this.#lastUsed = follower;
    const latest = this.#latest.get(follower.node);
    if (latest === undefined || latest.at <= follower.at) {
      this.#latest.set(follower.node, follower);
    }
    if (this.#followers.size <= MAX_STREAMS) {
      return;
    }
    const [oldestKey, oldest] = this.#followers.entries().next().value!;
    this.#followers.delete(oldestKey);
    if (this.#latest.get(oldest.node) === oldest) {
      this.#latest.delete(oldest.node);
    }
  }

  #begin(owner: StreamOwner, stream: string, one: ChainedLine, ftl: TraceRecord['ftl']): void {
    const { node } = owner;
    const { seq, chain, at, text, asWritten } = one;
    const before = this.#latest.get(node);
    // A stream that is older than a known one comes from an older file.
    const since = before !== undefined && before.at <= at ? before.at : null;
    const previous = Previous.safeParse(ftl['previous']);
    if (previous.success) {
      this.#endPrevious(owner, previous.data, since, at);
    }
    const follower = StreamFollower.begin(owner, stream, one, this.#file, this.#report);
    this.#remember(follower);
    const follows = asWritten && chainAfter(chainStart(node, stream), text) === chain;
    if (seq === 0) {
      if (asWritten && !follows) {
        follower.alter('hash', 0, at, at);
      }
    } else if (follows || one.dropped >= seq) {
      follower.miss(0, seq - 1, { since: at, until: at, told: true });
    } else if (since !== null) {
      follower.miss(0, seq - 1, { since, until: at, told: false });
    }
  }

  #endPrevious(owner: StreamOwner, previous: z.infer<typeof Previous>, since: string | null, at: string): void {
    const { stream, seq, chain } = previous;
    const known = this.#followers.get(keyOf(owner.node, stream));
    if (known !== undefined) {
      known.endsAt(seq, chain, at);
    } else if (since !== null) {
      // The streams before and after it are known, so the whole stream is missing.
      const last = { seq, chain, at: since, text: '', asWritten: true, damaged: false, dropped: 0 };
      const follower = StreamFollower.begin(owner, stream, last, this.#file, this.#report);
      follower.miss(0, seq, { since, until: at, told: false });
      this.#remember(follower);
    }
  }

  #seal(node: string, stream: string, { seq, at }: ChainedLine, record: TraceRecord): void {
    const { ftl } = record;
    const follower = this.#followers.get(keyOf(node, stream))!;
    const seal = Seal.safeParse(ftl['seal']);
    if (!seal.success || seal.data.seq >= seq || follower.holds(seal.data.seq, seal.data.chain) === false) {
      follower.alter('seal', seq, at, at);
      return;
    }
    const fingerprint = ftl.sender?.fingerprint;
    const pem = seal.data.certificate ?? (fingerprint === undefined ? undefined : this.#certificates.get(fingerprint));
    // The certificate is unknown if the collector started within the stream.
    if (pem !== undefined && !sealHolds(node, stream, seal.data, pem)) {
      follower.alter('seal', seq, at, at);
      return;
    }
    this.#introduce(record);
    if (pem !== undefined && fingerprint !== undefined) {
      this.#certificates.set(fingerprint, pem);
    }
  }

  /** Reports the node's identity from a seal if its start record was not read. */
  #introduce({ ftl: { sender }, ...seal }: TraceRecord): void {
    if (sender === undefined || !this.#isNewNode(sender.fingerprint)) {
      return;
    }
    this.#found.push({
      ...seal,
      'log.logger': 'ftl.collector',
      ftl: { version: RECORD_VERSION, point: 'node.identity', sender },
    });
  }

  #isNewNode(fingerprint: string | undefined): boolean {
    if (fingerprint === undefined || this.#introduced.has(fingerprint)) {
      return false;
    }
    this.#introduced.set(fingerprint, true);
    return true;
  }
}

function keyOf(node: string, stream: string): string {
  return `${node}\0${stream}`;
}
