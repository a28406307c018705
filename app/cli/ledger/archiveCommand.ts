import { Command } from 'commander';

const print = (value: unknown): void => void process.stdout.write(`${JSON.stringify(value)}\n`);

/** Loaded on demand, like all of the node's modules. */
async function openArchive() {
  return (await import('./peerArchive.ts')).peerArchive('this command reads object storage');
}

export function archiveCommand(): Command {
  return new Command('archive')
    .description("List and download a peer's blocks and snapshots in object storage")
    .addHelpText(
      'after',
      "\nThe object store is configured under `ftl.archive` in the peer's core.yaml, which is read from FABRIC_CFG_PATH.",
    )
    .addCommand(listCommand())
    .addCommand(snapshotCommand())
    .addCommand(restoreCommand());
}

function listCommand(): Command {
  return new Command('list')
    .description('List the archived block files and snapshots of a channel by object name, one JSON object per line')
    .requiredOption('--channel <name>', 'channel')
    .action(async ({ channel }: { readonly channel: string }) => {
      const { listBlockObjects, listSnapshots } = await import('#node/ledger/archive/objectKeys.ts');
      const archive = await openArchive();
      for (const one of await listBlockObjects(archive, channel)) {
        print({ kind: 'blocks', ...one });
      }
      for (const one of await listSnapshots(archive, channel)) {
        print({ kind: 'snapshot', ...one });
      }
    });
}

function snapshotCommand(): Command {
  return new Command('snapshot')
    .description('Download a snapshot and verify it against its hash')
    .argument('<folder>', 'snapshot folder; must not exist yet')
    .requiredOption('--channel <name>', 'channel')
    .requiredOption('--hash <hex>', 'expected snapshot_hash, from a peer that you trust')
    .option('--commit-hash <hex>', 'expected last_block_commit_hash, which the snapshot hash does not cover')
    .action(async (folder: string, options: { channel: string; hash: string; commitHash?: string }) => {
      const { resolve } = await import('node:path');
      const { fetchSnapshot } = await import('#node/ledger/archive/restore.ts');
      print(await fetchSnapshot(await openArchive(), { ...options, channelId: options.channel }, resolve(folder)));
    });
}

function restoreCommand(): Command {
  return new Command('restore')
    .description('Download the block files that a peer has deleted locally, and restore them to its ledger folder')
    .requiredOption('--ledger <dir>', 'ledger folder')
    .option('--channel <name>', 'channel (default: all)')
    .action(async ({ ledger, channel }: { readonly ledger: string; readonly channel?: string }) => {
      const { restoreBlockFiles } = await import('#node/ledger/archive/restore.ts');
      const { channelFolder } = await import('#fabric/blockFiles/channelId.ts');
      const { openGoLedger } = await import('#fabric/blockFiles/goLedger.ts');
      const found = await openGoLedger(ledger);
      const { store } = await openArchive();
      for (const channelId of channel === undefined ? found.channels : [channel]) {
        await (await found.open(channelId)).close();
        const count = await restoreBlockFiles(store, channelFolder(found.folder, channelId));
        process.stdout.write(`${channelId}: ${count} block files restored\n`);
      }
    });
}
