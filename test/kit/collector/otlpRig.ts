import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Tracer } from '@opentelemetry/api';
import type { ExportResult } from '@opentelemetry/core';
import { resourceFromAttributes } from '@opentelemetry/resources';
import {
  InMemorySpanExporter,
  type ReadableSpan,
  SimpleSpanProcessor,
  type SpanExporter,
  TracerProvider,
} from '@opentelemetry/sdk-trace';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { type RunningCollector, startCollector } from '#collector/collector.ts';
import type { OtlpOptions } from '#collector/otlp/otlpOptions.ts';
import type { RecordStore } from '#collector/pipeline/storeWriter.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';

/** A collector that receives spans and writes them to an SQLite store. */
export class OtlpRig {
  readonly #folder = mkdtempSync(join(tmpdir(), 'ftl-otlp-'));
  registry = new Registry();
  store!: TraceStore;
  #collector: RunningCollector | null = null;
  #port = 0;

  /** After a stop, it listens on the same port and continues with the same store. */
  async start(options: Partial<OtlpOptions> = {}, wrap: (store: RecordStore) => RecordStore = (store) => store) {
    this.registry = new Registry();
    this.store = await openStore(`sqlite:${join(this.#folder, 'ftl.db')}`);
    const [listen = { host: '127.0.0.1', tls: null }] = options.listen ?? [];
    this.#collector = await startCollector(
      { logs: [], pollMs: 5, retryMs: 5, otlp: { ...options, listen: [{ ...listen, port: this.#port }] } },
      { store: wrap(this.store), registry: this.registry, logger: pino({ level: 'silent' }) },
    );
    this.#port = this.status.addresses[0]!.port;
  }

  get status() {
    return this.#collector!.status().otlp!;
  }

  get address(): string {
    return `127.0.0.1:${this.#port}`;
  }

  /** Sends bytes as they are. */
  post(body: string | Uint8Array, headers: Record<string, string> = {}, path = '/v1/traces'): Promise<Response> {
    return fetch(`http://${this.address}${path}`, {
      method: 'POST',
      headers: { 'content-type': 'application/x-protobuf', ...headers },
      body: Buffer.from(body),
    });
  }

  async metric(name: string): Promise<Record<string, number>> {
    const { values = [] } = (await this.registry.getSingleMetric(`ftl_collector_otlp_${name}`)?.get()) ?? {};
    return Object.fromEntries(values.map(({ labels, value }) => [Object.values(labels).join(' '), value]));
  }

  async stop(): Promise<void> {
    await this.#collector?.stop();
    this.#collector = null;
    await this.store.close();
  }

  async remove(): Promise<void> {
    if (this.#collector !== null) {
      await this.stop();
    }
    await rm(this.#folder, { recursive: true, force: true });
  }
}

/** Returns the spans that an application records with OpenTelemetry's SDK. */
export async function recordSpans(
  record: (tracer: Tracer) => void,
  { scope = 'shop', resource = {} }: { readonly scope?: string; readonly resource?: Record<string, string> } = {},
): Promise<ReadableSpan[]> {
  const exporter = new InMemorySpanExporter();
  const provider = new TracerProvider({
    resource: resourceFromAttributes({ 'service.name': 'shop', ...resource }),
    spanProcessors: [new SimpleSpanProcessor({ exporter })],
  });
  record(provider.getTracer(scope));
  await provider.forceFlush();
  return exporter.getFinishedSpans();
}

/** Sends spans with an official exporter, and closes it. */
export async function send(exporter: SpanExporter, spans: ReadableSpan[]): Promise<ExportResult> {
  const result = await new Promise<ExportResult>((resolve) => {
    exporter.export(spans, resolve);
  });
  await exporter.shutdown();
  return result;
}
