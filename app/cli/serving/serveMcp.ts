import { finished } from 'node:stream/promises';
import { serveStdio } from '@modelcontextprotocol/server/stdio';
import pLimit from 'p-limit';
import { pino } from 'pino';
import type { Options } from '#app/config/options.ts';
import { isSharedStore } from '#app/store/configuredStore.ts';
import { ledgerOptions } from '#app/store/ledgerOptions.ts';
import { FTL_VERSION } from '#app/version.ts';
import { loggedProblem } from '#server/asProblem.ts';
import { ContentsAccess } from '#server/contents/contentsAccess.ts';
import { type McpSession, mcpServer } from '#server/mcp/mcpServer.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { withoutChaincodeText } from '#store/visible/withoutChaincodeText.ts';
import { withApiOf } from '../api/withApi.ts';
import { rulesOfStore } from '../status/rulesOfStore.ts';
import { askStore } from '../store/refreshedStore.ts';

/** Serves until standard input ends. Each call opens the store again, so that it sees new records and a replaced store. */
export async function serveMcp(options: Options, showsContents: boolean): Promise<void> {
  // A wrong store or mapping fails at the start, where assistants show the error to their user.
  const indexOptions = ledgerOptions(options);
  await askStore(options, (store) => store.revision());
  const logger = pino(process.stderr);
  const principal = { name: 'assistant', contents: showsContents, isAnonymous: true } as const;
  // Without a data folder, the indexes of Elasticsearch have no files, so they stay open between the calls.
  const kept = isSharedStore(options) ? new LedgerIndexes(indexOptions) : null;
  const ofKept = kept && { contents: new ContentsAccess(principal, null, () => kept) };
  const inTurn = pLimit(1);
  const session: McpSession = {
    version: FTL_VERSION,
    principal,
    pageUrl: options.publicUrl.replace(/\/+$/, '') || `http://127.0.0.1:${options.port}`,
    run: (use) =>
      inTurn(() =>
        askStore(options, (store) =>
          withApiOf(
            options,
            showsContents ? store : withoutChaincodeText(store),
            (_, opened) => {
              const context = { ...opened, ...ofKept };
              return use({ ...context, rules: rulesOfStore(options, context) });
            },
            principal,
          ),
        ),
      ),
    report: (error) => loggedProblem(error, logger),
  };
  const server = serveStdio(() => mcpServer(session), { onerror: (error) => logger.warn(error.message) });
  await finished(process.stdin, { writable: false });
  await inTurn(() => server.close());
  kept?.close();
}
