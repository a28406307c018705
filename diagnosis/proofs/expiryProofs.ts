import { expiredCertificatesOf, isRefusalOf } from '../signals/expiredCertificates.ts';
import { allOf, firstProof, prover } from './prover.ts';

/** Each blamed node logged the end of a certificate when its process started, and that certificate was refused after this time. */
export const outlivedCertificate = prover('recomputed', ({ nodes }, cited, timeline) => {
  const proofOf = (id: string) =>
    firstProof(
      expiredCertificatesOf(timeline).filter(({ holder }) => holder === id),
      (one) => allOf([one.record, cited.reports().find((error) => isRefusalOf(one, error))?.record]),
    );
  return allOf(nodes.flatMap((id) => proofOf(id) ?? undefined));
});
