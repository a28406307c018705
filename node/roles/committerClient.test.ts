import { addAbortSignal, PassThrough } from 'node:stream';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import type { FedChain } from '#node/deliver/blockSource.ts';
import { VirtualClock } from '#test/kit/gossip/virtualClock.ts';
import { ownOrganization } from '#test/kit/organization/ownOrganization.ts';
import { CommitterClient } from './committerClient.ts';
import { CommitterIdentity } from './committerIdentity.ts';
import { encodeHeightResponse, greetingBytes } from './committerProtocol.ts';
import { CommitterWatch } from './committerWatch.ts';

const HEIGHT = 5;
const org = ownOrganization('Org1MSP');

/** A connection to a committer of an idle channel. */
function connect(): GrpcClient {
  const responses = new PassThrough({ objectMode: true });
  const stream = Object.assign(responses, {
    async send(request: Uint8Array) {
      const signature = request.length === 0 ? request : org.node.signSync(greetingBytes(request));
      responses.write(encodeHeightResponse({ height: HEIGHT, signature }));
    },
    cancel: () => responses.end(),
  });
  const open = (_path: string, { signal }: { signal: AbortSignal }) => addAbortSignal(signal, stream);
  return { certificateHash: new Uint8Array(0), stream: open, close: () => {} } as unknown as GrpcClient;
}

it("an endorser on an idle channel is healthy until its connected committer's certificate expires", async () => {
  const chain = { channelId: 'trade', height: HEIGHT, bundle: { mspManager: org.msp }, waitForBlock: async () => {} };
  const clock = new VirtualClock();
  const identity = new CommitterIdentity([Buffer.from(org.node.certificate.pem)], org.msp);
  const client = new CommitterClient('committer:7051', {
    chain: chain as unknown as FedChain,
    signer: org.node,
    identity,
    connect,
  });
  const watch = new CommitterWatch(
    { address: 'committer:7051', maxLag: 20, timeoutMs: 5000 },
    { chain, clock, heights: (signal) => client.heights(signal), onAnswer: () => {}, onFailure: () => {} },
  );
  const stop = new AbortController();
  void watch.run(stop.signal);
  onTestFinished(() => {
    stop.abort();
    vi.useRealTimers();
  });
  const { expiresAt } = org.msp.deserializeIdentity(org.node.identity);
  expect(await watch.refusal()).toBeNull();
  vi.setSystemTime(expiresAt);
  await clock.run(60_000);
  expect([watch.problem, await watch.refusal()]).toEqual([null, null]);

  vi.setSystemTime(expiresAt.getTime() + 1000);
  const refusal = watch.refusal();
  await clock.run(5000);
  const expired = expect.stringMatching(/^cannot follow the committer committer:7051: .* has expired$/);
  expect([watch.problem, await refusal]).toEqual([expired, expired]);
});
