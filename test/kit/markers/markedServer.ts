import { join } from 'node:path';
import { vi } from 'vitest';
import { NO_BLOCKS } from '#evidence/export/blockProvider.ts';
import { exportEvidence } from '#evidence/export/exportEvidence.ts';
import { missingBlocks } from '#evidence/export/missingBlocks.ts';
import { ownExporter } from '#evidence/exporter.ts';
import type { EvidenceExport } from '#server/evidence/evidenceExport.ts';
import type { Principal } from '#server/http/principal.ts';
import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { withMetrics } from '#trace/checkpoints/metricHistory.ts';
import { ChunkBuilder, STEP_MS } from '#trace/metrics/metricChunk.ts';
import { PROBE_PREFIX, type ProbeState } from '#trace/record/probe.ts';
import { operationsService } from '../monitoring/operationsService.ts';
import type { Call } from '../server/everyCall.ts';
import { targetAt } from '../server/nodeTargets.ts';
import { testServer } from '../server/runningServer.ts';
import { temporaryFolder } from '../temporaryFolder.ts';
import { IDLE_DEMONSTRATION } from '../server/idleDemonstration.ts';
import { type Answer, answerTo } from './markedAnswers.ts';
import type { markedNetwork } from './markedNetwork.ts';
import { MARKERS, WITH_SECRETS } from './markers.ts';

/** A peer of Org1 whose health check names a marked channel. */
export const WATCHED_PEER = 'peer0.org1.e0.example.com';

export interface MarkedServer extends AsyncDisposable {
  readonly store: TraceStore;
  readonly url: string;
  /** The headers with which a request is this user's. */
  headersOf(principal: Principal): Record<string, string>;
  ask(principal: Principal, call: Call): Promise<Answer>;
}

/** The operations service of `WATCHED_PEER`. */
export async function watchedPeer() {
  const node = await operationsService();
  node.operations.health.register('channels', () => [
    { component: 'channels', reason: `${MARKERS.channel}0 has stopped: ${MARKERS.channelLog} ${WITH_SECRETS}` },
    { component: `${MARKERS.channel}1`, reason: MARKERS.channelLog },
  ]);
  return node;
}

const headersOf = (principal: Principal) => ({ 'x-principal': JSON.stringify(principal) });

/** Serves the marked network in this process. The clocks are frozen until the server is disposed, so that no search stops early. */
export async function markedServer({ records, endsAt }: ReturnType<typeof markedNetwork>): Promise<MarkedServer> {
  await using stack = new AsyncDisposableStack();
  vi.useFakeTimers({ toFake: ['Date', 'performance'], now: endsAt });
  stack.defer(() => void vi.useRealTimers());
  const folder = stack.use(temporaryFolder()).path;
  const node = stack.use(await watchedPeer());
  const targets = [targetAt(node.url, WATCHED_PEER)];
  const server = await testServer(
    {
      authorize: ({ headers }) => JSON.parse(headers['x-principal'] as string) as Principal,
      evidence: evidenceWithoutBlocks(folder),
      demonstration: IDLE_DEMONSTRATION,
      monitoring: { targets: () => targets, scraper: { intervalMs: 1000 } },
    },
    records,
  );
  stack.defer(() => server.stop());
  await addMetrics(server.store);
  await addProbes(server.store);
  const owned = stack.move();
  return {
    store: server.store,
    url: server.url,
    headersOf,
    ask: (principal, call) => answerTo(call, headersOf(principal), { ...server, folder }),
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}

/** A peer's launches fail at the start of each incident. Org2's metrics, and the metrics of hidden channels, have markers. */
export async function addMetrics(store: TraceStore): Promise<void> {
  const builder = new ChunkBuilder();
  for (const { kind, from, channel, place } of (await readIncidents(store)).incidents) {
    // A counter of refusals rises some minutes after a new warning.
    if (kind === 'repeated_warning') {
      const labels = { node: place.nodes[0]!, channel: channel!, reason: MARKERS.nodeLog };
      const add = builder.series({ name: 'deliver_sessions_rejected', labels });
      for (let step = 0; step < 50; step++) {
        add?.(Date.parse(from) + step * STEP_MS, Math.max(0, step - 40));
      }
    }
    for (const node of place.nodes) {
      const own = node.startsWith('Org2MSP/') ? MARKERS.nodeLog : 'basic';
      const labels =
        channel === null ? { node, chaincode: `${MARKERS.chaincode}_1.0` } : { node, channel, chaincode: own };
      const add = builder.series({ name: 'chaincode_launch_failures', labels });
      for (let step = -6; step < 30; step++) {
        add?.(Date.parse(from) + step * STEP_MS, Math.max(0, step));
      }
    }
  }
  await store.append([], (await withMetrics(store, builder.chunks)).checkpoints);
}

/** A peer of Org2 on a hidden channel presents a certificate that is about to expire, and fails a canary. */
export async function addProbes(store: TraceStore): Promise<void> {
  const { id, msp } = (await store.nodes()).find(
    (one) => one.kind === 'peer' && one.msp !== 'Org1MSP' && one.id.includes('.e0.'),
  )!;
  const [now, channel, name] = [Date.now(), `${MARKERS.channel}0`, MARKERS.nodeLog];
  const certificate = {
    fingerprint: 'ab'.repeat(32),
    msp: msp!,
    name,
    role: 'peer',
    use: 'tls',
    subject: `CN=${name}`,
    issuer: 'CN=ca',
    serial: '01',
    not_before: '2025-01-01T00:00:00.000Z',
    not_after: new Date(now + 60_000).toISOString(),
  } as const;
  const error = `${MARKERS.error} ${WITH_SECRETS}`;
  const times = { at: now, since: now };
  const answers: ProbeState['nodes'][number]['answers'] = [
    { question: 'tls', outcome: 'ok', certificate, ...times },
    { question: 'query', outcome: 'failed', channel, chaincode: MARKERS.chaincode, error, ...times },
  ];
  const state: ProbeState = {
    scope: 'all',
    savedAt: now,
    covered: { [channel]: [[now - 60_000, now]] },
    nodes: [{ id, msp, kind: 'peer', address: '127.0.0.1:9051', channels: [channel], hasResponded: true, answers }],
  };
  await store.append([], new Map([[`${PROBE_PREFIX}marked`, JSON.stringify(state)]]));
}

export function evidenceWithoutBlocks(folder: string): EvidenceExport {
  const modules = { blocks: NO_BLOCKS, records: 'there are none', exporter: ownExporter(join(folder, 'key.pem')) };
  return {
    async write({ store, ...request }, output) {
      await exportEvidence({ ...request, ftl: 'test' }, { ...modules, store }, output);
    },
    missingBlocks: ({ store, ...request }) => missingBlocks(request, { ...modules, store }),
  };
}
