import { McpServer } from '@modelcontextprotocol/server';
import { completenessText } from '#trace/history/completenessText.ts';
import { english } from '#trace/texts/render.ts';
import { isBound } from '#trace/visibility.ts';
import { askerFor } from '../http/ask.ts';
import { completenessFor } from '../http/completeFrom.ts';
import type { Principal } from '../http/principal.ts';
import { type ApiProblem, problemDocument } from '../http/problems.ts';
import { getStatus } from '../incidents/statusRoute.ts';
import { ASSET_TOOLS } from './assetTools.ts';
import { CASE_TOOLS } from './caseTools.ts';
import { DASHBOARD_TOOLS } from './dashboardTools.ts';
import { NETWORK_TOOLS } from './networkTools.ts';
import { NOTICE, quotedAnswer } from './quotedAnswer.ts';
import { omit, type ToolContext } from './tool.ts';
import { LINEAGE_TOOLS } from './lineageTools.ts';
import { STATE_TOOLS } from './stateTools.ts';
import { TABLE_TOOLS } from './tableTools.ts';
import { TRANSACTION_TOOLS } from './transactionTools.ts';

const INSTRUCTIONS = `FTL traces the transactions of a Hyperledger Fabric network and diagnoses its faults. All tools are read-only.
Pass on FTL's certainty: only an "established" cause is proven. The state "unknown" is neither success nor failure, and a null creator or function is unknown or hidden. The field "application" is only the claim of a client.
Amounts are exact, unless "omissions" says why an answer is incomplete. An empty answer with omissions means "cannot tell", not "none".
Give people the links. Times are in UTC, and fields that end in Us are microseconds. Empty lists are omitted. ${NOTICE}`;

export const TOOLS = {
  ...NETWORK_TOOLS,
  ...TRANSACTION_TOOLS,
  ...STATE_TOOLS,
  ...TABLE_TOOLS,
  ...CASE_TOOLS,
  ...LINEAGE_TOOLS,
  ...ASSET_TOOLS,
  ...DASHBOARD_TOOLS,
};
const READ_ONLY = { readOnlyHint: true, destructiveHint: false, idempotentHint: true, openWorldHint: false };

/** What differs between the transports. */
export interface McpSession {
  readonly version: string;
  readonly principal: Principal;
  /** The address of the network's pages, without a slash at the end. */
  readonly pageUrl: string;
  /** Runs one call of a tool on the network as the principal sees it. */
  run(use: (context: ToolContext) => Promise<object>, call: { name: string; input: object }): Promise<object>;
  /** Logs an error, and returns what the client may learn about it. */
  report(error: unknown): ApiProblem;
}

export function mcpServer(session: McpSession): McpServer {
  const { version, principal, pageUrl } = session;
  const capabilities = { tools: { listChanged: false } };
  const server = new McpServer({ name: 'ftl', version }, { instructions: INSTRUCTIONS, capabilities });
  const contentOf = (answer: object) => [{ type: 'text' as const, text: quotedAnswer(answer, pageUrl) }];
  for (const [name, { description, inputSchema, answer }] of Object.entries(TOOLS)) {
    const definition = { description: `${description} Read-only.`, inputSchema, annotations: READ_ONLY };
    server.registerTool(name, definition, async (input) => {
      const use = async (context: ToolContext) => ({
        caveats: await caveatsOf(context, principal),
        ...(await answer(input, askerFor(principal, context))),
      });
      try {
        return { content: contentOf(await session.run(use, { name, input })) };
      } catch (error) {
        return { isError: true, content: contentOf(omit(problemDocument(session.report(error)), 'type', 'issues')) };
      }
    });
  }
  return server;
}

/** Says why an answer may cover only a part of the network, as the frame of the pages does. */
async function caveatsOf(context: ToolContext, { visibility }: Principal): Promise<string[]> {
  const completeness = await completenessFor(getStatus, context);
  return [
    ...(completeness === null ? [] : [english(completenessText(completeness))]),
    ...(isBound(visibility) ? ['This account sees only some organisations or channels.'] : []),
  ];
}
