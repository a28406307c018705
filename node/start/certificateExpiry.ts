import { X509Certificate } from 'node:crypto';
import { DAY_MS } from '#base/timeUnits.ts';
import type { Renewable } from '#fabric/grpc/tlsMaterial.ts';
import type { LogSink } from '#base/logSink.ts';
import type { NamedCertificate } from '#node/operations/certificateMetrics.ts';
import type { NodeContext } from './nodeContext.ts';

/** Warnings start this long before the expiry, as in Fabric (common/crypto, `TrackExpiration`). */
const WARNED_MS = 7 * DAY_MS;

/**
 * Logs when a node's certificate expires, and a warning each day of the last week. Once it expires, other nodes refuse connections.
 * @returns a function that stops the tracking
 */
export function trackExpiry({ role, certificate }: NamedCertificate, log: LogSink, now = Date.now): () => void {
  const expires = new X509Certificate(Buffer.from(certificate as string)).validToDate;
  const fields = { certificate: role, expires: expires.toISOString() };
  log.info(fields, `the ${role} certificate will expire`);
  const warn = (): void => {
    const left = expires.getTime() - now();
    if (left <= 0) {
      log.warn(fields, `the ${role} certificate has expired`);
    } else if (left < WARNED_MS) {
      const [days, hours] = [Math.floor(left / DAY_MS), Math.floor((left % DAY_MS) / 3_600_000)];
      log.warn(fields, `the ${role} certificate expires within ${days} days and ${hours} hours`);
    }
  };
  warn();
  const timer = setInterval(warn, DAY_MS).unref();
  return () => clearInterval(timer);
}

/**
 * Tracks the expiry of the node's enrollment certificate and of its TLS certificates, which are named by their role. A renewed
 * certificate takes the place of the previous one.
 */
export function watchCertificates(
  { signer, operations, shutdown }: NodeContext,
  shown: Readonly<Record<string, ({ readonly certificate: Uint8Array } & Renewable) | null | undefined>>,
  log: LogSink,
): void {
  const stops = new Map<string, () => void>();
  const track = (role: string, certificate: string | Uint8Array): void => {
    stops.get(role)?.();
    operations.certificates.track({ role, certificate });
    stops.set(role, trackExpiry({ role, certificate }, log));
  };
  track('enrollment', signer.certificate.pem);
  for (const [role, tls] of Object.entries(shown)) {
    if (tls !== null && tls !== undefined) {
      track(role, tls.certificate);
      tls.onRenewal?.(({ certificate }) => track(role, certificate));
    }
  }
  shutdown.add(() => stops.forEach((stop) => stop()));
}
