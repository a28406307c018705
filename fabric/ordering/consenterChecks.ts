import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { CURRENT_RULES, OLDER_RULES } from '#fabric/validation/ruleSets.ts';
import { OrdererError, rejected } from './ordererError.ts';
import { checkedRaftMetadata } from './raftMetadata.ts';
import { changeMembership, consentersOf, type ListedConsenter, losesQuorum, type Membership } from './membership.ts';

export interface RunningState {
  readonly membership: Membership;
  readonly activeNodes: readonly number[];
  readonly cluster: { readonly missingSetting: string | null };
}

/** Whether the consenters and options of a configuration update may follow those in force. @throws OrdererError `config_rejected`, `unavailable` */
export function validateConsenters(next: ChannelBundle, { membership, activeNodes, cluster }: RunningState): void {
  let consenters: readonly ListedConsenter[];
  try {
    consenters = checkedConsenters(next, CURRENT_RULES);
    checkSettings(consenters, cluster);
  } catch (error) {
    throw error instanceof OrdererError ? error.within('invalid new config metadata') : error;
  }
  const change = changeMembership(membership, consenters);
  const added = change.next.members.find(({ id }) => id === change.step?.nodeId);
  if (added !== undefined) {
    checkValidity(added);
  }
  // A sole consenter is always active, because it is handling this request.
  const active = membership.members.length === 1 ? membership.members.map(({ id }) => id) : activeNodes;
  if (losesQuorum(change, active)) {
    if (active.length === 0) {
      throw new OrdererError('unavailable', 'no Raft leader has said yet which consenters are alive. Try again');
    }
    throw rejected(
      `${active.length} out of ${membership.members.length} nodes are alive, configuration will result in quorum loss`,
    );
  }
}

/**
 * @param rules by default the older ones, because an orderer must start with the configuration that its ledger has
 * @throws OrdererError `config_rejected`
 */
export function checkedConsenters(bundle: ChannelBundle, rules = OLDER_RULES): readonly ListedConsenter[] {
  checkedRaftMetadata(bundle, rules);
  return consentersOf(bundle) as readonly ListedConsenter[];
}

/** @throws OrdererError `unsupported_consensus` if this orderer could not talk to the other consenters */
export function checkSettings(
  consenters: readonly ListedConsenter[],
  { missingSetting }: RunningState['cluster'],
): void {
  if (consenters.length > 1 && missingSetting !== null) {
    const names = consenters.map(({ endpoint }) => endpoint).join(', ');
    throw new OrdererError(
      'unsupported_consensus',
      `the channel has ${consenters.length} consenters (${names}): ${missingSetting}`,
    );
  }
}

/** An existing consenter's certificate may have expired, or the channel could not be repaired. A new certificate must be valid. */
function checkValidity({ endpoint, clientCertificate, serverCertificate }: ListedConsenter): void {
  const now = new Date();
  for (const [kind, pem] of [
    ['client', clientCertificate],
    ['server', serverCertificate],
  ] as const) {
    const { notBefore, notAfter } = Certificate.fromPem(pem);
    if (now < notBefore || now > notAfter) {
      throw rejected(
        `consenter ${endpoint} has invalid certificates: verifying tls ${kind} cert: x509: certificate has expired or is not yet valid: it is valid from ${notBefore.toISOString()} to ${notAfter.toISOString()}`,
      );
    }
  }
}
