import { join } from 'node:path';
import { memberAt } from '../files/layout.ts';
import { errorIf, type Flaw } from '../findings.ts';
import type { Inspection } from '../inspection.ts';
import { wrongRole } from '../msp/checkOrganizations.ts';
import { isIssuedBy, membershipIn, satisfiesAny } from '../msp/identity.ts';
import type { Server } from '../tls/server.ts';
import { nameOf } from '../tls/validity.ts';
import { type Channel, type Defined, definedIn, howToChange, isInUse } from './channel.ts';
import { checkTlsRoots } from './checkTlsRoots.ts';
import { isMeantFor } from './networkOf.ts';
import { isLeftOver } from '../tls/trust.ts';

/** The channels in use come first. A consortium counts for a peer only if no channel with peers has its organisation. */
function definitionsFor({ kind }: Server, mspId: string | null, channels: readonly Channel[]): Defined[] {
  const all = definedIn(channels.toSorted((a, b) => Number(isInUse(b)) - Number(isInUse(a))));
  const joinable = all.filter(({ channel }) => !channel.config.system_channel);
  return kind === 'peer' && joinable.some((one) => one.mspId === mspId && isInUse(one.channel)) ? joinable : all;
}

/** Checks a node against channels. It need not be in each of them, so one channel that accepts it is enough. */
export function checkMember(
  inspection: Inspection,
  server: Server,
  channels: readonly Channel[],
  servers: readonly Server[],
): void {
  const { findings } = inspection;
  const { node, identity, kind } = server;
  if (identity === null || findings.hasError(identity.pem.file)) {
    return;
  }
  const { certificate, pem } = identity;
  const mspId = node?.text(node.keys.mspId) ?? null;
  const all = definitionsFor(server, mspId, channels);
  const issuers = all.filter(({ msp }) => isIssuedBy(msp, certificate));
  const own = issuers.filter((one) => mspId === null || one.mspId === mspId);
  if (own.length === 0) {
    if (node !== null && mspId !== null) {
      const namesake = all.find((one) => one.mspId === mspId);
      reportStranger(inspection, server, servers, issuers[0], namesake);
    }
    return;
  }
  const judged = own.map((one) => ({ ...one, ...membershipIn(one.msp, certificate) }));
  const accepted = judged.filter(({ refusal }) => refusal === null);
  if (accepted.length === 0) {
    const { channel, refusal, folder } = judged[0]!;
    const definition =
      folder === null ? channel.file : join(folder, refusal?.code === 'revoked' ? 'crls' : 'config.yaml');
    if (!findings.hasError(definition)) {
      findings.add(errorIf(node !== null && isInUse(channel)), {
        code: refusal?.code === 'revoked' ? 'revoked' : 'node_ou',
        file: pem.file,
        problem: `${own[0]!.mspId} of ${channel.title} refuses ${nameOf(certificate)}: ${refusal?.reason}.`,
        fix: `Enrol the node again, or ${howToChange(channel)}.`,
        related: [definition],
      });
    }
    return;
  }
  const signing = accepted.filter((one) => one.kind === kind && one.signers !== null);
  if (
    node !== null &&
    signing.length > 0 &&
    !signing.some(({ msp, signers }) => satisfiesAny(msp, certificate, signers!))
  ) {
    const { role, channel } = signing[0]!;
    const flaw = roleFlaw(server, role ?? '');
    const problem = `No identity in the ${kind === 'peer' ? 'Endorsement' : 'Writers'} policy of ${signing[0]!.mspId} in ${channel.title} matches ${nameOf(certificate)}${role === null ? ', because the MSP has no node OUs' : ''}.`;
    // A peer may be meant only to commit, or chaincodes may have policies of their own.
    const severity = errorIf(isInUse(channel) && (kind === 'orderer' || role !== kind));
    const fix = `Enable NodeOUs in the organisation's config.yaml or change the policy, and ${howToChange(channel)}.`;
    const config = signing[0]!.folder === null ? [] : [join(signing[0]!.folder, 'config.yaml')];
    // The shared rules report an Endorsement policy that nobody can satisfy for lack of node OUs.
    if (role !== null || kind === 'orderer') {
      findings.add(
        severity,
        role !== null && role !== kind
          ? flaw
          : { code: 'wrong_role', file: channel.file, problem, fix, related: [pem.file, ...config] },
      );
    }
  }
  checkTlsRoots(inspection, server, accepted);
}

function reportStranger(
  { findings }: Inspection,
  server: Server,
  servers: readonly Server[],
  issuer?: Defined,
  namesake?: Defined,
): void {
  const { node, identity } = server;
  const mspId = node!.text(node!.keys.mspId);
  const { name, file } = node!.origin(node!.keys.mspId);
  const { pem, certificate } = identity!;
  if (issuer !== undefined) {
    findings.add(errorIf(isInUse(issuer.channel)), {
      code: 'msp_id',
      file,
      problem: `${name} of ${node!.name} is ${mspId}, but its certificate belongs to ${issuer.mspId} in ${issuer.channel.title}.`,
      fix: `Set it to ${issuer.mspId}, or give the node an MSP folder of ${mspId}.`,
      related: [issuer.channel.file, pem.file],
    });
  } else if (namesake !== undefined) {
    const { channel, msp, folder } = namesake;
    const reason = membershipIn(msp, certificate).refusal?.reason;
    if (folder === null || !findings.hasErrorBelow(folder)) {
      findings.add(errorIf(isInUse(channel) && isMeantFor(channel, server, servers)), {
        code: 'untrusted',
        file: pem.file,
        problem: `${mspId} of ${channel.title} refuses ${nameOf(certificate)}: ${reason}.`,
        isLeftOver: isLeftOver(reason),
        fix: `Enrol the node with a CA of ${mspId}, or ${howToChange(channel)}.`,
        related: [channel.file, file],
      });
    }
  }
}

/** Without a channel's policies, only the usual ones tell whether a role matters. */
export function checkRole({ findings }: Inspection, server: Server, hasChannels: boolean): void {
  const role = server.identity?.membership?.role ?? null;
  if (server.node !== null && role !== null && role !== server.kind) {
    findings.add(errorIf(server.kind === 'peer' && !hasChannels), roleFlaw(server, role));
  }
}

/** If the node uses somebody else's folder, the setting is wrong, not the certificate. */
function roleFlaw({ node, identity, kind }: Server, role: string): Flaw {
  const flaw = wrongRole(identity!, role, kind);
  const setting = node!.origin(node!.keys.msp).file;
  const group = memberAt(identity!.folder.path)?.group ?? `${kind}s`;
  return { ...flaw, file: group === `${kind}s` ? flaw.file : setting, related: [flaw.file, setting] };
}
