import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { until } from '../until.ts';

/** Jaeger 2, named by the environment variable JAEGER_BIN; null without it. */
export const JAEGER = process.env['JAEGER_BIN'] || null;

/** A span as Jaeger's query API returns it. */
interface JaegerSpan {
  readonly spanID: string;
  readonly operationName: string;
  readonly references: readonly { readonly refType: string; readonly spanID: string }[];
  /** Microseconds. */
  readonly startTime: number;
  readonly duration: number;
  readonly processID: string;
}
interface JaegerTrace {
  readonly spans: readonly JaegerSpan[];
  readonly processes: Readonly<Record<string, { readonly serviceName: string }>>;
}

export interface ShownSpan {
  readonly spanId: string;
  readonly parentId: string;
  readonly service: string;
  readonly name: string;
  readonly start: number;
  readonly end: number;
}

/** A real Jaeger on free ports of this machine, which stores in memory. */
export class RunningJaeger implements AsyncDisposable {
  /** The address at which Jaeger accepts OTLP over HTTP. */
  readonly otlp: string;
  readonly #query: string;
  readonly #process: ChildProcess;

  private constructor(child: ChildProcess, otlp: string, query: string) {
    this.#process = child;
    this.otlp = `http://${otlp}`;
    this.#query = `http://${query}/api`;
  }

  static async start(program: string, folder: string): Promise<RunningJaeger> {
    const [otlp, query, queryGrpc] = await freeAddresses(3);
    const config = join(folder, 'jaeger.yaml');
    writeFileSync(
      config,
      JSON.stringify({
        service: {
          extensions: ['jaeger_storage', 'jaeger_query'],
          pipelines: { traces: { receivers: ['otlp'], exporters: ['jaeger_storage_exporter'] } },
          telemetry: { metrics: { level: 'none' } },
        },
        extensions: {
          jaeger_storage: { backends: { memory: { memory: { max_traces: 10_000 } } } },
          jaeger_query: { storage: { traces: 'memory' }, http: { endpoint: query }, grpc: { endpoint: queryGrpc } },
        },
        receivers: { otlp: { protocols: { http: { endpoint: otlp } } } },
        exporters: { jaeger_storage_exporter: { trace_storage: 'memory' } },
      }),
    );
    const child = spawn(program, ['--config', `file:${config}`], { stdio: 'ignore' });
    const jaeger = new RunningJaeger(child, otlp!, query!);
    await until(async () => {
      if (child.exitCode !== null) {
        throw new Error(`Jaeger ended with ${child.exitCode}.`);
      }
      return fetch(`${jaeger.#query}/services`).then(
        ({ ok }) => ok,
        () => false,
      );
    });
    return jaeger;
  }

  async services(): Promise<readonly string[]> {
    return (await this.#get<readonly string[]>('services')) ?? [];
  }

  /** Empty if it does not have the trace. */
  async trace(traceId: string): Promise<ShownSpan[]> {
    const [trace] = (await this.#get<readonly JaegerTrace[]>(`traces/${traceId}`)) ?? [];
    return (trace?.spans ?? []).map(({ spanID, operationName, references, startTime, duration, processID }) => ({
      spanId: spanID,
      parentId: references.find(({ refType }) => refType === 'CHILD_OF')?.spanID ?? '',
      service: trace!.processes[processID]!.serviceName,
      name: operationName,
      start: startTime,
      end: startTime + duration,
    }));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const ended = once(this.#process, 'exit');
    this.#process.kill();
    await ended;
  }

  async #get<T>(path: string): Promise<T | null> {
    const { data } = (await (await fetch(`${this.#query}/${path}`)).json()) as { readonly data: T | null };
    return data;
  }
}

/** Jaeger does not report which ports it got, so they are chosen in advance. */
async function freeAddresses(count: number): Promise<string[]> {
  const servers = await Promise.all(
    Array.from({ length: count }, async () => {
      const server = createServer().listen(0, '127.0.0.1');
      await once(server, 'listening');
      return server;
    }),
  );
  return Promise.all(
    servers.map(async (server) => {
      const { port } = server.address() as AddressInfo;
      server.close();
      await once(server, 'close');
      return `127.0.0.1:${port}`;
    }),
  );
}
