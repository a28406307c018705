import { describe, expect, it } from 'vitest';
import { PrometheusClient } from '#server/monitoring/prometheus/prometheusClient.ts';
import { prometheusSamples } from '#server/monitoring/prometheus/prometheusSamples.ts';
import { PrometheusSource } from '#server/monitoring/prometheus/prometheusSource.ts';
import { StoredSeries } from '#server/monitoring/storedSeries.ts';
import { RunningPrometheus } from '#test/kit/monitoring/prometheus.ts';
import { PROMETHEUS_RELEASES } from '#test/kit/monitoring/prometheusReleases.ts';
import { MonitoredServers } from '#test/kit/server/monitoredServers.ts';
import { targetAt } from '#test/kit/server/nodeTargets.ts';
import { seriesIn } from '#trace/metrics/metricSeries.ts';

const NODE = targetAt(new URL('http://10.0.0.1:9443'));

for (const release of PROMETHEUS_RELEASES) {
  describe(`with ${release.name}`, release.needs, () => {
    it('fills panels from a Prometheus that scrapes once a minute, its default', async () => {
      const labels = `{node="${NODE.node}",msp="Org1MSP",instance="a:1",job="fabric"}`;
      const end = Math.floor(Date.now() / 1000) - 10;
      const times = Array.from({ length: 20 }, (_, index) => end - (19 - index) * 60);
      const samples = (name: string, value: (index: number) => number) =>
        times.map((time, index) => `${name}${labels} ${value(index)} ${time}\n`).join('');
      const past = [
        `# TYPE up gauge\n${samples('up', () => 1)}`,
        `# TYPE process_cpu_seconds counter\n${samples('process_cpu_seconds_total', (index) => index * 30)}`,
        '# EOF\n',
      ].join('');
      await using running = await RunningPrometheus.start({ release, jobs: {}, past });
      const source = new PrometheusSource(new PrometheusClient({ url: running.url, timeoutMs: 20_000 }), Date.now);
      const to = Date.now();
      const { panels } = await source.range(NODE, { from: to - 600_000, to, stepMs: 5000 });
      const [cpu] = panels.find(({ panel }) => panel.id === 'cpu')?.lines ?? [];
      expect(cpu?.points).toHaveLength(121);
      for (const [, value] of cpu?.points ?? []) {
        expect(value).toBeCloseTo(0.5);
      }
    });

    it('reads the raw samples of the known nodes for the diagnosis', async () => {
      const end = Math.floor(Date.now() / 1000) - 10;
      const past = ['fabric_version', 'endorser_proposals_received', 'ledger_blockchain_height'].flatMap((name) =>
        [NODE.node, 'foreign'].flatMap((host) =>
          [0, 1, 2].map((n) => `${name}{instance="${host}:9443",job="fabric"} ${30 * n} ${end - 30 + 15 * n}\n`),
        ),
      );
      await using running = await RunningPrometheus.start({ release, jobs: {}, past: `${past.join('')}# EOF\n` });
      const series = new StoredSeries();
      await prometheusSamples(new PrometheusClient({ url: running.url, timeoutMs: 20_000 }), [NODE], 600_000, series);
      expect([...seriesIn([...series.finish().chunks.values()])]).toMatchObject([
        { target: { node: NODE.id }, name: 'endorser_proposals_received', points: [{ value: 2 }, { value: 2 }] },
      ]);
    });

    it('gives Prometheus the nodes that FTL monitors, with the labels that the rules need', async () => {
      await using servers = new MonitoredServers();
      const targets = [
        targetAt((await servers.node()).url, 'a'),
        targetAt(new URL('http://127.0.0.1:1'), 'b', 'orderer'),
      ];
      const server = await servers.serve({ targets: () => targets });
      await using running = await RunningPrometheus.start({ release, jobs: {}, targetsFrom: server.url });
      const up = async () => (await fetch(`${running.url}/api/v1/query?query=sort(up)`)).json();
      await expect.poll(up).toMatchObject({
        data: {
          result: [
            {
              metric: { instance: 'b', node: 'b', msp: 'OrdererMSP', kind: 'orderer' },
              value: [expect.anything(), '0'],
            },
            { metric: { instance: 'a', node: 'a', msp: 'Org1MSP', kind: 'peer' }, value: [expect.anything(), '1'] },
          ],
        },
      });
    });
  });
}
