import type { IncomingMessage, ServerResponse } from 'node:http';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { Registry } from 'prom-client';
import { orTimeout } from '#base/race.ts';
import type { OperationsSettings } from '#node/settings/operationsSettings.ts';
import type { TraceStatistics } from '#node/tracing/traceMetrics.ts';
import type { CertificateMetrics } from './certificateMetrics.ts';
import { diskCheck } from './diskCheck.ts';
import { exposition } from './exposition.ts';
import { HealthChecks } from './healthChecks.ts';
import { LoggerLevels } from './loggerLevels.ts';
import { commonMetrics } from './nodeMetrics.ts';
import type { LogSink } from '#base/logSink.ts';
import { NodeLogs } from './nodeLogs.ts';
import {
  OperationsServer,
  type OperationsServerOptions,
  type Routes,
  sendJson,
} from '#fabric/operations/operationsServer.ts';
import { putSpec } from './putSpec.ts';
import { ObservedRegistry, StatsdExporter } from './statsdExporter.ts';

export interface NodeOperationsOptions extends OperationsServerOptions {
  /** Disabled: metrics are collected, but not exported. */
  readonly metrics: OperationsSettings['metrics'];
  /** The configured metrics provider, if it is not a supported provider. */
  readonly unknownProvider?: string | null;
  /** The version in `/version` and in the metric `fabric_version`. */
  readonly version: string;
  /** The source commit in `/version`. */
  readonly commit: string;
  /** Folder of the node's ledgers. */
  readonly folder: string;
}

export interface NodeOperationsModules {
  /** Writes everything that it receives. */
  readonly sink: LogSink;
  /** The levels that `/logspec` changes; by default info for all loggers. */
  readonly levels?: LoggerLevels | undefined;
  /** Number of lines that the sink could not write since the start. */
  readonly lostLogLines?: (() => number) | undefined;
  /** How long a health check may take; default 30 s, as in Fabric. */
  readonly healthTimeoutMs?: number;
}

const HEALTH_MS = 30_000;
/** Chunk size for compression. Metrics nearly always fit into one chunk, so the other thread is called only once. */
const CHUNK = 256 * 1024;
const compress = promisify(gzip);

/**
 * A node's operations service: health, metrics, log levels, version (Fabric, core/operations). A node starts it first and stops it last.
 */
export class NodeOperations implements AsyncDisposable {
  /** Registry of all metrics of the node. */
  readonly registry: Registry;
  readonly health: HealthChecks;
  readonly logs: NodeLogs;
  readonly certificates: CertificateMetrics;
  #server: OperationsServer | null = null;
  readonly #statsd: StatsdExporter | null;
  #stopping: Promise<void> | null = null;
  #tracing: () => TraceStatistics | null = () => null;

  private constructor(
    options: NodeOperationsOptions,
    { sink, levels, lostLogLines }: Pick<NodeOperationsModules, 'sink' | 'lostLogLines'> & { levels: LoggerLevels },
  ) {
    const { metrics } = options;
    if (metrics.provider === 'statsd') {
      const registry = new ObservedRegistry();
      this.registry = registry;
      const log = (): LogSink => this.logs.named('operations.runner');
      this.#statsd = new StatsdExporter(metrics.statsd, {
        registry,
        onError: (error) => log().warn({ err: error }, 'failed to send metrics'),
      });
    } else {
      this.registry = new Registry();
      this.#statsd = null;
    }
    const { version, folder } = options;
    const common = commonMetrics(this.registry, { version, folder, tracing: () => this.#tracing(), lostLogLines });
    this.logs = new NodeLogs({ sink, levels, metrics: common.logs });
    this.certificates = common.certificates;
    this.health = new HealthChecks();
    this.health.register('ledger', diskCheck('ledger', folder));
  }

  /** @throws GrpcServerError if it cannot listen */
  static async start(options: NodeOperationsOptions, modules: NodeOperationsModules): Promise<NodeOperations> {
    const { levels = new LoggerLevels(), healthTimeoutMs = HEALTH_MS } = modules;
    const operations = new NodeOperations(options, { ...modules, levels });
    const log = operations.logs.named('operations.runner');
    const { provider } = options.metrics;
    if (options.unknownProvider != null) {
      log.warn({}, `Unknown provider type: ${options.unknownProvider}; metrics disabled`);
    }
    const routes: Routes = {
      '/healthz': { secure: false, handle: (...call) => answerHealth(operations.health, healthTimeoutMs, ...call) },
      '/version': { secure: false, handle: (...call) => answerVersion(options, ...call) },
      '/logspec': { secure: true, handle: (...call) => answerLogSpec(levels, ...call) },
      ...(provider === 'prometheus'
        ? { '/metrics': { secure: true, handle: (...call) => answerMetrics(operations.registry, ...call) } }
        : {}),
    };
    try {
      operations.#server = await OperationsServer.listen(options, {
        routes,
        onUnauthorized: (url, address) =>
          log.warn({ url, address }, 'Client request not authorized, client must pass a valid client certificate'),
      });
    } catch (error) {
      await operations.stop();
      throw error;
    }
    return operations;
  }

  /** The `host:port` that it listens on. */
  get address(): string {
    return (this.#server as OperationsServer).address;
  }

  /** Sets the source of the tracing metrics. */
  traces(statistics: () => TraceStatistics | null): void {
    this.#tracing = statistics;
  }

  /** May be called again. */
  stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    return this.#stopping;
  }

  async #stop(): Promise<void> {
    await this.#statsd?.stop();
    await this.#server?.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }
}

async function answerHealth(
  health: HealthChecks,
  timeoutMs: number,
  { method }: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  if (method !== 'GET') {
    response.writeHead(405).end();
    return;
  }
  const failed = await orTimeout(health.run(), timeoutMs, () => null);
  const time = new Date().toISOString();
  if (failed === null) {
    response.writeHead(408).end();
  } else if (failed.length === 0) {
    sendJson(response, 200, { status: 'OK', time });
  } else {
    sendJson(response, 503, { status: 'Service Unavailable', time, failed_checks: failed });
  }
}

function answerVersion(
  { version, commit }: Pick<NodeOperationsOptions, 'version' | 'commit'>,
  { method }: IncomingMessage,
  response: ServerResponse,
): void {
  if (method === 'GET') {
    sendJson(response, 200, { CommitSHA: commit, Version: version });
  } else {
    sendJson(response, 400, { Error: `invalid request method: ${method}` });
  }
}

async function answerLogSpec(levels: LoggerLevels, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const { method } = request;
  if (method === 'GET') {
    sendJson(response, 200, { spec: levels.spec }, true);
  } else if (method === 'PUT') {
    const error = await putSpec(request, levels);
    if (error === null) {
      response.writeHead(204).end();
    } else {
      sendJson(response, 400, { error }, true);
    }
  } else {
    sendJson(response, 400, { error: `invalid request method: ${method}` }, true);
  }
}

/** Prometheus requests compressed text, and other threads compress it. */
async function answerMetrics(registry: Registry, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const text = await exposition(registry);
  response.setHeader('Content-Type', registry.contentType);
  if (/(?:^|[,\s])gzip(?:$|[,;\s])/.test(request.headers['accept-encoding']?.toString() ?? '')) {
    response.writeHead(200, { 'Content-Encoding': 'gzip' }).end(await compress(text, { level: 1, chunkSize: CHUNK }));
  } else {
    response.writeHead(200).end(text);
  }
}
