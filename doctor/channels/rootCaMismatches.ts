import { hasOwnName } from '../msp/authorityNames.ts';
import type { MspFolder } from '../msp/mspFolders.ts';
import { countRootCas, rootCasOf, sharesRootKey, sharesRootName } from '../msp/rootCas.ts';
import { type Channel, type Defined, definedIn } from './channel.ts';

/** What the nodes' settings say about a folder. */
export interface FolderUse {
  /** Whether a node works with the folder. Otherwise the folder may be the one that is left over. */
  isLoaded(folder: MspFolder): boolean;
  /** Whether a node with this MSP ID works with the folder. */
  isLoadedAs(folder: MspFolder, mspId: string): boolean;
}

/** An organisation of a block whose root CA is in no MSP folder, while some folders have a CA with the same name and another key. */
export interface RootCaMismatch {
  readonly organization: Defined;
  /** The folders with such a CA. There is at least one. They may belong to another organisation, because CA names need not be unique. */
  readonly namesakes: readonly MspFolder[];
  /** The namesakes that an ownership rule assigns to the organisation. */
  readonly ownFolders: readonly MspFolder[];
}

interface Comparison {
  /** The organisations of the block. */
  readonly organizations: readonly Defined[];
  /** All folders with a usable MSP. */
  readonly folders: readonly MspFolder[];
  /** The folders whose root CA belongs to no organisation of the block. */
  readonly foreignFolders: readonly MspFolder[];
  readonly folderUse: FolderUse;
}

/** Returns the namesakes that the rule takes for the organisation's folders. */
type OwnershipRule = (
  organization: Defined,
  namesakes: readonly MspFolder[],
  comparison: Comparison,
) => readonly MspFolder[];

/**
 * The block knows none of the folders' CAs, and the folders have at least as many CAs as the block. So they are not merely those of a
 * member that joins later. Example: cryptogen has run again for all organisations.
 */
const wholeNetworkDiffers: OwnershipRule = (_, namesakes, { organizations, folders, foreignFolders }) =>
  foreignFolders.length === folders.length && countRootCas(folders) >= countRootCas(organizations) ? namesakes : [];

/** The CA's name identifies the organisation. Example: `ca.org1.example.com`, but not the default name `fabric-ca-server`. */
const caNameIsUnique: OwnershipRule = (organization, namesakes, { organizations }) => {
  const otherCas = organizations.filter(({ mspId }) => mspId !== organization.mspId).flatMap(rootCasOf);
  return rootCasOf(organization).some((root) => hasOwnName(root, otherCas)) ? namesakes : [];
};

/** A node loads the folder under the organisation's MSP ID. Example: it is the local MSP of a peer of `Org1MSP`. */
const nodeHasMspId: OwnershipRule = ({ mspId }, namesakes, { folderUse }) =>
  namesakes.filter((folder) => folderUse.isLoadedAs(folder, mspId));

/** An MSP folder does not state its MSP ID, so its organisation has to be inferred. The first rule that finds a folder decides. */
const OWNERSHIP_RULES = [wholeNetworkDiffers, caNameIsUnique, nodeHasMspId];

function ownFoldersOf(organization: Defined, namesakes: readonly MspFolder[], comparison: Comparison) {
  const results = OWNERSHIP_RULES.values().map((rule) => rule(organization, namesakes, comparison));
  return results.find((folders) => folders.length > 0) ?? [];
}

/** Compares the root CAs of a block's organisations with those of the MSP folders. */
export function rootCaMismatches(
  block: Channel,
  mspFolders: readonly MspFolder[],
  folderUse: FolderUse,
): RootCaMismatch[] {
  const organizations = definedIn([block]);
  const folders = mspFolders.filter(({ msp }) => msp !== null);
  // A folder with the CA of any organisation in the block is current, even if another organisation has a CA of the same name.
  const foreignFolders = folders.filter((folder) => !organizations.some((one) => sharesRootKey(one, folder)));
  const comparison = { organizations, folders, foreignFolders, folderUse };
  return organizations
    .filter((organization) => !folders.some((folder) => sharesRootKey(organization, folder)))
    .flatMap((organization) => {
      const namesakes = foreignFolders.filter((folder) => sharesRootName(organization, folder));
      return namesakes.length === 0
        ? []
        : { organization, namesakes, ownFolders: ownFoldersOf(organization, namesakes, comparison) };
    });
}
