import { registerHooks } from 'node:module';
import { fileURLToPath } from 'node:url';

const CHECKOUT = new URL('../../../', import.meta.url).href;

/** Whether a program is the checkout's own, and not an installed one such as npm. */
export function isOfCheckout(program: string): boolean {
  const folder = fileURLToPath(CHECKOUT);
  return program.startsWith(folder) && !program.includes('node_modules', folder.length);
}

/**
 * Resolves imports between the checkout's modules from their names alone. Node would ask the file system and a `package.json` for each
 * of some thousand imports, which is a third of the CPU time that a node needs to start. The type check proves that these modules exist,
 * and the tests of the installed package leave the search to Node.
 */
export function resolveImportsQuickly(): void {
  registerHooks({
    resolve(specifier, context, next) {
      const { parentURL = '' } = context;
      if (!/^[.#].*\.ts$/.test(specifier) || !parentURL.startsWith(CHECKOUT)) {
        return next(specifier, context);
      }
      const url = specifier.startsWith('#') ? CHECKOUT + specifier.slice(1) : new URL(specifier, parentURL).href;
      return { url, format: 'module-typescript', shortCircuit: true };
    },
  });
}
