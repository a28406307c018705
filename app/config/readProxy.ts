import { BlockList, isIP } from 'node:net';
import { isLoopback } from '#base/address.ts';
import { ConfigError } from './loadOptions.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The proxy that `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY` give for a URL; undefined for a direct connection.
 * @throws ConfigError
 */
export function environmentProxy(url: URL, environment: Environment): string | undefined {
  const read = (name: string) => environment[name.toLowerCase()] || environment[name] || '';
  const [variable, usualPort] = url.protocol === 'https:' ? ['HTTPS_PROXY', '443'] : ['HTTP_PROXY', '80'];
  const host = url.hostname.replaceAll(/[[\]]/g, '');
  const exceptions =
    read('NO_PROXY')
      .toLowerCase()
      .match(/[^\s,]+/g) ?? [];
  const isDirect = isLoopback(host) || exceptions.some((one) => covers(one, host, url.port || usualPort));
  return isDirect || read(variable) === '' ? undefined : proxyUrl(read(variable), variable);
}

/** @throws ConfigError without the value, which may contain a password */
export function proxyUrl(value: string, where: string): string {
  const url = URL.parse(value.includes('://') ? value : `http://${value}`);
  if (url === null || !/^https?:$/.test(url.protocol) || url.pathname + url.search + url.hash !== '/') {
    throw new ConfigError(
      `${where} must be an HTTP proxy, such as http://proxy:3128. Percent-encode the signs in a password.`,
    );
  }
  return url.href;
}

/** Node's own reading of `NO_PROXY` has no address ranges, which clusters commonly list. */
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
