import type { IncomingMessage } from 'node:http';
import { hostnameOf, isLoopback } from './address.ts';

type Request = Pick<IncomingMessage, 'headers' | 'httpVersion'>;

const PROXY_HEADER = /^(?:forwarded|via|x-forwarded-.*|x-original-.*|x-real-ip|.*-(?:client|connecting)-ip)$/;

/** Whether a request shows that a proxy passed it on. By default, nginx adds no header, but it speaks HTTP/1.0, unlike today's clients. */
export const isProxied = ({ headers, httpVersion }: Request): boolean =>
  httpVersion === '1.0' || Object.keys(headers).some((name) => PROXY_HEADER.test(name));

function namesLoopback(address: string): boolean {
  const url = URL.parse(address);
  return url !== null && isLoopback(hostnameOf(url));
}

/**
 * Whether a request to a loopback address began on this machine, as far as it shows. A local proxy connects from this machine too. Even if
 * it adds no header and rewrites `Host`, a browser names the proxy's address in `Origin`.
 */
export function beganOnThisMachine(request: Request): boolean {
  const { host, ':authority': authority = host, origin } = request.headers;
  const isLocalPage = origin === undefined || namesLoopback(origin);
  return isLocalPage && !isProxied(request) && namesLoopback(`http://${String(authority)}`);
}
