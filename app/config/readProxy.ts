import { type Environment, parseHttpAddress, proxyVariable } from '#base/proxyVariable.ts';
import { ConfigError } from './loadOptions.ts';

export type { Environment };

/**
 * The proxy that `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY` give for a URL; undefined for a direct connection.
 * @throws ConfigError
 */
export function environmentProxy(url: URL, environment: Environment): string | undefined {
  const variable = proxyVariable(url, environment);
  return variable && proxyUrl(variable.value, variable.name);
}

/** @throws ConfigError without the value, which may contain a password */
export function proxyUrl(value: string, where: string): string {
  const url = parseHttpAddress(value);
  if (url === null || !/^https?:$/.test(url.protocol) || url.pathname + url.search + url.hash !== '/') {
    throw new ConfigError(
      `${where} must be an HTTP proxy, such as http://proxy:3128. Percent-encode special characters in the password.`,
    );
  }
  return url.href;
}
