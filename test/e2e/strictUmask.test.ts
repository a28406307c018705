import { chmodSync, globSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { needs } from '../kit/setup/needs.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const LAYOUT = `
organizations:
  - { name: Orderer, orderers: [{ port: 0, adminPort: 0, operationsPort: 0 }] }
  - { name: Org1, peers: [{ port: 0, chaincodePort: 0, operationsPort: 0 }] }
chaincodes:
  - { name: assets, run: peer }
`;

it(
  'builds and starts chaincode under umask 077, and keeps the ledger and the keys private',
  needs('posix'),
  async () => {
    const folder = temporaryFolder();
    const network = join(folder.path, 'data', 'network');
    onTestFinished(async () => {
      await runFtl(['network', 'down', '--dir', network]);
      folder.remove();
    });
    // When the tests run as root, chaincode runs as another user, who must be able to enter the folder.
    chmodSync(folder.path, 0o755);
    writeFileSync(join(folder.path, 'layout.yaml'), LAYOUT);

    const up = await runFtl(['network', 'up', '--dir', network, '--layout', 'layout.yaml'], {
      cwd: folder.path,
      umask: '077',
    });
    expect(up).toMatchObject({ status: 0, stderr: '' });
    const load = await runFtl(['network', 'load', '--dir', network, '--count', '1', '--mix', 'create', '--json']);
    expect(JSON.parse(load.stdout)).toMatchObject({ outcomes: { VALID: 1 } });

    const secrets = globSync(['**/blockfile_000000', '**/keystore/*'], { cwd: network });
    expect(secrets.length).toBeGreaterThan(2);
    expect(secrets.filter((file) => (statSync(join(network, file)).mode & 0o066) !== 0)).toEqual([]);
  },
);
