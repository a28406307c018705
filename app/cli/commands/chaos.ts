import { Command } from 'commander';
import type { Misbehaviour } from '#localnet/chaos/misbehaviour.ts';
import { folderOption, jsonOption } from '../localnet/networkOptions.ts';

const NODE = 'name of a node, or a unique part of its name';

const runs = () => import('../localnet/chaos.ts');

/** Injects faults to test a network. */
export function chaosCommand(): Command {
  return new Command('chaos')
    .description('Kill, pause, disconnect or corrupt nodes of a running network, to test how it recovers')
    .addCommand(killCommand())
    .addCommand(nodeCommand('restart', 'Start a killed node, or stop and start a running one; waits until it is ready'))
    .addCommand(nodeCommand('pause', 'Freeze a node: its connections stay open, but it does not respond'))
    .addCommand(nodeCommand('resume', 'Resume a paused node'))
    .addCommand(cutCommand())
    .addCommand(
      misbehaveCommand('censor', 'Make a BFT orderer accept transactions, but leave them out of its proposals'),
    )
    .addCommand(misbehaveCommand('equivocate', 'Make a BFT orderer propose and sign two blocks with the same number'))
    .addCommand(misbehaveCommand('forge', 'Make a BFT orderer propose blocks with a forged transaction'))
    .addCommand(misbehaveCommand('withhold', 'Make a BFT orderer send no blocks to peers'))
    .addCommand(healCommand())
    .addCommand(addPeerCommand())
    .addCommand(statusCommand())
    .addHelpText(
      'after',
      `
Examples:
  ftl network chaos kill peer1.org2
  ftl network chaos cut peer0.org1 peer0.org2
  ftl network chaos equivocate leader mychannel
  ftl network chaos heal

\`heal\`, \`ftl network up\` and \`ftl network down\` undo all disturbances. Ledgers and added peers are kept.`,
    );
}

function killCommand(): Command {
  const command = new Command('kill')
    .description('Kill a node at once, without a graceful shutdown')
    .argument('<node>', `${NODE}; \`leader\` with a channel`)
    .argument('[channel]', 'for `leader`: kills the orderer that is the Raft or BFT leader of this channel')
    .argument('[organisation]', 'for `leader`: kills the peer that pulls the blocks for this organisation instead')
    .addOption(folderOption())
    .addOption(jsonOption())
    .addHelpText(
      'after',
      '\nExamples:\n  ftl network chaos kill peer0.org1\n  ftl network chaos kill leader mychannel\n  ftl network chaos kill leader mychannel Org1 --json',
    )
    .action(async (node: string, channel?: string, organisation?: string) => {
      if ((node === 'leader') !== (channel !== undefined)) {
        command.error('error: use `kill NODE` or `kill leader CHANNEL [ORGANISATION]`');
      }
      const { dir, json } = command.opts<{ dir: string; json?: boolean }>();
      await (await runs()).killRun(dir, channel === undefined ? node : { channel, organisation }, {
        json: json === true,
      });
    });
  return command;
}

function nodeCommand(name: 'restart' | 'pause' | 'resume', description: string): Command {
  return new Command(name)
    .description(description)
    .argument('<node>', NODE)
    .addOption(folderOption())
    .addHelpText('after', `\nExample:\n  ftl network chaos ${name} peer0.org1`)
    .action(async (node: string, { dir }: { dir: string }) => (await runs()).nodeRun(name, dir, node));
}

function cutCommand(): Command {
  return new Command('cut')
    .description('Cut all connections between two nodes, peers or orderers')
    .argument('<node>', NODE)
    .argument('<other>', NODE)
    .addOption(folderOption())
    .addHelpText('after', '\nExample:\n  ftl network chaos cut peer0.org1 peer1.org1')
    .action(async (node: string, other: string, { dir }: { dir: string }) => (await runs()).cutRun(dir, [node, other]));
}

function misbehaveCommand(name: Misbehaviour, description: string): Command {
  const command = new Command(name)
    .description(description)
    .argument('<orderer>', `${NODE}; \`leader\` with a channel`)
    .argument('[channel]', 'for `leader`: the channel that the orderer leads');
  if (name === 'censor' || name === 'withhold') {
    command.option('--org <name>', 'the only organisation that is affected (default: all)');
  }
  return command
    .addOption(folderOption())
    .addOption(jsonOption())
    .addHelpText(
      'after',
      `\nExample:\n  ftl network chaos ${name} leader mychannel\n\nThe orderer restarts, and misbehaves until \`restart\` or \`heal\`.`,
    )
    .action(async (node: string, channel?: string) => {
      if ((node === 'leader') !== (channel !== undefined)) {
        command.error(`error: use \`${name} ORDERER\` or \`${name} leader CHANNEL\``);
      }
      await (await runs()).misbehaveRun(name, channel === undefined ? node : { channel }, command.opts());
    });
}

function healCommand(): Command {
  const command = new Command('heal')
    .description(
      'Restore the connections between two nodes; without names, undo all disturbances and start killed nodes',
    )
    .argument('[node]', NODE)
    .argument('[other]', NODE)
    .addOption(folderOption())
    .addHelpText('after', '\nExamples:\n  ftl network chaos heal peer0.org1 peer1.org1\n  ftl network chaos heal')
    .action(async (node?: string, other?: string) => {
      if ((node === undefined) !== (other === undefined)) {
        command.error('error: name both nodes, or none');
      }
      await (await runs()).healRun(
        command.opts<{ dir: string }>().dir,
        node === undefined || other === undefined ? null : [node, other],
      );
    });
  return command;
}

function addPeerCommand(): Command {
  return new Command('add-peer')
    .description('Add a peer to an organisation, and wait until it has received all blocks')
    .argument('<organisation>', 'name of the organisation, such as Org1')
    .addOption(folderOption())
    .addOption(jsonOption())
    .addHelpText('after', '\nExample:\n  ftl network chaos add-peer Org1')
    .action(async (organisation: string, flags) => {
      const { addPeerRun } = await import('../localnet/grow.ts');
      await addPeerRun(organisation, flags);
    });
}

function statusCommand(): Command {
  return new Command('status')
    .description('Show which nodes are killed, paused, disconnected or misbehaving')
    .addOption(folderOption())
    .addOption(jsonOption())
    .addHelpText('after', "\nExample:\n  ftl network chaos status --json | jq -r '.killed[]'")
    .action(async ({ dir, json }: { dir: string; json?: boolean }) => (await runs()).statusRun(dir, json === true));
}
