import { requireUpdatable } from '../bftLayout.ts';
import type { OrdererLayout } from '../layout.ts';
import { changingOrderer, type NetworkOrderer } from '../orderers.ts';
import { type UpModules, type UpOptions, withStartContext } from '../upNetwork.ts';
import { requireRunning } from './addOrganization.ts';
import { completeOrdererChange } from './changeOrderers.ts';
import { createNodes } from './createNodes.ts';
import { withNewOrderer } from './planNodes.ts';

/**
 * Adds an orderer to all channels of a running network. After an interruption, the same call completes it.
 * @param options.organization name; null for the first one with orderers
 * @throws NetworkError `exists`, `not_found`, `not_ready`, `port_taken`, `bad_layout`; ClientError; the signal's reason
 */
export async function addOrderer(
  options: UpOptions & { readonly organization: string | null },
  modules: UpModules,
  signal: AbortSignal,
): Promise<OrdererLayout> {
  const { folder } = options;
  const { onProgress } = modules;
  const before = folder.read();
  requireUpdatable(before.channels);
  const changing = changingOrderer(before);
  const resumes =
    changing?.orderer.change === 'joining' && [null, changing.organization.name].includes(options.organization);
  const layout = resumes ? before : await withNewOrderer(before, options.organization);
  await requireRunning(folder, before);
  const { organization, orderer } = changingOrderer(layout) as NetworkOrderer;
  onProgress(`${resumes ? 'continuing to add' : 'creating certificates for'} ${orderer.host}`);
  if (!resumes) {
    createNodes(folder, layout, organization, [orderer.host]);
  }
  await withStartContext({ ...options, layout }, modules, signal, completeOrdererChange);
  onProgress('ready');
  return orderer;
}
