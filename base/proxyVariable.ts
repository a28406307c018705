import { BlockList, isIP } from 'node:net';
import { isLoopback } from './address.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/** The variable `HTTPS_PROXY` or `HTTP_PROXY` that applies to a URL; undefined for a direct connection, as `NO_PROXY` may ask. */
export function proxyVariable(url: URL, environment: Environment): { name: string; value: string } | undefined {
  const read = (name: string) => environment[name.toLowerCase()] || environment[name] || '';
  const [name, usualPort] = url.protocol === 'https:' ? ['HTTPS_PROXY', '443'] : ['HTTP_PROXY', '80'];
  const host = url.hostname.replaceAll(/[[\]]/g, '');
  const exceptions =
    read('NO_PROXY')
      .toLowerCase()
      .match(/[^\s,]+/g) ?? [];
  const isDirect = isLoopback(host) || exceptions.some((one) => covers(one, host, url.port || usualPort));
  return isDirect || read(name) === '' ? undefined : { name, value: read(name) };
}

/** Parses an address, assuming HTTP if it has no scheme. Returns null if it is not a URL. */
export const parseHttpAddress = (value: string): URL | null =>
  URL.parse(value.includes('://') ? value : `http://${value}`);

/**
 * Whether a `NO_PROXY` entry matches a host and port. Unlike Node's own matching, it supports address ranges, which clusters often list.
 */
function covers(exception: string, host: string, port: string): boolean {
  const [, name = exception, onlyPort = port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(exception) ?? [];
  const [base = '', bits] = name.replaceAll(/[[\]]|^\*?\./g, '').split('/');
  if (onlyPort !== port) {
    return false;
  }
  if (isIP(base) === 0) {
    return base === '*' || `.${host}`.endsWith(`.${base}`);
  }
  const [family, length] = isIP(base) === 4 ? (['ipv4', 32] as const) : (['ipv6', 128] as const);
  const range = new BlockList();
  range.addSubnet(base, /^\d+$/.test(bits ?? '') ? Math.min(Number(bits), length) : length, family);
  return range.check(host, family);
}
