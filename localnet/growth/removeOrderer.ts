import { isBft, MIN_BFT_ORDERERS, requireUpdatable } from '../bftLayout.ts';
import { findNode } from '../chaos/findNode.ts';
import { NetworkError } from '../networkError.ts';
import { allOrderers, requireNoOrdererChange } from '../orderers.ts';
import { type UpModules, type UpOptions, withStartContext } from '../upNetwork.ts';
import { requireRunning } from './addOrganization.ts';
import { completeOrdererChange, withOrderer } from './changeOrderers.ts';

/**
 * Removes an orderer from all channels of a running network and stops it, also one that is dead or has not been added completely. After
 * an interruption, the same call completes it.
 * @param options.name as for `findNode`
 * @returns the full name
 * @throws NetworkError `exists`, `not_found`, `not_ready`, `refused`; ClientError; the signal's reason
 */
export async function removeOrderer(
  options: UpOptions & { readonly name: string },
  modules: UpModules,
  signal: AbortSignal,
): Promise<string> {
  const { folder } = options;
  const before = folder.read();
  const orderers = allOrderers(before);
  const names = [...orderers.map(({ orderer }) => orderer), ...before.removedOrderers].map(({ host }) => ({
    name: host,
  }));
  const { name } = findNode(names, options.name);
  const found = orderers.find(({ orderer }) => orderer.host === name);
  if (found === undefined) {
    return name;
  }
  if (found.orderer.change === undefined) {
    requireNoOrdererChange(before);
  }
  requireUpdatable(before.channels);
  if (found.organization.orderers.length === 1) {
    throw new NetworkError(
      'refused',
      `${name} is the only orderer of ${found.organization.name}. Run \`ftl network add-orderer ${found.organization.name}\` first`,
    );
  }
  const bft = before.channels.find(isBft);
  if (bft !== undefined && orderers.length <= MIN_BFT_ORDERERS) {
    throw new NetworkError(
      'refused',
      `channel ${bft.name} needs at least ${MIN_BFT_ORDERERS} orderers for BFT. Run \`ftl network add-orderer\` first`,
    );
  }
  await requireRunning(folder, before);
  const layout = withOrderer(before, name, 'leaving');
  folder.save(layout);
  await withStartContext({ ...options, layout }, modules, signal, completeOrdererChange);
  return name;
}
