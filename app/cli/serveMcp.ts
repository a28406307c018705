import { finished } from 'node:stream/promises';
import { serveStdio } from '@modelcontextprotocol/server/stdio';
import pLimit from 'p-limit';
import { pino } from 'pino';
import type { Options } from '#app/config/options.ts';
import { FTL_VERSION } from '#app/version.ts';
import { loggedProblem } from '#server/asProblem.ts';
import { ContentsAccess } from '#server/contents/contentsAccess.ts';
import { Journal } from '#server/journal/journal.ts';
import { type McpSession, mcpServer } from '#server/mcp/mcpServer.ts';
import { askStore } from './refreshedStore.ts';

/** Serves until standard input ends. Each call opens the store again, so that it sees new records and a replaced store. */
export async function serveMcp(options: Options, showsContents: boolean): Promise<void> {
  // A wrong store fails at the start, where assistants show the error to their user.
  await askStore(options, (store) => store.revision());
  const logger = pino(process.stderr);
  const principal = { name: 'assistant', contents: showsContents };
  const contents = new ContentsAccess(principal, null, null);
  const inTurn = pLimit(1);
  const session: McpSession = {
    version: FTL_VERSION,
    principal,
    pageUrl: options.publicUrl.replace(/\/+$/, '') || `http://127.0.0.1:${options.port}`,
    run: (use) =>
      inTurn(() => askStore(options, (store) => use({ store, journal: new Journal(store), logger, contents }))),
    report: (error) => loggedProblem(error, logger),
  };
  const server = serveStdio(() => mcpServer(session), { onerror: (error) => logger.warn(error.message) });
  await finished(process.stdin, { writable: false });
  await inTurn(() => server.close());
}
