import { z } from 'zod';
import { defineTexts } from '#trace/texts/templates.ts';
import { redact } from '#base/redaction.ts';
import { ask, type ClientTls } from '../nodes/ask.ts';
import { MonitoringError } from '../monitoringError.ts';

const TEXTS = defineTexts('prometheusClient', {
  denied: [
    '{who} denied access (status {status}); check FTL_MONITORING_AUTHORIZATION',
    '{who} 拒绝了访问（状态码 {status}）；请检查 FTL_MONITORING_AUTHORIZATION',
  ],
  redirect: [
    '{who} returned a redirect (status {status}); use the URL that it redirects to',
    '{who} 返回了重定向（状态码 {status}）；请使用重定向到的 URL',
  ],
  checkUrl: ['; check its URL', '；请检查其 URL'],
  notJson: ['{who} returned status {status} without JSON{remedy}', '{who} 返回了状态码 {status}，但没有 JSON{remedy}'],
  error: ['{who} returned an error: {reason}', '{who} 返回了错误：{reason}'],
  unexpected: ['{who} returned status {status} and an unexpected response', '{who} 返回了状态码 {status} 和意外的响应'],
});

export interface PrometheusOptions {
  /** URL of the server, including a path behind a proxy. A user name and password in it are sent as basic authentication. */
  readonly url: string;
  /** Value of the header `Authorization`. */
  readonly authorization?: string;
  readonly tls?: ClientTls;
  readonly timeoutMs: number;
}

const Failure = z.object({ error: z.string() });
const MAX_BYTES = 8 * 1024 * 1024;

/** Client for Prometheus' HTTP API, which Thanos and Mimir share, and for Alertmanager's. */
export class PrometheusClient {
  readonly #base: URL;
  readonly #headers: Readonly<Record<string, string>>;
  readonly #options: PrometheusOptions;
  readonly #who: string;

  /** @param who the server's name in error messages */
  constructor(options: PrometheusOptions, who = 'Prometheus') {
    this.#who = who;
    this.#base = new URL(options.url);
    const { username, password } = this.#base;
    const basic = `Basic ${Buffer.from(`${decodeURIComponent(username)}:${decodeURIComponent(password)}`).toString('base64')}`;
    const authorization = options.authorization ?? (username === '' ? undefined : basic);
    this.#base.username = '';
    this.#base.password = '';
    this.#headers = {
      Accept: 'application/json',
      ...(authorization === undefined ? {} : { Authorization: authorization }),
    };
    this.#options = options;
  }

  /**
   * @param timeoutMs defaults to the one in the options
   * @throws MonitoringError
   */
  async get<T>(
    path: string,
    query: Readonly<Record<string, string>>,
    schema: z.ZodType<T>,
    timeoutMs = this.#options.timeoutMs,
  ): Promise<T> {
    const url = new URL(`${this.#base.pathname.replace(/\/$/, '')}${path}`, this.#base);
    for (const [name, value] of Object.entries(query)) {
      url.searchParams.append(name, value);
    }
    const { tls = {} } = this.#options;
    const who = this.#who;
    const { status, text } = await ask(url, who, { headers: this.#headers, tls, timeoutMs, maxBytes: MAX_BYTES });
    if (status === 401 || status === 403) {
      const message = TEXTS.denied({ who, status });
      throw new MonitoringError('unauthorized', message);
    }
    if (status >= 300 && status < 400) {
      const message = TEXTS.redirect({ who, status });
      throw new MonitoringError('bad_answer', message);
    }
    let body: unknown;
    try {
      body = JSON.parse(text);
    } catch (error) {
      const remedy = status === 200 || status === 404 ? TEXTS.checkUrl() : '';
      const message = TEXTS.notJson({ who, status, remedy });
      throw new MonitoringError('bad_answer', message, { cause: error });
    }
    const answer = schema.safeParse(body);
    if (status === 200 && answer.success) {
      return answer.data;
    }
    const said = Failure.safeParse(body);
    if (said.success) {
      const reason = redact(said.data.error).slice(0, 300);
      const message = TEXTS.error({ who, reason });
      throw new MonitoringError('bad_answer', message);
    }
    const message = TEXTS.unexpected({ who, status });
    throw new MonitoringError('bad_answer', message);
  }
}
