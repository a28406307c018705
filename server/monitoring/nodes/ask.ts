import type { ClientRequest, IncomingMessage } from 'node:http';
import type { RequestOptions } from 'node:https';
import { checkServerIdentity, type ConnectionOptions, createSecureContext, type SecureContext } from 'node:tls';
import { BACKGROUND_CLOCK } from '#base/clock.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { formatMillis } from '#base/duration.ts';
import { readUpTo } from '#base/readUpTo.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';
import { MonitoringError } from '../monitoringError.ts';
import { requestTo, throughProxy } from './proxy.ts';
import { sharedLookup } from './sharedLookup.ts';

const TEXTS = defineTexts('ask', {
  timeout: ['{who} did not respond within {limit}', '{who} 在 {limit} 内没有响应'],
  unreachable: ['{who} is unreachable: {reason}', '无法访问 {who}：{reason}'],
  tooLarge: ['{who} sent more than {maxBytes} bytes', '{who} 发送了超过 {maxBytes} 字节'],
  reset: ['connection reset', '连接被重置'],
  refused: ['connection refused', '连接被拒绝'],
  noSuchHost: ['no such host', '主机名不存在'],
  dnsFailure: ['temporary DNS failure', 'DNS 暂时故障'],
  noRouteToHost: ['no route to host', '没有到该主机的路由'],
  noRouteToNetwork: ['no route to network', '没有到该网络的路由'],
  timedOut: ['connection timed out', '连接超时'],
  largeHeaders: ['the response headers are too large', '响应头过大'],
  expired: ['its certificate has expired', '其证书已过期'],
  notYetValid: ['its certificate is not yet valid', '其证书尚未生效'],
  otherName: ['its certificate is for another name', '其证书属于另一个名称'],
  noTls: [
    'it does not use TLS; its URL must begin with http, not https',
    '它不使用 TLS；其 URL 必须以 http 而不是 https 开头',
  ],
  needsCertificate: ['it requires a client certificate', '它要求提供客户端证书'],
  certificateRejected: ['it rejected the client certificate', '它拒绝了客户端证书'],
  resetInHandshake: [
    'connection reset; it may have rejected the client certificate',
    '连接被重置；它可能拒绝了客户端证书',
  ],
  closed: [
    'it closed the connection without a response; it may require TLS (https, or the label __scheme__ of its target)',
    '它没有响应就关闭了连接；它可能要求使用 TLS（https，或其目标的标签 __scheme__）',
  ],
  unknownCa: [
    'its certificate is from an unknown CA; pass the CA certificate with {caFlag}',
    '其证书由未知 CA 签发；请使用 {caFlag} 传入该 CA 的证书',
  ],
  notHttp: ['the response is not HTTP', '响应不是 HTTP'],
  failed: ['the request failed', '请求失败'],
});

const LOOKUP = sharedLookup();

/** PEM texts. */
export interface ClientTls {
  /** CA certificates. Defaults to those that the system trusts. */
  readonly ca?: string | readonly string[];
  readonly cert?: string;
  readonly key?: string;
}

export interface Question {
  readonly method?: 'GET' | 'PUT' | 'POST';
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  readonly tls?: ClientTls;
  /** URL of an HTTP proxy. */
  readonly proxy?: string | undefined;
  /** The flag that names the CA, for error messages. Defaults to that of the operations services. */
  readonly caFlag?: string;
  /** Another host name that the certificate may have, if the address differs from the node's name. */
  readonly name?: string;
  /** Milliseconds for the whole request. */
  readonly timeoutMs: number;
  readonly maxBytes: number;
  readonly signal?: AbortSignal;
}

export interface Answer {
  readonly status: number;
  readonly text: string;
  /** The header `Retry-After`. */
  readonly retryAfter?: string;
}

/**
 * Sends an HTTP request with limits on time and size. Does not follow redirects, so that no other host receives a request.
 * @param who the server's name in error messages
 * @throws MonitoringError `unreachable`, `timeout`, `too_large`
 */
export async function ask(url: URL, who: TextValue, question: Question): Promise<Answer> {
  const { method = 'GET', headers = {}, body, tls = {}, name, timeoutMs, maxBytes, signal } = question;
  // The request gets no signal, because combining and watching signals costs a third of a request's CPU time.
  const tunnel = new AbortController();
  let request: ClientRequest | undefined;
  let isLate = false;
  const cancel = (): void => {
    tunnel.abort();
    request?.destroy(new Error('cancelled'));
  };
  const timer = BACKGROUND_CLOCK.after(timeoutMs, () => {
    isLate = true;
    cancel();
  });
  signal?.addEventListener('abort', cancel);
  try {
    signal?.throwIfAborted();
    const options: RequestOptions = {
      method,
      lookup: LOOKUP,
      ...(url.protocol === 'https:' && { secureContext: secureContextOf(tls), ...tlsOptions({}, name) }),
      headers: body === undefined ? headers : { ...headers, 'Content-Length': Buffer.byteLength(body) },
    };
    const start =
      question.proxy === undefined
        ? () => requestTo(url, options)
        : await throughProxy(url, options, question.proxy, tunnel.signal);
    request = start().end(body);
    return await answerTo(request, who, maxBytes);
  } catch (error) {
    if (error instanceof MonitoringError) {
      throw error;
    }
    throw connectionFailure(error, { who, url, caFlag: question.caFlag, timeoutMs, isLate });
  } finally {
    timer.cancel();
    signal?.removeEventListener('abort', cancel);
    request?.destroy();
  }
}

interface Attempt {
  readonly who: TextValue;
  readonly url: URL;
  readonly caFlag: string | undefined;
  readonly timeoutMs: number;
  readonly isLate: boolean;
}

/** Explains the error of a socket. */
export function connectionFailure(cause: unknown, { who, url, caFlag, timeoutMs, isLate }: Attempt): MonitoringError {
  return isLate
    ? new MonitoringError('timeout', TEXTS.timeout({ who, limit: formatMillis(timeoutMs) }), { cause })
    : new MonitoringError('unreachable', TEXTS.unreachable({ who, reason: reasonOf(cause, url, caFlag) }), { cause });
}

export function tlsOptions(
  { ca, cert, key }: ClientTls,
  name?: string,
): Pick<ConnectionOptions, keyof ClientTls | 'checkServerIdentity'> {
  return {
    ...(ca === undefined ? {} : { ca: typeof ca === 'string' ? ca : [...ca] }),
    ...(cert === undefined ? {} : { cert }),
    ...(key === undefined ? {} : { key }),
    ...(name === undefined
      ? {}
      : { checkServerIdentity: (host, shown) => checkServerIdentity(host, shown) && checkServerIdentity(name, shown) }),
  };
}

const secureContexts = new WeakMap<ClientTls, SecureContext>();

/** Parses the certificates and the key only once. It holds no session, so each request still checks the server's certificate. */
const secureContextOf = (tls: ClientTls): SecureContext =>
  getOrMake(secureContexts, tls, () => createSecureContext(tlsOptions(tls)));

/** An error of the request also counts while the body is read, because a body without a length would look complete after it. */
function answerTo(request: ClientRequest, who: TextValue, maxBytes: number): Promise<Answer> {
  return new Promise((resolve, reject) => {
    request
      .on('error', reject)
      .on('response', (response) => void answerOf(response, who, maxBytes).then(resolve, reject));
  });
}

async function answerOf(response: IncomingMessage, who: TextValue, maxBytes: number): Promise<Answer> {
  const body = await readUpTo(response, maxBytes);
  if (body === null) {
    throw new MonitoringError('too_large', TEXTS.tooLarge({ who, maxBytes }));
  }
  const retryAfter = response.headers['retry-after'];
  return { status: response.statusCode ?? 0, text: body.toString(), ...(retryAfter !== undefined && { retryAfter }) };
}

const UNKNOWN_AUTHORITY: ReadonlySet<string> = new Set([
  'DEPTH_ZERO_SELF_SIGNED_CERT',
  'SELF_SIGNED_CERT_IN_CHAIN',
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  'UNABLE_TO_GET_ISSUER_CERT',
  'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  'CERT_SIGNATURE_FAILURE',
]);
const RESET = TEXTS.reset();
const REASONS: Readonly<Record<string, Text>> = {
  ECONNREFUSED: TEXTS.refused(),
  ENOTFOUND: TEXTS.noSuchHost(),
  EAI_AGAIN: TEXTS.dnsFailure(),
  EHOSTUNREACH: TEXTS.noRouteToHost(),
  ENETUNREACH: TEXTS.noRouteToNetwork(),
  ECONNRESET: RESET,
  EPIPE: RESET,
  ETIMEDOUT: TEXTS.timedOut(),
  HPE_HEADER_OVERFLOW: TEXTS.largeHeaders(),
  CERT_HAS_EXPIRED: TEXTS.expired(),
  CERT_NOT_YET_VALID: TEXTS.notYetValid(),
  ERR_TLS_CERT_ALTNAME_INVALID: TEXTS.otherName(),
};

/** OpenSSL's messages about failed handshakes, for which the error code may only be EPROTO. */
const HANDSHAKES: readonly (readonly [RegExp, Text])[] = [
  [/wrong version number|packet length too long|http request/, TEXTS.noTls()],
  [/alert (?:certificate required|handshake failure)/, TEXTS.needsCertificate()],
  [
    /alert (?:unknown ca|bad certificate|unsupported certificate|certificate |access denied)/,
    TEXTS.certificateRejected(),
  ],
];

/** Shown to users, so it contains no addresses and paths. */
function reasonOf(error: unknown, { protocol }: URL, caFlag = '--operations-ca'): TextValue {
  const { code = '', message = '' } = error as { readonly code?: string; readonly message?: string };
  // Node's servers close the connection without a TLS alert.
  if (code === 'ECONNRESET' && protocol === 'https:') {
    return TEXTS.resetInHandshake();
  }
  if (code === 'ECONNRESET' && message === 'socket hang up') {
    return TEXTS.closed();
  }
  if (UNKNOWN_AUTHORITY.has(code)) {
    return TEXTS.unknownCa({ caFlag });
  }
  const known = REASONS[code];
  if (known !== undefined) {
    return known;
  }
  if (code.startsWith('HPE_')) {
    return TEXTS.notHttp();
  }
  const handshake =
    code === 'EPROTO' || code.startsWith('ERR_SSL_') ? HANDSHAKES.find(([said]) => said.test(message)) : undefined;
  return handshake?.[1] ?? (code === '' ? TEXTS.failed() : code);
}
