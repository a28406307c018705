import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { createNetwork } from '#localnet/createNetwork.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const LAYOUT = JSON.stringify({
  organizations: [
    {
      name: 'Orderer',
      domain: 'example.com',
      orderers: [{ name: 'orderer', port: 0, adminPort: 0, operationsPort: 0 }],
    },
    { name: 'Org1', peers: [{ port: 0, chaincodePort: 0, operationsPort: 0 }] },
  ],
  channels: [{ name: 'mychannel' }],
  chaincodes: [],
});

const base = temporaryFolder();
const folder = join(base.path, 'network');
afterAll(async () => {
  await runFtl(['network', 'down', '--dir', folder]);
  base.remove();
});

it('judges a definition and an update against a running network, and sets the exit status', async () => {
  await createNetwork(folder, LAYOUT);
  expect((await runFtl(['network', 'up', '--dir', folder])).status).toBe(0);
  const network = new NetworkFolder(folder);
  const preflight = (...args: string[]) =>
    runFtl([
      'preflight',
      ...args,
      '--profile',
      `${network.connectionProfile('Org1')}.json`,
      '--wallet',
      network.cryptoConfig,
    ]);

  const definition = await preflight(
    ...'-C mychannel -n basic --version 1 --sequence 1 -V vscc --tls --json'.split(' '),
  );
  expect(definition.status, definition.stderr).toBe(0);
  expect(JSON.parse(definition.stdout)).toMatchObject({ acceptance: 'needs_signatures', isHarmful: false });

  const file = join(base.path, 'update.json');
  expect((await preflight(file)).status).toBe(2);
  const BatchTimeout = { version: 1, mod_policy: 'Admins', value: { timeout: '5m' } };
  const sets = {
    read_set: { groups: { Orderer: {} } },
    write_set: { groups: { Orderer: { values: { BatchTimeout } } } },
  };
  writeFileSync(file, JSON.stringify({ channel_id: 'mychannel', ...sets }));
  expect(await preflight(file, '--probe')).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('would be cut after'),
  });
});
