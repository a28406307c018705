import { hash, timingSafeEqual } from 'node:crypto';
import type { TLSSocket } from 'node:tls';
import type { Logger } from 'pino';
import { isLoopback } from '#base/address.ts';
import { beganOnThisMachine, isProxied } from '#base/proxiedRequest.ts';
import type { RejectionLog } from '../rejectionLog.ts';
import { AllowedOrigins, preflightHeaders } from './allowedOrigins.ts';
import type { AnyRequest, AnyResponse, Exchange } from './exchange.ts';
import { GrpcExchange, isGrpc } from './grpcExchange.ts';
import { HttpExchange } from './httpExchange.ts';
import type { OtlpMetrics } from './metrics.ts';
import { OtlpError } from './otlpError.ts';
import { isLocalOnly, type OtlpOptions } from './otlpOptions.ts';
import { type HeldBytes, readBody } from './requestBody.ts';
import { SIGNALS } from './signals.ts';
import type { RequestIntake } from './requestIntake.ts';

export interface ReceiverModules {
  readonly intake: RequestIntake;
  readonly metrics: OtlpMetrics;
  readonly rejections: RejectionLog;
  readonly logger: Logger;
}

const ONLY_NODES = 'FTL reads only the logs of Fabric nodes, so in an application set OTEL_LOGS_EXPORTER=none';

/**
 * The path of a request:
 *
 *   origin, token    allowedOrigins.ts
 *   body             requestBody.ts
 *   message          httpExchange.ts, grpcExchange.ts
 *   spans → records  requestIntake.ts, requestRecords.ts, spanRecord.ts
 *   logs → records   requestIntake.ts, requestLines.ts, logStreams.ts
 *   answer           when the records are stored
 */
export class Receiver {
  readonly #options: OtlpOptions;
  readonly #modules: ReceiverModules;
  readonly #origins: AllowedOrigins;
  readonly #held: HeldBytes = { bytes: 0 };
  /** Requests without an answer. */
  readonly #waiting = new Set<Promise<void>>();

  constructor(options: OtlpOptions, modules: ReceiverModules) {
    this.#options = options;
    this.#modules = modules;
    this.#origins = new AllowedOrigins(options.allowedOrigins);
  }

  get waiting(): number {
    return this.#waiting.size;
  }

  answer(request: AnyRequest, response: AnyResponse): void {
    const answered = this.#answer(request, response).finally(() => this.#waiting.delete(answered));
    this.#waiting.add(answered);
  }

  /** Resolves when there is no request in progress. */
  async untilAnswered(): Promise<void> {
    while (this.#waiting.size > 0) {
      await Promise.all(this.#waiting);
    }
  }

  /** Never rejects. */
  async #answer(request: AnyRequest, response: AnyResponse): Promise<void> {
    const exchange = isGrpc(request) ? new GrpcExchange(request, response) : new HttpExchange(request, response);
    try {
      setHeaders(response, this.#origins.headersFor(request.headers));
      if (request.method === 'OPTIONS') {
        setHeaders(response, preflightHeaders(request.headers));
        response.statusCode = 204;
        response.end();
      } else {
        await this.#receive(request, exchange);
      }
    } catch (error) {
      this.#refuse(request, exchange, error);
    }
  }

  async #receive(request: AnyRequest, exchange: Exchange): Promise<void> {
    const { metrics, intake } = this.#modules;
    const isLog = SIGNALS.get(pathOf(request)) === 'logs';
    this.#authorize(request, isLog);
    const signal = signalOf(request);
    const encoding = exchange.encoding();
    if (signal !== 'traces' && !isLog) {
      // Accept and discard other signals. Applications send all signals to one address by default, and would log each refusal as an error.
      metrics.discarded.inc({ signal });
      request.resume();
      exchange.accept(null);
      return;
    }
    metrics.requests.inc({ protocol: exchange.protocol });
    const body = await readBody(request, this.#options, this.#held);
    metrics.bytes.inc(body.length);
    try {
      const message = exchange.messageIn(body);
      exchange.accept(await (isLog ? intake.storeLogs(message, encoding) : intake.storeSpans(message, encoding)));
    } finally {
      this.#held.bytes -= body.length;
    }
  }

  /**
   * The logs of nodes are evidence. The token of applications does not cover them, because even web pages have it.
   * @throws OtlpError `unauthenticated`, `forbidden`
   */
  #authorize(request: AnyRequest, isLog: boolean): void {
    const { token, logsToken } = this.#options;
    const given = /^Bearer +(.+)$/i.exec(request.headers.authorization ?? '')?.[1] ?? '';
    const bears = (one: string | null) => one !== null && given !== '' && timingSafeEqual(digest(one), digest(given));
    if (bears(logsToken)) {
      return;
    }
    if (isLog && logsToken !== null) {
      throw new OtlpError(
        bears(token) ? 'forbidden' : 'unauthenticated',
        `Logs need the token of --otlp-logs-token-file, in the header Authorization: Bearer TOKEN. ${ONLY_NODES}`,
      );
    }
    if (token !== null && !bears(token)) {
      throw new OtlpError(
        'unauthenticated',
        'FTL requires a token. Set OTEL_EXPORTER_OTLP_HEADERS=Authorization=Bearer%20TOKEN',
      );
    }
    if (isLog && !(isLocalOnly(this.#options) && beganOnThisMachine(request))) {
      throw new OtlpError(
        'forbidden',
        `To send logs to this address, start FTL with --otlp-logs-token-file, and give their sender that token. ${ONLY_NODES}`,
      );
    }
    if (token === null && !this.#options.allowAnonymousSenders && !isKnownSender(request)) {
      throw new OtlpError(
        'forbidden',
        'To send spans from another machine or through a proxy, start FTL with --otlp-token-file and send that token, or start it with --allow-anonymous-senders',
      );
    }
  }

  #refuse(request: AnyRequest, exchange: Exchange, cause: unknown): void {
    const { metrics, rejections, logger } = this.#modules;
    const error = cause instanceof OtlpError ? cause : new OtlpError('internal', 'FTL failed to process the request');
    if (error !== cause) {
      logger.error({ err: cause }, 'failed to process an OTLP request');
    }
    metrics.refused.inc({ reason: error.code });
    rejections.log(request.socket.remoteAddress ?? 'unknown', error.code, 'refused an OTLP request', {
      reason: error.message,
    });
    request.resume();
    exchange.refuse(error);
  }
}

/** `Host` and `Origin` do not count here, because local containers and allowed pages send spans under other names. */
function isKnownSender(request: AnyRequest): boolean {
  const { authorized, remoteAddress = '' } = request.socket as Partial<TLSSocket>;
  return authorized === true || (isLoopback(remoteAddress.replace('::ffff:', '')) && !isProxied(request));
}

const pathOf = ({ url = '' }: AnyRequest): string => url.split('?')[0]!;

/** @throws OtlpError `unknown_path`, `wrong_method` */
function signalOf(request: AnyRequest): string {
  const signal = SIGNALS.get(pathOf(request));
  if (signal === undefined) {
    throw new OtlpError(
      'unknown_path',
      'FTL accepts spans at /v1/traces and logs at /v1/logs (OTLP/HTTP), and both over OTLP/gRPC',
    );
  }
  if (request.method !== 'POST') {
    throw new OtlpError('wrong_method', 'Send spans and logs with POST');
  }
  return signal;
}

function setHeaders(response: AnyResponse, headers: Readonly<Record<string, string>>): void {
  for (const [name, value] of Object.entries(headers)) {
    response.setHeader(name, value);
  }
}

function digest(text: string): Buffer {
  return hash('sha256', text, 'buffer');
}
