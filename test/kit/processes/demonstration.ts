import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runFtl } from './ftlProcess.ts';

/** The default network, with ports that no other process can take between two starts. */
const LAYOUT = `organizations:
  - { name: Orderer, domain: example.com, orderers: [{ name: orderer, port: 0, adminPort: 0, operationsPort: 0 }] }
  - { name: Org1, peers: &peers [{ port: 0, chaincodePort: 0, operationsPort: 0 }, { port: 0, chaincodePort: 0, operationsPort: 0 }] }
  - { name: Org2, peers: *peers }
chaincodes: [{ name: assets, port: 0 }, { name: token, sample: token, port: 0 }, { name: goods, sample: goods, port: 0 }]
`;

/** Creates the demonstration's network on free ports, so that `ftl start` in this folder runs it. */
export async function createDemonstration(folder: string): Promise<void> {
  writeFileSync(join(folder, 'layout.yaml'), LAYOUT);
  await runFtl(['network', 'create', '--layout', 'layout.yaml'], { cwd: folder });
}
