/**
 * `npm run dev`: serves the page from its sources with hot reload, and restarts FTL when one of its sources changes. By default, FTL serves
 * the recording that it ships. Arguments replace that command, as in `npm run dev -- start --docker`.
 */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, renameSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { createServer } from 'vite';
import { freePorts, HOST } from '#localnet/ports.ts';

const inCheckout = (path: string) => fileURLToPath(new URL(`../${path}`, import.meta.url));
const FTL = inCheckout('bin/ftl.js');

/** Imports the recording on the first run. The folder gets its name afterwards, so that an interrupted import is repeated. */
function recordedStore(): string {
  const folder = inCheckout('.cache/dev');
  if (!existsSync(folder)) {
    const files = ['logs', 'blocks'].map((name) => inCheckout(`localnet/recording/${name}`));
    const args = [FTL, 'import', '--store', `sqlite:${folder}.next/ftl.db`, '--contents', '*', ...files];
    const { status } = spawnSync(process.execPath, args, { stdio: 'inherit' });
    if (status !== 0) {
      process.exit(status ?? 1);
    }
    renameSync(`${folder}.next`, folder);
  }
  return `sqlite:${folder}/ftl.db`;
}

const given = process.argv.slice(2);
const command = given.length > 0 ? given : ['serve', '--store', recordedStore()];

// The API gets a free port, so that `npm start` can run at the same time.
const [apiPort] = await freePorts(1);
process.env['FTL_API'] = `http://${HOST}:${apiPort}`;
const page = await createServer({
  configFile: inCheckout('web/vite.config.ts'),
  clearScreen: false,
  server: { port: Number(process.env['FTL_PORT'] ?? 5173) },
});
await page.listen();

const ftl = spawn(
  process.execPath,
  ['--watch', '--watch-preserve-output', FTL, ...command, '--port', `${apiPort}`, '--no-open'],
  { stdio: 'inherit' },
);
process.stdout.write(`The page with hot reload is at ${page.resolvedUrls?.local[0]}\n`);
for (const signal of ['SIGINT', 'SIGTERM'] as const) {
  // Vite's own listener would end this process before FTL has stopped.
  process.removeAllListeners(signal);
  process.on(signal, () => ftl.kill(signal));
}
await once(ftl, 'exit');
await page.close();
