import { Command, InvalidArgumentError } from 'commander';
import { readMoment } from '#base/timeZone.ts';
import { INCIDENT_KIND_NAMES } from '#diagnosis/incidents/kinds.ts';
import { isoSpelling } from '#trace/search/writtenDates.ts';
import { addOptions, STORE_OPTIONS } from '../commandOptions.ts';
import { OptionWithValues } from '../completion/optionWithValues.ts';

const runs = () => import('../silenceRuns.ts');
const several = (text: string, earlier: readonly string[] = []) => [...earlier, ...text.split(',')];

export function silenceCommand(): Command {
  return new Command('silence')
    .description('Stop notifications for a time, now or in a maintenance window')
    .addCommand(listCommand())
    .addCommand(addCommand())
    .addCommand(endCommand());
}

function listCommand(): Command {
  const command = new Command('list')
    .description('List the active and scheduled silences')
    .option('--all', 'also those that have ended')
    .option('--json', 'print one JSON object per line');
  return addOptions(command, STORE_OPTIONS).action(async () => (await runs()).listSilences(command));
}

function addCommand(): Command {
  const kind = new OptionWithValues('--kind <kind>', 'incidents of this kind, such as node_down', INCIDENT_KIND_NAMES);
  const command = new Command('add')
    .description('Add a silence and print its ID')
    .option('--incident <id>', 'this incident', several)
    .option('--node <name>', 'incidents with no other node at fault', several)
    .option('--organization <msp>', 'incidents with only its nodes at fault', several)
    .option('--channel <name>', 'incidents of this channel, but not those of a whole node', several)
    .addOption(kind.argParser(several))
    .option('--rule <id>', 'the alert of this own rule', several)
    .option('--all', 'all incidents and own rules')
    .option('--duration <time>', 'how long it lasts, such as 30min, 2h or 7d')
    .option('--from <time>', 'a later start: a date or a time in ISO 8601, by default in the local zone', time('start'))
    .option('--to <time>', 'the end, instead of --duration', time('end'));
  return addOptions(withDecision(command), [...STORE_OPTIONS, 'accounts', 'rules'])
    .addHelpText(
      'after',
      `
Examples:
  ftl silence add --node peer0.org1.example.com --duration 2h --note "New disk"
  ftl silence add --all --from 2027-03-06T22:00 --duration 4h --note Upgrade

All conditions must match. Each takes several values, repeated or with commas.
A running FTL applies the silence within seconds. The verdict of \`ftl status\` does not change.`,
    )
    .action(async () => (await runs()).addSilence(command));
}

function endCommand(): Command {
  const command = new Command('end')
    .description('End a silence now, or cancel a maintenance window')
    .argument('<id>', 'see `ftl silence list`');
  return addOptions(withDecision(command), [...STORE_OPTIONS, 'accounts']).action(async (id: string) =>
    (await runs()).endSilence(command, id),
  );
}

const withDecision = (command: Command): Command =>
  command
    .option('--note <text>', 'the reason')
    .option('--by <name>', 'who decides (default: the user of this machine)');

/** Other commands read `2h` as two hours ago, which cannot be meant here. */
const time = (edge: 'start' | 'end') => (text: string) => {
  const millis = readMoment(isoSpelling(text), new Intl.DateTimeFormat().resolvedOptions().timeZone, edge);
  if (millis === null) {
    throw new InvalidArgumentError('Write a date and time such as 2027-03-06T22:00.');
  }
  return new Date(millis).toISOString();
};
