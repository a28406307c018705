import { type Connect, NetworkConnections } from '../connections.ts';
import { runGoodsTraffic } from '../goods/goodsTraffic.ts';
import type { ChaincodeLayout, Layout } from '../layout.ts';
import type { NetworkFolder } from '../networkFolder.ts';
import { APPLICATIONS, hasWorkload, sampleOf } from '../samples.ts';
import { runTokenTraffic } from '../token/tokenTraffic.ts';
import { GentleMix } from './gentleMix.ts';
import { mixFor } from './mix.ts';
import { networkLoad } from './networkLoad.ts';

/** Operations per second. Enough to show activity, with little load on a laptop. */
const GENTLE_RATE = 3;
const IN_FLIGHT = 20;
const TRANSACTION_MS = 30_000;

const TRAFFIC = { token: runTokenTraffic, goods: runGoodsTraffic };

/** The chaincode of the first channel that gets the steady load. */
export const loadedSample = ({ channels: [first], chaincodes }: Layout): ChaincodeLayout | undefined =>
  chaincodes.find((one) => one.channels.includes(first?.name ?? '') && hasWorkload(one));

/** Sends the demonstration's transactions until the signal aborts, and then waits for the pending ones. */
export async function runGentleTraffic(
  { folder, layout }: { readonly folder: NetworkFolder; readonly layout: Layout },
  connect: Connect,
  signal: AbortSignal,
  mix = new GentleMix(),
): Promise<void> {
  const channelId = layout.channels[0]?.name ?? '';
  const chaincodes = layout.chaincodes.filter(({ channels }) => channels.includes(channelId));
  const sample = loadedSample(layout);
  const connections = new NetworkConnections({ folder, layout }, { connect });
  const loadEnded = new AbortController();
  const ended = AbortSignal.any([signal, loadEnded.signal]);
  const applications = APPLICATIONS.flatMap((application) => {
    const chaincode = chaincodes.find((one) => one.sample === application)?.name;
    return chaincode === undefined ? [] : [TRAFFIC[application]({ channelId, chaincode }, connections, ended)];
  });
  try {
    if (sample === undefined) {
      return await aborted(signal);
    }
    const load = await networkLoad(
      {
        channelId,
        chaincode: sample.name,
        mix: mixFor(sample),
        rate: GENTLE_RATE,
        inFlight: IN_FLIGHT,
        count: null,
        durationMs: null,
        timeoutMs: TRANSACTION_MS,
        gateway: true,
      },
      connections,
      signal,
    );
    await load.run(signal, sampleOf(sample) === 'assets' ? (number) => mix.at(number) : undefined);
  } finally {
    loadEnded.abort();
    await Promise.all(applications);
    await connections.close();
  }
}

async function aborted(signal: AbortSignal): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  signal.addEventListener('abort', () => resolve(), { once: true });
  if (!signal.aborted) {
    await promise;
  }
}
