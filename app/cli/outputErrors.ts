import type { Command } from 'commander';

/** Commands that only print a result. If their output is closed, they have nothing left to do. */
const ANSWERING: readonly string[] = [
  'inbox',
  'incidents',
  'trace',
  'traces',
  'state',
  'assets',
  'doctor',
  'completion',
  'ledger show',
  'ledger verify',
  'network status',
  'network logs',
  'network chaos status',
];

/** Handles errors of standard output and standard error. A command that does more than print a result continues. */
export function handleOutputErrors(program: Command): void {
  let answers = true;
  program.hook('preAction', (_program, command) => {
    const path = pathOf(command);
    answers = ANSWERING.some((one) => path === one || path.startsWith(`${one} `));
  });
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (!answers) {
      return;
    }
    // For example, `ftl traces | head`. The reader has read enough.
    if (error.code === 'EPIPE') {
      process.exit(0);
    }
    process.stderr.write(`ftl: cannot write to standard output: ${error.message}\n`);
    process.exit(1);
  });
  process.stderr.on('error', () => {});
}

/** Returns the names of the command and its parents, without the program's name. */
function pathOf(command: Command): string {
  const { parent } = command;
  if (parent === null) {
    return '';
  }
  return `${pathOf(parent)} ${command.name()}`.trimStart();
}
