import { StoreHealth, STORE } from '#node/ledger/storeHealth.ts';
import { CouchDb } from '#node/ledger/state/couch/couchDb.ts';
import type { CouchSettings } from '#node/settings/couchSettings.ts';
import type { CouchMetrics } from '#node/ledger/state/couchMetrics.ts';
import type { NodeContext } from '#node/start/nodeContext.ts';
import { textOfError } from '#base/errorText.ts';

const PROBLEM = { event: 'state_database_unreachable' } as const;
const HEALTH_CHECK = 'HealthCheck';
/** Shorter than the 4 seconds that monitors wait for `/healthz`. */
const HEALTH_TIMEOUT_MS = 3000;
const PROBE_TIMEOUT_MS = 10_000;

export interface OpenCouchDbModules {
  readonly metrics: CouchMetrics;
  /** The channel has to be opened again. */
  readonly onLost: (channelId: string, error: unknown) => void;
  /** Resolves when the peer shall stop. */
  readonly interrupted: Promise<void> | undefined;
}

/**
 * A peer's CouchDB, with log, health check, metric and records. Resolves when CouchDB answers, or else after `maxRetriesOnStartup`.
 * Import this file lazily, because it loads the client.
 */
export async function openCouchDb(
  settings: CouchSettings,
  { operations, problems, shutdown }: NodeContext,
  { metrics, onLost, interrupted }: OpenCouchDbModules,
): Promise<CouchDb> {
  const log = operations.logs.named('couchdb');
  const { address, requestTimeoutMs } = settings;
  const health = new StoreHealth({
    onFailure: (reason, isNew) => {
      problems.failed(PROBLEM.event, PROBLEM, reason);
      if (isNew) {
        log.warn({ address, reason }, 'failed to use CouchDB, waiting for it');
      }
    },
    onHealthy: (hadFailed) => {
      problems.works(PROBLEM.event, () => PROBLEM);
      if (hadFailed) {
        log.info({ address }, 'CouchDB recovered');
      }
    },
  });
  const couchDb = new CouchDb(settings, {
    onRequest: ({ database, operation }, status, seconds) =>
      metrics.observe({ database, function_name: operation, result: String(status) }, seconds),
    onAttempt: ({ operation }, error) => {
      if (error === null) {
        health.works(STORE);
      } else if (error.isOutage && operation !== HEALTH_CHECK) {
        health.failed(STORE, error);
      }
    },
    onChannel: (channelId, error) => (error === null ? health.works(channelId) : health.failed(channelId, error)),
    onLost,
  });
  shutdown.add(() => couchDb.close());
  void interrupted?.then(() => couchDb.stopWaiting());

  operations.health.register('couchdb', async () => {
    const reason = await couchDb.ping(HEALTH_CHECK, HEALTH_TIMEOUT_MS).then(
      () => health.reason,
      (error: unknown) => `failed to connect to couch db [${textOfError(error)}]`,
    );
    return reason === null ? [] : [{ component: 'couchdb', reason }];
  });
  // Probe CouchDB regularly, because an idle peer would not notice that it has gone or is back.
  problems.watch(async () => {
    await couchDb.ping('VerifyCouchConfig', Math.min(requestTimeoutMs || Infinity, PROBE_TIMEOUT_MS));
    await couchDb.confirm();
    if (health.reason !== null) {
      problems.failed(PROBLEM.event, PROBLEM, health.reason);
    }
  });

  await couchDb.start().catch((error: unknown) => {
    log.error(
      { address, reason: textOfError(error) },
      'failed to use CouchDB at the start. Channels open when it works',
    );
  });
  return couchDb;
}
