import { memberAt } from '../files/layout.ts';
import type { MspFolder } from '../msp/mspFolders.ts';
import { sharesRootKey } from '../msp/rootCas.ts';
import { type Channel, definedIn, isInUse } from './channel.ts';

/**
 * Returns the organisations' MSP folders that the blocks in use were not made from: a block has the root CA of the organisation's
 * members, but no block has the root CA of the folder. Nodes take the organisation's MSP from the block, so nothing depends on that folder.
 */
export function supersededFolders(blocks: readonly Channel[], folders: readonly MspFolder[]): string[] {
  const organizations = definedIn(blocks.filter(isInUse));
  const isInBlock = (folder: MspFolder) => organizations.some((organization) => sharesRootKey(organization, folder));
  const withMembersInBlock = new Set(folders.filter(isInBlock).map(({ path }) => memberAt(path)?.organizationMsp));
  return folders
    .filter((folder) => withMembersInBlock.has(folder.path) && folder.msp !== null && !isInBlock(folder))
    .map(({ path }) => path);
}
