import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { NetworkFolder } from '#localnet/networkFolder.ts';
import { readWallet } from '#collector/profile/wallet.ts';
import type { SourceList } from '#server/sources/schemas.ts';
import { spawnServing } from './servingFtl.ts';

const PATIENTLY = { timeout: 120_000, interval: 250 };

interface Traces {
  readonly items: readonly { readonly channel: string; readonly txId: string }[];
}

/**
 * Runs `ftl start --profile` as Org1, whose peer shares `mychannel` with Org2's.
 * @param log of Org1's peer
 * @param joinSecond joins that peer to the channel `second`
 * @param awaited how many transactions outside the channels to wait for
 * @returns the transactions outside the channels
 */
export async function followProfile(
  folder: NetworkFolder,
  log: string,
  joinSecond: () => Promise<unknown>,
  awaited = 0,
): Promise<string[]> {
  const store = join(folder.path, 'ftl.db');
  const profile = ['--profile', `${folder.connectionProfile('Org1')}.json`, '--wallet', folder.cryptoConfig];
  const ftl = spawnServing(['start', ...profile, '--logs', log, '--store', `sqlite:${store}`], { cwd: folder.path });
  try {
    const url = await ftl.url;
    const ask = async <T>(path: string) => (await (await fetch(`${url}/api/v1/${path}`)).json()) as T;
    const peers = async () =>
      Object.fromEntries((await ask<SourceList>('sources')).nodes.map(({ id, blocks }) => [id, blocks.channels]));
    await expect.poll(() => ask('blocks/mychannel/0'), PATIENTLY).toMatchObject({ collected: true });

    await joinSecond();
    await expect.poll(() => ask('blocks/second/0'), PATIENTLY).toMatchObject({ collected: true });
    await expect.poll(peers, PATIENTLY).toMatchObject({
      'Org1MSP/peer0.org1.example.com': ['mychannel', 'second'],
      'Org2MSP/peer0.org2.example.com': [],
    });

    // Wait until the log has been read past the first requests.
    await expect.poll(() => ask('blocks/second/0'), PATIENTLY).toMatchObject({ commits: [expect.anything()] });
    // Poll, because summaries appear some time after their records.
    const outside = () => ask<Traces>('traces?channel=-');
    await expect.poll(async () => (await outside()).items.length, PATIENTLY).toBeGreaterThanOrEqual(awaited);
    const { items } = await outside();
    // `User1` must appear nowhere, because only FTL itself uses this identity.
    for (const path of ['traces', 'nodes', 'incidents']) {
      expect(JSON.stringify(await ask(path))).not.toContain('User1');
    }
    const { status, stdout, stderr } = await ftl.end();
    expect(status).toBe(0);
    const written = stdout + stderr + readFileSync(store, 'latin1');
    const keys = readWallet(folder.cryptoConfig).flatMap((identity) => identity.keys());
    expect(keys.filter((key) => written.includes(key.split('\n')[1]!))).toEqual([]);
    return items.map(({ txId }) => txId);
  } finally {
    await ftl.end();
  }
}
