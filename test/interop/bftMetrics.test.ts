import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { BftOrderers, QUICK_BFT } from './bftOrderers.ts';
import { bftReleases } from './bftReleases.ts';
import { CHANNEL, ordererHosts } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { until } from './until.ts';

const [LEADER, NEXT_LEADER, GO, OURS] = ordererHosts(4) as readonly [string, string, string, string];
/** Values that depend on timing, or on the lengths of signatures. */
const BY_CHANCE = /_sum\{|_bucket\{|latency_sync|size_batch|forward_request|timeout_two_step/u;

/** Each series with its value, and each metric with its type. */
async function smartBftSeries(network: InteropNetwork, host: string): Promise<Record<string, string>> {
  const { operationsPort } = network.ordering.orderers.find((one) => one.host === host)!;
  const text = await (await fetch(`http://127.0.0.1:${operationsPort}/metrics`)).text();
  const lines = text.matchAll(/^(?:# TYPE )?consensus_smartbft_(\w+)(?:\{(.*)\})? (\S+)$/gmu);
  return Object.fromEntries(
    lines.map(([, name, labels, value = '']) => {
      const series = labels === undefined ? `${name}` : `${name}{${labels.split(',').toSorted().join()}}`;
      return [series, BY_CHANCE.test(series) ? 'exists' : value];
    }),
  );
}

const bft = await bftReleases();

describe.each(bft.cases)("SmartBFT's metrics (%s)", { ...bft.options, timeout: 240_000 }, (_, tools) => {
  it("FTL's metrics equal those of a Go follower in the same cluster, before and after a view change", async () => {
    await using network = await InteropNetwork.start(tools, {
      material: 'ours',
      nodes: { [LEADER]: 'go', [NEXT_LEADER]: 'go', [GO]: 'go', 'peer0.org1.example.com': 'go' },
      organizations: { Org1: 1 },
      orderers: 4,
      bft: { ...QUICK_BFT, requestForwardTimeout: '5s', requestComplainTimeout: '20s', leaderHeartbeatTimeout: '10s' },
    });
    await using orderers = new BftOrderers(network, [LEADER, NEXT_LEADER, GO, OURS]);
    await orderers.withoutLoad(async () => {
      for (const host of orderers.members) {
        await orderers.join(host, readFileSync(network.folder.genesisBlock(CHANNEL)));
      }
      const orderAndCompare = async (): Promise<Record<string, string>> => {
        const txId = await orderers.submit(orderers.members);
        await Promise.all(orderers.members.map((host) => orderers.orders(host, txId)));
        await expect
          .poll(async () => {
            expect(await smartBftSeries(network, OURS)).toEqual(await smartBftSeries(network, GO));
            return true;
          })
          .toBe(true);
        return smartBftSeries(network, OURS);
      };
      await orderAndCompare();
      const before = await orderAndCompare();
      expect(Object.keys(before).filter((series) => !series.includes('{'))).toHaveLength(26);

      await network.stopNode(LEADER, 'SIGKILL');
      orderers.members = [NEXT_LEADER, GO, OURS];
      const view = `view_number{channel="${CHANNEL}"}`;
      for (const host of orderers.members) {
        await until(`${host} is in view 1`, async () => (await smartBftSeries(network, host))[view] === '1');
      }
      expect((await orderAndCompare())[`view_leader_id{channel="${CHANNEL}"}`]).toBe('2');
    });
  });
});
