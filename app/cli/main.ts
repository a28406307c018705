import { causeChain } from '#base/causeChain.ts';
import { EncodingError } from '#base/decodeText.ts';
import { noRoomReason } from '#base/noRoom.ts';
import { Command } from 'commander';
import { chartValues } from '#app/config/chartValues.ts';
import { ConfigError } from '#app/config/loadOptions.ts';
import { isAboutService, loadCommands, MANAGING } from './commandGroups.ts';
import { CommandFailure } from './commandFailure.ts';
import { handleOutputErrors } from './outputErrors.ts';
import { terminalLines } from '#base/terminalText.ts';
import { nameOptions, withOptionNames } from '#trace/texts/optionNames.ts';
import { FTL_VERSION } from '#app/version.ts';

/** Parses the arguments and runs the command; returns the exit status. */
export async function main(argv: readonly string[]): Promise<number> {
  const program = new Command('ftl')
    .description('Trace every transaction through a Hyperledger Fabric network')
    .version(FTL_VERSION)
    // This command has its own --version and -V, like Fabric's `peer`.
    .enablePositionalOptions(argv[0] === 'preflight')
    .commandsGroup(MANAGING)
    .helpCommand(true)
    // The arguments of the commands would take half of each line.
    .configureHelp({ subcommandTerm: (command) => command.name() })
    .showHelpAfterError('(add --help for the options and examples)')
    .addHelpText(
      'after',
      '\nTo get started, run `ftl start`. It runs a network on this machine and traces it. `ftl COMMAND --help` shows examples.',
    );
  handleOutputErrors(program);
  nameOptions(isAboutService(argv[0]) ? chartValues() : undefined);
  for (const command of await loadCommands(argv[0])) {
    program.addCommand(command);
  }
  try {
    await program.parseAsync(argv, { from: 'user' });
    return Number(process.exitCode ?? 0);
  } catch (error) {
    const failure = error instanceof CommandFailure ? error : new CommandFailure(1, error);
    const message = await explain(failure.cause);
    process.stderr.write(`ftl: ${terminalLines(argv[0] === 'start' ? withOptionNames(message) : message)}\n`);
    return failure.exitStatus;
  }
}

/** Errors that a user can act on are printed as one sentence. Any other error is a defect of FTL and is printed with its stack. */
async function explain(error: unknown): Promise<string> {
  if (error instanceof ConfigError) {
    return error.message + (await describeFile(error));
  }
  if (error instanceof Error && 'code' in error) {
    const noRoom = 'syscall' in error ? noRoomReason(error) : null;
    if (noRoom !== null) {
      return `Cannot write: ${noRoom} (${error.message}). Free some space (\`df -h\` and \`df -i\` show it), or write to another disk.`;
    }
    return error.message + writableFolderAdvice(error);
  }
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}

/** Advice for a folder that the system does not allow to be created. */
function writableFolderAdvice(error: Error): string {
  for (const cause of causeChain(error)) {
    const { code = '', syscall } = cause as NodeJS.ErrnoException;
    if (syscall === 'mkdir' && ['EACCES', 'EPERM', 'EROFS'].includes(code)) {
      return `${error.message.endsWith('.') ? '' : '.'} Run ftl in a folder where you have write permission, or specify one (see --help).`;
    }
  }
  return '';
}

/** Describes a file that was passed to the wrong option. */
async function describeFile({ file, cause }: ConfigError): Promise<string> {
  if (file === undefined) {
    return '';
  }
  const { recogniseFile } = await import('#collector/sources/recogniseFile.ts');
  const { FILE_KINDS } = await import('#collector/files/fileKinds.ts');
  const found = await recogniseFile(file).catch(() => null);
  if (found?.kind === 'other') {
    // Text in a regional encoding looks like binary data, and its error already names the remedy.
    return cause instanceof EncodingError && found.other.what === FILE_KINDS.binary.what
      ? ''
      : ` The file is ${found.other.what}.`;
  }
  if (found?.kind === 'ledger') {
    return ' The file is a ledger file: pass it with --blocks.';
  }
  if (found?.kind === 'log' || found?.kind === 'block') {
    return ` The file is a ${found.kind}: pass it with --${found.kind}s.`;
  }
  return '';
}
