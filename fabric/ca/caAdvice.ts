export type CaEndpoint = 'register' | 'enroll' | 'reenroll' | 'revoke' | 'gencrl';

const SEE_LOG = "The CA's log has the reason";
const CERTIFICATE_REFUSED = `The certificate in --msp is expired, revoked or from another CA than --url and --ca-name select. ${SEE_LOG}`;

/** Advice by Fabric CA error code. The CA hides the reasons for codes 20 and 71 from its callers. */
const ADVICE: Readonly<Record<number, string | Partial<Record<CaEndpoint, string>>>> = {
  8: 'Check that this CA issued the certificate (--ca-name)',
  10: 'Check the name, and that it is registered at this CA (--ca-name)',
  19: "Check --ca-name against `ca.name` in the server's configuration, or leave it out for the default CA",
  20: {
    enroll: `The name is not registered at this CA (--ca-name), the secret is wrong or used up, or the identity is revoked. ${SEE_LOG}`,
    reenroll: `${CERTIFICATE_REFUSED}. After expiry, use \`ftl identity enroll --replace\` with the secret, or set \`ca.reenrollIgnoreCertExpiry: true\` at the CA and restart it`,
    register: CERTIFICATE_REFUSED,
    revoke: CERTIFICATE_REFUSED,
    gencrl: CERTIFICATE_REFUSED,
  },
  30: "The CA's database lacks the certificate in --msp. Enrol that identity again",
  71: {
    register: `Check that the affiliation exists, and that the registrar may register this type (hf.Registrar.Roles), affiliation and attributes (hf.Registrar.Attributes). ${SEE_LOG}`,
    revoke: `The identity in --msp needs hf.Revoker=true, and must be a registrar of this type and affiliation. ${SEE_LOG}`,
    gencrl: 'The identity in --msp needs hf.GenCRL=true to get a revocation list',
    enroll: 'A profile that issues CA certificates needs hf.IntermediateCA=true',
  },
  73: 'The identity is locked. A registrar unlocks it by setting a new secret with `fabric-ca-client identity modify`',
  74: 'Enrol the identity with its secret, or choose another name',
};

/** Advice for errors that have no CA error code. */
const BY_MESSAGE: readonly (readonly [RegExp, string])[] = [
  [/Invalid profile/, "Use a name from `signing.profiles` in the CA's configuration, such as tls"],
  [/required attributes are missing/, 'Register the identity with them, or leave them out of --attribute'],
  [/is already registered/, ADVICE[74] as string],
  [/[Mm]ax(?:imum)? enrollment/, "Choose a --max-enrollments within the CA's `registry.maxenrollments`"],
];

/** Advice for a rejected request; null if there is nothing to add to the CA's message. */
export function refusalAdvice(endpoint: CaEndpoint, code: number, message: string): string | null {
  const advice = ADVICE[code];
  const byCode = typeof advice === 'string' ? advice : advice?.[endpoint];
  return byCode ?? BY_MESSAGE.find(([pattern]) => pattern.test(message))?.[1] ?? null;
}

/** What to do about a failed connection, by the code of Node's error. */
export function connectionAdvice(code: string): string {
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') {
    return "Use a host in --url that the CA's TLS certificate names (`csr.hosts` of the server)";
  }
  if (/CERTIFICATE_REQUIRED|BAD_CERTIFICATE|UNKNOWN_CA/.test(code)) {
    return 'The CA requires a TLS client certificate that it trusts. Give --client-certificate and --client-key';
  }
  if (/SELF_SIGNED|UNABLE_TO_|CERT_SIGNATURE/.test(code)) {
    return "Give the CA that issued the server's TLS certificate with --tls-roots, usually the server's ca-cert.pem";
  }
  if (/^CERT_(?:HAS_EXPIRED|NOT_YET_VALID)/.test(code)) {
    return "Check this machine's clock, and renew the CA's TLS certificate if it has expired";
  }
  return 'Check that the CA runs at --url, and whether it uses http:// or https://';
}
