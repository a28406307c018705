import { Command, Option } from 'commander';
import { CommandFailure } from '../commandFailure.ts';
import { addOptions, STORE_OPTIONS, wholeNumber } from '../arguments/commandOptions.ts';
import { SOURCE_OPTIONS } from '../sources/sourceOptions.ts';

/** Exit status 1 means a refused or harmful change, which a pipeline must distinguish from a mistyped path. */
const FAILED = 2;

/** The flags that tell `peer` where to send a commit. They are ignored, so that its command line can be pasted. */
const CONNECTION_FLAGS =
  '-o,--orderer --ordererTLSHostnameOverride --tls --cafile --clientauth --certfile --keyfile --connTimeout --peerAddresses --tlsRootCertFiles --connectionProfile --waitForEvent --waitForEventTimeout';

const HELP = `
Examples:
  ftl preflight update.pb
  ftl preflight update.pb org2_signature.pb config_block.pb
  ftl preflight modified_config.json config.json --channel mychannel
  ftl preflight modified_config.json --channel mychannel --docker --probe
  ftl preflight -C mychannel -n basic -v 2.0 --sequence 2 --collections-config collections.json
  ftl preflight --release 3.1.6

Nothing is sent to be ordered. Exit status: 1 if the change would be refused or do harm, 2 if an input cannot be read or a release cannot be judged, otherwise 0.`;

export function preflightCommand(): Command {
  const command: Command = new Command('preflight')
    .description('Show what a configuration update, a chaincode definition or an upgrade of Fabric would do')
    .argument(
      '[files...]',
      'the update or modified configuration, then any signatures of it, and the original configuration, blocks or logs to read instead of the store',
    )
    .option('--channel <name>', 'the channel, if the file names none')
    .addOption(
      new Option(
        '--release <release>',
        'test a change of all nodes to this release of Fabric instead of an update',
      ).conflicts(['channel', 'channelID', 'name', 'version', 'sequence', 'probe']),
    )
    .option('--probe', 'try to connect to new endpoints')
    .option('--json', 'print the findings as JSON')
    .option('-C, --channelID <name>', 'same as --channel')
    .option('-n, --name <name>', 'test a definition of this chaincode instead of an update')
    .option('-v, --version <version>', 'version of the definition')
    .option('--sequence <number>', 'sequence of the definition', wholeNumber(0, 2 ** 31))
    .addOption(new Option('--signature-policy <policy>', 'endorsement policy').conflicts('channelConfigPolicy'))
    .option('--channel-config-policy <policy>', 'endorsement policy, as a path in the configuration')
    .option('--collections-config <file>', 'JSON file with the collections')
    .option('--init-required', 'the chaincode must be initialised')
    .option('-E, --endorsement-plugin <name>', 'endorsement plugin')
    .option('-V, --validation-plugin <name>', 'validation plugin');
  CONNECTION_FLAGS.split(' ').forEach((flag) => command.addOption(new Option(`${flag} [value]`).hideHelp()));
  const keys = [...STORE_OPTIONS, ...SOURCE_OPTIONS, 'logLevel'] as const;
  return addOptions(command, keys)
    .addHelpText('after', HELP)
    .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : FAILED))
    .action(async (files: string[]) => {
      const { runPreflight } = await import('../preflight/preflightRun.ts');
      await runPreflight(command, keys, files).catch((error: unknown) => {
        throw new CommandFailure(FAILED, error);
      });
    });
}
