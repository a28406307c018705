import { once } from 'node:events';
import { type ClientRequest, type IncomingMessage, request as requestHttp } from 'node:http';
import { type RequestOptions, request as requestHttps } from 'node:https';
import { createConnection, isIP, type Socket } from 'node:net';
import { unescape } from 'node:querystring';
import { connect, type ConnectionOptions } from 'node:tls';
import { hostnameOf } from '#base/address.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { TextValue } from '#trace/texts/text.ts';
import { MonitoringError } from '../monitoringError.ts';

const TEXTS = defineTexts('proxy', {
  through: ['{who} (through the proxy {proxy})', '{who}（经代理 {proxy}）'],
  refused: [
    'the proxy {proxy} returned status {status}; check its rules and password, or NO_PROXY',
    '代理 {proxy} 返回了状态码 {status}；请检查其规则和密码，或 NO_PROXY',
  ],
});

/** Returns a server's name for error messages, with its proxy if it has one. */
export const withProxy = (who: string, proxy: string | undefined): TextValue =>
  proxy === undefined ? who : TEXTS.through({ who, proxy: new URL(proxy).host });

/** Starts a request on a new connection, which shows whether the server still accepts connections. Plain HTTP needs no agent for that. */
export function requestTo(url: URL, options: RequestOptions): ClientRequest {
  if (url.protocol === 'https:') {
    return requestHttps(url, { agent: false, ...options });
  }
  const address = { host: hostnameOf(url), port: Number(url.port || 80), lookup: options.lookup, noDelay: true };
  return requestHttp(url, { ...options, defaultPort: 80, createConnection: () => createConnection(address) });
}

/** Returns the TLS server name (SNI). An IP address has none. */
const serverNameOf = (url: URL): string => (isIP(hostnameOf(url)) === 0 ? url.hostname : '');

/**
 * Returns a function that starts the request, so that the caller can listen for errors from the very start.
 * @param signal cancels the opening of a tunnel
 */
export async function throughProxy(
  url: URL,
  options: RequestOptions,
  proxy: string,
  signal: AbortSignal,
): Promise<() => ClientRequest> {
  if (url.protocol === 'http:') {
    return () => requestToProxy(proxy, url.host, { ...options, path: url.origin + url.pathname + url.search });
  }
  const socket = await openTunnel(proxy, `${url.hostname}:${url.port || 443}`, signal);
  const tls = { ...(options as ConnectionOptions), socket, host: hostnameOf(url), servername: serverNameOf(url) };
  return () => requestTo(url, { ...options, agent: undefined, defaultPort: 443, createConnection: () => connect(tls) });
}

/**
 * Connects to `host:port` with the method CONNECT.
 * @throws MonitoringError if the proxy refuses, otherwise the socket's error
 */
export async function openTunnel(proxy: string, target: string, signal: AbortSignal | undefined): Promise<Socket> {
  const request = requestToProxy(proxy, target, { method: 'CONNECT', path: target, signal }).end();
  const [{ statusCode: status = 0 }, socket, head] = (await once(request, 'connect')) as [
    IncomingMessage,
    Socket,
    Buffer,
  ];
  // Prevents an unhandled error. A caller that adds its listeners later finds the socket closed.
  socket.on('error', () => {});
  if (status < 200 || status >= 300) {
    socket.destroy();
    throw new MonitoringError('unreachable', TEXTS.refused({ proxy: new URL(proxy).host, status }));
  }
  socket.unshift(head);
  return socket;
}

function requestToProxy(proxy: string, host: string, options: RequestOptions): ClientRequest {
  const { origin, username, password } = new URL(proxy);
  const url = new URL(origin);
  const request = requestTo(url, { ...options, servername: serverNameOf(url) }).setHeader('Host', host);
  const credentials = Buffer.from(unescape(`${username}:${password}`)).toString('base64');
  return username === '' ? request : request.setHeader('Proxy-Authorization', `Basic ${credentials}`);
}
