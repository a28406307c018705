import { Registry } from 'prom-client';
import { orTimeout } from '#base/race.ts';
import type { HttpListener } from '#fabric/operations/httpListener.ts';
import { declareLostLogLines } from '#fabric/operations/lostLogLines.ts';
import { OperationsServer, sendJson } from '#fabric/operations/operationsServer.ts';
import { exposition } from '#server/http/metrics.ts';
import { declareProcessMetrics } from '#server/http/processMetrics.ts';
import { storeTrouble } from '#store/errors.ts';
import { formatMillis } from '#base/duration.ts';
import { lostLogLines } from '../log/logger.ts';
import type { RunningNetwork } from '../runningNetwork.ts';

export interface CollectedNetwork {
  /** Null for the unnamed network. */
  readonly name: string | null;
  /** Null while the network cannot be collected. */
  readonly network: Pick<RunningNetwork, 'store' | 'registry' | 'storeFailure' | 'warnings'> | null;
  /** The network was created again and is getting a new store, which is not a fault. */
  readonly isRenewing?: boolean;
}

const HEALTH_MS = 5000;

/**
 * Serves `/metrics` and `/healthz` for a collector without a page. `/healthz` returns 503 while the store does not respond; with several
 * networks, while none of their stores does.
 * @param address `HOST:PORT`; port 0 selects any free port
 * @throws GrpcServerError if it cannot listen on the address
 */
export async function startCollectorService(
  address: string,
  networks: () => readonly CollectedNetwork[],
): Promise<HttpListener> {
  const [, host = '', port] = /^\[?(.*?)\]?:(\d+)$/.exec(address) ?? [];
  const registry = new Registry();
  declareProcessMetrics(registry);
  declareLostLogLines(registry, lostLogLines);
  return OperationsServer.listen(
    { host, port: Number(port), tls: null },
    {
      routes: {
        '/metrics': {
          secure: false,
          async handle({ headers }, response) {
            const { type, text } = await exposition(headers.accept, [
              registry,
              ...networks().flatMap(({ network }) => network?.registry ?? []),
            ]);
            response.writeHead(200, { 'Content-Type': type }).end(text);
          },
        },
        '/healthz': {
          secure: false,
          async handle(_request, response) {
            const checked = await Promise.all(networks().map(failedCheck));
            const isHealthy = checked.includes(null);
            const failed = [...checked.filter((one) => one !== null), ...networks().flatMap(warningsOf)];
            sendJson(response, isHealthy ? 200 : 503, {
              status: isHealthy ? 'OK' : 'Service Unavailable',
              time: new Date().toISOString(),
              ...(failed.length === 0 ? {} : { failed_checks: failed }),
            });
          },
        },
      },
    },
  );
}

async function failedCheck({ name, network, isRenewing = false }: CollectedNetwork): Promise<object | null> {
  if (isRenewing) {
    return null;
  }
  const reason = network === null ? 'cannot start; see the log' : await unhealthyReason(network);
  return reason === null ? null : { component: componentOf(name, 'store'), reason };
}

const warningsOf = ({ name, network }: CollectedNetwork): readonly object[] =>
  (network?.warnings() ?? []).map(({ component, reason }) => ({ component: componentOf(name, component), reason }));

const componentOf = (network: string | null, component: string): string =>
  network === null ? component : `network ${network}: ${component}`;

/** Returns null for a healthy store. Details may contain paths of this machine, so they are only written to the log. */
async function unhealthyReason({
  store,
  storeFailure,
}: Pick<RunningNetwork, 'store' | 'storeFailure'>): Promise<string | null> {
  try {
    const answered = store.revision().then(() => null);
    const silent = await orTimeout(answered, HEALTH_MS, () => `no response within ${formatMillis(HEALTH_MS)}`);
    const failure = storeFailure();
    if (silent !== null || failure === null) {
      return silent;
    }
    return storeTrouble(failure) ?? 'cannot be written; see the collector log for details';
  } catch (error) {
    return storeTrouble(error) ?? 'cannot be read; see the collector log for details';
  }
}
