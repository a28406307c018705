import { join } from 'node:path';
import { isOrganizationMsp, memberAt } from '../files/layout.ts';
import { entryAt } from '../files/scanFolders.ts';
import type { Usage } from '../files/usage.ts';
import { errorIf, shown } from '../findings.ts';
import type { Inspection } from '../inspection.ts';
import { checkValidity, nameOf } from '../tls/validity.ts';
import { type Identity, type Membership, membershipIn, partOf } from './identity.ts';
import type { MspFolder, MspFolders } from './mspFolders.ts';
import { isLeftOver } from '../tls/trust.ts';

interface Judged {
  readonly identity: Identity;
  readonly membership: Membership;
}

/**
 * Compares the members of each organisation with its MSP folder, from which channels take their definition.
 * @param inUse the identities that nodes sign with
 */
export function checkOrganizations(
  inspection: Inspection,
  identities: readonly Identity[],
  msps: MspFolders,
  inUse: ReadonlySet<Identity>,
  usage: Usage,
): void {
  const revokedBy = new Map<Identity, MspFolder>(
    identities.filter(({ membership }) => membership?.refusal?.code === 'revoked').map((one) => [one, one.folder]),
  );
  for (const [path, all] of Map.groupBy(identities, ({ folder }) => memberAt(folder.path)?.organizationMsp)) {
    const organization = path !== undefined && entryAt(path) === 'folder' ? msps.load(path) : null;
    const msp = organization?.flaw === null ? organization.msp : null;
    if (organization === null || msp === null) {
      continue;
    }
    const members = all
      .filter(({ membership }) => membership?.refusal === null)
      .map((identity) => ({
        identity,
        membership: identity.folder.msp === msp ? identity.membership! : membershipIn(msp, identity.certificate),
      }));
    for (const { identity } of members.filter(({ membership }) => membership.refusal?.code === 'revoked')) {
      revokedBy.set(identity, organization);
    }
    checkRefusals(inspection, organization, members, usage);
    checkRoles(inspection, organization, members, inUse, usage);
  }
  checkLifetimes(inspection, identities, revokedBy, inUse, usage);
}

function checkRefusals(
  { pems, findings }: Inspection,
  organization: MspFolder,
  members: readonly Judged[],
  usage: Usage,
): void {
  const refused = members.filter(({ membership: { refusal } }) => refusal !== null && refusal.code !== 'revoked');
  const isDefinition = usage.matters(organization.path);
  const matters = ({ identity }: Judged) => usage.matters(identity.folder.path);
  for (const member of refused) {
    const { identity, membership } = member;
    const { code, reason } = membership.refusal!;
    const isUnit = code === 'wrong_unit';
    const definition = isUnit ? join(organization.path, 'config.yaml') : partOf(pems, organization, 'cacerts');
    if (refused.length === members.length && members.length > 1) {
      findings.add(errorIf(isDefinition && members.some(matters)), {
        code: isUnit ? 'node_ou' : 'untrusted',
        file: definition,
        problem: `The organisation's MSP refuses all ${members.length} of its members, such as ${nameOf(identity.certificate)}: ${reason}.`,
        isLeftOver: isLeftOver(reason),
        fix: `Use the same CA certificates and config.yaml as in ${shown(identity.folder.path)}, or enrol all members again.`,
        related: [identity.pem.file],
      });
      return;
    }
    // A folder that accepts other members is current, even if no channel is known to be made from it.
    findings.add(errorIf(matters(member) && (isDefinition || refused.length < members.length)), {
      code: isUnit ? 'node_ou' : 'untrusted',
      file: isUnit && identity.membership?.role !== null ? definition : identity.pem.file,
      problem: `The organisation's MSP ${shown(organization.path)} refuses ${nameOf(identity.certificate)}: ${reason}.`,
      fix: isUnit
        ? 'Use the same config.yaml in all MSP folders of the organisation, and enrol each identity with its type.'
        : "Enrol the identity again with the organisation's current CA, and replace its whole MSP folder.",
      isLeftOver: isLeftOver(reason),
      related: [definition, identity.pem.file],
    });
  }
}

function checkRoles(
  { findings }: Inspection,
  organization: MspFolder,
  members: readonly Judged[],
  inUse: ReadonlySet<Identity>,
  usage: Usage,
): void {
  const admins = members.filter(({ membership }) => membership.isAdmin).map(({ identity }) => identity);
  for (const { identity, membership } of members.filter((one) => one.membership.refusal === null)) {
    const { folder, pem, certificate } = identity;
    const { group, name } = memberAt(folder.path)!;
    const matters = usage.matters(folder.path);
    const expected = group === 'peers' ? 'peer' : 'orderer';
    if (group === 'users') {
      if (/^admin@/i.test(name) && !membership.isAdmin) {
        const definition = join(organization.path, membership.role === null ? 'admincerts' : 'config.yaml');
        findings.add(
          errorIf(
            matters &&
              admins.length === 0 &&
              (usage.matters(organization.path) || identity.membership?.isAdmin !== true),
          ),
          {
            code: 'wrong_role',
            file: identity.membership?.isAdmin === true ? definition : pem.file,
            problem: `${name} is not an administrator in the organisation's MSP${membership.role === null ? '' : `, but has the role ${membership.role}`}.`,
            fix: "Enrol it with `--id.type admin` and enable NodeOUs, or add its certificate to the organisation's admincerts.",
            related: [definition, pem.file],
          },
        );
      }
    } else if (membership.role !== null && membership.role !== expected && !inUse.has(identity)) {
      // Usual policies ask for the role peer, but accept any member of an ordering organisation.
      findings.add(errorIf(matters && expected === 'peer'), wrongRole(identity, membership.role, expected));
    }
    const local = folder.flaw === null && group === 'peers' ? folder.msp : null;
    if (
      local !== null &&
      local !== organization.msp &&
      admins.length > 0 &&
      !admins.some((one) => membershipIn(local, one.certificate).isAdmin)
    ) {
      const isRevoked = membershipIn(local, admins[0]!.certificate).refusal?.code === 'revoked';
      const part = isRevoked ? 'crls' : local.admins.length > 0 ? 'admincerts' : 'config.yaml';
      findings.add(errorIf(matters && local.admins.length === 0), {
        code: 'admin_unknown',
        file: join(folder.path, part),
        problem: `The MSP of ${nameOf(certificate)} does not accept ${nameOf(admins[0]!.certificate)} as an administrator, who therefore cannot join it to channels or install chaincode.`,
        fix: `Use the config.yaml, admincerts and crls of ${shown(organization.path)}.`,
        related: [admins[0]!.pem.file],
      });
    }
  }
}

export const wrongRole = ({ pem, folder, certificate }: Identity, role: string, expected: string) => ({
  code: 'wrong_role',
  file: pem.file,
  problem: `The node OUs give ${nameOf(certificate)} the role ${role}, so its signatures do not count where a policy asks for the role ${expected}.`,
  fix: `Use an identity that was registered with \`--id.type ${expected}\`.`,
  related: [join(folder.path, 'config.yaml')],
});

const roleOf = ({ certificate }: Identity) =>
  `${Buffer.from(certificate.rawIssuer).toString('hex')} ${certificate.subject.organizationalUnits.join()}`;

/** Folders of former users stay around in a working network. So an identity must be in use, or the last of its role, for an error. */
function checkLifetimes(
  inspection: Inspection,
  identities: readonly Identity[],
  revokedBy: ReadonlyMap<Identity, MspFolder>,
  inUse: ReadonlySet<Identity>,
  usage: Usage,
): void {
  const { findings, pems, now } = inspection;
  const filled = new Set(
    identities.filter((one) => one.certificate.notAfter >= now && !revokedBy.has(one)).map(roleOf),
  );
  for (const identity of identities) {
    const { folder, pem, certificate } = identity;
    const member = memberAt(folder.path);
    const matters = usage.matters(folder.path) && !isOrganizationMsp(folder.path);
    const isNode = inUse.has(identity) || (matters && member !== null && member.group !== 'users');
    const isAdmin = certificate.subject.organizationalUnits.includes('admin') || /^admin@/i.test(member?.name ?? '');
    // A network needs an administrator, but its clients may have their identities elsewhere.
    const isLast = matters && !filled.has(roleOf(identity)) && (isAdmin || !usage.hasNodes);
    checkValidity(inspection, pem.file, certificate, errorIf(isNode || isLast), 'warning');
    const revoker = revokedBy.get(identity);
    if (revoker !== undefined) {
      const list = partOf(pems, revoker, 'crls');
      findings.add(errorIf(isNode || (isLast && isAdmin)), {
        code: 'revoked',
        file: pem.file,
        problem: `The certificate of ${nameOf(certificate)} is revoked by ${shown(list)}.`,
        fix: 'If the identity is still needed, enrol it again with a new key.',
        related: [list],
      });
    }
  }
}
