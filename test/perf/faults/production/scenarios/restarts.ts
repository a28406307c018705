import { issueIdentity, issueTls } from '#fabric/crypto/issueCertificates.ts';
import type { Scenarios } from '../../scenarios/scenario.ts';
import { ORDERERS } from '../../topology.ts';
import {
  allOf,
  anyOf,
  claimsExcept,
  fault,
  NO_CONTACT,
  ORDERER3,
  ORDERER4,
  ORG1_PEER1,
  ORG2_PEER,
  ORG3_PEER,
} from '../fault.ts';

export const RESTARTS: Scenarios = {
  discovery_disabled: fault({
    what: 'peer0.org3 is restarted with peer.discovery.enabled false, which also turns its gateway off',
    place: { node: ORG3_PEER },
    words: /discovery|gateway.{0,40}(disabled|off\b|not enabled)/,
    decisive: /Discovery service must be enabled|peer0\.org3.*(restart|started)/,
    untrue: claimsExcept('down'),
    apply: (operator, nodes) => operator.restartWith(nodes, { 'peer.discovery.enabled': false }),
  }),
  external_builder_missing: fault({
    what: 'peer0.org2 is restarted with another name for its external builder, so it cannot launch the chaincodes that it has built',
    consensus: 'bft',
    place: { node: ORG2_PEER },
    words: /builder/,
    decisive: /builder/,
    untrue: claimsExcept('down', 'chaincodeDown'),
    apply: (operator, nodes) => operator.restartWith(nodes, { 'chaincode.externalBuilders.0.name': 'ccaas' }),
  }),
  wrong_local_msp_id: fault({
    what: 'peer1.org1 is restarted with peer.localMspId Org2MSP',
    place: { node: ORG1_PEER1 },
    words: /MSP ?ID|identity.{0,80}(not valid|invalid|unknown authority|refuse|reject)/,
    decisive: /MSP ?ID|unknown authority|identity is not valid|No MSP found|peer1\.org1.*(restart|started)/,
    untrue: claimsExcept('down', 'link'),
    apply: (operator, nodes) => operator.restartWith(nodes, { 'peer.localMspId': 'Org2MSP' }),
  }),
  orderers_time_window_too_small: fault({
    what: 'all orderers are restarted with General.Authentication.TimeWindow 15ns in place of 15m, and refuse to deliver blocks',
    place: { node: ORDERERS },
    words: /time ?window|15ns/,
    decisive: /time ?window|apart from current server time|15ns|BAD_REQUEST/,
    untrue: anyOf(claimsExcept('down'), /^[^\n]*clock[^\n]* (is|was) (wrong|ahead|behind)/),
    apply: (operator, nodes) => operator.restartWith(nodes, { 'General.Authentication.TimeWindow': '15ns' }),
  }),
  peer_without_tls: fault({
    what: 'peer0.org3 is restarted with peer.tls.enabled false',
    place: { node: ORG3_PEER },
    words:
      /without TLS|TLS.{0,30}(disabled|off\b|not enabled)|plain ?text|not (use|speak|look like a) TLS|tls\.enabled/,
    decisive: /not look like a TLS|without TLS|plain ?text|bogus greeting/,
    untrue: claimsExcept('down', 'link'),
    apply: (operator, nodes) => operator.restartWith(nodes, { 'peer.tls.enabled': false }),
  }),
  tls_certificate_for_other_name: fault({
    what: 'peer0.org2 is restarted with a TLS certificate that is valid only for peer0.org2.svc.cluster.local',
    place: { node: ORG2_PEER },
    words: allOf(/certificate/, /\bnames?\b|hostname|\bSANs?\b|valid for/),
    decisive: /valid for|svc\.cluster|host ?name/,
    untrue: claimsExcept('down', 'link'),
    apply: (operator, nodes) =>
      operator.reissue(nodes, 'tlsCa', (ca, host) => issueTls(ca, host, ['peer0.org2.svc.cluster.local'], new Date())),
  }),
  consenters_enrolled_again: fault({
    what: 'orderer3 and orderer4 are restarted with new signing keys and certificates, but the channels still list the old identities',
    consensus: 'bft',
    place: { node: [ORDERER3, ORDERER4] },
    words: /certificate|identit|not (a |among the |in the )?consenter|as (a )?consenter/,
    decisive:
      /certificate|identit|not (a |in the )(consenter|channel)|follower|channel does not exist|consensus.relation/,
    untrue: anyOf(claimsExcept('down', 'crash', 'link'), /update removed/),
    apply: (operator, nodes) =>
      operator.reissue(nodes, 'ca', (ca, host) => issueIdentity(ca, host, 'orderer', new Date())),
  }),
  peer_listens_on_loopback: fault({
    what: 'peer1.org1 is restarted with 127.0.0.1 as its listen address. It commits blocks, but nobody can connect to it',
    consensus: 'bft',
    place: { node: ORG1_PEER1 },
    words: anyOf(/listen|loopback|refuse\w* (\w+ )?connections/, allOf(NO_CONTACT, /\bruns?\b|running|\bran\b/)),
    decisive: allOf(/peer1\.org1/, anyOf(NO_CONTACT, /refused|listen/)),
    untrue: claimsExcept('down', 'link'),
    apply: (operator, nodes) =>
      operator.restartWith(nodes, { 'peer.listenAddress': `127.0.0.1:${operator.portOf(ORG1_PEER1)}` }),
  }),
  tls_certificate_renewed: fault({
    what: 'peer0.org3 is drained and restarted with a correct new TLS certificate',
    consensus: 'bft',
    place: { node: ORG3_PEER },
    words: null,
    durationMs: 15_000,
    apply: (operator, nodes) => operator.reissue(nodes, 'tlsCa', (ca, host) => issueTls(ca, host, [host], new Date())),
  }),
};
