import { hash } from 'node:crypto';
import { traceIdOf } from '#trace/record/record.ts';
import { StoreError } from '../../errors.ts';
import type { Outlines } from '../../core/assembleAt.ts';
import { datedId } from '../../core/occurrences.ts';
import { runAsync } from '../../core/task.ts';
import { TraceAssembler } from '../../core/traceAssembler.ts';
import { blockRows } from '../records/rows.ts';
import type { BatchRecords } from './batchRecords.ts';
import type { Hit } from '../database/cluster.ts';
import type { Outcome, SummaryContent, SummaryDocument, ShareTask } from '../database/documents.ts';
import { evidenceOf } from '../../core/evidence.ts';
import { loadEvidence } from '../records/evidence.ts';
import type { World } from '../../core/rows.ts';
import type { Parts } from '../parts.ts';
import type { ResolvedTrace } from '../../core/resolution.ts';
import { type LoadedRows, loadRows } from '../records/rowLoader.ts';
import { summaryOf } from './summaryDocument.ts';

// Turns transaction IDs into stored summaries. It loads their records, assembles each trace, and writes the summaries that have changed.

/** The inputs of `summariseIds` besides the IDs. */
export interface SummariserStep extends Omit<ShareTask, 'ids' | 'revisions'> {
  /** The last revision that was assigned, and the highest revision that may be assigned. */
  readonly revisions: { given: number; readonly last: number };
  readonly world: World;
  readonly inMemory: BatchRecords;
}

export interface Summarised extends Omit<Outcome, 'revision'> {
  /** Number of IDs. */
  readonly count: number;
  /** Messages about traces for which `assemble` failed. */
  readonly failures: readonly string[];
  readonly cause: unknown;
}

/**
 * Writes the summaries of all traces that the IDs refer to, in any channel. Deletes summaries of IDs that are not traces (any more). An
 * unchanged summary keeps its revision.
 */
export async function summariseIds(parts: Parts, ids: readonly string[], step: SummariserStep): Promise<Summarised> {
  const { cluster } = parts;
  const { names } = cluster;
  const rows = await loadRows(cluster, ids, step.lengths, step.inMemory);
  const { resolution } = rows;
  // A shortened ID that resolves to a full one is not a trace. Its former summary is deleted in the same step.
  const texts = [...new Set([...ids, ...rows.ids.prefixes, ...datedIds(rows)])];
  const visible = texts.flatMap((txId) => resolution.rows(txId));
  const [stored, loaded] = await Promise.all([
    cluster.all<undefined>(names.traces, {
      query: { terms: { txId: texts } },
      _source: false,
      docvalue_fields: COMPARED,
    }),
    loadEvidence(cluster, rows, step.world, visible),
  ]);

  const assembler = new TraceAssembler(blockRows(cluster), step.world.read);
  const writer = new SummaryWriter(names.traces, stored, step);
  const failures: string[] = [];
  const left = new Set<string>();
  const withBasis: string[] = [];
  let cause: unknown;
  for (const row of visible) {
    if (step.revisions.given >= step.revisions.last) {
      left.add(row.txId);
      writer.keep(row);
      continue;
    }
    try {
      const evidence = evidenceOf(loaded, row);
      const outlines = await runAsync(assembler.outlinesAt(step.now, evidence));
      const { current, settled } = outlines;
      const currentText = summaryOf(current, evidence);
      writer.put(currentText, settled === current ? currentText : summaryOf(settled, evidence), outlines);
    } catch (error) {
      // The cluster did not return the later blocks, so the batch must be repeated.
      if (error instanceof StoreError) {
        throw error;
      }
      // A failure must not block the other traces. This one keeps its old summary until its next record.
      failures.push(`${row.txId} of channel "${row.channel}": ${String(error)}`);
      cause ??= error;
      withBasis.push(...writer.keepFailed(row));
    }
  }
  if (withBasis.length > 0) {
    writer.dropBases(await cluster.all<SummaryDocument>(names.traces, { query: { ids: { values: withBasis } } }));
  }
  await cluster.write(writer.finish(), [names.traces]);
  const asked = new Set(texts);
  const related = rows.ids.prefixes.flatMap((prefix) => resolution.related(prefix));
  const others = [...new Set(related)].filter((txId) => !asked.has(txId));
  return { count: ids.length, related: others, left: [...left], failures, cause };
}

/**
 * Returns every ID with a date (`be8ab01d-20251203`) that a provisional trace of these shortened IDs may have, or may have had before
 * other records arrived or were deleted.
 */
function datedIds(rows: LoadedRows): string[] {
  return rows.ids.shortened.flatMap(({ channel, txId }) =>
    rows.timesOf('shortened', channel, txId).map((first) => datedId({ txId, first })),
  );
}

/** Collects the documents to write and to delete, each in the index that contains it. */
class SummaryWriter {
  readonly #alias: string;
  readonly #step: SummariserStep;
  /** The stored documents of the IDs that are not handled yet, by document ID. `finish` deletes the documents that remain. */
  readonly #stored = new Map<string, Hit>();
  readonly #lines: string[] = [];

  constructor(alias: string, stored: readonly Hit[], step: SummariserStep) {
    this.#alias = alias;
    this.#step = step;
    for (const hit of stored) {
      const other = this.#stored.get(hit.id);
      // Delete the older copy of a summary that is in two indices. That happens only if two processes created it during a rollover.
      if (other !== undefined) {
        this.#delete(hit.index < other.index ? hit : other);
      }
      if (other === undefined || hit.index > other.index) {
        this.#stored.set(hit.id, hit);
      }
    }
  }

  /**
   * Writes the summary of one trace. `now` is valid until the time `until`, and the settled summary `later` from then on. One document is
   * enough if the two are the same (unsettled.ts).
   */
  put(now: SummaryContent, later: SummaryContent, { until, readBasis }: Outlines): void {
    const { traceId } = now;
    const currentText = textOf(now);
    const settledText = later === now ? currentText : textOf(later);
    // Whether a transaction without a block was ever ordered is known only once its trace settles, so the trace is checked again then.
    const isOpen = later.block < 0 && later.state !== 'query';
    const isSingle = until === null || (currentText.digest === settledText.digest && !isOpen);
    const before = this.#stored.get(traceId);
    const digestBefore = valueOf(this.#stored.get(unsettledId(traceId)) ?? before, 'digest');
    const isChanged = digestBefore !== currentText.digest || before === undefined || this.#step.force;
    const revision = isChanged ? ++this.#step.revisions.given : Number(valueOf(before, 'revision'));
    const basis = readBasis !== null && { readBasis };
    if (isSingle) {
      this.#write(traceId, settledText, { revision, ...basis, ...(until !== null && { settles: until }) });
    } else {
      this.#write(traceId, settledText, { revision, ...basis, from: until });
      this.#write(unsettledId(traceId), currentText, { revision, until });
    }
  }

  #write(id: string, { json, digest }: Text, more: Readonly<Record<string, number | string>>): void {
    const before = this.#stored.get(id);
    this.#stored.delete(id);
    const fields = { digest, ...more };
    const isSame = COMPARED.every((name) => valueOf(before, name) === (fields as Record<string, unknown>)[name]);
    if (isSame && !this.#step.force) {
      return;
    }
    const action = this.#action(before?.index ?? this.#alias, id);
    this.#add({ index: before === undefined ? { ...action, require_alias: true } : action });
    this.#lines.push(`${json.slice(0, -1)},${JSON.stringify(fields).slice(1)}`);
  }

  /** Leaves the documents of a trace as they are. */
  keep({ channel, txId }: ResolvedTrace): void {
    const traceId = traceIdOf(channel, txId);
    this.#stored.delete(traceId);
    this.#stored.delete(unsettledId(traceId));
  }

  /**
   * Keeps the summary of a trace that could not be assembled. An expired unsettled summary and a read basis must go, because they would
   * make every refresh try the trace again.
   * @returns the IDs of the documents that the caller must pass to `dropBases`
   */
  keepFailed({ channel, txId }: ResolvedTrace): string[] {
    const traceId = traceIdOf(channel, txId);
    const hasBasis = valueOf(this.#stored.get(traceId), 'readBasis') !== undefined;
    this.#stored.delete(traceId);
    if (Number(valueOf(this.#stored.get(unsettledId(traceId)), 'until')) > this.#step.now) {
      this.#stored.delete(unsettledId(traceId));
    }
    return hasBasis ? [traceId] : [];
  }

  /** Removes the read basis from summaries. It writes whole documents, because an update cannot have an external version. */
  dropBases(hits: readonly Hit<SummaryDocument>[]): void {
    // If a summary is in two indices, use the newer copy, because the older one is being deleted.
    const newest = new Map(hits.toSorted((a, b) => (a.index < b.index ? -1 : 1)).map((hit) => [hit.id, hit]));
    for (const { index, id, source } of newest.values()) {
      this.#add({ index: this.#action(index, id) });
      this.#add({ ...source, readBasis: undefined });
    }
  }

  /** Returns the bulk request, which also deletes the remaining documents, because they belong to no trace. */
  finish(): string {
    for (const hit of this.#stored.values()) {
      this.#delete(hit);
    }
    return this.#lines.length === 0 ? '' : `${this.#lines.join('\n')}\n`;
  }

  #delete({ index, id }: Hit): void {
    this.#add({ delete: this.#action(index, id) });
  }

  #add(action: object): void {
    this.#lines.push(JSON.stringify(action));
  }

  /** The fencing token is the document's external version, so Elasticsearch rejects the writes of a process that has lost its lease. */
  #action(index: string, id: string): object {
    return { _index: index, _id: id, version: this.#step.turn, version_type: 'external_gte' };
  }
}

/** 96 bits are enough, because a digest is only compared with the previous digest of the same trace. */
const DIGEST_LENGTH = 16;

interface Text {
  readonly json: string;
  readonly digest: string;
}

function textOf(document: SummaryContent): Text {
  const json = JSON.stringify(document);
  return { json, digest: hash('sha256', json, 'base64url').slice(0, DIGEST_LENGTH) };
}

/** The fields that show whether a stored document must be written again. `digest` stands for its content. */
const COMPARED = ['digest', 'revision', 'from', 'until', 'settles', 'readBasis'] as const;

function valueOf(hit: Hit | undefined, name: (typeof COMPARED)[number]): unknown {
  return hit?.fields[name]?.[0];
}

function unsettledId(traceId: string): string {
  return `${traceId}-until`;
}
