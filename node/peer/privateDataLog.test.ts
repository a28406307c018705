import { describe, expect, it } from 'vitest';
import type { LogSink } from '#base/logSink.ts';
import { logIncompleteBlock, purgeLog } from './privateDataLog.ts';

const PLACE = { namespace: 'basic', collection: 'few', block: 7, tx: 2 };

function linesOf(write: (log: LogSink) => void): readonly string[] {
  const lines: string[] = [];
  const add = (_: object, message: string): void => void lines.push(message);
  write({ debug: add, info: add, warn: add, error: add });
  return lines;
}

describe('the log of purges', () => {
  it.for([
    ['asset-1', 'asset-1'],
    ['a blockNum=1\nforged', String.raw`"a blockNum=1\nforged"`],
    ['\0owner\0tom\0', String.raw`"\u0000owner\u0000tom\u0000"`],
  ] as const)('writes the key %j as %s', ([key, written]) => {
    expect(linesOf((log) => purgeLog(log, true).removing('mychannel', PLACE, key))).toEqual([
      `Purging private data from private data storage channel=mychannel chaincode=basic collection=few key=${written} blockNum=7 tranNum=2`,
    ]);
  });

  it('logs only counts when purgedKeyAuditLogging is off', () => {
    const lines = linesOf((log) => {
      const audit = purgeLog(log, false);
      audit.removing('mychannel', PLACE, 'secret');
      audit.removed('mychannel', { keys: 1, records: 2 });
    });
    expect(lines).toEqual([
      'Purged private data from private data storage channel=mychannel numKeysPurged=1 numPrivateDataStoreRecordsPurged=2',
    ]);
  });
});

describe('the log of missing private data', () => {
  it('counts all missing write sets of a block, and names the first 20', () => {
    const missing = Array.from({ length: 23 }, (_, tx) => ({
      ...PLACE,
      tx,
      txId: `a${tx}`,
      hash: Uint8Array.of(1),
      isValid: true,
    }));
    const found = { withBlock: 1, transient: 2, pulled: 3 };
    const [line] = linesOf((log) => logIncompleteBlock(log, 'mychannel', { block: 7, missing, found }));
    expect(line).toContain(
      '23 eligible collection private write sets for block [7] (1 from local cache, 2 from transient store, 3 from other peers). ' +
        'Will commit block with missing private write sets:[txID: a0, seq: 0, namespace: basic, collection: few; txID: a1,',
    );
    expect(line).toMatch(/seq: 19, namespace: basic, collection: few; and 3 more\]$/);
  });
});
