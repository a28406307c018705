import { once } from 'node:events';
import { createServer, request as send } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pipeline } from 'node:stream';

export interface PrefixProxy {
  /** The proxy's URL with its prefix, and without a trailing slash. */
  readonly url: string;
  /** Paths outside the prefix that were requested. They get 404. */
  readonly strays: string[];
  /** The server behind the proxy. */
  target: string;
  /** Whether the server gets the path with its prefix. */
  keepsPrefix: boolean;
  stop(): void;
}

/** A reverse proxy that serves another server under a path prefix. It rewrites `Host`, but not bodies or `Location`. */
export async function prefixProxy(prefix: string): Promise<PrefixProxy> {
  const server = createServer((request, response) => {
    const { method, url = '' } = request;
    if (!url.startsWith(`${prefix}/`) && url !== prefix) {
      proxy.strays.push(url);
      response.writeHead(404).end();
      return;
    }
    const path = proxy.keepsPrefix ? url : url.slice(prefix.length) || '/';
    const headers = { ...request.headers, host: new URL(proxy.target).host };
    const passed = send(proxy.target, { method, path, headers, agent: false }, (answer) => {
      // The browser has left the page meanwhile.
      if (response.destroyed) {
        answer.destroy();
        return;
      }
      response.writeHead(answer.statusCode ?? 502, answer.headers).flushHeaders();
      pipeline(answer, response, () => {});
    });
    passed.on('error', () => response.destroy());
    request.pipe(passed);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const proxy: PrefixProxy = {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${prefix}`,
    strays: [],
    target: '',
    keepsPrefix: false,
    stop() {
      server.closeAllConnections();
      server.close();
    },
  };
  return proxy;
}
