import { Client, StreamableHTTPClientTransport, type Transport } from '@modelcontextprotocol/client';
import { TOOLS } from '#server/mcp/mcpServer.ts';
import { requiredIn } from './everyCall.ts';

export const TOOL_NAMES = Object.keys(TOOLS);

/** The known values that a tool requires, so that a new tool is covered automatically. */
export function requiredInput(name: string, known: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const { inputSchema } = TOOLS[name as keyof typeof TOOLS];
  return Object.fromEntries(requiredIn(inputSchema).map((field) => [field, known[field]]));
}

/** `legacy` is the protocol of 2025, which begins with a handshake. `auto` selects the newest revision. */
type Negotiation = 'legacy' | 'auto';

/** Connects the official client. */
export async function mcpClient(transport: Transport, mode: Negotiation): Promise<Client & AsyncDisposable> {
  const client = new Client({ name: 'test', version: '1' }, { versionNegotiation: { mode } });
  await client.connect(transport);
  return Object.assign(client, { [Symbol.asyncDispose]: () => client.close() });
}

export const mcpOverHttp = (url: string, headers: Record<string, string> = {}, mode: Negotiation = 'auto') =>
  mcpClient(new StreamableHTTPClientTransport(new URL(url), { requestInit: { headers } }), mode);

type QuotedData = Record<string, unknown> & { readonly items: readonly Record<string, unknown>[] };

export async function callTool(client: Client, name: string, input: object = {}) {
  const { content, isError = false } = await client.callTool({ name, arguments: { ...input } });
  const text = content.map((part) => (part.type === 'text' ? part.text : '')).join('');
  return { text, isError, data: (JSON.parse(text) as { quotedData: QuotedData }).quotedData };
}
