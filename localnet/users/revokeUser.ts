import { requireUpdatable } from '../bftLayout.ts';
import { restartNode } from '../chaos/restartNode.ts';
import { requireRunning } from '../growth/addOrganization.ts';
import { readIssued } from '../material/addMaterial.ts';
import { writeRevocation } from '../material/revocations.ts';
import { NetworkError } from '../networkError.ts';
import { isPaused } from '../processIdentity.ts';
import { runningProcess } from '../processes.ts';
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
 * @throws NetworkError `not_found`, `bad_layout`, `refused`, `not_ready` (also if a peer that is not stopped may still accept the user); the signal's reason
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
  requireUpdatable(layout.channels.filter(({ organizations }) => organizations.includes(organization.name)));
  const paths = folder.organization(organization);
  const ca = readIssued(paths, 'ca', organization.domain);
  const certificate = certificateOf(folder, user);
  await requireRunning(folder, layout);
  writeRevocation(paths, ca, certificate, new Date());
  const { channels, unconfirmed } = await withStartContext({ ...options, layout }, modules, signal, (context) =>
    publishRevocations(organization, context),
  );
  const pending = new Set(unconfirmed);
  // Restart the peers for a revoked administrator. The local MSP decides who installs chaincode and joins channels, and a peer reads it
  // only at start-up.
  for (const { host } of certificate.subject.organizationalUnits.includes('admin') ? organization.peers : []) {
    const pid = await runningProcess(folder.node(host).pid);
    if (pid !== null && (await isPaused(pid))) {
      pending.add(host);
    } else if (pid !== null) {
      modules.onProgress(`restarting ${host}, so that it refuses the administrator`);
      await restartNode({ ...options, layout, name: host }, modules, signal);
    }
  }
  if (pending.size > 0) {
    throw new NetworkError(
      'not_ready',
      `${fullName(user)} is revoked, but ${[...pending].join(', ')} may still accept the user. Check \`ftl network chaos status\`, resume or reconnect each peer, then repeat the command`,
    );
  }
  return { user, channels };
}
