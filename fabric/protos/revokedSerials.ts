import { catching } from '#base/tryOr.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { CryptoError } from '#fabric/crypto/cryptoError.ts';
import { RevocationList } from '#fabric/crypto/revocationList.ts';
import { serialText } from '#fabric/crypto/serialText.ts';
import type { OrganizationView } from './configView.ts';
import type { CertificateView } from './serializedIdentity.ts';

export interface RevokedSerial {
  /** Lower-case hex, as OpenSSL prints it. */
  readonly serial: string;
  /** The CA that signed the list. Null if its key is of a kind that cannot be checked here, such as SM2. */
  readonly authority: CertificateView | null;
}

/** The serial numbers in an MSP's revocation lists. Like Fabric, ignores a list that none of the MSP's CAs signed. */
export function revokedSerials(organization: OrganizationView): readonly RevokedSerial[] {
  const { revocationLists, rootCertificates, intermediateCertificates } = organization;
  if (revocationLists.length === 0) {
    return [];
  }
  const authorities = [...rootCertificates, ...intermediateCertificates].map((view) => ({
    view,
    certificate: catching(CryptoError, () => Certificate.fromDer(view.x509.raw), null),
  }));
  const isCheckable = authorities.every(({ certificate }) => certificate !== null && certificate.keyKind !== null);
  return revocationLists.flatMap((bytes) => {
    const list = catching(CryptoError, () => RevocationList.parse(bytes), null);
    const signer = authorities.find(
      ({ certificate }) => list !== null && certificate !== null && issued(certificate, list),
    );
    if (list === null || (signer === undefined && isCheckable)) {
      return [];
    }
    return list.serialNumbers.map((serial) => ({
      serial: serialText(serial),
      authority: signer?.view ?? null,
    }));
  });
}

function issued(authority: Certificate, list: RevocationList): boolean {
  const [named, own] = [list.authorityKeyIdentifier, authority.extensions.subjectKeyIdentifier];
  return named !== null && own !== null && Buffer.compare(named, own) === 0 && list.signedBy(authority);
}
