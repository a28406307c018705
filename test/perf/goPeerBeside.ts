import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { killNode } from '#localnet/chaos/disturbNode.ts';
import type { PeerLayout } from '#localnet/layout.ts';
import { completeForGo } from '../interop/goPeerConfig.ts';
import { goEnvironment, type GoTools } from '../interop/goTools.ts';
import { until } from '../interop/until.ts';
import { CHANNEL, type ForeignPeer, type RolesUnderLoad } from '../kit/processes/rolesUnderLoad.ts';

/** Replaces the last peer of Org2 by a Go peer with an empty ledger. It validates every block, and endorses nothing. */
export async function startGoPeer(
  tools: GoTools,
  { folder, connections }: RolesUnderLoad,
): Promise<ForeignPeer & AsyncDisposable> {
  const organization = connections.organization('Org2');
  const { host, port } = organization.peers.at(-1) as PeerLayout;
  const [node, own] = [folder.node(host), folder.organization(organization)];
  await killNode({ name: host, pid: node.pid });
  rmSync(node.data, { recursive: true });
  completeForGo(node.folder);
  const log = openSync(node.log, 'a');
  const child = spawn(tools.path('peer'), ['node', 'start'], {
    cwd: node.folder,
    env: goEnvironment({ FABRIC_CFG_PATH: node.folder, CORE_PEER_GOSSIP_PVTDATA_PULLRETRYTHRESHOLD: '2s' }),
    stdio: ['ignore', log, log],
  });
  closeSync(log);
  const ended = once(child, 'exit');
  await using stack = new AsyncDisposableStack();
  stack.defer(async () => {
    child.kill('SIGKILL');
    await ended;
  });
  const asAdmin = (...args: readonly string[]) =>
    tools.run('peer', args, { FABRIC_CFG_PATH: node.folder, CORE_PEER_MSPCONFIGPATH: own.user('Admin').msp });
  await until('the Go peer answers', async () => (await asAdmin('channel', 'list')).status === 0);
  await asAdmin('channel', 'join', '-b', folder.genesisBlock(CHANNEL));
  const running = stack.move();
  return {
    host,
    async snapshot(height) {
      const peer = ['--peerAddress', `127.0.0.1:${port}`, '--tlsRootCertFile', own.tlsCaCertificate];
      await asAdmin('snapshot', 'submitrequest', '-c', CHANNEL, ...peer);
      const file = join(node.data, 'snapshots/completed', CHANNEL, `${height - 1}/_snapshot_additional_metadata.json`);
      await until('the Go peer has made its snapshot', () => readFileSync(file).length > 0);
      return JSON.parse(readFileSync(file, 'utf8')) as Awaited<ReturnType<ForeignPeer['snapshot']>>;
    },
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  };
}
