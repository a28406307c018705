import type { Input } from '../api/types.ts';
import { strictFor } from '../api/inputs.ts';
import { useApi } from '../api/useApi.ts';

type Filter = Pick<Input<'listCertificates'>, 'organization' | 'identity' | 'kind' | 'expiresBefore'>;

/** Certificates in blocks, the first to expire first. */
export function useCertificates(filter: Filter, enabled = true) {
  return useApi(
    ['certificates', filter],
    'listCertificates',
    { ...filter, ...strictFor(filter.organization) },
    { enabled },
  );
}
