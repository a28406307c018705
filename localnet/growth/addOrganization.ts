import { requireUpdatable } from '../bftLayout.ts';
import type { Layout, OrganizationLayout } from '../layout.ts';
import { NetworkError } from '../networkError.ts';
import { runningProcess } from '../processes.ts';
import { packageAll } from '../startNodes.ts';
import { type UpModules, type UpOptions, withStartContext } from '../upNetwork.ts';
import type { NetworkFolder } from '../networkFolder.ts';
import { createNodes } from './createNodes.ts';
import { joinOrganization } from './joinOrganization.ts';
import { withNewOrganization } from './planNodes.ts';

/**
 * Adds an organisation with peers to all channels of a running network. After an interruption, the same call completes it.
 * @param options.peers number of peers
 * @returns the new layout
 * @throws NetworkError `exists`, `not_found`, `not_ready`, `port_taken`, `bad_layout`; ClientError; the signal's reason
 */
export async function addOrganization(
  options: UpOptions & { readonly name: string; readonly peers: number },
  modules: UpModules,
  signal: AbortSignal,
): Promise<Layout> {
  const { folder, name, peers } = options;
  const before = folder.read();
  requireUpdatable(before.channels);
  const unfinished = before.organizations.find((one) => one.name === name && one.joining);
  const layout = unfinished === undefined ? await withNewOrganization(before, name, peers) : before;
  await requireRunning(folder, before);
  const organization = layout.organizations.find((one) => one.name === name) as OrganizationLayout;
  if (unfinished === undefined) {
    const hosts = organization.peers.map(({ host }) => host);
    modules.onProgress(`creating certificates for ${name}`);
    createNodes(folder, layout, organization, hosts);
  } else {
    modules.onProgress(`continuing to add ${name}`);
  }
  return withStartContext({ ...options, layout }, modules, signal, async (context) => {
    const after = await joinOrganization(organization, await packageAll(context), context);
    modules.onProgress('ready');
    return after;
  });
}

/** @throws NetworkError `not_ready` */
export async function requireRunning(folder: NetworkFolder, { organizations }: Layout): Promise<void> {
  const orderers = organizations.flatMap((one) => one.orderers);
  const running = await Promise.all(orderers.map(({ host }) => runningProcess(folder.node(host).pid)));
  if (running.every((pid) => pid === null)) {
    throw new NetworkError(
      'not_ready',
      `the network in ${folder.path} is not running. Start it with \`ftl network up\``,
    );
  }
}
