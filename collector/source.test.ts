import { once } from 'node:events';
import { appendFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-proto';
import { onTestFinished } from 'vitest';
import { events, PLAIN } from '#test/kit/collector/beatsRig.ts';
import { ownLines, range } from '#test/kit/collector/collectorRig.ts';
import { LumberjackClient } from '#test/kit/collector/lumberjackClient.ts';
import { recordSpans, send } from '#test/kit/collector/otlpRig.ts';
import { sourceCompliance } from './source.compliance.ts';

// The sources of blocks run the suite in deliver/deliverSource.test.ts, and the inbox in its own tests.

sourceCompliance('a log file', (rig) => {
  rig.options = { logs: [rig.path('*.log')] };
  return { offer: (from, to) => appendFileSync(rig.path('peer.log'), ownLines(from, to)) };
});

sourceCompliance('standard input', async (rig) => {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  let accepted: Promise<Socket[]>;
  rig.options = { logs: ['-'] };
  rig.modules = {
    // Each start of the collector gets a new pipe.
    get stdin() {
      accepted = once(server, 'connection');
      return connect((server.address() as AddressInfo).port, '127.0.0.1');
    },
  };
  return { offer: async (from, to) => (await accepted)[0]!.end(ownLines(from, to)) };
});

sourceCompliance('the Beats input', (rig) => {
  rig.options = { beats: { ...PLAIN, orderMs: 1 } };
  return {
    async offer(_from, to) {
      const client = await LumberjackClient.connect({ port: rig.collector.status().beats!.port });
      // Send again from the first line, like a Filebeat that has missed an acknowledgement.
      await client.send(events(0, to));
      client.cut();
    },
  };
});

sourceCompliance('the OTLP input', (rig) => {
  rig.options = { otlp: { listen: [PLAIN] } };
  return {
    async offer(from, to) {
      const url = `http://127.0.0.1:${rig.collector.status().otlp!.addresses[0]!.port}/v1/traces`;
      const spans = await recordSpans((tracer) =>
        range(from, to).forEach((item) => tracer.startSpan(`item ${item}`).end()),
      );
      await send(new OTLPTraceExporter({ url }), spans);
    },
    stored: () => [...rig.store.records.values()].map((one) => Number(/"item (\d)"/.exec(JSON.stringify(one))?.[1])),
  };
});
