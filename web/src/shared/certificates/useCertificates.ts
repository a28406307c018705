import { paths } from '../api/client.ts';
import type { CertificateList } from '../api/types.ts';
import { useApi } from '../api/useApi.ts';

interface Filter {
  readonly organization?: string;
  readonly identity?: string;
  readonly kind?: string;
  readonly expiresBefore?: string;
  readonly limit?: number;
}

/** Certificates in blocks, the first to expire first. */
export function useCertificates(filter: Filter, enabled = true) {
  return useApi<CertificateList>(['certificates', filter], () => paths.certificates(filter), { enabled });
}
