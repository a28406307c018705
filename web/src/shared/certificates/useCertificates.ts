import { paths } from '../api/client.ts';
import type { CertificateList } from '../api/types.ts';
import { useApi } from '../api/useApi.ts';

type Filter = Parameters<typeof paths.certificates>[0];

/** Certificates in blocks, the first to expire first. */
export function useCertificates(filter: Filter, enabled = true) {
  return useApi<CertificateList>(['certificates', filter], () => paths.certificates(filter), { enabled });
}
