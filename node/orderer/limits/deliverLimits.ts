import { common } from '@hyperledger/fabric-protos';
import type { LogSink } from '#base/logSink.ts';
import { oncePerMinute } from '#base/oncePerMinute.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { statusResponse } from '#fabric/client/deliverResponse.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { CallContext, Method } from '#fabric/grpc/service.ts';
import type { SignedData } from '#fabric/policy/policy.ts';
import { POLICY_PATHS } from '#fabric/policy/policyManager.ts';
import type { Admission, DeliverService } from '#node/deliver/deliverService.ts';
import { ORDERER_DELIVERY } from '#node/deliver/ordererDeliver.ts';
import type { OrdererLimits } from '#node/settings/limitSettings.ts';
import { isConsenterOf } from './consenterCertificate.ts';
import { Place, type PoolMetrics, StreamPool } from './streamPool.ts';
import { TimedRequests } from './timedRequests.ts';

export interface DeliverLimitsModules {
  /** The configurations of all channels of this orderer. */
  readonly bundles: () => readonly ChannelBundle[];
  readonly metrics: PoolMetrics;
  readonly log: LogSink;
}

type Pools = Readonly<Record<'preAuth' | 'consenterPreAuth' | 'block' | 'header' | 'replication', StreamPool>>;

/**
 * An orderer's Deliver with its limits (Fabric, orderer/common/server/deliver_limit.go). A stream that waits for a request is in the pool
 * `preauth`. While an authorised request is served, the stream is in `block`, `header` or `replication`. A stream that finds its pool full
 * gets SERVICE_UNAVAILABLE. Consenters have pools of their own, so that clients cannot keep an orderer from catching up.
 */
export function limitedDeliver(
  service: DeliverService,
  limits: OrdererLimits['deliver'],
  { bundles, metrics, log }: DeliverLimitsModules,
): Method {
  const poolOf = (name: string, size: number): StreamPool =>
    new StreamPool(
      { name, size, holds: `${name} requests` },
      { metrics, log: (fields, message) => log.error(fields, message) },
    );
  const pools: Pools = {
    preAuth: poolOf('preauth', limits.preAuth),
    consenterPreAuth: poolOf('consenter-preauth', limits.replication),
    block: poolOf('block', limits.block),
    header: poolOf('header', limits.header),
    replication: poolOf('replication', limits.replication),
  };
  const warn = oncePerMinute((fields, message) => log.warn(fields, message));
  const handle = async function* (requests: AsyncIterable<Uint8Array>, context: CallContext) {
    const session = new DeliverSession(pools, context, bundles);
    const timedOut = (timeout: string): RpcError => {
      warn({ address: context.address }, `No seek request received within ${timeout}, closing the deliver stream`);
      return new RpcError('UNKNOWN', `no seek request received within ${timeout}`);
    };
    try {
      if (await session.awaitRequest()) {
        using timed = new TimedRequests(requests, limits.seekTimeoutMs, { timedOut });
        yield* service.handle({ ...ORDERER_DELIVERY, admission: session }, timed, context);
      } else {
        yield statusResponse(common.Status.SERVICE_UNAVAILABLE);
      }
    } finally {
      session.close();
    }
  };
  return { kind: 'stream', handle };
}

/** Moves one stream through the pools. */
class DeliverSession implements Admission {
  readonly #pools: Pools;
  readonly #context: CallContext;
  readonly #bundles: DeliverLimitsModules['bundles'];
  readonly #place = new Place();
  /** The configuration under which the current request got its pool; null between requests. */
  #admittedUnder: ChannelBundle | null = null;

  constructor(pools: Pools, context: CallContext, bundles: DeliverLimitsModules['bundles']) {
    this.#pools = pools;
    this.#context = context;
    this.#bundles = bundles;
  }

  async awaitRequest(): Promise<boolean> {
    const { preAuth, consenterPreAuth } = this.#pools;
    const { address, shownCertificate } = this.#context;
    this.#admittedUnder = null;
    if (this.#place.moveTo(preAuth)) {
      return true;
    }
    const pool = this.#bundles().some((one) => isConsenterOf(one, shownCertificate)) ? consenterPreAuth : preAuth;
    if (this.#place.moveTo(pool) || (await this.#place.waitFor(pool))) {
      return true;
    }
    pool.refuse(address);
    return false;
  }

  async admits(bundle: ChannelBundle, signed: SignedData, headersOnly: boolean): Promise<boolean> {
    const before = this.#admittedUnder;
    if (bundle === before) {
      return true;
    }
    this.#admittedUnder = bundle;
    const { replication, header, block } = this.#pools;
    const pool = (await this.#isReplication(bundle, signed)) ? replication : headersOnly ? header : block;
    if (before !== null) {
      // A client that has become a consenter, or is none any more, must ask again.
      return pool === this.#place.pool;
    }
    if (this.#place.moveTo(pool)) {
      return true;
    }
    pool.refuse(this.#context.address);
    return false;
  }

  close(): void {
    this.#place.leave();
  }

  /** The policy alone would not do, because one MSP may contain both orderers and peers. */
  async #isReplication(bundle: ChannelBundle, signed: SignedData): Promise<boolean> {
    if (!isConsenterOf(bundle, this.#context.shownCertificate)) {
      return false;
    }
    const policy = bundle.policies.policy(POLICY_PATHS.ordererReaders);
    return policy !== null && (await policy.evaluate([{ ...signed, origin: 'internal' }])).satisfied;
  }
}
