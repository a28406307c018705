import type { Logger } from 'pino';
import type { Registry } from 'prom-client';
import type { DeadLetters } from '../pipeline/deadLetters.ts';
import { RejectionLog } from '../rejectionLog.ts';
import type { Source } from '../source.ts';
import { LogStreams, type LogStreamsModules } from './logStreams.ts';
import { createOtlpMetrics, type OtlpMetrics } from './metrics.ts';
import { OtlpListener } from './otlpListener.ts';
import type { OtlpOptions } from './otlpOptions.ts';
import { Receiver } from './receiver.ts';
import { RequestIntake } from './requestIntake.ts';

export interface OtlpSourceModules extends LogStreamsModules {
  readonly deadLetters: Pick<DeadLetters, 'add'>;
  readonly registry: Registry;
  readonly logger: Logger;
}

export interface OtlpStatus {
  readonly addresses: readonly { readonly host: string; readonly port: number; readonly tls: boolean }[];
  readonly connections: number;
  /** Requests that are not answered yet. */
  readonly waiting: number;
}

/** The OTLP input: receives spans and logs of OpenTelemetry. See docs/develop/applications.md. */
export class OtlpSource implements Source {
  readonly #logs: LogStreams;
  readonly #modules: OtlpSourceModules;
  readonly #metrics: OtlpMetrics;
  readonly #rejections: RejectionLog;
  readonly #receiver: Receiver;
  readonly #listeners: readonly OtlpListener[];

  constructor(options: OtlpOptions, modules: OtlpSourceModules) {
    this.#modules = modules;
    this.#rejections = new RejectionLog(modules.logger);
    this.#metrics = createOtlpMetrics(modules.registry, {
      connections: () => this.status().connections,
      waiting: () => this.#receiver.waiting,
    });
    this.#logs = new LogStreams(modules);
    const shared = { ...modules, logs: this.#logs, metrics: this.#metrics, rejections: this.#rejections };
    this.#receiver = new Receiver(options, { ...shared, intake: new RequestIntake(options, shared) });
    this.#listeners = options.listen.map(
      (listen) =>
        new OtlpListener(listen, options, {
          answer: (request, response) => this.#receiver.answer(request, response),
          onRefused: (reason, why, peer = 'unknown') => {
            this.#metrics.refused.inc({ reason });
            this.#rejections.log(peer, reason, 'rejected sender connection', { reason: why });
          },
        }),
    );
  }

  get carries(): Source['carries'] {
    return this.#logs.hasAny ? 'logs' : 'spans';
  }

  /** @throws CollectorError `otlp_listen` if an address is not available or the certificate is invalid */
  async start(): Promise<void> {
    await this.#logs.resume();
    for (const listener of this.#listeners) {
      await listener.start();
      this.#modules.logger.info(listener.address, 'OTLP input is listening');
    }
  }

  /** Whether all received spans are acknowledged. */
  get caughtUp(): boolean {
    return this.#receiver.waiting === 0;
  }

  status(): OtlpStatus {
    return {
      addresses: this.#listeners.map(({ address }) => address),
      connections: this.#listeners.reduce((sum, { connections }) => sum + connections, 0),
      waiting: this.#receiver.waiting,
    };
  }

  /** Accepts no more spans, answers the requests in progress when their spans are stored, and closes all connections. */
  async stop(): Promise<void> {
    for (const listener of this.#listeners) {
      listener.stopAccepting();
    }
    await this.#receiver.untilAnswered();
    await Promise.all(this.#listeners.map((listener) => listener.close()));
  }
}
