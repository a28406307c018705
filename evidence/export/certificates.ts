import { catching } from '#base/tryOr.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { certificatePrefix } from '../format.ts';
import type { EvidenceWriter } from './evidenceWriter.ts';

/** Collects the certificates of everyone who signed something, as files that other programs can read. */
export class Certificates {
  readonly #found = new Map<string, IdentityView>();

  /** @param positions of the transactions that the export is about */
  addSigners(block: BlockView, positions: ReadonlySet<number>): void {
    reading(() => block.signers.forEach((signer) => this.add(signer)));
    for (const index of positions) {
      const envelope = block.envelopes[index];
      reading(() => this.add(envelope?.creator ?? null));
      reading(() => {
        if (envelope?.channelHeader.typeName === 'ENDORSER_TRANSACTION') {
          envelope.transaction.action.endorsements.forEach(({ endorser }) =>
            this.add(IdentityView.fromBytes(endorser)),
          );
        }
      });
    }
  }

  add(identity: IdentityView | null): void {
    const fingerprint = identity?.fingerprint ?? null;
    if (identity !== null && fingerprint !== null) {
      this.#found.set(fingerprint, identity);
    }
  }

  async write(writer: EvidenceWriter): Promise<void> {
    const used = new Set<string>();
    for (const [fingerprint, identity] of this.#found) {
      const base = certificatePrefix(identity.mspId, identity.commonName ?? fingerprint);
      // Add the fingerprint if the name is taken, because an identity can have several certificates. Ignore case, as some file systems do.
      const path = used.has(base.toLowerCase()) ? `${base}-${fingerprint.slice(0, 16)}` : base;
      used.add(base.toLowerCase());
      await writer.add(`${path}.pem`, { kind: 'certificate', msp: identity.mspId }, [identity.pem ?? '']);
    }
  }
}

/** Parts that cannot be decoded have no certificates. */
function reading(read: () => void): void {
  catching(ProtoError, read, undefined);
}
