import type { Scenarios } from '../../scenarios/scenario.ts';
import { peersOf, serviceOf } from '../../topology.ts';
import {
  allOf,
  anyOf,
  claimsExcept,
  fault,
  NO_CONTACT,
  ORDERER1,
  ORDERER2,
  ORDERER3,
  ORDERER4,
  ORG1_PEER0,
  ORG2_PEER,
  ORG3_PEER,
} from '../fault.ts';
import { UNUSED_ADDRESS } from '../hosts.ts';

export const LINKS: Scenarios = {
  chaincode_name_does_not_resolve: fault({
    what: 'the name of the service of basic no longer resolves on peer0.org2, and its connection is reset. The service runs',
    place: { node: ORG2_PEER },
    words: /resolv|DNS|lookup|name server/,
    decisive: /resolv|DNS|lookup|basic\.org2\.example/,
    untrue: claimsExcept('chaincodeDown', 'link'),
    apply: (operator) => operator.resolve(ORG2_PEER, { [serviceOf('Org2')]: null }),
  }),
  stale_addresses_of_orderers: fault({
    what: 'on peer0.org1, the names of orderer3 and orderer4 resolve to an address that no host has, so its gateway reaches no quorum',
    consensus: 'bft',
    place: { node: ORG1_PEER0, mayName: [ORDERER3, ORDERER4] },
    words: allOf(/orderer[34]/, anyOf(NO_CONTACT, /no route|resolv|DNS/)),
    decisive: anyOf(/no route to host|10\.77\.0\.99/, allOf(/orderer[34]/, NO_CONTACT)),
    untrue: claimsExcept('link'),
    apply: (operator) => operator.resolve(ORG1_PEER0, { [ORDERER3]: UNUSED_ADDRESS, [ORDERER4]: UNUSED_ADDRESS }),
  }),
  orderers_split_in_halves: fault({
    what: 'a firewall drops all packets between orderer1 and orderer2 on one side and orderer3 and orderer4 on the other. Peers reach all four',
    consensus: 'bft',
    place: { node: null, party: 'OrdererMSP', subject: 'orderer|ordering' },
    words: allOf(/orderer/, NO_CONTACT),
    decisive: anyOf(allOf(/orderer[12]/, /orderer[34]/, NO_CONTACT), /Failed sending to \d|Send of ConsensusRequest/),
    untrue: claimsExcept('link'),
    apply: (operator) => operator.partition([ORDERER1, ORDERER2], [ORDERER3, ORDERER4]),
  }),
  two_organizations_separated: fault({
    what: 'a firewall drops all packets between the peers of Org1MSP and peer0.org2. Both sides reach peer0.org3 and the orderers',
    place: { node: ORG2_PEER, mayName: peersOf('Org1') },
    words: allOf(/org2/, NO_CONTACT),
    decisive: allOf(/org1/, /org2/, anyOf(NO_CONTACT, /offline|dialing|Failed (sending|obtaining connection)/)),
    untrue: claimsExcept('link'),
    apply: (operator, nodes) => operator.partition(nodes, peersOf('Org1')),
  }),
  mtu_black_hole: fault({
    what: 'the network drops all packets of more than 1200 bytes to peer0.org3, as with a wrong MTU. Small packets pass',
    place: { node: ORG3_PEER },
    words: anyOf(NO_CONTACT, /MTU|packets/),
    decisive: allOf(/org3/, anyOf(NO_CONTACT, /handshake|offline|connection reset|hung up|Disconnected/)),
    untrue: claimsExcept('link'),
    apply: (operator) => operator.filter(ORG3_PEER, 'INPUT -i eth0 -m length --length 1201:65535 -j DROP'),
  }),
};
