import type { IncomingHttpHeaders } from 'node:http';
import { OtlpError } from './otlpError.ts';

type Headers = Readonly<Record<string, string>>;

/**
 * Browsers name the origin of the page that sends a request. Origins that are not allowed are refused, also if FTL listens only on this
 * machine, because any page in a browser on this machine can send requests to it.
 */
export class AllowedOrigins {
  readonly #origins: ReadonlySet<string>;

  constructor(origins: readonly string[]) {
    this.#origins = new Set(origins);
  }

  /**
   * Returns headers for the response, none for a request that does not come from a page.
   * @throws OtlpError `foreign_origin`
   */
  headersFor({ origin }: IncomingHttpHeaders): Headers {
    if (origin === undefined) {
      return {};
    }
    if (!this.#origins.has('*') && !this.#origins.has(origin)) {
      throw new OtlpError(
        'foreign_origin',
        `Pages of ${origin} may not send spans. Add this origin to FTL's option otlpAllowedOrigins.`,
      );
    }
    return { 'access-control-allow-origin': origin, vary: 'Origin' };
  }
}

/** Returns the additional response headers for a browser's CORS preflight request. */
export function preflightHeaders(request: IncomingHttpHeaders): Headers {
  return {
    'access-control-allow-methods': 'POST',
    'access-control-allow-headers': request['access-control-request-headers'] ?? 'content-type',
    'access-control-max-age': '7200',
  };
}
