import { isConfiguration } from '#collector/blocks/blockContent.ts';
import { LedgerError } from '#node/ledger/ledgerError.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { certificateDetails } from '#fabric/protos/certificateDetails.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { catching } from '#base/tryOr.ts';

/**
 * Refuses a chain that has SM2 certificates but hashes with SHA-256, because validation would call its configuration invalid.
 * @throws LedgerError `unsupported`
 */
export function refuseSm2(block: BlockView | null): void {
  if (block?.dataHashMatches === true && hasSm2Authority(block)) {
    throw new LedgerError(
      'unsupported',
      `block ${block.number} has CAs with SM2 keys. FTL does not check such signatures, so it cannot validate this chain. Read its transactions with \`ftl import\``,
    );
  }
}

function hasSm2Authority({ envelopes }: BlockView): boolean {
  return catching(
    ProtoError,
    () =>
      (envelopes.find(isConfiguration)?.config.organizations ?? [])
        .flatMap(({ rootCertificates }) => rootCertificates)
        .some(({ x509 }) => certificateDetails(x509.raw).key === 'SM2'),
    false,
  );
}
