import http, { type IncomingMessage } from 'node:http';
import https, { type RequestOptions } from 'node:https';
import { json } from 'node:stream/consumers';
import type { KubeConfig, V1Status } from '@kubernetes/client-node';
import { connectionErrorText, textOfError } from '#base/errorText.ts';
import { orAborted } from '#base/race.ts';
import type { Text } from '#trace/texts/text.ts';
import { SourceProblem } from '../sourceProblem.ts';
import { ClusterAccess, loadConfig } from './clusterAccess.ts';
import type { CredentialPlugin } from './credentialPlugin.ts';
import type { ConfigLocation } from './kubeconfig.ts';
import { KUBERNETES_TEXTS } from './texts.ts';

export const ANSWER_MS = 30_000;

/** A rule of a Role. */
export interface Right {
  readonly verb: string;
  readonly resource: string;
}

export interface ApiRequest extends Right {
  readonly verb: 'get' | 'list' | 'watch';
  /** Below the namespace. */
  readonly path: string;
  readonly group?: string;
  readonly query?: Readonly<Record<string, string>>;
  /** FTL continues without this permission, and lists it in `refusals`. */
  readonly isOptional?: true;
  readonly signal?: AbortSignal;
}

export class ApiProblem extends SourceProblem {
  readonly status: number;

  constructor(text: Text, status: number) {
    super(text);
    this.status = status;
  }
}

export const hasStatus = (error: unknown, ...statuses: readonly number[]): error is ApiProblem =>
  error instanceof ApiProblem && statuses.includes(error.status);

/** For the `catch` of a request: returns null for these statuses, and throws all other errors. */
export function nullIfStatus(...statuses: readonly number[]): (error: unknown) => null {
  return (error) => {
    if (!hasStatus(error, ...statuses)) {
      throw error;
    }
    return null;
  };
}

/**
 * Sends GET requests within one namespace, and nothing else. The official client's `Watch` and `Log` are not used, because they cannot
 * be cancelled while they connect.
 */
export class ApiClient {
  readonly namespace: string;
  readonly server: string;
  readonly #location: ConfigLocation;
  readonly #closed = new AbortController();
  readonly #refusals = new Map<string, Text>();
  #config: KubeConfig;
  #hasFailed = false;

  constructor(location: ConfigLocation, namespace = '') {
    const config = loadConfig(location);
    this.#location = location;
    this.#config = config;
    this.server = new URL(config.getCurrentCluster()!.server).origin;
    this.namespace =
      namespace === '' ? (config.getContextObject(config.currentContext)?.namespace ?? 'default') : namespace;
  }

  /** The kubeconfig is read again after a failure, so a new token needs no restart. FTL keeps its context even if kubectl switches. */
  get config(): KubeConfig {
    if (this.#hasFailed) {
      const before = this.#plugin;
      this.#config = loadConfig(this.#location, this.#config.currentContext);
      this.#hasFailed = false;
      if (this.#plugin !== before) {
        before?.stop();
      }
    }
    return this.#config;
  }

  get #plugin(): CredentialPlugin | undefined {
    return this.#config instanceof ClusterAccess ? this.#config.plugin : undefined;
  }

  get refusals(): readonly Text[] {
    return [...this.#refusals.values()];
  }

  async read<Body>(request: ApiRequest): Promise<Body> {
    const response = await this.#open(request);
    try {
      return (await json(response)) as Body;
    } catch (error) {
      // Replace the message of a syntax error, because it quotes the body, which may be a Secret.
      throw this.#unreachable(error instanceof SyntaxError ? 'the response is not JSON' : error);
    }
  }

  /** Yields a response body until it ends, breaks, or is silent for `silenceMs()`. Returns whether it is complete. */
  async *stream(request: ApiRequest, silenceMs: () => number): AsyncGenerator<Buffer, boolean> {
    const response = await this.#open(request);
    response.socket?.setTimeout(0);
    const endAfterSilence = () => setTimeout(() => response.destroy(), silenceMs());
    let timer = endAfterSilence();
    try {
      for await (const chunk of response) {
        clearTimeout(timer);
        yield chunk as Buffer;
        timer = endAfterSilence();
      }
      return true;
    } catch {
      // Report the body as incomplete instead of throwing. If the problem persists, the next request reports it.
      return false;
    } finally {
      clearTimeout(timer);
    }
  }

  problem({ verb, resource }: Right, status: number, message: string): ApiProblem {
    const { server, namespace } = this;
    // Renew the credentials only after these refusals. Other refusals may be permanent, and would run the plugin again and again.
    if (status === 401 || (status === 403 && verb === 'list' && resource === 'pods')) {
      this.#hasFailed = true;
      this.#plugin?.forget();
    }
    if (status === 403 && message.includes('cannot impersonate')) {
      return new ApiProblem(KUBERNETES_TEXTS.notImpersonated({ reason: { quote: message } }), status);
    }
    if (status === 401) {
      return new ApiProblem(KUBERNETES_TEXTS.unauthorized({ server }), status);
    }
    return new ApiProblem(
      status === 403
        ? KUBERNETES_TEXTS.forbidden({ verb, resource, namespace })
        : KUBERNETES_TEXTS.failed({ resource, namespace, reason: { quote: message } }),
      status,
    );
  }

  close(): void {
    this.#closed.abort();
    this.#plugin?.stop();
  }

  async #open(request: ApiRequest): Promise<IncomingMessage> {
    const { group = 'api/v1', path, query } = request;
    const { config, server } = this;
    const base = config.getCurrentCluster()!.server.replace(/\/$/, '');
    const url = new URL(`${base}/${group}/namespaces/${encodeURIComponent(this.namespace)}${path}`);
    url.search = new URLSearchParams(query).toString();
    const options: RequestOptions = { headers: { 'User-Agent': 'ftl' } };
    const signal = AbortSignal.any([this.#closed.signal, ...(request.signal ? [request.signal] : [])]);
    // A request after the close must not start the credential plugin.
    signal.throwIfAborted();
    await orAborted(config.applyToHTTPSOptions(options), signal).catch((error: unknown) => {
      signal.throwIfAborted();
      this.#hasFailed = true;
      const reason = { quote: textOfError(error) };
      throw error instanceof SourceProblem
        ? error
        : new SourceProblem(KUBERNETES_TEXTS.noCredentials({ server, reason }));
    });
    const timeout = new Error('timed out');
    const responding = new Promise<IncomingMessage>((resolve, reject) => {
      const sent = (url.protocol === 'http:' ? http : https).get(
        url,
        { ...options, signal, timeout: ANSWER_MS },
        resolve,
      );
      sent.on('error', reject).on('timeout', () => sent.destroy(timeout));
    });
    // Watch the signal separately, because a request ignores its signal while it waits for a proxy.
    const response = await orAborted(responding, signal).catch((error: unknown) => {
      signal.throwIfAborted();
      // Blame the kubelet for the timeout of a log request, because the API server waits for the kubelet before it answers.
      const mayBeKubelet = error === timeout && request.resource === 'pods/log';
      throw mayBeKubelet ? this.problem(request, 504, timeout.message) : this.#unreachable(error);
    });
    const { statusCode = 0 } = response;
    if (statusCode !== 200) {
      const status = (await json(response).catch(() => null)) as V1Status | null;
      const problem = this.problem(request, statusCode, status?.message ?? `status ${statusCode}`);
      if (statusCode === 403 && request.isOptional) {
        this.#refusals.set(request.verb + request.resource, problem.text);
      }
      throw problem;
    }
    this.#refusals.delete(request.verb + request.resource);
    return response;
  }

  #unreachable(error: unknown): SourceProblem {
    this.#hasFailed = true;
    const facts = { server: this.server, reason: connectionErrorText(error) };
    const proxy = URL.parse(this.#config.getCurrentCluster()?.proxyUrl ?? '')?.host;
    return new SourceProblem(
      proxy ? KUBERNETES_TEXTS.unreachableByProxy({ ...facts, proxy }) : KUBERNETES_TEXTS.unreachable(facts),
    );
  }
}
