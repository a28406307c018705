import { lstatSync, rmSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import type { Options } from '#app/config/options.ts';
import { FTL_VERSION } from '#app/version.ts';
import { tryOr } from '#base/tryOr.ts';
import { sqliteFileOf } from './configuredStore.ts';

/** The limit of macOS, which is a little lower than that of Linux. */
const MAX_PATH_BYTES = 103;
/** Another release may give another answer from the same evidence. */
const GREETING = `${FTL_VERSION}\n`;

/**
 * The path of a Unix socket on which the server of an SQLite store answers commands. It is beside the store, so that a command finds it
 * without options, and the permissions of files apply. Null if the store cannot have a socket.
 */
export function socketBeside(options: Pick<Options, 'store'>, extension: string): string | null {
  const file = sqliteFileOf(options) ?? ':memory:';
  const path = `${file}.${extension}`;
  return file === ':memory:' || process.platform === 'win32' || Buffer.byteLength(path) > MAX_PATH_BYTES ? null : path;
}

/**
 * Calls `answer` for each connection, and sends its result. Nothing is read from a client.
 * @returns a function that closes the socket and removes its file
 */
export function answerOnSocket(
  socket: { readonly path: string; readonly writableAll?: boolean },
  answer: () => Promise<string | null>,
  report: (error: unknown) => void,
  onListening?: () => void,
): () => void {
  const clients = new Set<Socket>();
  const server = createServer({ pauseOnConnect: true }, (client) => {
    clients.add(client);
    client.on('error', report).on('close', () => clients.delete(client));
    client.write(GREETING);
    void answer()
      .then((text) => client.write(text ?? ''), report)
      .finally(() => client.destroySoon());
  });
  // A server that was killed has left its socket behind.
  tryOr(() => lstatSync(socket.path).isSocket() && rmSync(socket.path), undefined);
  try {
    server.on('error', report).listen(socket, onListening).unref();
  } catch (error) {
    // Node throws if the file system cannot change the permissions of a socket.
    report(error);
  }
  return () => {
    server.close();
    clients.forEach((client) => client.destroy());
  };
}

/**
 * The answer of the store's server. Null if no server of this release runs, or if it gives no answer in time.
 * @param patienceMs a server that hangs still accepts connections, so its greeting has a limit of its own
 */
export function askSocket(
  path: string,
  patienceMs: { readonly greeting: number; readonly answer: number },
): Promise<string | null> {
  const { promise, resolve } = Promise.withResolvers<string | null>();
  let received = '';
  const socket = connect({ path, timeout: patienceMs.greeting }).setEncoding('utf8');
  socket.on('data', (text: string) => {
    received += text;
    if (received.startsWith(GREETING)) {
      socket.setTimeout(patienceMs.answer);
    } else {
      socket.destroy();
    }
  });
  socket.on('end', () => resolve(received.slice(GREETING.length) || null));
  socket.on('timeout', () => socket.destroy());
  socket.on('error', () => resolve(null)).on('close', () => resolve(null));
  return promise;
}
