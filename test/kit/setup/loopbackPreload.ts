import { appendFileSync } from 'node:fs';
import { separateCompileCaches } from './compileCaches.ts';
import { guardLoopback } from './loopbackGuard.ts';
import { isOfCheckout, resolveImportsQuickly } from './quickImports.ts';

/**
 * Preloaded by the Node programs that tests start, and by their children. Each refused target is written as a line to the file named in
 * this module's URL.
 */
const report = new URL(import.meta.url).searchParams.get('report');
if (report !== null) {
  const option = `--import=${import.meta.url}`;
  guardLoopback((target) => appendFileSync(report, `${target}\n`), option);
  separateCompileCaches();
  if (isOfCheckout(process.argv[1] ?? '')) {
    resolveImportsQuickly();
  }
  // Remove the guard's option, so that the program sees the environment that it was given.
  const own = (process.env['NODE_OPTIONS'] ?? '').replace(option, '').trim();
  if (own === '') {
    delete process.env['NODE_OPTIONS'];
  } else {
    process.env['NODE_OPTIONS'] = own;
  }
}
