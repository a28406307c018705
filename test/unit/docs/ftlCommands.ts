import { Command, CommanderError } from 'commander';
import { assetsCommand } from '#app/cli/commands/assets.ts';
import { auditTrailCommand } from '#app/cli/commands/auditTrail.ts';
import { completionCommand } from '#app/cli/commands/completion.ts';
import { doctorCommand } from '#app/cli/commands/doctor.ts';
import { evidenceCommand } from '#app/cli/commands/evidence.ts';
import { explainCommand } from '#app/cli/commands/explain.ts';
import { fabcoinCommand } from '#app/cli/commands/fabcoin.ts';
import { identityCommand } from '#app/cli/commands/identity.ts';
import { importCommand } from '#app/cli/commands/import.ts';
import { inboxCommand } from '#app/cli/commands/inbox.ts';
import { incidentsCommand } from '#app/cli/commands/incidents.ts';
import { keyCommand } from '#app/cli/commands/key.ts';
import { eventsCommand } from '#app/cli/commands/events.ts';
import { stateCommand } from '#app/cli/commands/state.ts';
import { purgesCommand } from '#app/cli/commands/purges.ts';
import { ledgerCommand } from '#app/cli/commands/ledger.ts';
import { mcpCommand } from '#app/cli/commands/mcp.ts';
import { networkCommand } from '#app/cli/commands/network.ts';
import { ordererCommand } from '#app/cli/commands/orderer.ts';
import { peerCommand } from '#app/cli/commands/peer.ts';
import { preflightCommand } from '#app/cli/commands/preflight.ts';
import { replayCommand } from '#app/cli/commands/replay.ts';
import { reportCommand } from '#app/cli/commands/report.ts';
import { silenceCommand } from '#app/cli/commands/silence.ts';
import { collectCommand, serveCommand, startCommand } from '#app/cli/commands/start.ts';
import { statusCommand } from '#app/cli/commands/status.ts';
import { storeCommand } from '#app/cli/commands/store.ts';
import { traceCommand } from '#app/cli/commands/trace.ts';
import { tracesCommand } from '#app/cli/commands/traces.ts';
import { userCommand } from '#app/cli/commands/user.ts';

const COMMANDS = [
  assetsCommand,
  auditTrailCommand,
  collectCommand,
  completionCommand,
  doctorCommand,
  evidenceCommand,
  replayCommand,
  explainCommand,
  fabcoinCommand,
  identityCommand,
  importCommand,
  inboxCommand,
  incidentsCommand,
  keyCommand,
  stateCommand,
  eventsCommand,
  purgesCommand,
  ledgerCommand,
  mcpCommand,
  networkCommand,
  ordererCommand,
  peerCommand,
  preflightCommand,
  reportCommand,
  serveCommand,
  silenceCommand,
  startCommand,
  statusCommand,
  storeCommand,
  traceCommand,
  tracesCommand,
  userCommand,
];

/** Every long option of any command. */
export const FTL_FLAGS: ReadonlySet<string> = new Set(COMMANDS.flatMap((make) => flagsOf(make())));

function flagsOf({ options, commands }: Command): string[] {
  return options.map(({ long }) => long ?? '').concat(commands.flatMap(flagsOf));
}

/** The names of the commands that have an option, such as `user token list`. */
export function commandsWithOption(flag: string): string[] {
  const namesOf = (command: Command): string[] => [
    ...(command.options.some(({ long }) => long === flag) ? [command.name()] : []),
    ...command.commands.flatMap(namesOf).map((name) => `${command.name()} ${name}`),
  ];
  return COMMANDS.flatMap((make) => namesOf(make()));
}

/**
 * Returns the reason why `ftl` would refuse these arguments, or null if it accepts them. Nothing is run.
 * @param lenient whether arguments may be missing, as when a sentence names a command
 */
export function refusalOf(args: readonly string[], lenient: boolean): string | null {
  const program = new Command('ftl');
  for (const make of COMMANDS) {
    program.addCommand(make());
  }
  const all = (command: Command): void => {
    command.exitOverride().configureOutput({ writeErr: () => {}, writeOut: () => {} });
    // Only argument parsing is tested here, not the command's action or the checks before it.
    command.action(() => {});
    if (lenient) {
      command.allowExcessArguments();
    }
    command.commands.forEach((one) => all(one));
  };
  program.commands.forEach((one) => all(one));
  program.exitOverride().configureOutput({ writeErr: () => {}, writeOut: () => {} });
  try {
    program.parse([...args], { from: 'user' });
    return null;
  } catch (error) {
    if (!(error instanceof CommanderError)) {
      throw error;
    }
    const isFine = ['commander.helpDisplayed', 'commander.help', 'commander.version'].includes(error.code);
    const isMissing = lenient && /^commander\.(?:missing|optionMissing)/.test(error.code);
    return isFine || isMissing ? null : error.message;
  }
}
