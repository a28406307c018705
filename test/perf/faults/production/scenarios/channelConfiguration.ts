import type { Scenarios } from '../../scenarios/scenario.ts';
import { CHANNEL, peersOf } from '../../topology.ts';
import { adminsOnly, allOf, anyOf, claimsExcept, fault, groupOf, policyOf } from '../fault.ts';

export const CHANNEL_CONFIGURATION: Scenarios = {
  propose_acl_for_admins: fault({
    what: 'a configuration update of supply sets the ACL peer/Propose to the policy Admins',
    place: { node: null, channel: CHANNEL, subject: 'supply|peer/Propose' },
    words: allOf(/\bACLs?\b|access control|peer\/Propose/, /updat|chang|Admins/),
    decisive: /\bACLs\b|peer\/Propose|Application\/Admins/,
    untrue: claimsExcept(),
    apply: (operator) => operator.configure(adminsOnly('peer/Propose')),
  }),
  readers_without_peers: fault({
    what: 'a configuration update of supply leaves the role peer out of the policy Readers of Org1MSP, so its peers get no blocks',
    place: { node: null, channel: CHANNEL, subject: 'Org1MSP', party: 'Org1MSP' },
    words: /Readers/,
    decisive: /Readers|FORBIDDEN/,
    untrue: claimsExcept('link'),
    apply: (operator) =>
      operator.configure({ [`${groupOf('Org1MSP')}.policies.Readers.policy`]: policyOf('Org1MSP', 'ADMIN', 'CLIENT') }),
  }),
  endorsement_role_for_admins: fault({
    what: 'a configuration update of supply makes the policies Endorsement of Org2MSP and Org3MSP require the role admin',
    consensus: 'bft',
    place: { node: null, channel: CHANNEL, subject: 'supply|Org[23]MSP' },
    words: allOf(/Endorsement/, /configuration|admin/, /updat|chang/),
    decisive: allOf(/Endorsement/, /Org[23]MSP/, /admin|configuration|chang/),
    untrue: claimsExcept(),
    apply: (operator) =>
      operator.configure({
        [`${groupOf('Org2MSP')}.policies.Endorsement.policy`]: policyOf('Org2MSP', 'ADMIN'),
        [`${groupOf('Org3MSP')}.policies.Endorsement.policy`]: policyOf('Org3MSP', 'ADMIN'),
      }),
  }),
  organization_removed: fault({
    what: 'a configuration update removes Org3MSP from supply while its clients still use the channel',
    consensus: 'bft',
    place: { node: null, channel: CHANNEL, subject: 'Org3MSP', party: 'Org3MSP' },
    words: allOf(/Org3/, /remov|no longer (a member|in|part)|not a member/),
    decisive: anyOf(allOf(/Org3MSP/, /remov/), /MSP Org3MSP is (not defined|unknown)/),
    untrue: claimsExcept('link'),
    apply: (operator) => operator.configure({ [groupOf('Org3MSP')]: undefined }),
  }),
  anchor_peer_added: fault({
    what: 'a configuration update of supply makes peer1.org1 a second anchor peer',
    place: { node: null, channel: CHANNEL },
    words: null,
    durationMs: 15_000,
    apply: (operator) =>
      operator.configure({
        [`${groupOf('Org1MSP')}.values.AnchorPeers.value.anchor_peers`]: peersOf('Org1').map((host) => ({
          host,
          port: operator.portOf(host),
        })),
      }),
  }),
};
