import { errorIf, type Severity } from '../findings.ts';
import type { Inspection } from '../inspection.ts';
import { partOf } from '../msp/identity.ts';
import type { MspFolder } from '../msp/mspFolders.ts';
import { type Channel, isInUse } from './channel.ts';
import { isNeeded } from './channelUse.ts';
import { type FolderUse, type RootCaMismatch, rootCaMismatches } from './rootCaMismatches.ts';

/**
 * Reports the outdated blocks. A block is outdated if an organisation's own MSP folders have a root CA with the same name as in the block
 * but another key, as after generating the certificates again.
 * @returns the other blocks. Further checks of an outdated block would only repeat this cause
 */
export function currentBlocks(
  inspection: Inspection,
  blocks: readonly Channel[],
  folders: readonly MspFolder[],
  folderUse: FolderUse,
): Channel[] {
  const current: Channel[] = [];
  const outdated: { block: Channel; mismatches: RootCaMismatch[] }[] = [];
  for (const block of blocks) {
    const mismatches = rootCaMismatches(block, folders, folderUse);
    const inOwnFolders = mismatches.filter(({ ownFolders }) => ownFolders.length > 0);
    if (inOwnFolders.length > 0) {
      outdated.push({ block, mismatches: inOwnFolders });
    } else {
      current.push(block);
      reportUnknownOwner(inspection, block, mismatches);
    }
  }
  const hasAlternative = current.some(isInUse);
  for (const { block, mismatches } of outdated) {
    reportOutdated(inspection, block, mismatches, severityOf(block, mismatches, folderUse, hasAlternative));
  }
  return current;
}

/**
 * An outdated block is an error only if the network needs both the block and one of the folders. Otherwise either may be an unused leftover.
 * @param hasAlternative whether a current block is in use
 */
function severityOf(
  block: Channel,
  mismatches: readonly RootCaMismatch[],
  folderUse: FolderUse,
  hasAlternative: boolean,
): Severity {
  // An orderer still starts from a system channel with outdated consortiums, and updates may have corrected them.
  const isOnlyOfPeers = mismatches.every(({ organization }) => organization.kind === 'peer');
  const blockUse = block.use === 'loaded' && isOnlyOfPeers ? 'likely' : block.use;
  const isFolderLoaded = mismatches.some(({ ownFolders }) => ownFolders.some((folder) => folderUse.isLoaded(folder)));
  return errorIf(isFolderLoaded && isNeeded(blockUse, hasAlternative));
}

const mspIdsOf = (mismatches: readonly RootCaMismatch[]): string[] => [
  ...new Set(mismatches.map(({ organization }) => organization.mspId)),
];

function reportOutdated(
  { findings, pems }: Inspection,
  block: Channel,
  mismatches: readonly RootCaMismatch[],
  severity: Severity,
): void {
  const effect = block.config.system_channel
    ? ' Orderers that start from this block refuse the identities in these folders, so they cannot create a channel.'
    : '';
  findings.add(severity, {
    code: 'earlier_network',
    file: block.file,
    problem: `In ${block.title}, the root CA of ${mspIdsOf(mismatches).join(', ')} has the same name as in the MSP folders, but another key. The block or the folders are left over from an earlier network, unless a later update of the channel has replaced the CA.${effect}`,
    // The files cannot prove that no ledger holds data, so no step deletes anything.
    fix: 'For a running channel, give FTL its latest configuration block, or restore the folders that the block was made from. For a new channel, create the block again from the current folders.',
    related: mismatches.map(({ ownFolders }) => partOf(pems, ownFolders[0]!, 'cacerts')),
  });
}

/** Lists a folder as not checked if no rule finds its organisation. Without this, a folder that was generated again would count as checked. */
function reportUnknownOwner({ findings }: Inspection, block: Channel, mismatches: readonly RootCaMismatch[]): void {
  const folder = mismatches[0]?.namesakes[0];
  if (folder !== undefined) {
    findings.skip(
      folder.path,
      `The root CA of this folder is not in ${block.title}. The files do not show whether the folder belongs to another organisation, or to ${mspIdsOf(mismatches).join(' or ')} and was generated again.`,
    );
  }
}
