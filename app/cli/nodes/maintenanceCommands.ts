import { Command, InvalidArgumentError } from 'commander';
import type { Maintenance } from '#node/peer/maintenance/maintenance.ts';
import { peerSettings } from '#node/settings/peerSettings.ts';
import { loadNode } from './runNode.ts';

const HELP = `
Stop the peer first, and use its configuration (FABRIC_CFG_PATH and CORE_ variables). If the command is interrupted, repeat it or start the
peer.`;

interface Flags {
  readonly channelID: string;
  readonly blockNumber: number;
}

/** The commands of `peer node` for a stopped peer, with Fabric's flags. */
export function maintenanceCommands(): readonly Command[] {
  const ofPeer = (name: 'reset' | 'rebuild-dbs' | 'upgrade-dbs', description: string): Command =>
    command(name, description).action(() => run({ name }));
  const ofChannel = (name: 'pause' | 'resume' | 'unjoin', description: string): Command =>
    withChannel(command(name, description)).action(({ channelID }: Flags) => run({ name, channelId: channelID }));
  return [
    ofPeer('reset', 'Remove all blocks after the genesis block of each channel. The peer fetches them again'),
    withChannel(command('rollback', "Remove a channel's blocks after a given one. The peer fetches them again"))
      .option('-b, --blockNumber <number>', 'the last block to keep', parseBlock, 0)
      .action(({ channelID, blockNumber }: Flags) =>
        run({ name: 'rollback', channelId: channelID, block: blockNumber }),
      ),
    ofChannel('pause', 'Keep the ledger of a channel, but do not open it when the peer starts'),
    ofChannel('resume', 'Open a paused channel again when the peer starts'),
    ofPeer('rebuild-dbs', 'Remove state, history and block index. The peer rebuilds them from its blocks'),
    ofChannel('unjoin', "Delete a channel's ledger, including its private data"),
    ofPeer('upgrade-dbs', 'Report that the databases need no upgrade. As in Fabric, the exit status is then 1'),
  ];
}

const command = (name: Maintenance['name'], description: string): Command =>
  new Command(name).description(description).addHelpText('after', HELP);

const withChannel = (plain: Command): Command => plain.requiredOption('-c, --channelID <name>', 'the channel');

function parseBlock(value: string): number {
  if (!/^\d{1,15}$/.test(value)) {
    throw new InvalidArgumentError('Use a block number.');
  }
  return Number(value);
}

async function run(maintenance: Maintenance): Promise<void> {
  const { config, log } = loadNode('core');
  const { maintainPeer } = await import('#node/peer/maintenance/maintainPeer.ts');
  await maintainPeer(maintenance, peerSettings(config, process.env), log);
}
