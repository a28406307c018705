import { lstatSync, rmSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import type { Logger } from 'pino';
import type { Options } from '#app/config/options.ts';
import { FTL_VERSION } from '#app/version.ts';
import { tryOr } from '#base/tryOr.ts';
import { sqliteFileOf } from './configuredStore.ts';

/** The limit of macOS, which is a little lower than that of Linux. */
const MAX_PATH_BYTES = 103;
/** Another release may derive other incidents from the same evidence. */
const GREETING = `${FTL_VERSION}\n`;
/** A server that hangs still accepts connections, so it gets only a short time to greet. Its derivation may take longer. */
const PATIENCE_MS = { greeting: 2000, answer: 15_000 };

/**
 * The Unix socket on which the server of an SQLite store derives incidents for commands. It is beside the store, so that a command finds it
 * without options, and the permissions of files apply. Null if the store cannot have a socket.
 */
export function derivationSocketOf(options: Pick<Options, 'store'>): string | null {
  const file = sqliteFileOf(options) ?? ':memory:';
  const path = `${file}.sock`;
  return file === ':memory:' || process.platform === 'win32' || Buffer.byteLength(path) > MAX_PATH_BYTES ? null : path;
}

/**
 * Calls `derive` for each connection, and answers with its result. Nothing is read from a client.
 * @returns a function that closes the socket and removes its file
 */
export function answerDerivationRequests(
  path: string,
  derive: () => Promise<string | null>,
  logger: Pick<Logger, 'debug'>,
): () => void {
  // The debug level is enough, because a command without an answer derives the incidents itself.
  const report = (err: unknown): void => logger.debug({ err, path }, 'failed to derive incidents for a command');
  const clients = new Set<Socket>();
  const server = createServer({ pauseOnConnect: true }, (client) => {
    clients.add(client);
    client.on('error', report).on('close', () => clients.delete(client));
    client.write(GREETING);
    void derive()
      .then((answer) => client.write(answer ?? ''), report)
      .finally(() => client.destroySoon());
  });
  // A server that was killed has left its socket behind.
  tryOr(() => lstatSync(path).isSocket() && rmSync(path), undefined);
  server.on('error', report).listen({ path }).unref();
  return () => {
    server.close();
    clients.forEach((client) => client.destroy());
  };
}

/** The answer of the store's server. Null if no server of this release runs, or if it gives no answer in time. */
export function requestDerivation(path: string): Promise<string | null> {
  const { promise, resolve } = Promise.withResolvers<string | null>();
  let received = '';
  const socket = connect({ path, timeout: PATIENCE_MS.greeting }).setEncoding('utf8');
  socket.on('data', (text: string) => {
    received += text;
    if (received.startsWith(GREETING)) {
      socket.setTimeout(PATIENCE_MS.answer);
    } else {
      socket.destroy();
    }
  });
  socket.on('end', () => resolve(received.slice(GREETING.length) || null));
  socket.on('timeout', () => socket.destroy());
  socket.on('error', () => resolve(null)).on('close', () => resolve(null));
  return promise;
}
