import { restartNode } from '../chaos/restartNode.ts';
import { requireRunning } from '../growth/addOrganization.ts';
import { isAwake } from '../growth/updateOrdering.ts';
import { readIssued } from '../material/addMaterial.ts';
import { writeRevocation } from '../material/revocations.ts';
import { NetworkError } from '../networkError.ts';
import { type UpModules, type UpOptions, withStartContext } from '../upNetwork.ts';
import { certificateOf, findUser, fullName, type NetworkUser } from './networkUser.ts';
import { publishRevocations } from './publishRevocations.ts';

const NEEDED: ReadonlyMap<string, string> = new Map([
  ['Admin', '`ftl network` administers the organisation with it'],
  ['User1', "deliver.yaml, Tape's configuration and `ftl fabcoin` use it"],
]);

/**
 * Revokes a user's certificate in all channels of its organisation. After an interruption, the same call or `upNetwork` completes it.
 * @param options.organization null for the one that has the user
 * @throws NetworkError `not_found`, `bad_layout`, `refused`, `not_ready`; the signal's reason
 */
export async function revokeUser(
  options: UpOptions & { readonly name: string; readonly organization: string | null },
  modules: UpModules,
  signal: AbortSignal,
): Promise<{ readonly user: NetworkUser; readonly channels: readonly string[] }> {
  const { folder } = options;
  const layout = folder.read();
  const user = findUser(folder, layout, options.name, options.organization);
  const need = NEEDED.get(user.name);
  if (need !== undefined) {
    throw new NetworkError(
      'refused',
      `${fullName(user)} cannot be revoked, because ${need}. Add another user with \`ftl network add-user\`, and revoke that one`,
    );
  }
  const { organization } = user;
  const paths = folder.organization(organization);
  const ca = readIssued(paths, 'ca', organization.domain);
  const certificate = certificateOf(folder, user);
  await requireRunning(folder, layout);
  writeRevocation(paths, ca, certificate, new Date());
  const channels = await withStartContext({ ...options, layout }, modules, signal, (context) =>
    publishRevocations(organization, context),
  );
  // A peer's local MSP decides who installs chaincode and joins channels, and is read only at the start.
  for (const { host } of certificate.subject.organizationalUnits.includes('admin') ? organization.peers : []) {
    if (await isAwake(host, { folder })) {
      modules.onProgress(`restarting ${host}, so that it refuses the administrator`);
      await restartNode({ ...options, layout, name: host }, modules, signal);
    }
  }
  return { user, channels };
}
