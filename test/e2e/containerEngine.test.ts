import { once } from 'node:events';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createNetwork } from '#localnet/createNetwork.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { NodeProcess } from '../kit/processes/nodeProcess.ts';
import { needs } from '../kit/setup/needs.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const LAYOUT = JSON.stringify({
  organizations: [
    { name: 'Orderer', orderers: [{ port: 0, adminPort: 0, operationsPort: 0 }] },
    { name: 'Org1', peers: [{ port: 0, chaincodePort: 0, operationsPort: 0 }] },
  ],
  chaincodes: [{ name: 'assets', port: 0 }],
});

it(
  'starts a peer whose container engine is down, and reports it as unhealthy until the engine responds',
  needs('posix'),
  async () => {
    using temporary = temporaryFolder();
    const folder = new NetworkFolder(join(temporary.path, 'network'));
    const [peer] = (await createNetwork(folder.path, LAYOUT)).organizations.flatMap(({ peers }) => peers);
    const socket = join(temporary.path, 'engine.sock');
    const node = new NodeProcess(['peer', 'node', 'start'], {
      FABRIC_CFG_PATH: folder.node(peer?.host ?? '').folder,
      CORE_VM_ENDPOINT: `unix://${socket}`,
    });
    const health = async (): Promise<unknown> =>
      (await fetch(`http://127.0.0.1:${peer?.operationsPort}/healthz`)).json();
    try {
      await node.says(/^peer .* is ready$/);
      await node.says(/^container engine is unavailable$/);
      expect(await health()).toMatchObject({
        failed_checks: [{ component: 'docker', reason: expect.stringMatching(/^failed to ping.*Start the engine/) }],
      });
      await using engine = createServer((_, response) => response.setHeader('Connection', 'close').end('OK'));
      await once(engine.listen(socket), 'listening');
      await expect.poll(health).toMatchObject({ status: 'OK' });
    } finally {
      expect(await node.stop()).toMatchObject({ status: 0 });
    }
  },
);
