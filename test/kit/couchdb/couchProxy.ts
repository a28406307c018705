import { once } from 'node:events';
import { createServer, type IncomingMessage, request, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

/** `refuse` cuts the connection before CouchDB gets the request, and `lose` after it has answered. */
export type Fault = 'refuse' | 'lose' | 'hang' | null;

/** A proxy in front of the tests' CouchDB that fails chosen requests. */
export class CouchProxy implements Disposable {
  fault: (path: string) => Fault = () => null;
  /** Paths of all requests, decoded. */
  readonly paths: string[] = [];
  readonly #server = createServer((near, response) => this.#pass(near, response));
  readonly #target: string;

  private constructor(target: string) {
    this.#target = target;
  }

  static async start(target: string): Promise<CouchProxy> {
    const proxy = new CouchProxy(target);
    await once(proxy.#server.listen(0, '127.0.0.1'), 'listening');
    return proxy;
  }

  get address(): string {
    return `127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  [Symbol.dispose](): void {
    this.#server.close().closeAllConnections();
  }

  #pass(near: IncomingMessage, response: ServerResponse): void {
    const { method, url = '', headers } = near;
    this.paths.push(decodeURIComponent(url));
    const fault = this.fault(decodeURIComponent(url));
    if (fault === 'refuse') {
      response.destroy();
    } else if (fault !== 'hang') {
      const far = request(`http://${this.#target}${url}`, { method, headers }, (answer) => {
        if (fault === 'lose') {
          answer.resume().once('end', () => response.destroy());
        } else {
          answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers));
        }
      });
      near.pipe(far.on('error', () => response.destroy()));
    }
  }
}
