import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { prometheusTargets } from '#localnet/prometheusTargets.ts';
import { Alerting } from '../kit/monitoring/alerting.ts';
import type { AlertWebhook, ToldAlert } from '../kit/monitoring/alertWebhook.ts';
import { isOfFtl, PANELS, unanswered } from '../kit/monitoring/dashboards.ts';
import { type RunningPrometheus } from '../kit/monitoring/prometheus.ts';
import { joinOrderer, joinPeers } from './channel.ts';
import { bftReleases } from './bftReleases.ts';
import { ordererHosts } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';

const PEER = 'peer0.org1.example.com';
const ORDERERS = ordererHosts(4);

const isLeaderless = ({ labels }: ToldAlert): boolean => labels['alertname'] === 'FtlOrdererWithoutLeader';
const isDown =
  (node: string) =>
  ({ labels }: ToldAlert): boolean =>
    labels['alertname'] === 'FtlOrdererDown' && labels['node'] === node;

const bft = await bftReleases();

describe.each(bft.cases)('four Go BFT orderers monitored by Prometheus (%s)', bft.options, (_, tools) => {
  const stack = new AsyncDisposableStack();
  let network: InteropNetwork;
  let prometheus: RunningPrometheus;
  let webhook: AlertWebhook;

  beforeAll(async () => {
    network = stack.use(
      await InteropNetwork.start(tools, {
        material: 'ours',
        nodes: Object.fromEntries([PEER, ...ORDERERS].map((host) => [host, 'go'])),
        organizations: { Org1: 1 },
        orderers: ORDERERS.length,
        bft: true,
      }),
    );
    await joinOrderer(network);
    await joinPeers(network, PEER);
    ({ prometheus, webhook } = stack.use(await Alerting.start({ fabric: prometheusTargets(network.layout) })));
  });
  afterAll(() => stack.disposeAsync());

  it('fills the BFT panels, and reports exactly one leader', async () => {
    const asked = PANELS.filter((one) => one.expr.includes('consensus_BFT_') && !isOfFtl(one));
    expect(asked.length).toBeGreaterThan(1);
    expect(await unanswered(prometheus, asked)).toEqual([]);
    const all = `count(consensus_BFT_is_leader) == ${ORDERERS.length} and sum(consensus_BFT_is_leader) == 1`;
    expect(await unanswered(prometheus, [{ panel: 'leader', expr: all }])).toEqual([]);
  });

  it('alerts when the quorum is lost, but not when only the leader is down', async () => {
    const [leader] = (await prometheus.query('consensus_BFT_is_leader == 1')).map(({ metric }) => metric['node']!);
    const other = ORDERERS.find((host) => host !== leader);
    await network.stopNode(leader!);
    await webhook.alert(isDown(leader!));
    // While no block is written, no orderer reports itself as the leader.
    expect(await prometheus.query('max(consensus_BFT_is_leader) == 0')).toHaveLength(1);
    expect(await prometheus.query('ALERTS{alertname="FtlOrdererWithoutLeader"}')).toEqual([]);

    await network.stopNode(other!);
    await webhook.alert((alert) => isLeaderless(alert) && alert.status === 'firing');
    await Promise.all([leader!, other!].map((host) => network.startNode(host)));
    await webhook.alert((alert) => isLeaderless(alert) && alert.status === 'resolved');
  });
});
