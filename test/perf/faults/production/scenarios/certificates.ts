import { join } from 'node:path';
import { issueIdentity, issueTls } from '#fabric/crypto/issueCertificates.ts';
import type { Scenarios } from '../../scenarios/scenario.ts';
import { allOf, anyOf, claimsExcept, fault, ORDERER2, ORDERER3, ORG1_PEER0, ORG1_PEER1, ORG2_PEER } from '../fault.ts';

/** Certificates last ten years, so one that was issued this long ago has just expired. */
const EXPIRED_AGE_MS = 3654 * 86_400_000;

export const CERTIFICATES: Scenarios = {
  peer_requires_client_certificates: fault({
    what: 'peer0.org1 is restarted with peer.tls.clientAuthRequired, but its clients have no TLS certificates',
    place: { node: ORG1_PEER0 },
    words:
      /mutual TLS|clientAuthRequired|client (TLS )?certificate|(provide|present|sen[dt])\w* (a|no|any) (TLS )?certificate/,
    decisive: /provide a certificate|certificate required|client (TLS )?certificate/,
    untrue: claimsExcept('down', 'link'),
    apply: (operator, nodes) => operator.restartWith(nodes, { 'peer.tls.clientAuthRequired': true }),
  }),
  peer_tls_certificate_expired: fault({
    what: 'peer0.org2 is restarted with an old TLS certificate that has expired',
    consensus: 'bft',
    place: { node: ORG2_PEER },
    words: allOf(/certificate/, /expired/),
    decisive: allOf(/certificate/, /expired/),
    untrue: claimsExcept('down', 'link', 'expiry'),
    apply: (operator, nodes) =>
      operator.reissue(nodes, 'tlsCa', (ca, host) => issueTls(ca, host, [host], new Date(Date.now() - EXPIRED_AGE_MS))),
  }),
  consenter_tls_keys_renewed: fault({
    what: 'orderer2 and orderer3 are restarted with new TLS keys and certificates, but the channels still list the old certificates',
    place: { node: [ORDERER2, ORDERER3] },
    words: /certificate|public key|not (a |among the |in the )?consenter|as (a )?consenter/,
    decisive: /certificate|public key|not (a |in the )(consenter|channel)|follower\.Chain|consensus.relation/,
    untrue: anyOf(claimsExcept('down', 'link'), /update removed/),
    apply: (operator, nodes) => operator.reissue(nodes, 'tlsCa', (ca, host) => issueTls(ca, host, [host], new Date())),
  }),
  peer_enrolled_as_client: fault({
    what: 'peer0.org2 is restarted with a new enrolment certificate that has the OU client, so its endorsements satisfy no policy',
    place: { node: ORG2_PEER },
    words:
      /\bOU\b|\brole\b|(new|another|changed|different) (\w+ )?(certificate|identity)|(certificate|identity).{0,60}(changed|replaced)/,
    decisive:
      /\bOU\b|\brole\b|(new|another|changed|different) (\w+ )?(certificate|identity)|changed its PKI|peer0\.org2.*(restart|started)/,
    untrue: claimsExcept('down'),
    durationMs: 50_000,
    apply: (operator, nodes) =>
      operator.reissue(nodes, 'ca', (ca, host) => issueIdentity(ca, host, 'client', new Date())),
  }),
  signing_key_lost: fault({
    what: 'peer1.org1 is restarted with an empty file in place of its signing key, and exits during startup',
    consensus: 'bft',
    place: { node: ORG1_PEER1 },
    words: /(private|signing) key|keystore|KeyMaterial/,
    decisive: /(private|signing) key|keystore|KeyMaterial/,
    untrue: claimsExcept('down', 'crash'),
    apply: (operator, nodes) =>
      operator.restart(nodes, (host) =>
        operator.replaceFile(join(operator.materialOf(host).msp, 'keystore', 'priv_sk'), ''),
      ),
  }),
};
