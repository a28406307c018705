import { ROUTES } from '../../shared/api/routes.ts';
import type { TokenScope } from '../../shared/api/types.ts';

/** Commands and settings that use a new token, for the address of this page. */
export interface TokenExamples {
  readonly curl: string;
  /** Null if the token is not for metrics. */
  readonly prometheus: string | null;
}

/** @param address of the first page, without a slash at the end */
export function tokenExamples(token: string, scope: TokenScope, address: string): TokenExamples {
  const { host, protocol, port, pathname } = new URL(address);
  const scheme = protocol.slice(0, -1);
  const target = port === '' ? `${host}:${scheme === 'https' ? 443 : 80}` : host;
  const { path } = scope === 'metrics' ? ROUTES.metrics : ROUTES.searchTraces;
  return {
    curl: `curl -H 'Authorization: Bearer ${token}' ${address}${path}`,
    prometheus:
      scope === 'metrics'
        ? `scrape_configs:
  - job_name: ftl
    scheme: ${scheme}${pathname === '/' ? '' : `\n    metrics_path: ${pathname}${path}`}
    authorization:
      credentials: ${token}
    static_configs:
      - targets: ['${target}']`
        : null,
  };
}
