import { Registry } from 'prom-client';
import { expect, it } from 'vitest';
import { raftMetrics } from './consensus/raft/raftMetrics.ts';
import { OrdererMetrics } from './ordererMetrics.ts';

// Fabric, docs/source/metrics_reference.rst.
it.each([
  ['inactive', 'other', 0, 0],
  ['active', 'consenter', 1, 1],
  ['onboarding', 'follower', 2, 2],
  ['failed', 'config-tracker', 3, 3],
] as const)(
  'exports a channel that is %s (%s) as the metric values %i and %i',
  async (status, relation, ofStatus, ofRelation) => {
    const registry = new Registry();
    new OrdererMetrics(registry).participation('c', { status, relation });
    const text = await registry.metrics();
    expect(text).toContain(`participation_status{channel="c"} ${ofStatus}\n`);
    expect(text).toContain(`participation_consensus_relation{channel="c"} ${ofRelation}\n`);
  },
);

it("uses Prometheus's buckets for durations", async () => {
  const registry = new Registry();
  const metrics = new OrdererMetrics(registry);
  raftMetrics(registry)('c').blockFill.observe(0.3);
  metrics.broadcast({ channel: 'c', type: 't', status: 's' }, { validate: 0.1, enqueue: null });
  const text = await registry.metrics();
  const buckets = [...text.matchAll(/^blockcutter_block_fill_duration_bucket\{le="([^"]+)"/gm)].map(([, le]) => le);
  expect(buckets).toEqual(['0.005', '0.01', '0.025', '0.05', '0.1', '0.25', '0.5', '1', '2.5', '5', '10', '+Inf']);
  expect(text).toContain('broadcast_validate_duration_count{channel="c",type="t",status="s"} 1');
  expect(text).not.toContain('broadcast_enqueue_duration_count{channel="c"');
});
