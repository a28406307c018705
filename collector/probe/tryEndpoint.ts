import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { BlockList, connect, isIP, type Socket } from 'node:net';
import { connect as connectTls, type TLSSocket } from 'node:tls';
import { joinHostPort } from '#base/address.ts';
import { textOfError } from '#base/errorText.ts';
import { orAborted } from '#base/race.ts';
import type { ConnectOptions } from '#fabric/grpc/client.ts';
import { expectedName, secureContextOf, sentName } from '#fabric/grpc/grpcClient.ts';
import { CertificateView } from '#fabric/protos/serializedIdentity.ts';
import type { ProbeAnswer, ProbeQuestion } from '#trace/record/probe.ts';
import { isValidFor } from '../blocks/networkFacts.ts';
import { printable } from '../blocks/printable.ts';

export const TIMEOUT_MS = 5000;
/** HTTP/2's preface and empty settings. Only the reply shows that a server with TLS 1.3 accepts the client's certificate. */
const PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\u0004\0\0\0\0\0';

const FORBIDDEN = new BlockList();
// The link-local range, and the metadata services of Alibaba, Azure and Oracle. IPv6 can embed an IPv4 address in several ways.
for (const range of ['169.254.0.0/16', '100.100.100.200/32', '168.63.129.16/32', '192.0.0.192/32']) {
  const [ip, bits] = range.split('/');
  ['::ffff:', '::', '64:ff9b::'].forEach((prefix) => FORBIDDEN.addSubnet(prefix + ip, 96 + Number(bits), 'ipv6'));
}
FORBIDDEN.addSubnet('fe80::', 10, 'ipv6');
// The metadata services of AWS, Google, Oracle, Akamai and Scaleway.
for (const ip of [
  'fd00:ec2::254',
  'fd00:ec2::23',
  'fd20:ce::254',
  'fd00:c1::a9fe:a9fe',
  'fd00:a9fe:a9fe::1',
  'fd00:42::42',
]) {
  FORBIDDEN.addAddress(ip, 'ipv6');
}

export const isForbidden = (ip: string): boolean =>
  isIP(ip) === 0 || ip.includes('%') || FORBIDDEN.check(isIP(ip) === 4 ? `::ffff:${ip}` : ip, 'ipv6');

export type Result = Omit<ProbeAnswer, 'question'>;

const RESULTS: readonly (readonly [RegExp, Result])[] = [
  [/^FTL does not connect/, { outcome: 'unknown', reason: 'forbidden_address' }],
  [/EMFILE|ENFILE|^cannot read the TLS/, { outcome: 'unknown' }],
  [/alert (?:.*certificate|unknown ca|handshake failure|access denied)/, { outcome: 'not_allowed' }],
  [/ENOTFOUND|EAI_/, { outcome: 'failed', reason: 'no_such_host' }],
  [/ECONNREFUSED/, { outcome: 'failed', reason: 'refused' }],
  [/E(?:HOST|NET)UNREACH/, { outcome: 'failed', reason: 'no_route' }],
  [/ETIMEDOUT|timeout|deadline/i, { outcome: 'failed', reason: 'timeout' }],
  [/ECONNRESET|EPIPE|disconnected|dropped/, { outcome: 'failed', reason: 'reset' }],
];

export function connectionFailure(cause: unknown): Result {
  const text = (cause instanceof AggregateError ? cause.errors : [cause]).map(textOfError).join(', ');
  const error = printable(/SSL routines:\w*:([^:]+)/.exec(text)?.[1] ?? text);
  return { outcome: 'failed', ...RESULTS.find(([words]) => words.test(error))?.[1], error };
}

export interface Attempt {
  /** One answer for each step. Only the last one can be other than `ok`. */
  readonly answers: ProbeAnswer[];
  /** The checked `IP:PORT`. Requests must go there, because the name may resolve differently the next time. */
  address?: string;
  certificate?: CertificateView | null;
}

const SYSTEM = { resolve: (host: string) => lookup(host, { all: true }), connect };

/** Resolves an address that somebody else chose, connects unless it is forbidden, and checks the TLS certificate. Never rejects. */
export async function tryEndpoint(options: ConnectOptions, stop?: AbortSignal, system = SYSTEM): Promise<Attempt> {
  const timeout = AbortSignal.timeout(TIMEOUT_MS);
  const inTime = <T>(work: Promise<T>) => orAborted(orAborted(work, timeout), stop);
  const attempt: Attempt = { answers: [] };
  let question: ProbeQuestion = 'resolve';
  let socket: Socket | undefined;
  try {
    const secureContext = secureContextOf(options);
    const [, ip, host = ip, port] = /^(?:\[([\da-f:.]+)\]|([\w.-]+)):(\d{1,5})$/i.exec(options.address) ?? [];
    const found = host === undefined ? [] : await inTime(system.resolve(host));
    if (found.length === 0 || found.some(({ address }) => isForbidden(address))) {
      throw new Error(`FTL does not connect to ${options.address}, a link-local, metadata or malformed address`);
    }
    attempt.answers.push({ question, outcome: 'ok' });

    question = 'connect';
    socket = system.connect({
      host: 'checked.invalid',
      port: Number(port),
      autoSelectFamily: true,
      lookup: (_host, _how, done) => process.nextTick(done, null, found),
    });
    await inTime(once(socket.on('error', ignore), 'connect'));
    attempt.address = joinHostPort(socket.remoteAddress ?? found[0]!.address, Number(port));
    attempt.answers.push({ question, outcome: 'ok' });

    if (secureContext !== null) {
      question = 'tls';
      // The certificate is judged after the handshake, because Go logs an error for each handshake that a client breaks off.
      const lenient = { rejectUnauthorized: false, checkServerIdentity: ignore, ALPNProtocols: ['h2'] };
      const secured = connectTls({ socket, secureContext, servername: sentName(options), ...lenient });
      socket = secured.on('error', ignore).once('end', () => secured.destroy(new Error('the node disconnected')));
      await inTime(once(secured, 'secureConnect'));
      attempt.certificate = CertificateView.parse(Buffer.from(secured.getPeerX509Certificate()?.toString() ?? ''));
      const result = judgeCertificate(secured, attempt.certificate, expectedName(options));
      secured.write(PREFACE);
      await inTime(once(secured, 'data')).catch(result.outcome === 'ok' ? null : ignore);
      attempt.answers.push({ question, ...result });
    }
  } catch (error) {
    attempt.answers.push({ question, ...connectionFailure(error) });
  }
  socket?.destroy();
  return attempt;
}

const ignore = (): undefined => undefined;

function judgeCertificate(socket: TLSSocket, certificate: CertificateView | null, name: string): Result {
  if (!socket.authorized || certificate === null) {
    const error = String(socket.authorizationError);
    const reason = ({ CERT_HAS_EXPIRED: 'expired', CERT_NOT_YET_VALID: 'not_yet_valid' } as const)[error];
    return { outcome: 'failed', reason: reason ?? 'untrusted', error };
  }
  const error = printable(`certificate is valid for ${certificate.x509.subjectAltName ?? 'no name'}, not ${name}`);
  return isValidFor(certificate, name) ? { outcome: 'ok' } : { outcome: 'failed', reason: 'wrong_name', error };
}
