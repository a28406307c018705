import { appendFileSync } from 'node:fs';
import { separateCompileCaches } from './compileCaches.ts';
import { guardLoopback } from './loopbackGuard.ts';
import { isOfCheckout, resolveImportsQuickly } from './quickImports.ts';

/**
 * Preloaded by Node programs that tests start, and by those that these start. What was refused goes into the file that this module's
 * own URL names, a line each.
 */
const report = new URL(import.meta.url).searchParams.get('report');
if (report !== null) {
  const option = `--import=${import.meta.url}`;
  guardLoopback((target) => appendFileSync(report, `${target}\n`), option);
  separateCompileCaches();
  if (isOfCheckout(process.argv[1] ?? '')) {
    resolveImportsQuickly();
  }
  // The program sees the environment that it was given.
  const own = (process.env['NODE_OPTIONS'] ?? '').replace(option, '').trim();
  if (own === '') {
    delete process.env['NODE_OPTIONS'];
  } else {
    process.env['NODE_OPTIONS'] = own;
  }
}
