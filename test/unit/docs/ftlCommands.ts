import { Command, CommanderError } from 'commander';
import { loadCommands } from '#app/cli/commandGroups.ts';

const COMMANDS = await loadCommands();
const [STRICT, LENIENT] = [await parserOf(false), await parserOf(true)];

/** Every long option of any command. */
export const FTL_FLAGS: ReadonlySet<string> = new Set(COMMANDS.flatMap(flagsOf));

function flagsOf({ options, commands }: Command): string[] {
  return options.map(({ long }) => long ?? '').concat(commands.flatMap(flagsOf));
}

/** The names of the commands that have an option, such as `user token list`. */
export function commandsWithOption(flag: string): string[] {
  const namesOf = (command: Command): string[] => [
    ...(command.options.some(({ long }) => long === flag) ? [command.name()] : []),
    ...command.commands.flatMap(namesOf).map((name) => `${command.name()} ${name}`),
  ];
  return COMMANDS.flatMap(namesOf);
}

/** A program that parses arguments as `ftl` does, and runs nothing. Commander resets it before each parse. */
async function parserOf(lenient: boolean): Promise<Command> {
  const program = new Command('ftl').version('0.0.0');
  for (const command of await loadCommands()) {
    program.addCommand(command);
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
  return program;
}

/**
 * Returns the reason why `ftl` would refuse these arguments, or null if it accepts them. Nothing is run.
 * @param lenient whether arguments may be missing, as when a sentence names a command
 */
export function refusalOf(args: readonly string[], lenient: boolean): string | null {
  try {
    (lenient ? LENIENT : STRICT).parse([...args], { from: 'user' });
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
