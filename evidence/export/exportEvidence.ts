import { TraceExplainer } from '#diagnosis/traces/traceExplainer.ts';
import { hasValues, recordWithoutValues, traceWithoutValues } from '#trace/contents/endorsedValues.ts';
import type { TraceKey } from '#trace/search/traceQuery.ts';
import type { IncidentSource } from '#diagnosis/incidents/readIncidents.ts';
import type { Visibility } from '#trace/visibility.ts';
import { completenessOf } from '#trace/history/readCompleteness.ts';
import type { Exporter } from '../exporter.ts';
import {
  DERIVED_RECORDS,
  type ExportedTransaction,
  type Manifest,
  positionText,
  README,
  STATEMENT,
  TRACES,
} from '../format.ts';
import { Certificates } from './certificates.ts';
import { EvidenceWriter } from './evidenceWriter.ts';
import { exportChannel } from './exportBlocks.ts';
import { ExportPlan, type PlanModules, type PlanOptions } from './exportPlan.ts';
import { unreadPast } from './unreadPast.ts';
import type { PlacedTransaction } from './findTransactions.ts';
import { readme } from './readme.ts';
import { StreamSegments, type WrittenRecord } from './streamSegments.ts';
import { stateByCode } from '#trace/states.ts';
import { isClientCall } from '#trace/record/clientCall.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import { redactRecord } from '#trace/record/redactRecord.ts';

export interface ExportOptions extends PlanOptions {
  /** Version of FTL. */
  readonly ftl: string;
  /** Leaves out the values in which endorsements differ. */
  readonly withoutEndorsedValues?: boolean;
}

export type ExportPhase = 'transactions' | 'blocks' | 'records';

export interface ExportModules extends PlanModules {
  readonly store: IncidentSource;
  /** All records of the nodes, in any order. A string says why they cannot be searched. */
  readonly records: (() => AsyncIterable<WrittenRecord>) | string;
  readonly exporter: Exporter;
  readonly onProgress?: (phase: ExportPhase, done: number, total: number) => void;
}

/**
 * Writes an evidence file (docs/audit/evidence.md).
 * @throws EvidenceError `not_found`, `too_large`; errors of the store and the sources. The output is then incomplete and was destroyed.
 */
export async function exportEvidence(
  options: ExportOptions,
  modules: ExportModules,
  output: () => NodeJS.WritableStream,
): Promise<Manifest> {
  const lacking = unreadPast(options.subject, await completenessOf(modules.store));
  // An empty file would look like evidence, so make the plan before the output is created.
  const plan = await ExportPlan.of(options, modules);
  const writer = new EvidenceWriter(output(), modules.now?.() ?? new Date());
  try {
    lacking.forEach(({ what, text }) => writer.miss(what, text));
    return await new Export(options, modules, writer).run(plan);
  } catch (error) {
    await writer.abort(error);
    throw error;
  }
}

class Export {
  readonly #options: ExportOptions;
  readonly #modules: ExportModules;
  readonly #writer: EvidenceWriter;
  readonly #transactions: ExportedTransaction[] = [];
  readonly #segments: StreamSegments;
  readonly #certificates = new Certificates();
  readonly #placed: PlacedTransaction[] = [];

  constructor(options: ExportOptions, modules: ExportModules, writer: EvidenceWriter) {
    this.#options = options;
    this.#modules = modules;
    this.#writer = writer;
    this.#segments = new StreamSegments((record) => this.#withheldIn(record));
  }

  #withheldIn(record: TraceRecord): string | null {
    if (this.#options.withoutEndorsedValues === true && hasValues(record)) {
      return 'values that the exporter may not see';
    }
    return redactRecord(record) === record ? null : 'a text that may contain a secret';
  }

  async run(plan: ExportPlan): Promise<Manifest> {
    const { subject, ftl, statement } = this.#options;
    const writer = this.#writer;
    const limits =
      subject.kind === 'transaction' ? null : limitsText(this.#options.visibility ?? null, subject.channel);
    if (limits !== null) {
      writer.miss(
        'other_transactions',
        `The exporter may see only ${limits}. All other transactions are missing, and nothing shows how many there are.`,
      );
    }
    for (const { what, text } of plan.missing) {
      writer.miss(what, text);
    }
    await writer.add(TRACES, { kind: 'traces' }, this.#allTraces(plan));
    if (statement !== undefined) {
      await writer.add(STATEMENT, { kind: 'statement' }, statement.table);
    }
    await this.#blocks(plan);
    await this.#streams();
    await writer.add(DERIVED_RECORDS, { kind: 'derived_records' }, this.#otherRecords(keysOf(this.#placed)));
    await this.#certificates.write(writer);
    const about = {
      subject,
      ftl,
      transactions: this.#transactions,
      ...(plan.hasSearchedBlocks && { searchedBlocks: true as const }),
      ...(statement && { statement: { mapping: { ...statement.mapping }, earlier: plan.earlier?.map(positionText) } }),
    };
    await writer.add(README, { kind: 'readme' }, [readme({ ...about, isLimited: limits !== null }, writer)]);
    return writer.finish(about, this.#modules.exporter);
  }

  async *#allTraces(plan: ExportPlan): AsyncGenerator<string, void> {
    yield* this.#traces(keysOf(plan.transactions));
    yield* this.#traces(keysOf(await plan.latecomers(this.#placed, this.#modules)));
  }

  async *#traces(keys: readonly TraceKey[]): AsyncGenerator<string, void> {
    const { store, onProgress } = this.#modules;
    const explainer = new TraceExplainer(store);
    for (const [index, key] of keys.entries()) {
      onProgress?.('transactions', index, keys.length);
      const found = await store.trace(key);
      if (found === null) {
        continue;
      }
      // What applications report is not evidence.
      const { application: _application, ...trace } = found;
      for (const { record } of await store.records(key)) {
        this.#segments.need(record);
      }
      const { channel, txId, state, code, block } = trace;
      this.#transactions.push({
        channel,
        txId,
        state: state === 'canary' ? stateByCode(code) : state,
        code,
        block: block?.number ?? null,
        index: block?.index ?? null,
      });
      this.#placed.push({ channel, txId, block });
      yield `${JSON.stringify(this.#shown(await explainer.selfContained(trace), traceWithoutValues))}\n`;
    }
  }

  #shown<T>(whole: T, withoutValues: (whole: T) => T): T {
    const shown = this.#options.withoutEndorsedValues === true ? withoutValues(whole) : whole;
    if (shown !== whole) {
      this.#writer.miss(
        'records',
        'The values in which endorsements differ were left out, because the exporter may not see them.',
      );
    }
    return shown;
  }

  async #blocks(plan: ExportPlan): Promise<void> {
    const { blocks: provider, onProgress } = this.#modules;
    const requests = plan.channels(this.#placed);
    const total = requests.reduce((sum, { blocks }) => sum + blocks.size, 0);
    let done = 0;
    const onBlock = (): void => onProgress?.('blocks', ++done, total);
    for (const request of requests) {
      await exportChannel(request, { provider, certificates: this.#certificates, writer: this.#writer, onBlock });
    }
    if (this.#writer.parts.some(({ omitted }) => omitted !== undefined)) {
      this.#writer.miss(
        'other_transactions',
        'Transactions of others were left out of the blocks, so the hashes of these blocks cannot be checked.',
      );
    }
  }

  async #streams(): Promise<void> {
    const { records, onProgress } = this.#modules;
    if (this.#segments.isEmpty) {
      return;
    }
    const reason =
      this.#options.withoutOthers === true || (this.#options.visibility ?? null) !== null
        ? 'they are hashed together with records about transactions of others'
        : records;
    if (typeof reason === 'string') {
      this.#writer.miss('records', `The records are not shown as the nodes wrote and signed them, because ${reason}.`);
      return;
    }
    let read = 0;
    for await (const one of reason()) {
      this.#segments.take(one);
      if (++read % 10_000 === 0) {
        onProgress?.('records', read, read);
      }
    }
    await this.#segments.write(this.#writer, this.#certificates);
  }

  /** Yields the unsigned records: those from logs and blocks, and those of nodes whose stream is not in the file. */
  async *#otherRecords(keys: readonly TraceKey[]): AsyncGenerator<string, void> {
    // A block's records belong to all its transactions, and are written once. With limited visibility they are written once per
    // transaction, because the store shows different fields for each.
    const isSame = (this.#options.visibility ?? null) === null;
    const written = new Set<string>();
    for (const key of keys) {
      for (const one of await this.#modules.store.records(key)) {
        const name = isSame ? one.id : `${one.id}\0${key.txId}`;
        if (!written.has(name) && !isClientCall(one) && !this.#segments.covers(one.record)) {
          written.add(name);
          yield `${JSON.stringify(this.#shown(one, recordWithoutValues))}\n`;
        }
      }
    }
  }
}

const keysOf = (transactions: readonly PlacedTransaction[]): TraceKey[] =>
  transactions.map(({ channel, txId }) => ({ channel, txId }));

/** The part of the network, or of this channel, that the exporter may see; null for all of it. */
function limitsText(visibility: Visibility | null, channel: string | undefined): string | null {
  const { organizations = null, channels = null } = visibility ?? {};
  const parts = [
    ...(organizations === null ? [] : [`transactions in which ${organizations.join(', ')} took part`]),
    ...(channels === null || channel !== undefined ? [] : [`the channels ${channels.join(', ')}`]),
  ];
  return parts.length === 0 ? null : parts.join(' on ');
}
