import { type ArchiveSettings, archiveSettings } from '#node/settings/archiveSettings.ts';
import { CORE_KEYS } from '#node/settings/coreKeys.ts';
import { FabricConfig } from '#node/settings/fabricConfig.ts';
import { FabricConfigError } from '#node/settings/fabricConfigError.ts';
import { ChunkReader } from '#node/ledger/archive/chunkReader.ts';
import type { Archive } from '#node/ledger/archive/objectKeys.ts';
import type { ArchiveReader } from '#fabric/blockFiles/archivedFile.ts';

/**
 * Opens the object storage that is configured in the `core.yaml` that a peer would read here. A ledger folder never decides where requests
 * go.
 * @param need why it is opened, for the error
 * @throws FabricConfigError
 */
export async function peerArchive(need: string): Promise<Archive> {
  const settings = settingsOf(need);
  const { S3Store } = await import('#node/ledger/archive/s3Store.ts');
  return { store: new S3Store(settings), prefix: settings.prefix };
}

function settingsOf(need: string): ArchiveSettings {
  const options = { name: 'core', keys: CORE_KEYS, environment: process.env, workingFolder: process.cwd() } as const;
  const config = FabricConfig.load(options);
  const settings = archiveSettings(config);
  if (settings === null) {
    const found = config.file === null ? 'no core.yaml was found' : `${config.file} has no section ftl.archive`;
    throw new FabricConfigError(
      'bad_value',
      `${need}, but ${found}. Set FABRIC_CFG_PATH to the folder with the peer's core.yaml`,
    );
  }
  return settings;
}

/** Reads no configuration until a block is needed that is not on the disk. */
export function readerOnDemand(): ArchiveReader {
  let reader: Promise<ArchiveReader> | undefined;
  return {
    async read(file, offset, length) {
      const need = `blocks ${file.first} to ${file.last} are only in object storage`;
      reader ??= peerArchive(need).then(({ store }) => new ChunkReader(store));
      return (await reader).read(file, offset, length);
    },
  };
}
