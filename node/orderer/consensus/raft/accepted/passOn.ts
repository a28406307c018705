import { Broadcaster } from '#fabric/client/broadcast.ts';
import { ClientError } from '#fabric/client/clientError.ts';
import { type OrdererEndpoint, ordererEndpoints } from '#node/deliver/ordererEndpoints.ts';
import { type Clock, sleep } from '#base/clock.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import type { OrdererDialer } from '../../../cluster/cluster.ts';
import type { ConsenterSupport } from '../../consenter.ts';
import type { AcceptedMessages } from './acceptedMessages.ts';
import type { AcceptedMessage } from './acceptedTypes.ts';
import { SUSPECTED_LOSS_MS } from './handOverTracker.ts';

export interface PassOnModules {
  readonly accepted: AcceptedMessages;
  readonly support: Pick<ConsenterSupport, 'bundle'>;
  readonly dialer: OrdererDialer;
  readonly clock: Clock;
  /** Pulls new blocks into the ledger, which also shows them to `accepted`, until the signal aborts. */
  readonly follow: (signal: AbortSignal) => void;
}

/** Limits the wait for blocks, and the retries of Broadcast. */
const MAX_STEP_MS = 30_000;
const POLL_MS = 100;
const RETRY_MS = 1000;

/**
 * Gets the accepted messages ordered after this orderer is removed from the consenters, when the leader refuses its forwards. It follows
 * the chain while the leader may still order what it had received, and then gives the rest to another orderer, as a client would. Messages
 * that no orderer accepts stay in `accepted`.
 */
export async function passOn(modules: PassOnModules, signal: AbortSignal): Promise<void> {
  const { accepted } = modules;
  accepted.leaderLost();
  await accepted.flush();
  if (accepted.size === 0) {
    return;
  }
  const done = new AbortController();
  modules.follow(AbortSignal.any([signal, done.signal]));
  try {
    await untilQuiet(modules, signal);
    await broadcastRest(modules, signal);
  } finally {
    done.abort();
  }
}

/** Resolves when no accepted message has reached a block for so long that the leader cannot be holding any. */
async function untilQuiet({ accepted, support, clock }: PassOnModules, signal: AbortSignal): Promise<void> {
  // Twice the batch timeout, because the puller's pauses double while no block comes.
  const quietMs = Math.min(2 * (support.bundle.orderer?.batchTimeoutMs ?? 0) + SUSPECTED_LOSS_MS, MAX_STEP_MS);
  for (let waitedMs = 0; accepted.size > 0 && waitedMs < quietMs && !signal.aborted; ) {
    const { size } = accepted;
    await sleep(POLL_MS, signal, clock);
    waitedMs = accepted.size < size ? 0 : waitedMs + POLL_MS;
  }
}

async function broadcastRest(modules: PassOnModules, signal: AbortSignal): Promise<void> {
  const { accepted, support, clock } = modules;
  const deadline = clock.now() + MAX_STEP_MS;
  while (accepted.size > 0 && !signal.aborted && clock.now() < deadline) {
    for (const endpoint of ordererEndpoints(support.bundle)) {
      await broadcastTo(endpoint, modules, signal);
    }
    if (accepted.size > 0) {
      await sleep(RETRY_MS, signal, clock);
    }
  }
}

/** Sends one message after the other, so that a broken stream leaves at most one in doubt. Ends when the orderer takes no more. */
async function broadcastTo(
  endpoint: OrdererEndpoint,
  { accepted, dialer }: PassOnModules,
  signal: AbortSignal,
): Promise<void> {
  const client = connect(dialer.connectOptions(endpoint));
  try {
    for (const message of accepted.remaining()) {
      // A stream for each message, because an orderer ends it after a refusal.
      const broadcaster = new Broadcaster(client);
      const limit = AbortSignal.any([signal, AbortSignal.timeout(dialer.replication.pullTimeoutMs)]);
      try {
        await broadcaster.send(clientEnvelopeOf(message), limit);
        accepted.passedOn(message);
      } catch (error) {
        // A refusal of this message, whose creator may have expired, does not hold up the others.
        if (!(error instanceof ClientError && (error.status === 'FORBIDDEN' || error.status === 'BAD_REQUEST'))) {
          return;
        }
      } finally {
        broadcaster.close();
      }
    }
  } finally {
    client.close();
  }
}

/** The other orderer creates the configuration itself, from the client's update. */
function clientEnvelopeOf({ kind, envelope }: AcceptedMessage): Uint8Array {
  return ((kind === 'config' ? envelope.configUpdate : null) ?? envelope).bytes;
}
