import { X509Certificate } from 'node:crypto';
import { Gauge, type Registry } from 'prom-client';

/** A certificate that the node needs, with its purpose, such as `server TLS`. */
export interface NamedCertificate {
  readonly role: string;
  /** PEM. */
  readonly certificate: string | Uint8Array;
}

/** Metrics of the remaining validity of the node's enrollment and TLS certificates. */
export class CertificateMetrics {
  readonly #expiry = new Map<string, number>();
  readonly gauge: Gauge<'certificate'>;

  constructor(registry: Registry, now: () => number = Date.now) {
    const expiry = this.#expiry;
    this.gauge = new Gauge({
      name: 'ftl_certificate_expiry_seconds',
      help: 'Seconds until a certificate of the node expires. Negative after expiry.',
      labelNames: ['certificate'],
      registers: [registry],
      collect() {
        for (const [certificate, at] of expiry) {
          this.set({ certificate }, (at - now()) / 1000);
        }
      },
    });
  }

  track({ role, certificate }: NamedCertificate): void {
    this.#expiry.set(role, new X509Certificate(Buffer.from(certificate as string)).validToDate.getTime());
  }
}
