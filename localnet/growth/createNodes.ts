import { dirname } from 'node:path';
import type { Layout, OrganizationLayout } from '../layout.ts';
import { addMaterial } from '../material/addMaterial.ts';
import { materialSpec } from '../createNetwork.ts';
import type { NetworkFolder } from '../networkFolder.ts';
import { nodeConfigs } from '../nodeConfigs.ts';
import { replaceFile } from '../replaceFile.ts';

/**
 * Writes the certificates and configurations of new nodes, then the layout that contains them. If it is interrupted, the network is
 * unchanged, and the next call completes the files.
 * @param organization of the new layout
 */
export function createNodes(
  folder: NetworkFolder,
  layout: Layout,
  organization: OrganizationLayout,
  newHosts: readonly string[],
): void {
  addMaterial(folder.cryptoConfig, materialSpec(organization), new Date());
  const folders = new Set(newHosts.map((host) => folder.node(host).folder));
  for (const [file, text] of nodeConfigs(folder, layout)) {
    if (folders.has(dirname(file))) {
      replaceFile(file, text);
    }
  }
  folder.save(layout);
}
