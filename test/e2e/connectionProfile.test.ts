import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import { createNetwork } from '#localnet/createNetwork.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { CHANNEL_POLL_TRACEPARENT } from '#trace/record/channelPoll.ts';
import { followProfile } from '../kit/processes/followProfile.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const PEER = { port: 0, chaincodePort: 0, operationsPort: 0 };
const LAYOUT = JSON.stringify({
  organizations: [
    {
      name: 'Orderer',
      domain: 'example.com',
      orderers: [{ name: 'orderer', port: 0, adminPort: 0, operationsPort: 0 }],
    },
    { name: 'Org1', peers: [PEER] },
    { name: 'Org2', peers: [PEER] },
  ],
  channels: [{ name: 'mychannel' }, { name: 'second' }],
  chaincodes: [],
});

const base = temporaryFolder();
const folder = new NetworkFolder(join(base.path, 'network'));
afterAll(async () => {
  await runFtl(['network', 'down', '--dir', folder.path]);
  base.remove();
});

async function up(layout: string): Promise<void> {
  writeFileSync(folder.layout, layout);
  const { status, stderr } = await runFtl(['network', 'up', '--dir', folder.path]);
  expect(status, stderr).toBe(0);
}

it("finds a channel added later and another organisation's peer from a profile, and does not trace FTL's own requests", async () => {
  await createNetwork(folder.path, LAYOUT);
  const whole = readFileSync(folder.layout, 'utf8');
  const first = parseDocument(whole);
  first.deleteIn(['channels', 1]);
  await up(first.toString());
  const { records } = folder.node('peer0.org1.example.com');

  const traced = await followProfile(folder, records, () => up(whole), 1);

  const polls = readFileSync(records, 'utf8')
    .split('\n')
    .filter((line) => line.includes(CHANNEL_POLL_TRACEPARENT));
  expect(polls).not.toEqual([]);
  expect(traced).not.toEqual([]);
  expect(traced.filter((txId) => polls.some((line) => line.includes(txId)))).toEqual([]);
});
