import type { Logger } from 'pino';
import type { Options } from '#app/config/options.ts';
import { answerOnSocket, askSocket, socketBeside } from './storeSocket.ts';

/** A derivation may take much longer than the greeting. */
const PATIENCE_MS = { greeting: 2000, answer: 15_000 };

/** The socket on which the server of an SQLite store derives incidents for commands. Null if the store cannot have a socket. */
export const derivationSocketOf = (options: Pick<Options, 'store'>): string | null => socketBeside(options, 'sock');

/**
 * Calls `derive` for each connection, and answers with its result.
 * @returns a function that closes the socket and removes its file
 */
export function answerDerivationRequests(
  path: string,
  derive: () => Promise<string | null>,
  logger: Pick<Logger, 'debug'>,
): () => void {
  // The debug level is enough, because a command without an answer derives the incidents itself.
  const report = (err: unknown): void => logger.debug({ err, path }, 'failed to derive incidents for a command');
  return answerOnSocket({ path }, derive, report);
}

/** The answer of the store's server. Null if no server of this release runs, or if it gives no answer in time. */
export const requestDerivation = (path: string): Promise<string | null> => askSocket(path, PATIENCE_MS);
