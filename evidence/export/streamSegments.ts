import { getOrMake } from '#base/getOrMake.ts';
import { chainStart, nextChain } from '#trace/record/recordChain.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import type { Certificates } from './certificates.ts';
import type { EvidenceWriter } from './evidenceWriter.ts';
import { recordsPrefix } from '../format.ts';
import { type ChainedRecord, chainedFields, contentOf, MAX_SEAL_DISTANCE } from '../streamRecord.ts';

/** A record of a node, and the line that the node wrote. */
export interface WrittenRecord {
  readonly record: TraceRecord;
  /** Called only for records that are needed. */
  readonly line: () => string;
}

interface Range {
  /** The first and the last needed record. */
  readonly first: number;
  last: number;
}

interface Line extends ChainedRecord {
  readonly line: string;
  /** What the record contains that must not be exported; null if it may be exported. */
  readonly withheld: string | null;
}

/** The part of a node's stream that is needed. */
class Stream {
  readonly node: string;
  readonly stream: string;
  msp: string | null = null;
  /** PEM. Only the first seal of a stream has it. */
  certificate: string | null = null;
  readonly needed = new Set<number>();
  readonly lines = new Map<number, Line>();
  #ranges: readonly Range[] | null = null;

  constructor(node: string, stream: string) {
    this.node = node;
    this.stream = stream;
  }

  get ranges(): readonly Range[] {
    if (this.#ranges === null) {
      const ranges: Range[] = [];
      for (const seq of [...this.needed].toSorted((one, other) => one - other)) {
        const before = ranges.at(-1);
        if (before !== undefined && seq - before.last <= MAX_SEAL_DISTANCE) {
          before.last = seq;
        } else {
          ranges.push({ first: seq, last: seq });
        }
      }
      this.#ranges = ranges;
    }
    return this.#ranges;
  }

  /** Whether the record is needed to check one of the ranges. */
  isNear(seq: number): boolean {
    return this.ranges.some(({ first, last }) => seq >= first - MAX_SEAL_DISTANCE && seq <= last + MAX_SEAL_DISTANCE);
  }
}

/** Finds the parts of the nodes' record streams that prove certain records: the records, and all others up to the next signature. */
export class StreamSegments {
  readonly #streams = new Map<string, Stream>();
  readonly #covered = new Set<string>();
  readonly #withheldIn: (record: TraceRecord) => string | null;

  /** A record cannot be changed or skipped without breaking the chain, so a part with a withheld record is left out. */
  constructor(withheldIn: (record: TraceRecord) => string | null) {
    this.#withheldIn = withheldIn;
  }

  /** Notes a record of a transaction, if its node numbers and hashes its records. */
  need(record: TraceRecord): void {
    const chained = chainedFields(record);
    if (chained === null) {
      return;
    }
    const key = `${chained.node}\0${chained.stream}`;
    const stream = getOrMake(this.#streams, key, () => new Stream(chained.node, chained.stream));
    stream.needed.add(chained.seq);
  }

  get isEmpty(): boolean {
    return this.#streams.size === 0;
  }

  /** Whether the file contains the record as its node wrote it. */
  covers(record: TraceRecord): boolean {
    const chained = chainedFields(record);
    return chained !== null && this.#covered.has(placeOf(chained));
  }

  /** Takes a record from any source, in any order. */
  take({ record, line }: WrittenRecord): void {
    const chained = chainedFields(record);
    const stream = chained === null ? undefined : this.#streams.get(`${chained.node}\0${chained.stream}`);
    if (chained === null || stream === undefined) {
      return;
    }
    if (chained.seal !== null) {
      stream.msp = record.ftl.sender?.msp ?? stream.msp;
      stream.certificate = chained.seal.certificate ?? stream.certificate;
    }
    if (stream.isNear(chained.seq)) {
      stream.lines.set(chained.seq, { ...chained, line: line(), withheld: this.#withheldIn(record) });
    }
  }

  async write(writer: EvidenceWriter, certificates: Certificates): Promise<void> {
    for (const stream of this.#streams.values()) {
      for (const range of stream.ranges) {
        await this.#writeRange(stream, range, writer, certificates);
      }
    }
  }

  async #writeRange(
    stream: Stream,
    { first, last }: Range,
    writer: EvidenceWriter,
    certificates: Certificates,
  ): Promise<void> {
    const found = [...stream.lines.values()]
      .filter(({ seq }) => seq >= first - MAX_SEAL_DISTANCE && seq <= last + MAX_SEAL_DISTANCE)
      .toSorted((one, other) => one.seq - other.seq);
    const start = found.findIndex(({ seq }) => seq === first);
    const before = first === 0 ? chainStart(stream.node, stream.stream) : (found[start - 1]?.chain ?? null);
    const intact = start < 0 || before === null ? [] : intactLines(found.slice(start), before);
    const seal = intact.findIndex((one) => one.seal !== null && one.seal.seq >= last);
    const lines = seal < 0 ? intact : intact.slice(0, seal + 1);
    const withheld = lines.find((line) => line.withheld !== null)?.withheld ?? null;
    if (withheld !== null) {
      writer.miss(
        'records',
        `The records ${first} to ${last} of ${stream.node} are not shown as the node wrote them, because they are hashed together with ${withheld}.`,
      );
      return;
    }
    const end = lines.at(-1);
    if (end === undefined || before === null || end.seq < last) {
      writer.miss(
        'records',
        `The records ${first} to ${last} of ${stream.node} cannot be shown as the node wrote them, because not all records around them were found unaltered.`,
      );
    }
    if (end === undefined || before === null) {
      return;
    }
    for (const line of lines) {
      this.#covered.add(placeOf(line));
    }
    const { node, msp, certificate } = stream;
    if (msp !== null && certificate !== null) {
      certificates.add(IdentityView.of(msp, Buffer.from(certificate)));
    }
    const attributes = {
      kind: 'records',
      node,
      stream: stream.stream,
      before,
      ...(msp === null ? {} : { msp }),
    } as const;
    const path = `${recordsPrefix(node, stream.stream)}${first}.ndjson`;
    await writer.add(
      path,
      attributes,
      lines.map(({ line }) => `${line}\n`),
    );
  }
}

/** The lines before the first line that differs from what the node wrote. */
function intactLines(lines: readonly Line[], start: string): readonly Line[] {
  let before = start;
  for (const [index, { line, chain }] of lines.entries()) {
    const content = contentOf(line, chain);
    if (content === null || nextChain(before, content) !== chain) {
      return lines.slice(0, index);
    }
    before = chain;
  }
  return lines;
}

const placeOf = ({ node, stream, seq }: ChainedRecord): string => `${node}\0${stream}\0${seq}`;
