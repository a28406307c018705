import { compareCheckouts } from './compareFabric/compareCheckouts.ts';
import { NotACheckout } from './compareFabric/checkout.ts';

/** Lists what a release of Fabric changes for FTL: `node build/compareFabric.ts OLDER NEWER`. It only reads the two folders. */
const [older, newer, ...others] = process.argv.slice(2);
try {
  if (older === undefined || newer === undefined || others.length > 0) {
    throw new NotACheckout('Usage: node build/compareFabric.ts OLDER_CHECKOUT NEWER_CHECKOUT');
  }
  const { text, needsWork } = compareCheckouts(older, newer);
  process.stdout.write(text);
  process.exitCode = needsWork ? 1 : 0;
} catch (error) {
  if (!(error instanceof NotACheckout)) {
    throw error;
  }
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 2;
}
