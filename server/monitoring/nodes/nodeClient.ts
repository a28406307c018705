import { z } from 'zod';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { redact } from '#base/redaction.ts';
import { StarvationWatch } from '#base/starvation.ts';
import { BoundedMap } from '#base/boundedMap.ts';
import { type Answer, ask, type ClientTls, type Question } from './ask.ts';
import { MonitoringError, StarvedError } from '../monitoringError.ts';
import type { NodeTarget } from './nodeTarget.ts';

const TEXTS = defineTexts('nodeClient', {
  noMetrics: ['{node} did not return Prometheus metrics at /metrics', '{node} 的 /metrics 没有返回 Prometheus 指标'],
  status: ['{node} returned status {status} for {path}', '{node} 对 {path} 返回状态码 {status}'],
  needsCertificate: [
    '{node} requires a client certificate for {path}; pass one with --operations-certificate and --operations-key',
    '{node} 的 {path} 要求提供客户端证书；请使用 --operations-certificate 和 --operations-key 传入',
  ],
  certificateRejected: ['{said}: it rejected the client certificate', '{said}：它拒绝了客户端证书'],
  setProvider: [
    '{said}: set metrics.provider to prometheus in its configuration',
    '{said}：请在其配置中将 metrics.provider 设为 prometheus',
  ],
  needsTls: [
    '{said}: it requires TLS, so its target needs the label __scheme__: https',
    '{said}：它要求使用 TLS，因此其目标需要标签 __scheme__: https',
  ],
  notOperations: ['{node} sent a response that is not from an operations service', '{node} 发送的响应不是来自运维服务'],
});

export interface FailedCheck {
  readonly component: string;
  readonly reason: string;
}

const SHORT = 512;
/** This limit is generous, because a node has only a few components. */
const MAX_CHECKS = 100;
const Health = z.object({
  /** `OK` or `Service Unavailable`. */
  status: z.string(),
  failed_checks: z.array(z.object({ component: z.string(), reason: z.string() })).nullish(),
});
const Version = z.object({ Version: z.string(), CommitSHA: z.string().optional() });
const LogSpec = z.object({ spec: z.string().max(8192) });
const Refusal = z.object({ error: z.string() });

const MAX_ADDRESSES = 1000;
/** For how long the response to a ping also answers the question for the version. */
const VERSION_MS = 10_000;
const SMALL = 256 * 1024;
/** The size limit for `/metrics`: ten times the response of a busy Go peer with many channels. */
const METRICS = 8 * 1024 * 1024;

interface NodeClientOptions {
  readonly tls?: ClientTls;
  readonly timeoutMs: number;
  /** Starts to measure whether FTL itself can run during a request. */
  readonly watchStarvation?: () => Pick<StarvationWatch, 'isStarved' | typeof Symbol.dispose>;
}

/** Client for the operations service of peers and orderers. */
export class NodeClient {
  readonly #tls: ClientTls;
  readonly #timeoutMs: number;
  readonly #watchStarvation: NonNullable<NodeClientOptions['watchStarvation']>;
  /** When each address last responded, in milliseconds of `performance.now()`. */
  readonly #respondedAt = new BoundedMap<string, number>(MAX_ADDRESSES);
  /** The response to the last ping of each address. Any failed request deletes it, because the node may restart with another version. */
  readonly #pings = new BoundedMap<string, { readonly at: number; readonly answer: Answer }>(MAX_ADDRESSES);

  constructor(options: NodeClientOptions) {
    this.#watchStarvation = options.watchStarvation ?? (() => new StarvationWatch());
    this.#tls = options.tls ?? {};
    this.#timeoutMs = options.timeoutMs;
  }

  /**
   * Resolves with any response. It requests `/version`, because `/healthz` hangs while a peer's CouchDB hangs.
   * @throws MonitoringError
   */
  async ping(target: NodeTarget, timeoutMs: number, signal: AbortSignal): Promise<void> {
    const answer = await this.#send(target, '/version', { timeoutMs, signal });
    this.#pings.set(target.url.href, { at: performance.now(), answer });
  }

  /** Whether any request to the target got a response after this value of `performance.now()`. Each request opens a new connection. */
  hasRespondedSince({ url }: NodeTarget, since: number): boolean {
    return (this.#respondedAt.get(url.href) ?? -Infinity) >= since;
  }

  /** The failed health checks; none if the node is healthy. @throws MonitoringError */
  async health(target: NodeTarget, signal?: AbortSignal): Promise<readonly FailedCheck[]> {
    const answer = await this.#ask(target, '/healthz', [200, 503], untilAborted(signal));
    const { status, failed_checks: told } = parse(Health, answer, target);
    const failed = (told ?? []).slice(0, MAX_CHECKS).map(({ component, reason }) => ({
      component: quoted(component),
      reason: quoted(reason),
    }));
    // If an unhealthy node gives no reason, report its status as the failed check.
    const isHealthy = answer.status === 200 && status === 'OK';
    return failed.length > 0 || isHealthy ? failed : [{ component: 'healthz', reason: quoted(status) }];
  }

  /** @throws MonitoringError */
  async version(target: NodeTarget, signal?: AbortSignal): Promise<string> {
    const ping = this.#pings.get(target.url.href);
    const isKnown = ping?.answer.status === 200 && performance.now() - ping.at < VERSION_MS;
    const answer = isKnown ? ping.answer : await this.#ask(target, '/version', [200], untilAborted(signal));
    return parse(Version, answer, target).Version.slice(0, 128);
  }

  /** @throws MonitoringError */
  async logSpec(target: NodeTarget, signal?: AbortSignal): Promise<string> {
    return parse(LogSpec, await this.#ask(target, '/logspec', [200], untilAborted(signal)), target).spec;
  }

  /** @throws MonitoringError; `refused` with the node's message if it rejects the specification */
  async putLogSpec(target: NodeTarget, spec: string): Promise<void> {
    const answer = await this.#ask(target, '/logspec', [204, 200, 400], {
      method: 'PUT',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify({ spec }),
    });
    if (answer.status !== 400) {
      return;
    }
    throw new MonitoringError('refused', quoted(parse(Refusal, answer, target).error));
  }

  /** Metrics in Prometheus' text format. @throws MonitoringError */
  async metrics(target: NodeTarget, signal?: AbortSignal): Promise<string> {
    const headers = { Accept: 'text/plain;version=0.0.4' };
    const more = { headers, maxBytes: METRICS, ...untilAborted(signal) };
    const { text } = await this.#ask(target, '/metrics', [200], more);
    // Without this check, a proxy's HTML page would be mistaken for a node without metrics.
    if (/^# TYPE /m.test(text)) {
      return text;
    }
    const message = TEXTS.noMetrics({ node: target.node });
    throw new MonitoringError('bad_answer', message);
  }

  async #ask(
    target: NodeTarget,
    path: string,
    expected: readonly number[],
    more: Partial<Question> = {},
  ): Promise<Answer> {
    const answer = await this.#send(target, path, more);
    if (expected.includes(answer.status)) {
      return answer;
    }
    const unauthorized = answer.status === 401 || answer.status === 403;
    throw new MonitoringError(unauthorized ? 'unauthorized' : 'bad_answer', this.#refusal(target, path, answer));
  }

  async #send({ node, url, authority }: NodeTarget, path: string, more: Partial<Question>): Promise<Answer> {
    const headers = { ...more.headers, ...(authority !== undefined && { Host: authority }) };
    const question = { tls: this.#tls, name: node, timeoutMs: this.#timeoutMs, maxBytes: SMALL, ...more, headers };
    using watch = this.#watchStarvation();
    try {
      const answer = await ask(new URL(`.${path}`, url), node, question);
      this.#respondedAt.set(url.href, performance.now());
      return answer;
    } catch (error) {
      this.#pings.delete(url.href);
      const hasTimedOut = error instanceof MonitoringError && error.code === 'timeout';
      throw hasTimedOut && watch.isStarved ? new StarvedError(node, { cause: error }) : error;
    }
  }

  /** The error with a remedy, if one is known. */
  #refusal({ node, url }: NodeTarget, path: string, { status, text }: Answer): Text {
    const said = TEXTS.status({
      node,
      status,
      path,
    });
    if (status === 401 || status === 403) {
      return this.#tls.cert === undefined
        ? TEXTS.needsCertificate({ node, path })
        : TEXTS.certificateRejected({ said });
    }
    if (status === 404 && path === '/metrics') {
      return TEXTS.setProvider({ said });
    }
    if (status === 400 && url.protocol === 'http:' && /HTTPS server/i.test(text)) {
      return TEXTS.needsTls({ said });
    }
    return said;
  }
}

/** A failed health check of a peer can quote the URL of its CouchDB. */
const quoted = (text: string): string => redact(text).slice(0, SHORT);

function untilAborted(signal: AbortSignal | undefined): Pick<Question, 'signal'> {
  return signal === undefined ? {} : { signal };
}

function parse<T>(schema: z.ZodType<T>, { text }: Answer, { node }: NodeTarget): T {
  try {
    return schema.parse(JSON.parse(text));
  } catch (error) {
    const message = TEXTS.notOperations({ node });
    throw new MonitoringError('bad_answer', message, { cause: error });
  }
}
