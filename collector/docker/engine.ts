import { Agent, type IncomingMessage } from 'node:http';
import { Agent as TlsAgent } from 'node:https';
import { json } from 'node:stream/consumers';
import { inspect } from 'node:util';
import Docker from 'dockerode';
import { joinHostPort } from '#base/address.ts';
import { connectionErrorText } from '#base/errorText.ts';
import { isObject } from '#base/json.ts';
import { SourceProblem } from '../sourceProblem.ts';
import type { Endpoint } from './endpoint.ts';
import { DOCKER_TEXTS } from './texts.ts';

const TIMEOUT_MS = 60_000;
/** The newest version of the API whose changes were compared with what FTL reads. */
const NEWEST_VERSION = '1.56';

interface Request {
  readonly method?: 'GET' | 'HEAD';
  readonly query?: Readonly<Record<string, unknown>>;
  readonly signal?: AbortSignal;
}

/** Docker's API, limited to the methods that change nothing. */
export class Engine {
  readonly endpoint: Endpoint;
  readonly #agent: Agent;
  readonly #docker: Docker;
  /** The API version's path prefix, such as `/v1.41`. */
  #prefix = '';

  constructor(endpoint: Endpoint) {
    const { socketPath, host, port = 0, tls } = endpoint;
    const protocol = tls === undefined ? 'http' : 'https';
    this.endpoint = endpoint;
    this.#agent = tls === undefined ? new Agent({ keepAlive: true }) : new TlsAgent({ keepAlive: true, ...tls });
    // Hide the agent from `inspect`. dockerode formats each request for its debug log, even if that is off, and would include every open
    // socket and the TLS key.
    Object.assign(this.#agent, { [inspect.custom]: () => 'Agent' });
    // Undefined values replace what dockerode takes from the environment.
    const url = host && `${protocol}://${joinHostPort(host, port)}`;
    const options = { socketPath, host: url, port, protocol, timeout: undefined, agent: this.#agent } as const;
    try {
      this.#docker = new Docker(options);
    } catch (error) {
      // This can fail because dockerode reads the files in DOCKER_CERT_PATH.
      throw new SourceProblem(DOCKER_TEXTS.tls({ engine: endpoint.name, reason: connectionErrorText(error) }));
    }
  }

  /**
   * Agrees on a version: the newest that both sides know, or the engine's own version if the engine no longer accepts that one. Requests
   * have no version only where a proxy hides or refuses it. Call it for each connection, because the engine may have been replaced.
   */
  async negotiate(signal: AbortSignal): Promise<void> {
    const ping = (prefix: string) =>
      this.ask(`${prefix}/_ping`, { signal }, (response) => String(response.resume().headers['api-version']));
    const own = (await ping('')) ?? '';
    const isNewer = own.localeCompare(NEWEST_VERSION, 'en', { numeric: true }) > 0;
    for (const version of /^\d+\.\d+$/.test(own) ? [...(isNewer ? [NEWEST_VERSION] : []), own] : []) {
      if ((await ping(`/v${version}`).catch(() => null)) !== null) {
        this.#prefix = `/v${version}`;
        return;
      }
    }
    this.#prefix = '';
  }

  /** Null if the container or file does not exist, or is being removed. Pass errors to `problemOf`. */
  async open(path: string, { method = 'GET', query = {}, signal }: Request): Promise<IncomingMessage | null> {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const statusCodes = { 200: true, 404: true, 409: true };
      this.#docker.modem.dial(
        {
          path: `${path.endsWith('/_ping') ? '' : this.#prefix}${path}?`,
          method,
          options: query,
          isStream: true,
          statusCodes,
          ...(signal && { abortSignal: signal }),
        },
        (error, result) => (error ? reject(error) : resolve(result as IncomingMessage)),
      );
    });
    if (response.statusCode === 200) {
      return response;
    }
    response.resume();
    return null;
  }

  get<Body>(path: string, request: Request = {}): Promise<Body | null> {
    return this.ask(path, request, (response) => json(response) as Promise<Body>);
  }

  /** A request with a timeout, which ends when `read` returns. */
  async ask<Result>(
    path: string,
    request: Request,
    read: (response: IncomingMessage) => Result | Promise<Result>,
  ): Promise<Result | null> {
    const timeout = new AbortController();
    const timer = setTimeout(() => timeout.abort(new Error('timed out')), TIMEOUT_MS);
    try {
      const signal = request.signal ? AbortSignal.any([request.signal, timeout.signal]) : timeout.signal;
      const response = await this.open(path, { ...request, signal });
      return response && (await read(response));
    } catch (error) {
      throw this.problemOf(error);
    } finally {
      clearTimeout(timer);
    }
  }

  problemOf(error: unknown): SourceProblem {
    if (error instanceof SourceProblem) {
      return error;
    }
    const { code, statusCode } = isObject(error) ? error : { code: null, statusCode: null };
    const engine = this.endpoint.name;
    if (code === 'EACCES' || code === 'EPERM') {
      return new SourceProblem(DOCKER_TEXTS.noPermission({ engine }));
    }
    if (statusCode === 401 || statusCode === 403) {
      return new SourceProblem(DOCKER_TEXTS.forbidden({ engine }));
    }
    const reason =
      code === 'ENOENT' ? 'no such socket' : connectionErrorText(error).split('\n')[0]!.slice(0, 200).trim();
    if (typeof code !== 'string') {
      return new SourceProblem(DOCKER_TEXTS.failed({ engine, reason }));
    }
    return new SourceProblem(
      DOCKER_TEXTS[/CERT|SSL|TLS|SIGNATURE|EPROTO/.test(code) ? 'tls' : 'noEngine']({ engine, reason }),
    );
  }

  close(): void {
    this.#agent.destroy();
  }
}
