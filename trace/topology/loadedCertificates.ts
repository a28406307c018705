import { z } from 'zod';
import type { StoredRecord } from '../record/record.ts';

/** A certificate that a Go node logged as its own when it started. It keeps that certificate until its next start. */
export const LoadedCertificate = z.object({
  use: z.enum(['identity', 'tls']),
  role: z.string().describe('The node’s own name for it: `enrollment`, `server TLS` or `client TLS`'),
  notAfter: z.string(),
  loadedAt: z.string().describe('The time of the latest start with this certificate'),
});
export type LoadedCertificate = Readonly<z.infer<typeof LoadedCertificate>>;

export const useOfRole = (role: string | undefined): LoadedCertificate['use'] =>
  role === 'enrollment' ? 'identity' : 'tls';

/** Null if the record is about something else. Go prints the end of a certificate in UTC, whatever the time zone of its log. */
export function loadedCertificateIn({ '@timestamp': loadedAt, ftl: { trait } }: StoredRecord['record']) {
  const end = trait?.name === 'expiry' ? Date.parse(`${trait.value.replace(' ', 'T')}Z`) : NaN;
  if (trait === undefined || Number.isNaN(end)) {
    return null;
  }
  const notAfter = new Date(end).toISOString();
  return { use: useOfRole(trait.of), role: trait.of, notAfter, loadedAt } satisfies LoadedCertificate;
}
