import type { LogSink } from '#base/logSink.ts';
import type { PurgeAudit } from '#node/ledger/privateData/expiry.ts';
import type { IncompleteBlock } from './gatherPrivateData.ts';

// The lines of this file are worded like those of Go's peer, because audits and alerts search for them.

/** Maximum number of write sets that one log line names. */
const MAX_LISTED = 20;

export function logIncompleteBlock(log: LogSink, channel: string, { block, missing, found }: IncompleteBlock): void {
  const sources = `${found.withBlock} from local cache, ${found.transient} from transient store, ${found.pulled} from other peers`;
  const listed = missing
    .slice(0, MAX_LISTED)
    .map(
      ({ txId, tx, namespace, collection }) =>
        `txID: ${txId}, seq: ${tx}, namespace: ${namespace}, collection: ${collection}`,
    );
  const more = missing.length > MAX_LISTED ? [`and ${missing.length - MAX_LISTED} more`] : [];
  log.warn(
    { channel, block },
    `Could not fetch (or mark to reconcile later) ${missing.length} eligible collection private write sets for block [${block}] ` +
      `(${sources}). Will commit block with missing private write sets:[${[...listed, ...more].join('; ')}]`,
  );
}

/** @param namesKeys `ledger.pvtdataStore.purgedKeyAuditLogging` */
export function purgeLog(log: LogSink, namesKeys: boolean): PurgeAudit {
  return {
    removing(channel, { namespace, collection, block, tx }, key) {
      if (namesKeys) {
        const what = `chaincode=${namespace} collection=${collection} key=${quoted(key)} blockNum=${block} tranNum=${tx}`;
        log.info({}, `Purging private data from private data storage channel=${channel} ${what}`);
      }
    },
    removed(channel, { keys, records }) {
      const counts = `numKeysPurged=${keys} numPrivateDataStoreRecordsPurged=${records}`;
      log.info({}, `Purged private data from private data storage channel=${channel} ${counts}`);
    },
  };
}

/** Quotes a key if necessary. Clients choose keys, so a key must not be able to forge a log field or a log line. */
function quoted(key: string): string {
  return /^[^\s\p{C}"=]+$/u.test(key) ? key : JSON.stringify(key);
}
