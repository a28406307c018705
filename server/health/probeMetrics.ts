import type { Registry } from 'prom-client';
import { type ProbeReader, readProbedNodes } from '#trace/checkpoints/probeStates.ts';
import type { ProbeAnswer } from '#trace/record/probe.ts';
import { gaugesOf } from './backlogMetrics.ts';

const LABELS = ['node', 'msp', 'question', 'channel', 'chaincode'];

/** Gauges of the latest answers to `--probe`. An unknown value is absent, never 0. */
export function createProbeMetrics(registry: Registry, store: ProbeReader): void {
  const declareGauge = gaugesOf(registry, () => readProbedNodes(store), LABELS);
  const declare = (name: string, help: string, valueOf: (answer: ProbeAnswer) => number | undefined) =>
    declareGauge(name, help, (nodes) =>
      nodes.flatMap(({ id, msp, answers }) =>
        answers.map((answer) => {
          const { question, channel = '', chaincode = '' } = answer;
          return [
            { node: id.slice(id.indexOf('/') + 1), msp: msp ?? '', question, channel, chaincode },
            valueOf(answer),
          ];
        }),
      ),
    );
  declare('ftl_probe_success', '1 if the node passed, 0 if it failed. Absent if FTL may not ask.', ({ outcome }) =>
    outcome === 'ok' ? 1 : outcome === 'failed' ? 0 : undefined,
  );
  declare('ftl_probe_duration_seconds', 'How long the answer took.', ({ duration_us: us }) => us && us / 1e6);
  declare('ftl_probe_height', 'The node’s height.', (one) => (one.question === 'height' ? one.height : undefined));
  declare('ftl_probe_spare_organizations', 'Organisations that an endorsement policy can lose.', ({ spare }) => spare);
  declare(
    'ftl_probe_certificate_expiry_seconds',
    'Seconds until the presented TLS certificate expires. Negative after expiry.',
    ({ certificate }) => certificate && (Date.parse(certificate.not_after) - Date.now()) / 1000,
  );
}
