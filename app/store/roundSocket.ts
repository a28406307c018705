import { lstatSync } from 'node:fs';
import type { Logger } from 'pino';
import type { Options } from '#app/config/options.ts';
import type { Rounds } from '#base/round.ts';
import { onTicks, ROUND_MS } from '#base/ticks.ts';
import { tryOr } from '#base/tryOr.ts';
import { answerOnSocket, askSocket, socketBeside } from './storeSocket.ts';

/** A server that hangs must not hold up a command for longer. */
const PATIENCE_MS = { greeting: 500, answer: 500 };

/** The socket on which other processes that read an SQLite store ask its `ftl start` for a round. */
const roundSocketOf = (options: Pick<Options, 'store'>): string | null => socketBeside(options, 'round');

/**
 * Lets other processes ask for rounds. Every user who can reach the socket may do so, because the answer is empty and rounds are limited.
 *
 * A later server on the same store takes the socket's path, and whichever of the two stops first deletes it. So the path is checked
 * regularly, and the socket is made again if it is missing.
 * @param onReachable told whether requests reach this process. Never called if the store cannot have a socket.
 * @returns a function that closes the socket
 */
export function answerRoundRequests(
  options: Pick<Options, 'store'>,
  round: Rounds,
  logger: Pick<Logger, 'debug'>,
  onReachable: (isReachable: boolean) => void,
): () => void {
  const path = roundSocketOf(options);
  if (path === null) {
    return () => {};
  }
  const report = (err: unknown): void => logger.debug({ err, path }, 'failed to answer a request for a round');
  const answer = () => round.request().then(() => null);
  const inodeAtPath = () => tryOr(() => lstatSync(path, { bigint: true }).ino, null);
  let ownInode: bigint | null = null;
  const listen = () =>
    answerOnSocket({ path, writableAll: true }, answer, report, () => {
      ownInode = inodeAtPath();
      onReachable(ownInode !== null);
    });
  let close = listen();
  const checks = onTicks(ROUND_MS, () => {
    const inode = inodeAtPath();
    if (ownInode !== null && inode !== ownInode) {
      ownInode = null;
      onReachable(false);
    }
    if (inode === null) {
      close();
      close = listen();
    }
  });
  return () => {
    checks.cancel();
    close();
  };
}

/** Asks the `ftl start` of this store for a round, if one is running. Never rejects. */
export async function requestRound(options: Pick<Options, 'store'>): Promise<void> {
  const path = roundSocketOf(options);
  if (path !== null) {
    await askSocket(path, PATIENCE_MS);
  }
}
