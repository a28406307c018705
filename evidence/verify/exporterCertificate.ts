import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { ChannelError } from '#fabric/channel/channelError.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { CryptoError } from '#fabric/crypto/cryptoError.ts';
import { CertificatePool, findChains } from '#fabric/msp/certificateChain.ts';
import { MspError } from '#fabric/msp/mspError.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { catching } from '#base/tryOr.ts';
import { type RestOn, type Signer, signerOf } from './authorities.ts';
import type { Trust } from './trust.ts';

/** The CA that certified the exporter's key. */
export interface ExporterAuthority {
  /** Null for a CA that only the user named. */
  readonly msp: string | null;
  /** Null if the subject has no common name. */
  readonly name: string | null;
  /** SHA-256 of the certificate. */
  readonly fingerprint: string;
}

export const authorityName = ({ msp, name, fingerprint }: ExporterAuthority): string =>
  `The CA ${name ?? fingerprint}${msp === null ? '' : ` of ${msp}`}`;

/** A configuration whose CAs may vouch for a signer's identity. */
export interface VouchingConfiguration {
  readonly bundle: ChannelBundle;
  readonly restOn: RestOn;
}

/**
 * Finds a root CA of a channel, or a CA that the user trusts, that vouches for the certificate. Null if there is none, or if any
 * of the configurations revokes the certificate.
 */
export function exporterAuthority(
  pem: string,
  configurations: readonly VouchingConfiguration[],
  trust: Trust,
): ExporterAuthority | null {
  let vouching: { readonly signer: Signer; readonly restOn: RestOn } | null = null;
  for (const { bundle, restOn } of [...configurations, ...trust.blocks.flatMap(trustedConfigurationIn)]) {
    const signer = signerIn(pem, bundle, trust);
    // One revocation overrides all other sources, because block 0 and a CA certificate cannot show a later revocation.
    if (signer === 'revoked') {
      return null;
    }
    vouching ??= signer === null ? null : { signer, restOn };
  }
  if (vouching === null) {
    return trustedAuthority(pem, trust);
  }
  vouching.restOn([vouching.signer]);
  const { msp, name, fingerprint } = vouching.signer.authority;
  return { msp, name, fingerprint };
}

/** Returns the configuration of a trusted block, or an empty list if FTL does not support it. */
function trustedConfigurationIn(block: BlockView): VouchingConfiguration[] {
  return catching(
    ChannelError,
    () => [{ bundle: ChannelBundle.fromBlock(block, { skipsIdemix: true }), restOn: () => {} }],
    [],
  );
}

function signerIn(pem: string, bundle: ChannelBundle, trust: Trust): Signer | 'revoked' | null {
  let found: Signer | null = null;
  for (const msp of bundle.mspManager.msps) {
    try {
      const identity = msp.identityOf(IdentityView.of(msp.mspId, Buffer.from(pem)));
      // The certificate may lack the role that Fabric requires of clients, because it only signs files.
      const chain = msp.authorities.memberChain(identity.certificate);
      msp.authorities.checkRevocation(identity.certificate, chain);
      found ??= signerOf(identity, bundle, trust);
    } catch (error) {
      if (!(error instanceof MspError)) {
        throw error;
      }
      if (error.code === 'revoked') {
        return 'revoked';
      }
    }
  }
  return found;
}

function trustedAuthority(pem: string, { certificates }: Trust): ExporterAuthority | null {
  try {
    const certificate = Certificate.fromPem(Buffer.from(pem));
    const anchors = { roots: new CertificatePool(certificates), intermediates: new CertificatePool([]) };
    // As in Fabric, certificates are checked for the time when they became valid.
    const { chains } = findChains(certificate, anchors, new Date(certificate.notBefore.getTime() + 1000));
    const authority = chains[0]?.at(-1);
    return authority === undefined
      ? null
      : { msp: null, name: authority.subject.commonName, fingerprint: authority.fingerprint };
  } catch (error) {
    if (error instanceof CryptoError) {
      return null;
    }
    throw error;
  }
}
