import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { issueRevocationList } from '#fabric/crypto/certificateBuilder.ts';
import { encodePem } from '#fabric/crypto/pem.ts';
import type { Scenarios } from '../../scenarios/scenario.ts';
import { CHANNEL, PEERS, SPARSE_CHANNEL } from '../../topology.ts';
import { adminsOnly, allOf, anyOf, claimsExcept, fault, groupOf, ORG2_PEER, policyOf } from '../fault.ts';

export const ACCESS_CONTROL: Scenarios = {
  commit_status_acl_for_admins: fault({
    what: 'a configuration update of supply sets the ACL gateway/CommitStatus to the policy Admins. Transactions are valid, but clients get an error',
    consensus: 'bft',
    place: { node: null, channel: CHANNEL, subject: 'supply|gateway/CommitStatus' },
    words: allOf(/\bACLs?\b|access control|gateway\/CommitStatus/, /updat|chang|Admins/),
    decisive: /\bACLs\b|gateway\/CommitStatus|Application\/Admins/,
    untrue: claimsExcept(),
    apply: (operator) => operator.configure(adminsOnly('gateway/CommitStatus')),
  }),
  client_unit_renamed: fault({
    what: 'a configuration update of supply renames the client OU of Org1MSP to user, which the certificates of its clients lack',
    place: { node: null, channel: CHANNEL, party: 'Org1MSP', subject: 'Org1MSP' },
    words: anyOf(/\bOUs?\b|node.?OUs|organi[sz]ational.unit/, allOf(/configuration/, /\bMSP\b/, /Org1MSP/)),
    decisive: anyOf(/\bOUs?\b|node.?OUs|organi[sz]ational.unit/, allOf(/configuration/, /\bMSP\b/, /Org1MSP/)),
    untrue: claimsExcept(),
    apply: (operator) =>
      operator.configure({
        [`${groupOf('Org1MSP')}.values.MSP.value.config.fabric_node_ous.client_ou_identifier.organizational_unit_identifier`]:
          'user',
      }),
  }),
  peer_revoked: fault({
    what: 'a configuration update of audit adds a revocation list of Org2MSP that contains the certificate of peer0.org2',
    place: { node: ORG2_PEER },
    words: /revo[kc]|\bCRL/,
    decisive: /revo[kc]|\bCRL/,
    untrue: claimsExcept('link'),
    durationMs: 60_000,
    apply(operator) {
      const { serialNumber } = new X509Certificate(
        readFileSync(join(operator.materialOf(ORG2_PEER).msp, 'signcerts', `${ORG2_PEER}-cert.pem`)),
      );
      const serial = Buffer.from(serialNumber.replace(/^(?=[89A-F])/, '00'), 'hex');
      const list = issueRevocationList(operator.authorityOf(ORG2_PEER, 'ca'), [serial], { thisUpdate: new Date() });
      return operator.configure(
        { [`${groupOf('Org2MSP')}.values.MSP.value.config.revocation_list`]: [btoa(encodePem('X509 CRL', list))] },
        SPARSE_CHANNEL,
      );
    },
  }),
  block_validation_for_admins: fault({
    what: 'a configuration update of supply makes the policy BlockValidation require an administrator, so peers refuse all further blocks',
    place: { node: null, channel: CHANNEL, subject: 'supply|BlockValidation' },
    words: /Block ?Validation/,
    decisive: /Block ?Validation|could not be verified|block.{0,60}verif/,
    untrue: claimsExcept(),
    isFinal: true,
    apply: (operator) =>
      operator.configure({ 'groups.Orderer.policies.BlockValidation.policy': policyOf('OrdererMSP', 'ADMIN') }),
  }),
  unsupported_capability: fault({
    what: 'a configuration update of audit enables the application capability V3_0, which no peer supports',
    consensus: 'bft',
    place: { node: null, mayName: PEERS, subject: 'audit|V3_0' },
    words: /capabilit/,
    decisive: /capabilit/,
    untrue: claimsExcept('down', 'crash'),
    isFinal: true,
    apply: (operator) =>
      operator.configure({ 'groups.Application.values.Capabilities.value.capabilities.V3_0': {} }, SPARSE_CHANNEL),
  }),
  unused_acl_tightened: fault({
    what: 'a configuration update of supply limits qscc/GetBlockByHash, which no client uses, to administrators',
    place: { node: null, channel: CHANNEL },
    words: null,
    durationMs: 15_000,
    apply: (operator) => operator.configure(adminsOnly('qscc/GetBlockByHash')),
  }),
};
