import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { expect, it } from 'vitest';
import { openStore } from '#store/openStore.ts';
import { BIN } from '#test/kit/processes/ftlProcess.ts';
import { storeIn } from '#test/kit/processes/importedStore.ts';
import { callTool, mcpClient } from '#test/kit/server/mcpClient.ts';
import { CHAINCODE_TEXT, REFUSED_CALLS, refusedCalls } from '#test/kit/server/refusedCalls.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

it("ftl mcp quotes a chaincode's error only with --show-contents", async () => {
  using folder = temporaryFolder();
  const store = await openStore(storeIn(folder.path));
  await store.append(refusedCalls(0, []));
  await store.close();
  const traceWith = async (...flags: string[]) => {
    const args = [BIN, 'mcp', '--store', storeIn(folder.path), ...flags];
    const transport = new StdioClientTransport({ command: process.execPath, args, cwd: folder.path });
    await using client = await mcpClient(transport, 'legacy');
    return (await callTool(client, 'get_trace', { txId: REFUSED_CALLS[0] })).text;
  };
  expect(await traceWith('--show-contents')).toMatch(CHAINCODE_TEXT);
  const hidden = await traceWith();
  expect(hidden).toContain('status 500');
  expect(hidden).not.toMatch(CHAINCODE_TEXT);
});
