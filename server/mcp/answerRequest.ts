import { createMcpHandler } from '@modelcontextprotocol/server';
import type express from 'express';
import { readJson } from '../http/requestBody.ts';
import { type McpSession, mcpServer } from './mcpServer.ts';

/** Enough for the longest error message that the API explains, even if all its characters are escaped. */
const MAX_BYTES = 64 * 1024;
const NO_BATCHES = { jsonrpc: '2.0', id: null, error: { code: -32_600, message: 'Send one message per request.' } };

/** Keeps no sessions or streams, so each call is authorised by itself, and any replica can answer it. */
export async function answerRequest(request: express.Request, response: express.Response, session: McpSession) {
  const parsedBody = await readJson(request, MAX_BYTES);
  // A batch would count as one request in the rate limits and in the audit trail.
  if (Array.isArray(parsedBody)) {
    response.status(400).json(NO_BATCHES);
    return;
  }
  const headers = Object.entries(request.headers).map(([name, value]): [string, string] => [name, String(value)]);
  const handler = createMcpHandler(() => mcpServer(session), { maxSubscriptions: 0 });
  const answer = await handler.fetch(new Request('http://localhost/mcp', { method: 'POST', headers }), { parsedBody });
  const body = await answer.text();
  response.status(answer.status).type(answer.headers.get('Content-Type') ?? 'text');
  response.set('Cache-Control', 'no-store').send(body);
}
