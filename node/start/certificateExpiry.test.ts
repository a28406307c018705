import { X509Certificate } from 'node:crypto';
import { expect, it, vi } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { issueAuthority, issueTls } from '#fabric/crypto/issueCertificates.ts';
import { trackExpiry } from './certificateExpiry.ts';

it("logs a certificate's expiry date at startup, and warns daily from the last week before it expires", () => {
  vi.useFakeTimers();
  try {
    const made = new Date('2030-01-01T00:00:00Z');
    const { certificatePem } = issueTls(issueAuthority('tlsca', 'org1', made), 'peer0', ['localhost'], made);
    const lines: string[] = [];
    const log = {
      debug() {},
      info: (_: object, message: string) => void lines.push(`info: ${message}`),
      warn: (_: object, message: string) => void lines.push(`warn: ${message}`),
      error() {},
    };
    const expires = new X509Certificate(certificatePem).validToDate.getTime();
    let now = made.getTime();
    const stop = trackExpiry({ role: 'server TLS', certificate: certificatePem }, log, () => now);
    expect(lines.splice(0)).toEqual(['info: the server TLS certificate will expire']);
    /** Returns the log lines of the next daily check, this many days before the expiry. */
    const told = (days: number): string[] => {
      now = expires - days * DAY_MS;
      vi.advanceTimersByTime(DAY_MS);
      return lines.splice(0);
    };
    expect(told(3000)).toEqual([]);
    expect(told(7)).toEqual([]);
    expect(told(6.75)).toEqual(['warn: the server TLS certificate expires within 6 days and 18 hours']);
    expect(told(0.5)).toEqual(['warn: the server TLS certificate expires within 0 days and 12 hours']);
    expect(told(0)).toEqual(['warn: the server TLS certificate has expired']);
    expect(told(-1)).toEqual(['warn: the server TLS certificate has expired']);
    stop();
    vi.advanceTimersByTime(2 * DAY_MS);
    expect(lines).toEqual([]);
  } finally {
    vi.useRealTimers();
  }
});
