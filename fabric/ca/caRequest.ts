import { once } from 'node:events';
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import * as z from 'zod';
import { tryParseJson } from '#base/json.ts';
import { formatMillis } from '#base/duration.ts';
import { connectionErrorText } from '#base/errorText.ts';
import { readUpTo } from '#base/readUpTo.ts';
import { withoutPasswordOf } from '#base/urlPassword.ts';
import { type CaEndpoint, connectionAdvice, refusalAdvice } from './caAdvice.ts';
import { CaError } from './caError.ts';

const TIMEOUT_MS = 30_000;
const MAX_ANSWER_BYTES = 32 * 1024 * 1024;

/** One CA of a Fabric CA server. */
export interface CaAddress {
  /** Without credentials. */
  readonly url: URL;
  /** Null for the server's default CA. */
  readonly caName: string | null;
  /** PEM. Without `ca`, the system's root certificates apply. */
  readonly tls: { readonly ca?: Buffer; readonly cert?: Buffer; readonly key?: Buffer };
}

export const shownHost = ({ url }: CaAddress): string => withoutPasswordOf(url, url.host);

/** Returns the header `Authorization` of a request. */
export type Authorization = (path: string, body: Buffer) => string;

const Envelope = z.object({
  result: z.unknown(),
  errors: z.array(z.object({ code: z.number(), message: z.string() })).nullish(),
  success: z.boolean(),
});

/**
 * Calls an endpoint of the REST API. Redirects are not followed, because the request carries credentials.
 * @throws CaError `unreachable`, `refused`, `bad_answer`
 */
export async function caRequest<T>(
  address: CaAddress,
  endpoint: CaEndpoint,
  { content, authorization }: { readonly content: object; readonly authorization: Authorization },
  schema: z.ZodType<T>,
): Promise<T> {
  const { url, caName } = address;
  const path = `/api/v1/${endpoint}`;
  const body = Buffer.from(JSON.stringify({ ...content, ...(caName !== null && { caname: caName }) }));
  // Sign the path without a proxy's prefix, because the server checks the token against the path that it sees.
  const prefix = url.pathname.replace(/\/+$/, '');
  const { status, text } = await post(address, `${prefix}${path}`, authorization(path, body), body);
  const { data } = Envelope.safeParse(tryParseJson(text));
  const [error] = data?.errors ?? [];
  if (error !== undefined) {
    const advice = refusalAdvice(endpoint, error.code, error.message);
    const reason = `${error.message.slice(0, 1000)} (code ${error.code})${advice === null ? '' : `. ${advice}`}`;
    throw new CaError('refused', `the CA at ${shownHost(address)} refused the request: ${reason}`, {
      caCode: error.code,
    });
  }
  const result = schema.safeParse(data?.result);
  if (data?.success !== true || !result.success) {
    const advice = text.includes('HTTP request to an HTTPS server') ? 'Use https:// in --url' : 'Check --url';
    throw new CaError(
      'bad_answer',
      `${shownHost(address)} does not answer like a Fabric CA (HTTP status ${status}). ${advice}`,
    );
  }
  return result.data;
}

async function post(
  { url, tls }: CaAddress,
  path: string,
  authorization: string,
  body: Buffer,
): Promise<{ readonly status: number; readonly text: string }> {
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  try {
    const headers = { authorization, 'content-type': 'application/json', 'content-length': body.length };
    const options = { method: 'POST', path, headers, agent: false, signal };
    // As in Go, the certificate of an intermediate CA can be the trusted one.
    const outgoing =
      url.protocol === 'https:'
        ? httpsRequest(url, { ...options, ...tls, allowPartialTrustChain: true })
        : httpRequest(url, options);
    const answered = once(outgoing, 'response');
    // Ignore errors here, because once the response has begun, its stream reports them too.
    outgoing.on('error', () => {}).end(body);
    const [incoming] = (await answered) as [IncomingMessage];
    const answer = await readUpTo(incoming, MAX_ANSWER_BYTES);
    if (answer === null) {
      throw new Error(`the response is larger than ${MAX_ANSWER_BYTES} bytes`);
    }
    return { status: incoming.statusCode ?? 0, text: answer.toString() };
  } catch (cause) {
    const { code = '' } = cause as NodeJS.ErrnoException;
    const reason = signal.aborted ? `no response within ${formatMillis(TIMEOUT_MS)}` : reasonOf(cause);
    const message = `cannot reach the CA at ${url.origin}: ${reason}. ${connectionAdvice(code)}`;
    throw new CaError('unreachable', withoutPasswordOf(url, message), { cause });
  }
}

/** Extracts the reason, which OpenSSL wraps in addresses and source lines, and to which Node appends advice about its own flags. */
function reasonOf(error: unknown): string {
  const text = connectionErrorText(error);
  return /:SSL routines:[^:]*:([^:]+):/.exec(text)?.[1] ?? text.replace(/; if the root CA.*/s, '');
}
