import { fstatSync } from 'node:fs';
import type { Options } from '#app/config/options.ts';
import { ContentsAccess, type ContentsContext, type Ledgers } from '#server/contents/contentsAccess.ts';
import type { Ask } from '#server/http/ask.ts';
import type { Principal } from '#server/http/principal.ts';
import { Journal, type JournalContext } from '#server/journal/journal.ts';
import { hasIndexChanged } from '#store/errors.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { withStore } from '../store/refreshedStore.ts';

/** A user who can open the store can read its contents anyway, so a command has that right. */
export const COMMAND_LINE: Principal = { name: 'command line', contents: true };

/** What a command gives the operations in place of a running server. */
export interface CommandContext extends JournalContext, ContentsContext {
  readonly store: TraceStore;
}

/** `context` is for work that no single answer can hold, such as printing all rows of a table. */
export type UseApi<T> = (ask: Ask<CommandContext>, context: CommandContext) => Promise<T>;

/** Opens the configured store, lets a command ask the API's operations about it, and closes it. */
export const withApi = <T>(options: Options, use: UseApi<T>): Promise<T> =>
  withStore(options, (store) => withApiOf(options, store, use));

/** Node counts the output only if it goes to a terminal or a pipe. */
const printedBytes = (): number => process.stdout.bytesWritten ?? fstatSync(1).size;

/** Like `withApi`, for a store that is open. Repeats `use` if a ledger index changes under it before it has printed anything. */
export async function withApiOf<T>(
  options: Options,
  store: TraceStore,
  use: UseApi<T>,
  principal = COMMAND_LINE,
): Promise<T> {
  await using ending = new AsyncDisposableStack();
  let ledgers: Promise<Ledgers> | undefined;
  // Most commands need no ledger index, and start faster without its modules.
  const openLedgers = () =>
    (ledgers ??= import('./commandLedgers.ts').then(({ CommandLedgers }) => ending.use(new CommandLedgers(options))));
  const contents = new ContentsAccess(principal, null, openLedgers);
  const context = { store, journal: new Journal(store), contents };
  // A command that uses only the context starts faster without the modules that run operations.
  const ask: Ask<CommandContext> = async (operation, input) =>
    (await import('#server/http/ask.ts')).askerFor(principal, context)(operation, input);
  const attempt = () => use(ask, context);
  const printed = printedBytes();
  try {
    return await attempt();
  } catch (error) {
    // The second attempt builds a damaged index again, or waits until retention has left it.
    if (!hasIndexChanged(error) || printedBytes() !== printed) {
      throw error;
    }
    return await attempt();
  }
}
