/**
 * A collector process for a test to kill: `node collectorChild.ts DATABASE BATCH OPEN_FILES GLOB…`. It prints `ready` once it follows the
 * files. When its standard input ends, it stops gracefully and prints `stopped`.
 */
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { startCollector } from '#collector/collector.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';

const [database, batch, openFiles, ...logs] = process.argv.slice(2);
const store = await openSqliteStore(database ?? '');
const collector = await startCollector(
  {
    logs,
    pollMs: 5,
    discoverMs: 20,
    batchRecords: Number(batch),
    readBytes: 16 * 1024,
    openFiles: Number(openFiles),
  },
  { store, registry: new Registry(), logger: pino({ level: 'warn' }, pino.destination({ fd: 2, sync: true })) },
);
process.stdout.write('ready\n');
process.stdin.resume();
process.stdin.on('end', () => {
  void finish();
});

async function finish(): Promise<void> {
  await collector.untilCaughtUp();
  await collector.stop();
  await store.close();
  process.stdout.write('stopped\n');
}
