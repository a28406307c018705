import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { serializedIdentity } from '#fabric/channel/ordererSection.ts';
import { MspError } from '#fabric/msp/mspError.ts';
import type { X509Identity } from '#fabric/msp/x509Identity.ts';
import type { X509Msp } from '#fabric/msp/x509Msp.ts';
import { RoleError } from './roleError.ts';

export interface CommitterCertificate {
  /** A serialised `msp.SerializedIdentity`. */
  readonly bytes: Uint8Array;
  readonly identity: X509Identity;
}

/** The identities that an endorser accepts as its committer: more than one while a certificate is renewed. */
export class CommitterIdentity {
  readonly #configured: readonly CommitterCertificate[];

  /** @param certificates PEM @throws RoleError `bad_committer` for one that is not a member of the peer's organisation */
  constructor(certificates: readonly Uint8Array[], localMsp: Pick<X509Msp, 'mspId' | 'deserializeIdentity'>) {
    const { mspId } = localMsp;
    this.#configured = certificates.map((pem, index) => {
      const bytes = serializedIdentity({ mspId, identity: pem });
      try {
        const identity = localMsp.deserializeIdentity(bytes);
        identity.validate();
        return { bytes, identity };
      } catch (cause) {
        if (!(cause instanceof MspError)) {
          throw cause;
        }
        const what = `ftl.committer.certificates: file ${index + 1} is not a signing certificate of ${mspId}`;
        throw new RoleError('bad_committer', `${what}: ${cause.message}`, { cause });
      }
    });
  }

  /**
   * @param bundle of the channel, whose revocation lists apply
   * @returns the certificate that signed the message
   * @throws RoleError `not_signed`
   */
  async signerOf(
    message: Uint8Array,
    signature: Uint8Array,
    bundle: ChannelBundle,
    now: Date,
  ): Promise<CommitterCertificate> {
    for (const configured of this.#configured) {
      if (await configured.identity.verify(message, signature)) {
        checkValidity(configured, bundle, now);
        return configured;
      }
    }
    throw new RoleError('not_signed', 'the signature matches no certificate in ftl.committer.certificates');
  }
}

/** @throws RoleError `not_signed` */
export function checkValidity({ bytes, identity }: CommitterCertificate, bundle: ChannelBundle, now: Date): void {
  const problem = now > identity.expiresAt ? 'has expired' : isRevoked(bytes, bundle) ? 'is revoked' : null;
  if (problem !== null) {
    throw new RoleError('not_signed', `the certificate of the committer ${identity.label} ${problem}`);
  }
}

/** Only revocation counts as a failure: an endorser that is catching up may have a configuration from before the committer's CA. */
function isRevoked(identity: Uint8Array, { mspManager }: ChannelBundle): boolean {
  try {
    mspManager.deserializeIdentity(identity).validate();
    return false;
  } catch (error) {
    if (error instanceof MspError) {
      return error.code === 'revoked';
    }
    throw error;
  }
}
