import type { Certificate } from '#trace/topology/certificates.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import { sharedAddresses } from './addressShared.ts';
import { certificateChanges } from './certificateChanged.ts';
import { expiredCertificatesInUse } from './certificateExpired.ts';
import { reportedCertificates } from './certificateReported.ts';
import type { NetworkFinding } from './networkFinding.ts';

/** The store's knowledge of the network's certificates and nodes. */
export interface NetworkEvidence {
  readonly certificates: readonly Certificate[];
  readonly nodes: readonly NodeSummary[];
}

/** All findings from certificates, addresses and the nodes' logs. */
export function findInNetwork({ certificates, nodes }: NetworkEvidence): NetworkFinding[] {
  return [
    ...certificateChanges(certificates),
    ...expiredCertificatesInUse(certificates),
    ...reportedCertificates(nodes),
    ...sharedAddresses(nodes),
  ];
}
